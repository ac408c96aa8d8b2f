package dev.drover.takeover;

/**
 * A running fence agent. While it cannot reach the device, it keeps trying.
 *
 * @param workLeft the ticks with a reachable device that its present stage still needs
 */
record Job(Effect action, Stage stage, int age, int workLeft) {
  enum Stage {
    ASKING,
    LOGGING_IN,

    /** The device has the command, and carries it out even if the agent is killed. */
    SENT,
    HUNG
  }

  static Job query(Effect action, Device device) {
    return new Job(action, Stage.ASKING, 0, device.queryTime());
  }

  static Job call(Effect action, Device device) {
    return new Job(action, Stage.LOGGING_IN, 0, device.loginTime());
  }

  boolean isCall() {
    return stage != Stage.ASKING;
  }

  boolean isAboutToSend() {
    return stage == Stage.LOGGING_IN && workLeft == 0;
  }

  Job sent(int offTime) {
    int onTime = action == Effect.CALL_REBOOT ? Device.ON_TIME : 0;
    return new Job(action, Stage.SENT, age, offTime + onTime);
  }

  Job hung() {
    return new Job(action, Stage.HUNG, age, 0);
  }

  Job tick(boolean reachesDevice) {
    return new Job(action, stage, age + 1, reachesDevice ? Math.max(0, workLeft - 1) : workLeft);
  }

  boolean hasSucceeded() {
    return workLeft == 0 && (stage == Stage.ASKING || stage == Stage.SENT);
  }

  boolean hasTimedOut(Device device) {
    return age >= (isCall() ? device.timeout() : device.queryTimeout());
  }
}
