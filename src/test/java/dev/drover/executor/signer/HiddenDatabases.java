package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import java.util.concurrent.CompletableFuture;

/** A machine on which no database can be seen. */
public final class HiddenDatabases implements DatabaseInspector {
  @Override
  public Inspection of(AgentCall monitor, DataDirectory directory) {
    return () -> CompletableFuture.completedFuture(DatabaseUse.unknown("it is hidden"));
  }

  @Override
  public CompletableFuture<Boolean> isFull(DataDirectory directory) {
    return CompletableFuture.completedFuture(false);
  }
}
