package dev.drover.controller;

import java.util.EnumSet;
import java.util.Set;

/**
 * Decides whether a member of a pair continues without the other one. The daemon, the simulator,
 * readiness and the status each state what they know, and get the verdict from here.
 */
public final class PairSituation {
  /** What can be true of the remaining member, besides the loss of its partner. */
  public enum Circumstance {
    SHUTTING_DOWN,
    /** It has booted, has given up its vote, or cannot write its copy of the state. */
    STATE_IN_DOUBT,
    /** None of its {@code reach} addresses answers. */
    NO_NETWORK,
    /** The pair meets the conditions for a takeover without fencing. */
    SAFE_TO_RUN_TWICE,
    /** The partner cannot work, but its heartbeats arrive. */
    PARTNER_ANSWERS,
    /** Fencing has succeeded, but has left the partner its power. */
    PARTNER_ISOLATED,
    /** The rules do not fence the partner, or no device can cut its power. */
    NO_FENCING
  }

  /** The partner is lost, and nothing else is known. */
  public static final PairSituation PARTNER_LOST = new PairSituation(Set.of());

  private final Set<Circumstance> circumstances;

  private PairSituation(Set<Circumstance> circumstances) {
    this.circumstances = circumstances;
  }

  /** Returns this situation with a further circumstance, if that applies. */
  public PairSituation with(Circumstance circumstance, boolean applies) {
    if (!applies) {
      return this;
    }
    Set<Circumstance> extended = EnumSet.of(circumstance);
    extended.addAll(circumstances);
    return new PairSituation(extended);
  }

  /** Returns what the member does. Of several reasons to wait, it meets this one first. */
  public PairVerdict verdict() {
    if (has(Circumstance.SHUTTING_DOWN)) {
      return PairVerdict.WAIT_SHUTTING_DOWN;
    }
    if (has(Circumstance.STATE_IN_DOUBT)) {
      return PairVerdict.WAIT_STATE_IN_DOUBT;
    }
    if (has(Circumstance.NO_NETWORK)) {
      return PairVerdict.WAIT_NO_NETWORK;
    }
    if (has(Circumstance.SAFE_TO_RUN_TWICE)) {
      return has(Circumstance.PARTNER_ANSWERS)
          ? PairVerdict.WAIT_PARTNER_ANSWERS
          : PairVerdict.TAKE_OVER;
    }
    if (has(Circumstance.PARTNER_ISOLATED)) {
      return PairVerdict.WAIT_ONLY_ISOLATED;
    }
    return has(Circumstance.NO_FENCING) ? PairVerdict.WAIT_NO_FENCING : PairVerdict.FENCE_FIRST;
  }

  private boolean has(Circumstance circumstance) {
    return circumstances.contains(circumstance);
  }
}
