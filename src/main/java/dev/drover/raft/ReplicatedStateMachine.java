package dev.drover.raft;

/**
 * Applies committed log entries in order, and creates and restores snapshots. Only one thread calls
 * it at a time.
 *
 * <p>It must be deterministic: the same entries must create the same state on every member. So it
 * must not use a clock, files or random numbers.
 *
 * <p>An exception ends replication on this member, because members must never have different
 * states. If an entry requests something impossible, the reply must say so instead.
 */
public interface ReplicatedStateMachine {
  /**
   * Applies a committed entry.
   *
   * @param index index in the log; grows, but not always by one
   * @return reply to the member that appended the entry; may be empty
   */
  byte[] apply(long index, byte[] entry);

  /** Checks whether a snapshot should follow the entry that was applied last, before one is due. */
  boolean needsSnapshot();

  /** Returns the whole current state. */
  byte[] snapshot();

  /** Replaces the state with a snapshot from this or another member. */
  void restore(byte[] snapshot);
}
