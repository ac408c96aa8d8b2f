package dev.drover.model.status;

/** Lists what an examination can report without failing. */
public enum NoticeKind {
  /** The instance that serves runs, but does not serve now. */
  OUTAGE("drover-outage:"),
  /** A switchover away from the instance that serves must not begin. A failover is unaffected. */
  SWITCHOVER_OBSTACLE("drover-switchover-obstacle:"),
  /** An operator only has to know of it. */
  PLAIN("drover-notice:");

  private final String prefix;

  NoticeKind(String prefix) {
    this.prefix = prefix;
  }

  /** Returns what begins such a line in the output of {@code validate-all}. */
  public String prefix() {
    return prefix;
  }
}
