package dev.drover.daemon.core;

import dev.drover.format.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs all of a node's events one after the other on a single thread. */
public final class NodeEventLoop implements Executor, AutoCloseable {
  private static final Duration CONDITION_POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  /** Closing the replication takes a while, and longer on a busy disk. */
  private static final Duration LAST_TASK_TIMEOUT = Duration.ofSeconds(35);

  private final ScheduledExecutorService executor;
  private final DaemonLogger daemonLogger;
  private final CompletableFuture<Throwable> internalError = new CompletableFuture<>();

  /** Creates a loop that owns a single thread. */
  public NodeEventLoop(ScheduledExecutorService thread, DaemonLogger daemonLogger) {
    this.executor = thread;
    this.daemonLogger = daemonLogger;
  }

  /** Runs a task after those that wait already. Does nothing if the loop is closed. */
  @Override
  public void execute(Runnable task) {
    try {
      executor.execute(withErrorLogging(task));
    } catch (RejectedExecutionException e) {
      // The node has stopped.
    }
  }

  /** Runs a task after a delay. */
  public void schedule(Duration delay, Runnable task) {
    try {
      executor.schedule(withErrorLogging(task), delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      // The node has stopped.
    }
  }

  /** Passes the result of a future to a task on this loop. A failure is an internal error. */
  public <T> void whenComplete(CompletableFuture<T> future, Consumer<T> task) {
    var unused = future.whenComplete((result, error) -> execute(() -> task.accept(future.join())));
  }

  /**
   * Completes when a task has thrown an exception. That task may have left any state machine
   * between two states, with no timer that would continue it.
   */
  public CompletableFuture<Throwable> internalError() {
    return internalError;
  }

  /** Runs a task repeatedly, with a pause after each run. */
  public void repeat(Duration interval, Runnable task) {
    executor.scheduleWithFixedDelay(
        withErrorLogging(task), interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns how many tasks are due and have not started. Called on any thread. */
  public long waitingTaskCount() {
    return executor instanceof ThreadPoolExecutor pool
        ? pool.getQueue().stream()
            .filter(task -> ((Delayed) task).getDelay(TimeUnit.NANOSECONDS) <= 0)
            .count()
        : 0;
  }

  /** Completes as soon as a condition holds. The condition is checked on this loop. */
  public CompletableFuture<Void> waitUntil(BooleanSupplier condition) {
    CompletableFuture<Void> holds = new CompletableFuture<>();
    execute(() -> completeOnce(condition, holds));
    return holds;
  }

  private void completeOnce(BooleanSupplier condition, CompletableFuture<Void> holds) {
    if (condition.getAsBoolean()) {
      holds.complete(null);
    } else {
      schedule(CONDITION_POLL_INTERVAL, () -> completeOnce(condition, holds));
    }
  }

  private Runnable withErrorLogging(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error error) {
        // Otherwise the executor would keep the error in a future that is never read.
        try {
          daemonLogger.logInternalError(error);
        } finally {
          if (!executor.isShutdown()) {
            internalError.complete(error);
          }
        }
      }
    };
  }

  /** Runs one more task, drops all others, and waits until it has ended. */
  public void runLastAndClose(Runnable last) {
    execute(() -> {
      try {
        last.run();
      } finally {
        executor.shutdownNow();
      }
    });
    close(LAST_TASK_TIMEOUT);
  }

  /** Lets the running task end, and drops all others. */
  @Override
  public void close() {
    executor.shutdownNow();
    close(CLOSE_TIMEOUT);
  }

  private void close(Duration timeout) {
    if (!Await.termination(executor, timeout)) {
      daemonLogger.warn("the event loop did not stop within " + timeout.toSeconds() + " s");
    }
  }

  /** Checks that the event loop runs a task within a time limit. Thread-safe. */
  public static final class HealthCheck implements BooleanSupplier {
    private final Executor loop;
    private final InstantSource clock;
    private final Duration timeout;
    private boolean answered = true;
    private Instant askedAt;

    /**
     * Creates a check.
     *
     * @param clock a clock that never jumps
     */
    public HealthCheck(Executor loop, InstantSource clock, Duration timeout) {
      this.loop = loop;
      this.clock = clock;
      this.timeout = timeout;
      this.askedAt = clock.instant();
    }

    /** Returns false if the last task has waited longer than the time limit. Never blocks. */
    @Override
    public boolean getAsBoolean() {
      synchronized (this) {
        if (!answered) {
          return Duration.between(askedAt, clock.instant()).compareTo(timeout) <= 0;
        }
        answered = false;
        askedAt = clock.instant();
      }
      loop.execute(this::confirm);
      return true;
    }

    private synchronized void confirm() {
      answered = true;
    }
  }
}
