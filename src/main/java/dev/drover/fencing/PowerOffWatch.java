package dev.drover.fencing;

import dev.drover.executor.process.TaskTimer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Repeats a query for a node's power status until the node is reported off.
 *
 * <p>Only tasks of the timer read the answer. So the timer decides when a delay ends, and can
 * postpone that after the daemon was paused.
 *
 * @param isPoweredOff starts a query, whose future never fails
 * @param isNeeded the watch ends when this returns false
 */
record PowerOffWatch(
    TaskTimer timer,
    Supplier<CompletableFuture<Boolean>> isPoweredOff,
    BooleanSupplier isNeeded,
    Runnable onPoweredOff) {
  private static final Duration TICK = Duration.ofMillis(100);

  /** The time between an answer and the next query. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Starts a query after a delay. */
  void askAfter(Duration delay) {
    schedule(delay, () -> awaitAnswer(isPoweredOff.get()));
  }

  private void awaitAnswer(CompletableFuture<Boolean> isOff) {
    schedule(
        TICK,
        () -> {
          if (!isOff.isDone()) {
            awaitAnswer(isOff);
          } else if (isOff.join()) {
            onPoweredOff.run();
          } else {
            askAfter(PAUSE);
          }
        });
  }

  private void schedule(Duration delay, Runnable task) {
    timer.schedule(
        delay,
        () -> {
          if (isNeeded.getAsBoolean()) {
            task.run();
          }
        });
  }
}
