package dev.drover.raft;

/** A place in a log. As in an election, the term counts before the index. */
public record LogPosition(long term, long index) {
  /** No log reaches this position. */
  public static final LogPosition UNKNOWN = new LogPosition(Long.MAX_VALUE, Long.MAX_VALUE);

  public boolean reaches(LogPosition other) {
    return term == other.term ? index >= other.index : term > other.term;
  }
}
