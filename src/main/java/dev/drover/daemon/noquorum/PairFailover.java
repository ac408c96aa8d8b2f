package dev.drover.daemon.noquorum;

import org.jspecify.annotations.Nullable;

/** Port: the failover of a pair, as far as it affects this member's leadership. */
public interface PairFailover {
  /**
   * Returns whether this member and one other are the only voters, and are meant to be. A larger
   * cluster has two voters while a member that has lost its log is added again.
   */
  boolean isTwoMemberCluster();

  /** Returns whether this member must not decide, because it is taking over from the other one. */
  boolean isTakingOver();

  /** Returns whether heartbeats of a node arrive. */
  boolean sendsHeartbeats(String node);

  /** Returns whether this node has worked for a member that has taken over after an epoch. */
  boolean hasObeyedRival(long epoch);

  /**
   * Handles the status of the other member's log, which arrives once a second without a leader. A
   * voter without its log cannot vote, so after a while it is treated as lost.
   *
   * @param isBeingAdded whether this member leads, and is sending its log to the other one
   * @return whether the other member has no log, and still counts as a voter
   */
  boolean logStatusReceived(String peer, boolean asksToJoin, boolean isBeingAdded);

  /** Handles that the other member has got its vote. Its earlier reports no longer count. */
  void memberAdded();

  /** Handles that the log has elected a leader, for which it needed the votes of both members. */
  void leaderElected();

  /** Notes whether this node cannot complete its shutdown until a leader has it fenced. */
  void setShutdownBlocked(boolean isBlocked);

  /**
   * Ends the failover, because this member leads.
   *
   * @param epoch the epoch in which this member leads now
   * @return the other member if its loss has led to this epoch; otherwise null
   */
  @Nullable LostMember finish(long epoch);
}
