package dev.drover.controller.gate;

import dev.drover.controller.state.NodeDraft;
import dev.drover.controller.state.StatusDraft;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import java.util.List;
import java.util.Set;

/**
 * Discards what the state says about nodes after an operator has accepted a loss of changes. The
 * lost leader may have started services anywhere, even on a node that is recorded as off. So each
 * node must report and be probed, or be fenced, as at the first start of a cluster.
 */
public final class LostChanges {

  private LostChanges() {}

  /**
   * Returns the state with which a leader begins.
   *
   * @param loss a number that grows with each accepted loss of the leader's log; 0 for none
   * @param isJustAccepted whether the last loss has led to this leader
   * @param rivals members that may have accepted a loss too. By a wrong clock, their log can have
   *     lost although it was the later one
   */
  public static ClusterState discardOutdatedNodes(
      ClusterState state, long loss, boolean isJustAccepted, Set<String> rivals) {
    if (loss == 0) {
      return state;
    }
    List<NodeState> nodes = state.status().nodes();
    // A leader of an older release has not noted its losses, and has decided since.
    boolean areAllOutdated =
        nodes.stream().allMatch(node -> node.get(NodeFlag.LOSSES, 0L) < loss)
            && (isJustAccepted || nodes.stream().allMatch(ClaimRecorder::isSealed));
    StatusDraft status = new StatusDraft(state);
    for (NodeState node : nodes) {
      boolean isOutdated =
          areAllOutdated || (rivals.contains(node.name()) && !node.belongsToCluster());
      if (isOutdated && !node.hasLeftWithRunningResources()) {
        status.removeNode(node.name());
      }
      NodeDraft draft = status.node(node.name(), node.remote());
      draft.set(NodeFlag.LOSSES, loss);
      if (isOutdated) {
        draft.requestProbes();
      }
      if (isOutdated && node.hasLeftWithRunningResources()) {
        // It may have returned, and left again with any other service.
        draft.set(NodeFlag.CONFIGURED_AT_SHUTDOWN, NameList.NONE);
      }
    }
    return status.toState();
  }

  /** Whether the state cannot know what a node has started, until that node reports. */
  public static boolean awaitsFirstReport(NodeState node) {
    return !node.has(NodeFlag.DAEMON_START_ID)
        || NameList.NONE.equals(node.get(NodeFlag.CONFIGURED_AT_SHUTDOWN));
  }

  /** Whether a node has neither reported nor been fenced since an accepted loss. */
  public static boolean isUnaccounted(NodeState node) {
    return node.has(NodeFlag.LOSSES)
        && node.has(NodeFlag.PROBES_REQUESTED)
        && !node.has(NodeFlag.DAEMON_START_ID);
  }

  /** Whether the machine of a guest node is claimed, or may run on a node that is unaccounted. */
  public static boolean mayRunAnywhere(String machine, ClusterState state) {
    return state.status().nodes().stream()
        .anyMatch(
            node ->
                node.findClaim(machine) != null || (node.session() == null && isUnaccounted(node)));
  }

  /** Whether an operator has ever accepted a loss of changes. */
  public static boolean hasAny(ClusterState state) {
    return state.status().nodes().stream().anyMatch(node -> node.get(NodeFlag.LOSSES, 0L) > 0);
  }
}
