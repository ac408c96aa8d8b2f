package dev.drover.takeover;

/**
 * The wait of release 0.7.0 before one call, as in {@code FencingDelay}. It begins anew when a
 * silent device answers.
 *
 * @param total the member's turn
 * @param dueIn the ticks until the wait is over
 * @param seenOnAgo the ticks since the device has reported the power as on, up to a limit
 */
record TurnDelay(int total, int dueIn, Status status, int seenOnAgo, int restarts) {
  enum Status {
    UNKNOWN,
    ON,
    SILENT
  }

  /** The time between an answer and the next query. */
  static final int PAUSE = 2;

  private static final int PROMPT = 1;
  private static final int JITTER = 3;
  private static final int BRIEF_OUTAGE = 6;
  private static final int MAX_RESTARTS = 4;

  /** No outage of this length is brief. */
  private static final int LONG_AGO = 32;

  static TurnDelay of(int total) {
    return new TurnDelay(total, total, Status.UNKNOWN, LONG_AGO, 0);
  }

  TurnDelay tick() {
    return new TurnDelay(
        total, Math.max(0, dueIn - 1), status, Math.min(LONG_AGO, seenOnAgo + 1), restarts);
  }

  boolean isDue() {
    return dueIn == 0;
  }

  /** A device that answers only now and then is called in the end. */
  boolean checksNetwork() {
    return restarts < MAX_RESTARTS;
  }

  boolean isAnswering(Query query) {
    return status == Status.ON && !isOverdue(query.age(), query);
  }

  TurnDelay silent() {
    return new TurnDelay(total, dueIn, Status.SILENT, seenOnAgo, restarts);
  }

  /** Handles that the running query reports the power as on. */
  TurnDelay answered(Query query, boolean hasHeadStart, boolean hadSilence) {
    int answerTime = query.answered().lastAnswerTime();
    if (!checksNetwork() || (status == Status.ON && !isOverdue(answerTime, query))) {
      return new TurnDelay(total, dueIn, Status.ON, 0, restarts);
    }
    // The tick in which the answer arrives is still to be counted.
    if (hasHeadStart && wasOutageBrief(query)) {
      return postponed(Math.max(dueIn, Times.RECONNECT + 1));
    }
    boolean mayHaveReturned = answerTime > PROMPT || hadSilence;
    return postponed(1 + (mayHaveReturned ? total + Times.RECONNECT : total));
  }

  private TurnDelay postponed(int ticks) {
    return new TurnDelay(total, ticks, Status.ON, 0, restarts + 1);
  }

  private boolean wasOutageBrief(Query query) {
    return seenOnAgo < LONG_AGO && !isOverdue(seenOnAgo - PAUSE - BRIEF_OUTAGE, query);
  }

  private static boolean isOverdue(int answerTime, Query query) {
    return answerTime > 2 * query.lastAnswerTime() + JITTER;
  }
}
