package dev.drover.fencing.slots;

/**
 * Whether a member may use a slot, given how its network and its device have answered. This makes
 * it skip slots, but never moves one.
 *
 * @param isAnswering whether the device has answered since the last silence
 * @param waitMs for how much longer they must answer
 * @param hasGivenTurn whether this member was ready ever since the cycle began, so that a favoured
 *     partner with the same network has had its chance
 * @param isDeviceSlow whether an agent was killed, with no silence since that would explain it
 */
record SlotReadiness(boolean isAnswering, long waitMs, boolean hasGivenTurn, boolean isDeviceSlow) {
  boolean isReady() {
    return isAnswering && waitMs == 0;
  }

  SlotReadiness answered() {
    return new SlotReadiness(true, waitMs, hasGivenTurn, isDeviceSlow);
  }

  /** Returns the state after a silence, which may have been an outage of both members. */
  SlotReadiness silent(long leastWaitMs) {
    return new SlotReadiness(false, Math.max(waitMs, leastWaitMs), false, false);
  }

  /** Returns the state after a silence that says nothing about the network. */
  SlotReadiness unanswered() {
    return new SlotReadiness(false, waitMs, hasGivenTurn, isDeviceSlow);
  }

  SlotReadiness after(long elapsedMs) {
    long left = isAnswering ? Math.max(0, waitMs - elapsedMs) : waitMs;
    return new SlotReadiness(isAnswering, left, hasGivenTurn, isDeviceSlow);
  }

  SlotReadiness givingTurn() {
    return new SlotReadiness(isAnswering, waitMs, true, isDeviceSlow);
  }

  SlotReadiness withSlowDevice() {
    return new SlotReadiness(isAnswering, waitMs, hasGivenTurn, true);
  }
}
