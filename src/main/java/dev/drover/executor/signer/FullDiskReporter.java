package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.FullDisk;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Adds {@link FullDisk} to the results that show a signer to have failed or ended. */
public record FullDiskReporter(ResourceAgent agents, DatabaseInspector databases)
    implements ResourceAgent {

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    DataDirectory directory = DataDirectory.ofSigner(call.metaAttributes()).orElse(null);
    if (directory == null) {
      return agents.start(call, whenEnded);
    }
    boolean endsSigner = call.task().isStopOrDemote();
    // A stop may free the files that had filled the disk.
    CompletableFuture<Boolean> wasFull =
        endsSigner ? databases.isFull(directory) : CompletableFuture.completedFuture(false);
    return agents.start(
        call,
        result -> {
          if (!endsSigner && AgentResult.isRunning(result.operationResult())) {
            whenEnded.accept(result);
            return;
          }
          var unused =
              wasFull
                  .thenCombine(databases.isFull(directory), Boolean::logicalOr)
                  .thenAccept(isFull -> whenEnded.accept(isFull ? withFullDisk(result) : result));
        });
  }

  private static AgentResult withFullDisk(AgentResult result) {
    return result.withResult(FullDisk.addTo(result.operationResult()));
  }
}
