package dev.drover.daemon.simulation;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.model.status.ClusterMemory;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.util.HashMap;
import java.util.Map;

/** Checks that every leader remembers each fencing in its log, whichever leader has recorded it. */
final class MemoryCheck {
  private final SimulatedCluster cluster;

  /** How often the target of each fencing was removed before it. A removal deletes its memory. */
  private final Map<FencingRecord, Integer> removals = new HashMap<>();

  /** With a clock that is behind, a later fencing may have an earlier time. */
  private boolean hasClockJumped;

  MemoryCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void observe() {
    hasClockJumped |=
        cluster.machines().stream().anyMatch(machine -> !machine.clockOffset.isZero());
    for (SimulatedMachine machine : cluster.machines()) {
      ClusterMember member = machine.member().orElse(null);
      ActiveLeader leader = member == null ? null : member.activeLeader();
      if (leader != null) {
        ClusterMemory memory = leader.state().status().memory();
        member.replicatedState().current().snapshot().fencingRecords().stream()
            .filter(record -> record.succeeded() && !record.action().equals("on"))
            .forEach(record -> check(machine.name, memory, record));
      }
    }
  }

  private void check(String leader, ClusterMemory memory, FencingRecord record) {
    int count = cluster.nodes.countRemovals(record.target());
    int before = cluster.nodes.list().wasRemoved(record.target()) ? count - 1 : count;
    if (removals.computeIfAbsent(record, first -> before) < count) {
      return;
    }
    ClusterMemory.Fencing remembered = memory.fencings().get(record.target());
    if (remembered == null || (!hasClockJumped && remembered.time() < record.finishedAt())) {
      cluster.violate(
          Violation.Guarantee.FENCING_REMEMBERED,
          "%s remembers %s, but its log has %s".formatted(leader, remembered, record));
    }
  }
}
