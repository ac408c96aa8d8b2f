package dev.drover.daemon.noquorum;

import org.jspecify.annotations.Nullable;

/**
 * Who decides for a member. {@link LeaderLossHandler} makes all transitions, which
 * docs/contributing/architecture.md draws.
 */
sealed interface FollowerState {
  /** The log has a leader, which may be this member. */
  record Led() implements FollowerState {}

  /** Nobody decides. Resources continue as they are. */
  record Leaderless() implements FollowerState {}

  /**
   * A leader is reachable, but its log does not arrive. This member works for it without a vote.
   */
  record LedWithoutLog(String leader) implements FollowerState {}

  /** This member applies the no-quorum policy to itself. */
  record WithoutQuorum(LocalController controller) implements FollowerState {}

  /** This member stops its own resources. */
  record ShuttingDownAlone(LocalController controller) implements FollowerState {}

  /** Returns the controller that decides for this member alone; null if there is none. */
  default @Nullable LocalController localController() {
    if (this instanceof WithoutQuorum alone) {
      return alone.controller();
    }
    return this instanceof ShuttingDownAlone leaving ? leaving.controller() : null;
  }
}
