package dev.drover.takeover;

/**
 * How the devices of a pair behave.
 *
 * @param queryTime how long a status or monitor takes
 * @param loginTime how long an agent works before it sends its command
 * @param offTime the device cuts the power at any tick up to so long after that
 * @param timeout of a call
 */
record Device(boolean hasStatus, int queryTime, int loginTime, int offTime, int timeout) {
  /** How much longer a reboot takes than an {@code off}. */
  static final int ON_TIME = 5;

  private static final int USUAL_TIMEOUT = 60;

  /** How long an agent that only asks keeps trying to log in. */
  private static final int LOGIN_TIMEOUT = 5;

  int queryTimeout() {
    return queryTime + LOGIN_TIMEOUT;
  }

  enum Kind {
    /** Needs at most the times that the slots allow. */
    PUNCTUAL,
    WITHOUT_STATUS,

    /** Needs 60 s, and does nothing if its agent is killed before. */
    SLOW,
    SLOW_WITHOUT_STATUS,

    /** Its status alone takes more than half of a usual slot. */
    SLOW_TO_ANSWER;

    Device within(Slot slot) {
      return switch (this) {
        case PUNCTUAL -> new Device(true, slot.statusTime(), 0, slot.offTime(), USUAL_TIMEOUT);
        case WITHOUT_STATUS ->
            new Device(false, slot.statusTime(), 0, slot.offTime(), USUAL_TIMEOUT);
        case SLOW -> new Device(true, 1, 59, 1, 2 * USUAL_TIMEOUT);
        case SLOW_WITHOUT_STATUS -> new Device(false, 1, 59, 1, 2 * USUAL_TIMEOUT);
        case SLOW_TO_ANSWER -> new Device(true, 6, 6, 1, USUAL_TIMEOUT);
      };
    }
  }
}
