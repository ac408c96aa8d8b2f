package dev.drover.fencing.slots;

/**
 * What a member knows from its queries of a device.
 *
 * @param ageMs since the latest query began; between two queries, it ends at their spacing
 * @param slowestMs the longest time that an answer has taken
 * @param returns how often the device has answered again after a failure, up to the limit
 * @param pace how the answers compare with the time that a slot leaves for one
 */
record DeviceQueries(
    boolean isRunning, long ageMs, long slowestMs, Result latest, int returns, Pace pace) {
  /** A single slow answer may have waited for the end of an outage. */
  enum Pace {
    UNKNOWN,
    SLOW_ONCE,
    ALWAYS_SLOW,
    PROMPT_BEFORE;

    Pace after(boolean isPrompt) {
      if (isPrompt || this == PROMPT_BEFORE) {
        return PROMPT_BEFORE;
      }
      return this == UNKNOWN ? SLOW_ONCE : ALWAYS_SLOW;
    }
  }

  /** How a query has ended. */
  enum Result {
    NONE,
    ANSWER,
    PARTNER_IS_OFF,
    FAILURE
  }

  /** The least time from the beginning of a query to that of the next. */
  private static final long SPACING_MS = 500;

  /** So many failures in between answers are no outages. */
  private static final int RETURNS_OF_UNSTEADY_DEVICE = 4;

  static final DeviceQueries NONE =
      new DeviceQueries(false, SPACING_MS, 0, Result.NONE, 0, Pace.UNKNOWN);

  boolean isNextDue() {
    return !isRunning && ageMs >= SPACING_MS;
  }

  /** Whether the device answers only now and then. It must still be called. */
  boolean isUnsteady() {
    return returns == RETURNS_OF_UNSTEADY_DEVICE;
  }

  /** Earlier answers count too, or a device that is always slow would never be called. */
  boolean isOverdue(long expectedMs, long toleranceMs) {
    return isRunning && ageMs >= 2 * Math.max(expectedMs, slowestMs) + toleranceMs;
  }

  DeviceQueries asked() {
    return new DeviceQueries(true, 0, slowestMs, latest, returns, pace);
  }

  DeviceQueries after(long elapsedMs) {
    long age = isRunning ? ageMs + elapsedMs : Math.min(SPACING_MS, ageMs + elapsedMs);
    return new DeviceQueries(isRunning, age, slowestMs, latest, returns, pace);
  }

  DeviceQueries answered(Result result, long durationMs, boolean isPrompt) {
    boolean hasReturned = latest == Result.FAILURE && !isUnsteady();
    return new DeviceQueries(
        false,
        ageMs,
        Math.max(slowestMs, durationMs),
        result,
        returns + (hasReturned ? 1 : 0),
        pace.after(isPrompt));
  }

  DeviceQueries failed() {
    return new DeviceQueries(false, ageMs, slowestMs, Result.FAILURE, returns, pace);
  }

  /** Returns the state during a call, after which the power status must be read anew. */
  DeviceQueries abandoned() {
    return new DeviceQueries(false, SPACING_MS, slowestMs, Result.NONE, returns, pace);
  }
}
