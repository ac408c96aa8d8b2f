package dev.drover.controller;

import dev.drover.controller.dispatch.ActionDispatcher;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Has the controller decide again at the time that the rules wait for. */
final class WaitTimer {
  private static final Duration MAX_DELAY = Duration.ofDays(1);

  private final ActionDispatcher dispatcher;
  private final Consumer<Instant> replan;
  private @Nullable Instant due;

  /** The time for which the latest task was scheduled; null if it has run. */
  private @Nullable Instant scheduled;

  private long latestTask;

  WaitTimer(ActionDispatcher dispatcher, Consumer<Instant> replan) {
    this.dispatcher = dispatcher;
    this.replan = replan;
  }

  /**
   * Replaces the time of the next decision. A later time needs no new task, so a rule may postpone
   * it with every decision.
   *
   * @param time null if no rule waits
   */
  void set(@Nullable Instant time, Instant now) {
    due = time;
    if (time == null
        || (scheduled != null && scheduled.isAfter(now) && !time.isBefore(scheduled))) {
      return;
    }
    // Timers round down to milliseconds, and would run before the time again and again.
    Duration left = Duration.between(now.truncatedTo(ChronoUnit.MILLIS), time);
    Duration delay = left.compareTo(MAX_DELAY) < 0 ? left : MAX_DELAY;
    long task = ++latestTask;
    scheduled = time;
    dispatcher.schedule(delay, then -> run(task, then));
  }

  private void run(long task, Instant now) {
    if (task != latestTask) {
      return;
    }
    scheduled = null;
    if (due != null && !now.isBefore(due)) {
      due = null;
      replan.accept(now);
    } else {
      set(due, now);
    }
  }
}
