package dev.drover.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

/** Lets a test wait until a condition is true. */
public class ChangeSignal {
  static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final long CHECK_INTERVAL_MILLIS = 20;

  synchronized void signal() {
    notifyAll();
  }

  /** Waits for a condition, and fails if that takes too long. */
  public synchronized void await(String description, BooleanSupplier condition) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("did not happen: " + description);
      }
      try {
        // some conditions change without a signal
        wait(CHECK_INTERVAL_MILLIS);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** Fails if a condition becomes true within a time. */
  void assertNever(String description, Duration time, BooleanSupplier condition) {
    long end = nanos() + time.toNanos();
    await(
        "the end of " + time,
        () -> {
          assertFalse(condition.getAsBoolean(), description);
          return nanos() >= end;
        });
  }

  long nanos() {
    return System.nanoTime();
  }

  /** Waits for the result of a future. */
  <T> T result(CompletableFuture<T> future) throws ExecutionException, InterruptedException {
    var unused = future.whenComplete((result, failure) -> signal());
    await("a result", future::isDone);
    return future.get();
  }
}
