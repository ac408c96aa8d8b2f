package dev.drover.controller.transition;

import java.time.Duration;

/**
 * How long fencing must wait for a node's own watchdog if no fencing device can fence the node, or
 * why it cannot rely on the watchdog.
 *
 * @param duration zero if the watchdog is not relied on
 * @param rejectionReason why the watchdog is not relied on; empty if it is
 */
public record WatchdogFencingTimeout(Duration duration, String rejectionReason) {
  /** The longest time that a leader may grant leases after another leader was elected. */
  public static final Duration MAX_STALE_LEADERSHIP = Duration.ofSeconds(3);

  /** The smallest number of votes of which a majority remains when one member is lost. */
  private static final int MIN_VOTES = 3;

  /** Explains why watchdogs are not relied on with so few votes; empty if they are. */
  public static String quorumProblem(int votes) {
    return votes >= MIN_VOTES
        ? ""
        : "`fencing-watchdog-timeout` has no effect with %d votes, expected %d or more: two members would wait for each other to be reset; hint: add a witness"
            .formatted(votes, MIN_VOTES);
  }

  /**
   * Computes the timeout.
   *
   * @param maxResetTimeMs the longest time from the end of its lease until the node is reset, in
   *     milliseconds; 0 if the node does not reset itself
   * @param configured the configured timeout; negative for the minimum
   */
  public static WatchdogFencingTimeout of(String node, long maxResetTimeMs, Duration configured) {
    if (maxResetTimeMs == 0) {
      return rejected(
          "`%s` has no known watchdog; hint: set `watchdog` in its site file".formatted(node));
    }
    Duration minimum = MAX_STALE_LEADERSHIP.plusMillis(maxResetTimeMs);
    if (configured.isNegative()) {
      return new WatchdogFencingTimeout(minimum, "");
    }
    if (configured.compareTo(minimum) < 0) {
      return rejected(
          "`fencing-watchdog-timeout` is `%d` ms, expected %d or more: `%s` is reset within %d ms after its lease expires, and a leader may grant leases for %d ms too long; hint: use `-1` to wait as long as necessary"
              .formatted(
                  configured.toMillis(),
                  minimum.toMillis(),
                  node,
                  maxResetTimeMs,
                  MAX_STALE_LEADERSHIP.toMillis()));
    }
    return new WatchdogFencingTimeout(configured, "");
  }

  /** Returns this timeout, or a rejection if the cluster has too few votes. */
  public WatchdogFencingTimeout withVotes(int votes) {
    return votes >= MIN_VOTES ? this : rejected(quorumProblem(votes));
  }

  /** Creates the result for a watchdog that is not relied on. */
  public static WatchdogFencingTimeout rejected(String reason) {
    return new WatchdogFencingTimeout(Duration.ZERO, reason);
  }
}
