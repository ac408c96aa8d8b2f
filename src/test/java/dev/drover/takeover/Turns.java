package dev.drover.takeover;

/**
 * The waits of release 0.7.0, as in {@code FencingTurns} and {@code FencingSchedule}.
 *
 * @param delay {@code priority-fencing-delay}
 */
record Turns(int delay) {
  static final Turns OF_STARTERS = new Turns(15);
  static final Turns WITHOUT_DELAY = new Turns(0);

  private static final int USUAL_OFFSET = 10;
  private static final int NODE_TIMEOUT = 1;

  int offset() {
    return Math.max(Math.min(delay, USUAL_OFFSET), delay * 2 / 3);
  }

  int waitOf(Name member, boolean yields) {
    int planned = yields ? delay : 0;
    return (member == Name.A) == yields ? planned + offset() : planned;
  }

  int round() {
    return delay + 2 * offset();
  }

  /** Returns how long after its start a daemon without contact counts its turn. */
  int roundOfNewDaemon() {
    return Times.CONNECT + round() + NODE_TIMEOUT;
  }

  /**
   * Returns by when a member has made its call, even if its daemon restarts as slowly as it may
   * just before its first turn.
   */
  int allRounds() {
    return round() + Times.START_AFTER_ANNOUNCEMENT + roundOfNewDaemon() + round();
  }
}
