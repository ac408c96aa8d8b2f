package dev.drover.raft;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The timeouts and limits of replication.
 *
 * @param folder directory that only this member's log uses; created if it is missing
 * @param minElectionTimeout minimum time without a leader before an election; 50 ms or more
 * @param maxElectionTimeout maximum of that time; longer than the minimum
 * @param electionPauseAfterStepDown time in which a leader that has lost its majority starts no
 *     election; a leader also steps down after its process was paused for that long
 * @param entriesPerSnapshot number of entries between two snapshots, 1 or more; older entries are
 *     deleted after a snapshot
 * @param maxEntryBytes maximum size of an entry, 1 byte to 4 MiB
 * @param maxPendingAppends maximum number of appends that wait at the same time, 1 to 65536
 */
public record RaftSettings(
    Path folder,
    Duration minElectionTimeout,
    Duration maxElectionTimeout,
    Duration electionPauseAfterStepDown,
    long entriesPerSnapshot,
    int maxEntryBytes,
    int maxPendingAppends) {
  /** Fits into one message between members, with room to spare. */
  private static final int ENTRY_BYTES_LIMIT = 4 << 20;

  /**
   * Checks the ranges.
   *
   * @throws IllegalArgumentException if a value is invalid; the message quotes it
   */
  public RaftSettings {
    check(
        "minElectionTimeout",
        minElectionTimeout,
        minElectionTimeout.toMillis() >= 50,
        "50 ms or more");
    check(
        "maxElectionTimeout",
        maxElectionTimeout,
        maxElectionTimeout.compareTo(minElectionTimeout) > 0,
        "more than the minimum");
    check(
        "electionPauseAfterStepDown",
        electionPauseAfterStepDown,
        !electionPauseAfterStepDown.isNegative(),
        "0 s or more");
    check("entriesPerSnapshot", entriesPerSnapshot, entriesPerSnapshot >= 1, "1 or more");
    check(
        "maxEntryBytes",
        maxEntryBytes,
        maxEntryBytes >= 1 && maxEntryBytes <= ENTRY_BYTES_LIMIT,
        "1 to " + ENTRY_BYTES_LIMIT);
    check(
        "maxPendingAppends",
        maxPendingAppends,
        maxPendingAppends >= 1 && maxPendingAppends <= 65536,
        "1 to 65536");
  }

  /**
   * Returns the default settings. With shorter election timeouts, a busy machine loses its
   * leadership.
   */
  public static RaftSettings defaults(Path folder) {
    return new RaftSettings(
        folder,
        Duration.ofMillis(500),
        Duration.ofMillis(1000),
        Duration.ofSeconds(1),
        1000,
        1 << 20,
        1024);
  }

  private static void check(String name, Object value, boolean isValid, String expected) {
    if (!isValid) {
      throw new IllegalArgumentException(name + " `" + value + "`: expected " + expected);
    }
  }
}
