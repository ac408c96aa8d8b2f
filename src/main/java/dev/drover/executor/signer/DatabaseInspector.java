package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import java.util.concurrent.CompletableFuture;

/** Port: looks at the databases of the clients on this machine. */
public interface DatabaseInspector {
  /** Returns what looks at the resource of a monitor, for as long as that monitor runs. */
  Inspection of(AgentCall monitor, DataDirectory directory);

  /**
   * Finds out whether a directory has no room for a write. The result completes within a second, on
   * any thread, and is false if that is unknown.
   */
  CompletableFuture<Boolean> isFull(DataDirectory directory);

  /** Looks at one resource, one run at a time. */
  @FunctionalInterface
  interface Inspection {
    /** Returns at once. The result completes on any thread, even if a file system hangs. */
    CompletableFuture<DatabaseUse> run();
  }
}
