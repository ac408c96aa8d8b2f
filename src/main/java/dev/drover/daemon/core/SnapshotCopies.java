package dev.drover.daemon.core;

import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.state.ClusterStateSnapshot;
import java.util.List;
import java.util.Map;

/** Copies the replicated state for use outside the daemon. */
public final class SnapshotCopies {
  private SnapshotCopies() {}

  /**
   * Returns a snapshot with these rules and this status, and without events, fencings and
   * revisions.
   */
  public static ClusterStateSnapshot withoutHistory(
      ClusterStateSnapshot snapshot, Map<String, String> rules, ReportedClusterStatus status) {
    return new ClusterStateSnapshot(
        snapshot.index(),
        snapshot.configurationIndex(),
        snapshot.configurationName(),
        snapshot.configurationText(),
        snapshot.overrides(),
        snapshot.rulesIndex(),
        rules,
        status,
        List.of(),
        List.of(),
        snapshot.lastChange(),
        snapshot.nodes(),
        snapshot.statedStops(),
        snapshot.fileDefaults(),
        null);
  }
}
