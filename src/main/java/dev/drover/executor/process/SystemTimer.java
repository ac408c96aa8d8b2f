package dev.drover.executor.process;

import dev.drover.format.DaemonThreads;
import dev.drover.transport.MonotonicClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs delayed tasks on a thread of its own, by monotonic time. {@link #close} drops all tasks. */
public final class SystemTimer implements TaskTimer, AutoCloseable {
  private final ScheduledExecutorService thread;
  private final InstantSource monotonicClock;

  /** Creates a timer whose thread has a name. */
  public SystemTimer(String name) {
    this(DaemonThreads.scheduler(name), new MonotonicClock());
  }

  public SystemTimer(ScheduledExecutorService thread, InstantSource monotonicClock) {
    this.thread = thread;
    this.monotonicClock = monotonicClock;
  }

  @Override
  public Duration now() {
    return Duration.between(Instant.EPOCH, monotonicClock.instant());
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    try {
      // The future holds the exception of a failed task, which is not needed.
      var unused = thread.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // The timer is closed.
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
