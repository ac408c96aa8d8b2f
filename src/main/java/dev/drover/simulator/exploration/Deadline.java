package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import java.time.Duration;
import java.util.concurrent.CancellationException;

/** The end of the real time that a search may take. */
record Deadline(long startNanos, Duration limit) {
  static Deadline after(Duration limit) {
    return new Deadline(System.nanoTime(), limit);
  }

  Duration timeLeft() {
    return limit.minusNanos(System.nanoTime() - startNanos);
  }

  boolean hasPassed() {
    return timeLeft().compareTo(Duration.ZERO) <= 0;
  }

  /**
   * Returns a planner that throws a {@link CancellationException} once the time is up. In a large
   * cluster, one sequence can take minutes.
   */
  TransitionPlanner applyTo(TransitionPlanner planner) {
    return (state, now) -> {
      if (hasPassed()) {
        throw new CancellationException();
      }
      return planner.plan(state, now);
    };
  }
}
