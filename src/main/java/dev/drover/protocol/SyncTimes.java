package dev.drover.protocol;

import java.time.Duration;

/**
 * How long the latest syncs to a member's data directory have taken.
 *
 * @param typicalMillis the median
 */
public record SyncTimes(String folder, long typicalMillis, long longestMillis) {
  /** The two syncs of a vote then use up the shortest default election timeout. */
  public static final long SLOW_MILLIS = 250;

  /** Returns whether most syncs are slow. */
  public boolean areSlow() {
    return typicalMillis >= SLOW_MILLIS;
  }

  /** Returns the time that timeouts must allow for each sync; zero if none was slow. */
  public Duration allowance() {
    return Duration.ofMillis(longestMillis >= SLOW_MILLIS ? longestMillis : 0);
  }
}
