package dev.drover.controller.gate;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
    // Data of an older release has later decisions, but no note of its losses.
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
      draft.set(NodeFlag.SPLIT_INDEX, areAllOutdated ? null : node.get(NodeFlag.SPLIT_INDEX));
      draft.set(NodeFlag.LOSSES, loss);
      if (isOutdated) {
        draft.requestProbes();
        forgetSigners(status);
      }
      if (isOutdated && node.hasLeftWithRunningResources()) {
        // It may have returned, and left again with any other service.
        draft.set(NodeFlag.CONFIGURED_AT_SHUTDOWN, NameList.NONE);
      }
    }
    return status.toState();
  }

  /**
   * Returns the state with which a member of a pair begins that lacks no committed entry. Only the
   * record of the other member is outdated.
   *
   * @param isDown whether the other member counts as down; otherwise the leader awaits its report
   * @param splitIndex the last index that both logs have; null if the other member is off
   */
  public static ClusterState discardPartner(
      ClusterState state, String partner, boolean isDown, long loss, @Nullable Long splitIndex) {
    StatusDraft status = new StatusDraft(state);
    // The partner may have been lost before it ended an earlier split, in which this member lost.
    state.status().nodes().forEach(node -> status.node(node.name()).remove(NodeFlag.SPLIT_INDEX));
    status.removeNode(partner);
    forgetSigners(status);
    NodeDraft draft = status.node(partner);
    if (isDown) {
      draft.markOffline();
    }
    draft.requestProbes();
    draft.set(NodeFlag.LOSSES, loss);
    draft.set(NodeFlag.SPLIT_INDEX, splitIndex);
    state.status().nodes().forEach(node -> status.node(node.name()).set(NodeFlag.LOSSES, loss));
    return status.toState();
  }

  /** Returns the state without what it says about a node for which another leader has decided. */
  public static ClusterState discardNode(ClusterState state, String node) {
    StatusDraft status = new StatusDraft(state);
    status.removeNode(node);
    status.node(node).requestProbes();
    forgetSigners(status);
    return status.toState();
  }

  /** The lost changes may have handed a signer over. */
  private static void forgetSigners(StatusDraft status) {
    status.updateMemory(memory -> memory.withSigners(Map.of()));
  }

  /**
   * Whether a member of a pair runs a service that the other one does not. Its history is then
   * preferred if both take over without fencing.
   */
  public static boolean runsOwnService(ClusterState state, String member) {
    Set<String> own = new HashSet<>();
    Set<String> others = new HashSet<>();
    for (NodeState node : state.status().nodes()) {
      node.activeResources().stream()
          .map(InstanceName::primitiveOf)
          .forEach(node.name().equals(member) ? own::add : others::add);
    }
    return !others.containsAll(own);
  }

  /** Whether the state has taken a loss into account. */
  public static boolean isRecorded(ClusterState state, long loss) {
    return state.status().nodes().stream().anyMatch(node -> node.get(NodeFlag.LOSSES, 0L) >= loss);
  }

  /** Returns the member from which the other one has taken over without fencing, until it votes. */
  public static Optional<NodeState> findSplitMember(ClusterState state) {
    return state.status().nodes().stream()
        .filter(node -> node.has(NodeFlag.SPLIT_INDEX))
        .findFirst();
  }

  /** Whether one member has taken over from the given one, and that split is not over. */
  public static boolean isSplitMember(ClusterState state, String member) {
    return state
        .status()
        .findNode(member)
        .filter(node -> node.has(NodeFlag.SPLIT_INDEX))
        .isPresent();
  }

  /** Whether a leader has recorded that each member of a pair may take over without fencing. */
  public static boolean isTakeoverAgreed(ClusterState state) {
    return state.status().nodes().stream().anyMatch(node -> node.has(NodeFlag.TAKEOVER_AGREED));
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
        .anyMatch(node ->
            node.findClaim(machine) != null || (node.session() == null && isUnaccounted(node)));
  }

  /** Whether an operator has ever accepted a loss of changes. */
  public static boolean hasAny(ClusterState state) {
    return state.status().nodes().stream().anyMatch(node -> node.get(NodeFlag.LOSSES, 0L) > 0);
  }
}
