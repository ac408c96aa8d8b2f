package dev.drover.daemon.simulation;

import java.util.HashMap;
import java.util.Map;

/** Checks that the validator's key signs once at each height. It knows nothing but the votes. */
public final class VoteCheck {
  /** A vote contains its time, as on ICON, so any two votes at one height conflict. */
  private record Vote(String machine, long atMillis) {}

  private final SimulatedCluster cluster;
  private final Map<Long, Vote> votes = new HashMap<>();

  VoteCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void add(String machine, long height) {
    Vote earlier = votes.putIfAbsent(height, new Vote(machine, cluster.time.millis()));
    if (earlier != null) {
      cluster.violate(
          Violation.Guarantee.SIGNED_ONCE,
          "%s votes at the height %d, at which %s has voted at %.3fs"
              .formatted(machine, height, earlier.machine, earlier.atMillis / 1000.0));
    }
  }

  public boolean hasVoteAt(long height) {
    return votes.containsKey(height);
  }
}
