package dev.drover.executor;

import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs the agent calls of each resource one at a time, in the order of their arrival.
 *
 * <p>Agents rely on this, as under Pacemaker. PostgreSQL's agent recovers a crashed server during a
 * notification, which a concurrent monitor would report as another failure.
 *
 * <p>A cancelled monitor does not delay later calls, because it may hang in the kernel. Any other
 * call does until its result, because it may still change the resource.
 */
public final class SerialResourceAgent implements ResourceAgent {
  private static final CompletableFuture<Void> IDLE = CompletableFuture.completedFuture(null);

  private final ResourceAgent delegate;

  /** For each resource with unfinished calls: completes when the last one has ended. */
  private final Map<String, CompletableFuture<Void>> lastCalls = new HashMap<>();

  public SerialResourceAgent(ResourceAgent delegate) {
    this.delegate = delegate;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> earlierCalls = enqueue(call.resource(), ended);
    // false if the call is cancelled before its turn
    CompletableFuture<Boolean> mayStart = new CompletableFuture<>();
    CompletableFuture<RunningCall> running = new CompletableFuture<>();
    var unused =
        earlierCalls.thenRun(() -> {
          if (mayStart.complete(true)) {
            running.complete(run(call, whenEnded, ended));
          } else {
            finish(call.resource(), ended);
          }
        });
    return () -> {
      if (mayStart.complete(false)) {
        whenEnded.accept(AgentResult.cancelled(call, Duration.ZERO));
      } else {
        var alsoUnused =
            running.thenAccept(started -> {
              started.cancel();
              if (call.task() == Task.MONITOR) {
                finish(call.resource(), ended);
              }
            });
      }
    };
  }

  private RunningCall run(
      AgentCall call, Consumer<AgentResult> whenEnded, CompletableFuture<Void> ended) {
    return delegate.start(
        call,
        result -> {
          try {
            whenEnded.accept(result);
          } finally {
            finish(call.resource(), ended);
          }
        });
  }

  /** Appends a call, and returns what completes when all earlier ones have ended. */
  private synchronized CompletableFuture<Void> enqueue(
      String resource, CompletableFuture<Void> ended) {
    CompletableFuture<Void> previous = lastCalls.put(resource, ended);
    return previous == null ? IDLE : previous;
  }

  private void finish(String resource, CompletableFuture<Void> ended) {
    synchronized (this) {
      lastCalls.remove(resource, ended);
    }
    ended.complete(null);
  }
}
