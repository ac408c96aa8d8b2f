package dev.drover.executor.compose;

import dev.drover.executor.AgentCall;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.format.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Notices when stopped Compose projects start, by asking their engines at intervals. */
public final class StoppedProjectWatch implements AutoCloseable {
  /** The pause between two questions about a project. */
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  private final ComposeAgent agent;
  private final Duration interval;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("compose-watch"));

  public StoppedProjectWatch(ComposeAgent agent, Duration interval) {
    this.agent = agent;
    this.interval = interval;
  }

  /** Implements {@link dev.drover.executor.UnitWatch} for a project. */
  public RunningCall watch(AgentCall call, Runnable whenStarted) {
    AtomicBoolean isCancelled = new AtomicBoolean();
    askLater(call, isCancelled, whenStarted);
    return () -> isCancelled.set(true);
  }

  private void askLater(AgentCall call, AtomicBoolean isCancelled, Runnable whenStarted) {
    try {
      var unused =
          timer.schedule(
              () -> ask(call, isCancelled, whenStarted),
              interval.toMillis(),
              TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The shutdown has ended all watches.
    }
  }

  private void ask(AgentCall call, AtomicBoolean isCancelled, Runnable whenStarted) {
    if (isCancelled.get()) {
      return;
    }
    var unused =
        agent
            .isActive(call)
            .thenAccept(isActive -> {
              if (!isActive) {
                askLater(call, isCancelled, whenStarted);
              } else if (!isCancelled.get()) {
                whenStarted.run();
              }
            });
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
