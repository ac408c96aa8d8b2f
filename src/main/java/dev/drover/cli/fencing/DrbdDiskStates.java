package dev.drover.cli.fencing;

import java.util.List;

/**
 * Reads the output of {@code drbdadm dstate}. Each volume has a line with the state of its own disk
 * and that of each peer, such as {@code UpToDate/UpToDate/Diskless}.
 */
final class DrbdDiskStates {
  private static final String UP_TO_DATE = "UpToDate";

  /**
   * A tiebreaker has no disk. The state of a disconnected one is unknown, like that of a replica.
   */
  private static final String DISKLESS = "Diskless";

  private DrbdDiskStates() {}

  /** Returns whether this node and its other replica have all writes of each volume. */
  static boolean isSynchronized(String output) {
    // Warnings may be among the lines.
    List<String> volumes = output.lines().filter(line -> line.matches("\\w+(/\\w+)*")).toList();
    return !volumes.isEmpty() && volumes.stream().allMatch(DrbdDiskStates::isVolumeSynchronized);
  }

  private static boolean isVolumeSynchronized(String line) {
    List<String> states = List.of(line.split("/", -1));
    List<String> peersWithDisk =
        states.stream().skip(1).filter(state -> !state.equals(DISKLESS)).toList();
    return states.get(0).equals(UP_TO_DATE)
        && !peersWithDisk.isEmpty()
        && peersWithDisk.stream().allMatch(UP_TO_DATE::equals);
  }
}
