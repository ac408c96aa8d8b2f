package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import java.util.concurrent.CompletableFuture;

/** Port: finds out which database a client on this machine has open. */
@FunctionalInterface
public interface DatabaseInspector {
  /** Returns what looks at the resource of a monitor, for as long as that monitor runs. */
  Inspection of(AgentCall monitor, DataDirectory directory);

  /** Looks at one resource, one run at a time. */
  @FunctionalInterface
  interface Inspection {
    /** Returns at once. The result completes on any thread, even if a file system hangs. */
    CompletableFuture<DatabaseUse> run();
  }
}
