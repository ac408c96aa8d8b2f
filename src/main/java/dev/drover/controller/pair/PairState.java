package dev.drover.controller.pair;

import dev.drover.controller.PairVerdict;
import org.jspecify.annotations.Nullable;

/**
 * What one of two members knows of the other one, and does about it. {@link PairStep} makes all
 * transitions, which {@link PairTransitions} lists.
 */
public sealed interface PairState {
  /** Why the other member is given up. */
  enum Cause {
    /** Ends when its heartbeats arrive again. */
    UNREACHABLE,
    /** Ends when it has a vote again. */
    NO_LOG
  }

  /** The other member, which was given up. */
  record Loss(String member, Cause cause) {
    static Loss ofUnreachable(String member) {
      return new Loss(member, Cause.UNREACHABLE);
    }
  }

  /** The other member is not lost, or has no vote. */
  record Together() implements PairState {}

  /**
   * This member may not fence yet, and checks that again each second.
   *
   * @param verdict null before the first check, and after the log could not be switched
   * @param obstacle the last line that was logged about it; empty before the first check
   */
  record Waiting(Loss loss, @Nullable PairVerdict verdict, String obstacle) implements PairState {}

  /** This member finds out whether it has lost its own network. */
  record CheckingNetwork(Waiting before) implements PairState {}

  /** The other member is fenced until that succeeds. */
  record Fencing(Loss loss) implements PairState {}

  /** The other member is off, or needs no fencing, and this one ends the log of an epoch. */
  record SwitchingLog(Loss loss, long epoch) implements PairState {}

  /** The other member has given up its vote in this epoch, and this one begins a new log. */
  record TakingVote(String member, long epoch) implements PairState {}

  /** The other member has taken over without fencing, and its log wins. This one obeys it. */
  record Superseded() implements PairState {}

  /** This member has opened a log with which it may not start alone. The process is ending. */
  record Restarting() implements PairState {}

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

  /** Returns whether this member must not decide as a leader. */
  default boolean isTakingOver() {
    return !(this instanceof Together || this instanceof Waiting);
  }

  /** Returns whether none of this member's network answered at the last check. */
  default boolean isWithoutNetwork() {
    PairState last = this instanceof CheckingNetwork checking ? checking.before() : this;
    return last instanceof Waiting waiting && waiting.verdict() == PairVerdict.WAIT_NO_NETWORK;
  }

  /** Returns whether this member is about to lead without another one. */
  default boolean isContinuingWithout(String node) {
    return this instanceof SwitchingLog switching && switching.loss().member().equals(node);
  }

  /** Returns whether this member fences a node. */
  default boolean isFencing(String node) {
    return this instanceof Fencing fencing && fencing.loss().member().equals(node);
  }
}
