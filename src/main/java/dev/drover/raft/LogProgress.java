package dev.drover.raft;

/**
 * The indexes of the last entry of a member's log, the last one on disk, and the last committed.
 */
public record LogProgress(long last, long synced, long committed) {
  /** Checks whether an entry that waited for the disk at an earlier time still does. */
  public boolean awaitsSameSync(LogProgress earlier) {
    return synced == earlier.synced && synced < Math.min(last, earlier.last);
  }

  /** Checks whether an entry that waited for its commit at an earlier time still does. */
  public boolean awaitsSameCommit(LogProgress earlier) {
    return committed == earlier.committed && committed < Math.min(last, earlier.last);
  }
}
