package dev.drover.raft.engine;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Gives an election the time that slow disks need. The candidate waits longer for its votes, and no
 * member of that term helps to start another election meanwhile. The time after which a member
 * notices the loss of its leader or majority never changes. Thread-safe.
 */
public final class ElectionPacer {
  /** A voter may store the term, then its vote and that file's directory. One sync is spare. */
  private static final int SYNCS_PER_VOTE = 4;

  /** Fast members can split their votes too, so the first rounds are no sign of slowness. */
  private static final int ORDINARY_ROUNDS = 2;

  private static final int MAX_DOUBLINGS = 3;
  private static final long NO_TERM = -1;

  private final Duration electionTimeout;
  private final LongSupplier nanoTime;
  private Duration syncTime = Duration.ZERO;
  private long term = NO_TERM;
  private long termBeganNanos;
  private int roundsWithoutLeader;

  /**
   * Creates a pacer that expects fast disks.
   *
   * @param electionTimeout the maximum of the configured timeout
   */
  public ElectionPacer(Duration electionTimeout, LongSupplier nanoTime) {
    this.electionTimeout = electionTimeout;
    this.nanoTime = nanoTime;
  }

  /** Sets how long a sync takes on the slowest voter; zero if all are fast. */
  public synchronized void expectSyncsOf(Duration time) {
    syncTime = time;
  }

  /** Notes the term of this member's log. Each term after the first one is an election. */
  public synchronized void termSeen(long current) {
    if (current > term) {
      roundsWithoutLeader += term == NO_TERM ? 0 : 1;
      term = current;
      termBeganNanos = nanoTime.getAsLong();
    }
  }

  /** Notes that a term has a leader. */
  public synchronized void leaderSeen(long leaderTerm) {
    if (leaderTerm >= term) {
      term = leaderTerm;
      roundsWithoutLeader = 0;
    }
  }

  /**
   * Returns how much longer than usual a candidate waits for votes. That also grows with each
   * failed round, because a voter may be slow without having reported it.
   */
  public synchronized Duration extraVoteTime() {
    int doublings = Math.min(roundsWithoutLeader - ORDINARY_ROUNDS - 1, MAX_DOUBLINGS);
    Duration backoff =
        doublings < 0 ? Duration.ZERO : electionTimeout.multipliedBy(1L << doublings);
    return Collections.max(List.of(backoff, syncTime.multipliedBy(SYNCS_PER_VOTE)));
  }

  /** Returns how long an election may take. The candidate syncs before and after the votes. */
  public synchronized Duration roundTime() {
    return electionTimeout.plus(extraVoteTime().multipliedBy(3).dividedBy(2));
  }

  /** Returns whether a slow election may still succeed, and must not be disturbed. */
  public synchronized boolean isAwaitingResult() {
    return roundsWithoutLeader > 0
        && !extraVoteTime().isZero()
        && nanoTime.getAsLong() - termBeganNanos < roundTime().toNanos();
  }
}
