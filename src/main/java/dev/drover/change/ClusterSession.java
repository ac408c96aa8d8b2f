package dev.drover.change;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.io.IOException;

/** Port: sends an operator's commands to a running cluster. */
public interface ClusterSession extends AutoCloseable {
  /** Returns the response even if it is a rejection. */
  CommandResponse send(OperatorRequest request) throws IOException;

  /** Returns the timer of commands that wait for this cluster. */
  default Polling.Timer timer() {
    return Polling.REAL_TIME;
  }

  @Override
  void close();
}
