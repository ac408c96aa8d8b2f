package dev.drover.daemon.simulation;

import static dev.drover.raft.log.LogIdentity.followsTakeoverWithoutFencing;
import static dev.drover.raft.log.LogIdentity.latestLoss;

import dev.drover.daemon.ClusterMember;
import dev.drover.raft.replica.RaftReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows the {@link ChangeCheck} one history, although both members of a pair without fencing may
 * commit entries. It is that of the latest log that a running member has.
 */
final class PairHistories {
  private final SimulatedCluster cluster;

  /** The entries of each log, which begin with those that it has copied. */
  private final Map<Long, List<byte[]>> logs = new HashMap<>();

  private long followedEpoch;

  PairHistories(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void committed(long epoch, byte[] entry) {
    List<byte[]> log = logs.computeIfAbsent(epoch, first -> new ArrayList<>());
    log.add(entry);
    cluster.changes.noteCommands(entry);
    if (epoch == followedEpoch) {
      cluster.changes.committed(entry);
    } else if (epoch > followedEpoch
        || (followsTakeoverWithoutFencing(epoch) && !epochs().contains(followedEpoch))) {
      // A takeover itself loses nothing. Only what one member has done after its own can be lost.
      if (followsTakeoverWithoutFencing(followedEpoch)
          && (latestLoss(epoch) <= latestLoss(followedEpoch)
              || !followsTakeoverWithoutFencing(epoch)
              || hasRival(followedEpoch))) {
        cluster.changes.lossAccepted();
      }
      followedEpoch = epoch;
      log.forEach(cluster.changes::committed);
    }
  }

  private boolean hasRival(long epoch) {
    return logs.keySet().stream()
        .anyMatch(other -> other != epoch && latestLoss(other) == latestLoss(epoch));
  }

  private List<Long> epochs() {
    return cluster.machines().stream()
        .flatMap(machine -> machine.member().map(ClusterMember::replica).stream())
        .map(RaftReplica::epoch)
        .toList();
  }

  /**
   * Whether a member leads as the only voter of a log that a takeover without fencing has begun.
   */
  static boolean leadsAfterTakeover(SimulatedMachine machine) {
    return machine
        .member()
        .filter(member -> member.activeLeader() != null)
        .map(ClusterMember::replica)
        .filter(replica -> replica.isOnlyVoter() && followsTakeoverWithoutFencing(replica.epoch()))
        .isPresent();
  }

  /** Whether a member leads a log other than the one that is followed. */
  boolean leadsOtherLog(SimulatedMachine machine) {
    return followedEpoch > 0
        && machine
            .member()
            .filter(member -> member.activeLeader() != null)
            .map(ClusterMember::replica)
            .filter(replica -> replica.epoch() != followedEpoch)
            .isPresent();
  }
}
