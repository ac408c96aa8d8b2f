package dev.drover.protocol;

/**
 * An event of the cluster, as the leader reports it.
 *
 * @param index the log index of the event
 * @param time in milliseconds since 1970
 * @param isProblem whether an operator should look at it; true if that is unknown
 * @param text one line for people
 * @param author who has sent the command; empty for other events, or unless it was requested
 */
public record ReportedEvent(long index, long time, boolean isProblem, String text, String author) {
  /** Returns the same event in other words. */
  public ReportedEvent withText(String newText) {
    return new ReportedEvent(index, time, isProblem, newText, author);
  }
}
