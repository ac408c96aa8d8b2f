package dev.drover.takeover;

/**
 * Chooses the wait of a member of release 0.7.0, as {@code FencingSchedule} does.
 *
 * @param yields whether its rules delay its fencing
 * @param roundsLeft the ticks for which a restart still lengthens the wait
 */
record TurnChoice(Turns turns, Name self, boolean yields, Restart restart, int roundsLeft) {
  enum Restart {
    NONE,
    OWN,
    OF_PARTNER
  }

  static TurnChoice of(Turns turns, Name self, boolean yields) {
    return new TurnChoice(turns, self, yields, Restart.NONE, 0);
  }

  TurnChoice ofNewDaemon() {
    return new TurnChoice(turns, self, yields, Restart.OWN, turns.roundOfNewDaemon() + 1);
  }

  TurnChoice awaitingRestart(int ticks) {
    if (!yields || turns.delay() == 0) {
      return this;
    }
    int end = ticks + turns.roundOfNewDaemon() + turns.round();
    return new TurnChoice(turns, self, true, Restart.OF_PARTNER, end + 1);
  }

  TurnChoice tick() {
    if (roundsLeft <= 1) {
      return of(turns, self, yields);
    }
    return new TurnChoice(turns, self, yields, restart, roundsLeft - 1);
  }

  int findWait() {
    int turn = turns.waitOf(self, yields);
    return switch (restart) {
      case NONE -> turn;
      case OWN -> turn + turns.round();
      case OF_PARTNER -> Math.max(turn, Math.max(roundsLeft, 2 * turns.round()));
    };
  }

  /** Takes the partner to yield whenever this member does not, which is so unless they tie. */
  boolean hasHeadStart(int wait) {
    return wait > 0 && wait <= turns.offset();
  }
}
