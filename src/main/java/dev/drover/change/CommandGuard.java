package dev.drover.change;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.io.IOException;
import java.util.Optional;

/** Port: sees a command before it is sent to a running cluster, and may reject it. */
@FunctionalInterface
public interface CommandGuard {
  /** Accepts every command. */
  CommandGuard NONE = command -> Optional.empty();

  /** Returns the rejection; empty if the command may be sent. */
  Optional<CommandResponse> check(OperatorRequest command) throws IOException;
}
