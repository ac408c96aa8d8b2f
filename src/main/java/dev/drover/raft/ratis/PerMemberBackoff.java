package dev.drover.raft.ratis;

import dev.drover.raft.RaftMember;
import dev.drover.transport.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides for each member when the next attempt may start. The delays grow, and start again after a
 * time without attempts.
 *
 * <p>On a busy machine, a new connection may need longer than the initial delay before it works. If
 * it were always closed after the same time, it would never work.
 */
final class PerMemberBackoff {
  private static final int MAX_DELAY_FACTOR = 8;

  private final Duration initialDelay;
  private final RandomGenerator random;
  private final Map<RaftMember, Attempt> latestAttempts = new HashMap<>();

  private record Attempt(long startNanos, Duration delay, Backoff backoff) {}

  PerMemberBackoff(Duration initialDelay, RandomGenerator random) {
    this.initialDelay = initialDelay;
    this.random = random;
  }

  /**
   * Starts an attempt for a member if the next one is due.
   *
   * @param nowNanos time from {@link System#nanoTime}
   * @return whether the attempt was started
   */
  boolean tryStartAttempt(RaftMember member, long nowNanos) {
    @Nullable Attempt previous = latestAttempts.get(member);
    if (previous != null && nowNanos - previous.startNanos() < previous.delay().toNanos()) {
      return false;
    }
    long resetNanos = initialDelay.multipliedBy(2 * MAX_DELAY_FACTOR).toNanos();
    Backoff backoff =
        previous == null || nowNanos - previous.startNanos() >= resetNanos
            ? new Backoff(initialDelay, initialDelay.multipliedBy(MAX_DELAY_FACTOR), random)
            : previous.backoff();
    latestAttempts.put(member, new Attempt(nowNanos, backoff.nextDelay(), backoff));
    return true;
  }
}
