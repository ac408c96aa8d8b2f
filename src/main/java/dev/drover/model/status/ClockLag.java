package dev.drover.model.status;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Holds how far the clock was found to be behind remembered times. The times themselves stay as
 * they are, because the clock may be corrected. All values are in milliseconds.
 *
 * @param steps one for each time that the clock was set back, sorted by their first times
 */
public record ClockLag(List<Step> steps) {
  /** The clock is behind no remembered time. */
  public static final ClockLag NONE = new ClockLag(List.of());

  /** A time that is at most so far ahead counts as it is, because members' clocks differ. */
  private static final long TOLERANCE = 60_000;

  /** The lag of the times from {@code first} up to the next step. */
  public record Step(long first, long lag) {}

  /** Returns how much earlier a remembered time is on the present clock. */
  long of(long time) {
    long lag = 0;
    for (Step step : steps) {
      lag = step.first <= time ? step.lag : lag;
    }
    return lag;
  }

  /** Converts a remembered time to the present clock. */
  public long toPresentClock(long time) {
    return time - of(time);
  }

  /** Converts a recorded time in seconds to the present clock. */
  public long secondsOnPresentClock(long seconds) {
    return steps.isEmpty() ? seconds : toPresentClock(seconds * 1000) / 1000;
  }

  /**
   * Returns the lag with which no time is in the future. Such times move back together, so that
   * their distances stay. A time that the clock has reached has no lag any more.
   */
  ClockLag update(LongStream times, long now) {
    long[] future = times.filter(time -> time > now + TOLERANCE).sorted().toArray();
    long ahead = LongStream.of(future).map(time -> toPresentClock(time) - now).max().orElse(0);
    List<Step> updated = new ArrayList<>();
    for (long time : future) {
      long lag = of(time) + (ahead > TOLERANCE ? ahead : 0);
      if (updated.isEmpty() || updated.get(updated.size() - 1).lag != lag) {
        updated.add(new Step(time, lag));
      }
    }
    return new ClockLag(updated);
  }
}
