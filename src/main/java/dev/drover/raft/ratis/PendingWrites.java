package dev.drover.raft.ratis;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Waits for the entries that a follower has accepted, but not yet written.
 *
 * <p>Ratis 3.3.0 moves the log's flush index to that of an installed snapshot without waiting for
 * the thread that writes the log. If that thread then completes an earlier entry, it finds that the
 * index would decrease, and closes the log.
 */
final class PendingWrites {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /** Ratis queues accepted entries on another thread, so one look could come too early. */
  private static final int QUIET_POLLS = 3;

  private PendingWrites() {}

  /** Returns when all entries are on disk, or after about the given time. */
  static void await(RaftLog log, Duration maxTime) {
    long maxPolls = maxTime.dividedBy(POLL_INTERVAL);
    int quietPolls = 0;
    for (long poll = 0; poll < maxPolls && quietPolls < QUIET_POLLS; poll++) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      boolean isWritten = log.getFlushIndex() >= log.getNextIndex() - 1;
      quietPolls = isWritten ? quietPolls + 1 : 0;
    }
  }
}
