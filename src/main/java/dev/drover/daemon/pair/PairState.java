package dev.drover.daemon.pair;

import dev.drover.daemon.noquorum.LostMember;
import org.jspecify.annotations.Nullable;

/**
 * What one of two members knows of the other one, and does about it. {@link TwoMemberFailover}
 * makes all transitions, which {@link PairTransitions} lists.
 */
sealed interface PairState {
  /** Why the other member is given up. */
  enum Cause {
    /** Ends when its heartbeats arrive again. */
    UNREACHABLE,
    /** Ends when it has a vote again. */
    NO_LOG
  }

  /** The other member, which was given up. */
  record Loss(String member, Cause cause) {}

  /** The other member is not lost, or has no vote. */
  record Together() implements PairState {}

  /**
   * This member may not fence yet, and checks that again each second.
   *
   * @param obstacle the last line that was logged about it; empty before the first check
   */
  record Waiting(Loss loss, String obstacle, boolean isWithoutNetwork) implements PairState {}

  /** This member finds out whether it has lost its own network. */
  record CheckingNetwork(Waiting before) implements PairState {}

  /** The other member is fenced until that succeeds. */
  record Fencing(Loss loss, TwoMemberFencing fencing) implements PairState {}

  /** The other member is off, or needs no fencing, and this one begins a new log. */
  record SwitchingLog(Loss loss, LostMember member) implements PairState {}

  /** The other member has given up its vote in this epoch, and this one begins a new log. */
  record TakingVote(String member, long epoch) implements PairState {}

  /** The other member has taken over without fencing, and its log wins. This one obeys it. */
  record Superseded() implements PairState {}

  /** Returns the loss that this member deals with; null if there is none. */
  default @Nullable Loss currentLoss() {
    if (this instanceof Waiting waiting) {
      return waiting.loss();
    } else if (this instanceof CheckingNetwork checking) {
      return checking.before().loss();
    } else if (this instanceof Fencing fencing) {
      return fencing.loss();
    }
    return this instanceof SwitchingLog switching ? switching.loss() : null;
  }
}
