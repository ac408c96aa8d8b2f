package dev.drover.protocol;

import java.util.Comparator;

/**
 * Identifies a leader's decision. Nodes reject a token that is older than the latest one they have
 * seen, because its sender is no longer the leader.
 *
 * @param epoch how often the replicated log was started over; terms may repeat in another epoch
 * @param term the Raft term of the leader
 * @param decision number of the decision within the term, from 0
 */
public record LeaderToken(long epoch, long term, long decision) implements Comparable<LeaderToken> {
  /** Lower than the token of any leader. */
  public static final LeaderToken NONE = new LeaderToken(-1, -1, -1);

  private static final Comparator<LeaderToken> ORDER =
      Comparator.comparingLong(LeaderToken::epoch)
          .thenComparingLong(LeaderToken::term)
          .thenComparingLong(LeaderToken::decision);

  /** Returns the token of the leader's next decision. */
  public LeaderToken next() {
    return new LeaderToken(epoch, term, decision + 1);
  }

  /** Whether both tokens belong to the same leader in the same term. */
  public boolean isSameTerm(LeaderToken other) {
    return epoch == other.epoch && term == other.term;
  }

  /** Returns what log lines end with that belong to this decision, such as {@code [3.1.42]}. */
  public String logText() {
    return "[%d.%d.%d]".formatted(epoch, term, decision);
  }

  @Override
  public int compareTo(LeaderToken other) {
    return ORDER.compare(this, other);
  }
}
