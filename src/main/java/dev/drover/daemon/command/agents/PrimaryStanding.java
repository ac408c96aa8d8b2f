package dev.drover.daemon.command.agents;

import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.util.List;

/** Lists how far the instance on a node has become the primary, and has remained so. */
enum PrimaryStanding {
  /** It was not promoted, or has been stopped or demoted since, or its node is not online. */
  NONE,

  /** It may be promoted, but no promotion is known to have succeeded. */
  POSSIBLE,

  /** It was promoted, although it may have failed since, or is being demoted. */
  PROMOTED;

  static PrimaryStanding of(ClusterState state, String primitive, String nodeName) {
    NodeState node = state.status().findNode(nodeName).orElse(null);
    if (node == null || !node.belongsToCluster() || !node.hadDaemonOnline()) {
      return NONE;
    }

    List<OperationRecord> latest = findLatestRoleRecords(node, primitive);
    boolean wasPromoted = latest.stream().anyMatch(PrimaryStanding::showsPromotedInstance);
    if (claimsRole(node, primitive)) {
      return wasPromoted ? PROMOTED : POSSIBLE;
    }
    // A monitor that finds the primary dead releases its claim, before any demotion or stop.
    boolean hasSuccessor =
        state.status().nodes().stream().anyMatch(other -> claimsRole(other, primitive));
    return wasPromoted && !hasSuccessor ? PROMOTED : NONE;
  }

  private static boolean claimsRole(NodeState node, String primitive) {
    return node.claims(primitive::equals).stream().anyMatch(Claim::isPromoted);
  }

  /** Starts, stops, role changes and probes of an instance replace each other's record. */
  private static List<OperationRecord> findLatestRoleRecords(NodeState node, String primitive) {
    return node.history().stream()
        .filter(history -> history.primitive().equals(primitive))
        .flatMap(history -> history.operations().stream())
        .filter(record -> record.intervalMs() == 0 && !record.recordsLastFailure())
        .toList();
  }

  private static boolean showsPromotedInstance(OperationRecord record) {
    int exitCode = OcfExitCode.withoutDegraded(record.operation(), record.exitCode());
    return record.status() == OperationResult.DONE
        && ((record.operation() == Task.PROMOTE && exitCode == OcfExitCode.OK)
            || (record.recordsProbe() && exitCode == OcfExitCode.PROMOTED));
  }
}
