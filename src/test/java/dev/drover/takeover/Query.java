package dev.drover.takeover;

/**
 * A member's view of its queries of the device.
 *
 * @param age of the running query, or else zero
 * @param lastAnswerTime how long the last successful query has taken
 */
record Query(boolean isRunning, int age, int lastAnswerTime) {
  static final Query NONE = new Query(false, 0, 0);

  Query asked() {
    return new Query(true, 0, lastAnswerTime);
  }

  Query older() {
    return isRunning ? new Query(true, age + 1, lastAnswerTime) : this;
  }

  /** An answer comes before the tick in which it arrives is counted. */
  Query answered() {
    return new Query(false, 0, age + 1);
  }

  Query ended() {
    return new Query(false, 0, lastAnswerTime);
  }
}
