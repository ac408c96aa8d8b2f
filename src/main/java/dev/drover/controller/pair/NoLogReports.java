package dev.drover.controller.pair;

/**
 * Counts how often in a row the other member has reported that it has no log. It reports once a
 * second.
 *
 * @param isBeingAdded whether this member leads, and is sending its log to the other one
 */
public record NoLogReports(int count, boolean isBeingAdded) {
  static final NoLogReports NONE = new NoLogReports(0, false);

  /** The other member is given up after so many reports. An election takes far less time. */
  private static final int LIMIT = 9;

  /** The limit while this leader adds the other member, which may be slow to receive the log. */
  private static final int LIMIT_WHILE_ADDED = 30;

  /** The number of reports after which it is asked for its vote, which spares the fencing. */
  private static final int BEFORE_REQUEST = 4;

  boolean exceedLimit() {
    return count >= (isBeingAdded ? LIMIT_WHILE_ADDED : LIMIT);
  }

  /** Returns whether the other member lacks its log, and is not about to receive one. */
  public boolean showLostLog() {
    return count > 0 && !isBeingAdded;
  }

  /** Returns whether that has lasted so long that this member asks for the other one's vote. */
  public boolean justifyRequestForVote() {
    return count >= BEFORE_REQUEST && !isBeingAdded;
  }
}
