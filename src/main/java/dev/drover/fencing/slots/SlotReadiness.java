package dev.drover.fencing.slots;

/**
 * Whether a member may use a slot, given how its network and its device have answered. This makes
 * it skip slots, but never moves one.
 *
 * @param isAnswering whether the device has answered since the last silence
 * @param waitMs for how much longer they must answer
 * @param hasGivenTurn whether this member was ready ever since the cycle began, so that a favoured
 *     partner with the same network has had its chance
 * @param overrun whether every query is slow, or an agent was killed with no silence since
 */
record SlotReadiness(boolean isAnswering, long waitMs, boolean hasGivenTurn, Overrun overrun) {
  /**
   * A slow device needs a call that outlasts the slot. That of the partner would then overlap it,
   * so the members take a whole cycle in turn.
   */
  enum Overrun {
    NOT_NEEDED,
    OWN_CYCLE,
    PARTNERS_CYCLE
  }

  boolean isReady() {
    return isAnswering && waitMs == 0;
  }

  SlotReadiness answered() {
    return new SlotReadiness(true, waitMs, hasGivenTurn, overrun);
  }

  /** Returns the state after a silence, which may have been an outage of both members. */
  SlotReadiness silent(long leastWaitMs) {
    return new SlotReadiness(false, Math.max(waitMs, leastWaitMs), false, Overrun.NOT_NEEDED);
  }

  /** Returns the state after a silence that says nothing about the network. */
  SlotReadiness unanswered() {
    return new SlotReadiness(false, waitMs, hasGivenTurn, overrun);
  }

  SlotReadiness after(long elapsedMs) {
    long left = isAnswering ? Math.max(0, waitMs - elapsedMs) : waitMs;
    return new SlotReadiness(isAnswering, left, hasGivenTurn, overrun);
  }

  SlotReadiness givingTurn() {
    return new SlotReadiness(isAnswering, waitMs, true, overrun);
  }

  SlotReadiness withoutTurn() {
    return new SlotReadiness(isAnswering, waitMs, false, overrun);
  }

  SlotReadiness withSlowDevice(boolean isOwnCycle) {
    Overrun present = isOwnCycle ? Overrun.OWN_CYCLE : Overrun.PARTNERS_CYCLE;
    return new SlotReadiness(isAnswering, waitMs, hasGivenTurn, present);
  }

  SlotReadiness inNextCycle() {
    return overrun == Overrun.NOT_NEEDED ? this : withSlowDevice(overrun != Overrun.OWN_CYCLE);
  }
}
