package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States what the cluster knows for the handover of a {@link Signer} to a node. Each node has one.
 *
 * @param resource the signer's base name
 * @param node the node's id
 * @param signedLast whether the node has taken the signer over, has not rebooted, and no other has
 *     had a claim since
 * @param claimedElsewhere whether the signer has not ended on another node
 * @param awaitedTimeMs its latest end on another node plus the margin, in milliseconds since 1970;
 *     if the node has rebooted after it signed, its own end and the reboot count too
 * @param blockTimeMs the time of the node's newest block, likewise; 0 without a report that counts
 * @param skipped whether an operator has ended the wait on this node
 * @param leaderBehindMs how far the leader's clock is behind the chain's, if that exceeds the
 *     margin; otherwise 0
 */
@InputFact(from = Stage.ASSESS)
public record HandoverState(
    String resource,
    String node,
    boolean signedLast,
    boolean claimedElsewhere,
    long awaitedTimeMs,
    long blockTimeMs,
    boolean skipped,
    long leaderBehindMs) {

  /** How many seconds after the awaited time a wait is overdue. */
  public static final long OVERDUE_SECONDS = 60;

  /**
   * The time from which a wait on this node is overdue, in seconds since 1970 on the leader's
   * clock.
   */
  public long overdueAt() {
    return (awaitedTimeMs - leaderBehindMs + 999) / 1000 + OVERDUE_SECONDS;
  }
}
