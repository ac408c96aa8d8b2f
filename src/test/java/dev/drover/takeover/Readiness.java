package dev.drover.takeover;

/**
 * Whether a member may use a slot, given how its network and its device have answered. This makes
 * it skip slots, but never moves one.
 *
 * @param isAnswering whether the device has answered since the last silence
 * @param ticksToWait for how much longer they must answer
 * @param hasGivenTurn whether this member was ready ever since the cycle began, so that a favoured
 *     partner with the same network has had its chance
 * @param isDeviceSlow whether an agent was killed, with no silence since that would explain it
 */
record Readiness(boolean isAnswering, int ticksToWait, boolean hasGivenTurn, boolean isDeviceSlow) {
  static Readiness after(int ticksToWait) {
    return new Readiness(false, ticksToWait, false, false);
  }

  boolean isReady() {
    return isAnswering && ticksToWait == 0;
  }

  Readiness answered() {
    return new Readiness(true, ticksToWait, hasGivenTurn, isDeviceSlow);
  }

  Readiness silent(int wait) {
    return after(Math.max(ticksToWait, wait));
  }

  Readiness tick() {
    if (!isAnswering || ticksToWait == 0) {
      return this;
    }
    return new Readiness(true, ticksToWait - 1, hasGivenTurn, isDeviceSlow);
  }

  Readiness givingTurn() {
    return new Readiness(isAnswering, ticksToWait, true, isDeviceSlow);
  }

  Readiness withSlowDevice() {
    return new Readiness(isAnswering, ticksToWait, hasGivenTurn, true);
  }
}
