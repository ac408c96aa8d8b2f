package dev.drover.executor.systemd;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent operations share a reload of systemd's unit files. Systemd carries out reloads
 * one after the other, so with one for each unit, the last of many stops would time out on a busy
 * machine. On the agent's thread only.
 */
final class SharedReload {
  private final Supplier<CompletableFuture<Void>> startReload;
  private boolean isRunning;

  /** The reload that follows the running one, which may have read a file before it was changed. */
  private @Nullable CompletableFuture<Void> next;

  SharedReload(Supplier<CompletableFuture<Void>> startReload) {
    this.startReload = startReload;
  }

  /** Returns the result of a reload that begins after this call. */
  CompletableFuture<Void> request() {
    if (next == null) {
      next = new CompletableFuture<>();
    }
    CompletableFuture<Void> result = next.copy();
    startNext();
    return result;
  }

  private void startNext() {
    CompletableFuture<Void> result = next;
    if (isRunning || result == null) {
      return;
    }
    isRunning = true;
    next = null;
    var unused = startReload.get().whenComplete((done, failure) -> reloadEnded(result, failure));
  }

  private void reloadEnded(CompletableFuture<Void> result, @Nullable Throwable failure) {
    isRunning = false;
    startNext();
    if (failure == null) {
      result.complete(null);
    } else {
      result.completeExceptionally(failure);
    }
  }
}
