package dev.drover.controller.gate;

import dev.drover.controller.state.StatusDraft;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.List;
import java.util.Map;

/**
 * Discards what the state says about nodes after an operator has accepted a loss of changes. The
 * lost leader may have started services anywhere, even on a node that is recorded as off. So each
 * node must report and be probed, or be fenced, as at the first start of a cluster.
 */
public final class LostChanges {
  /** The flag with the number of accepted losses that the record of a node takes into account. */
  private static final String LOSSES = Claim.FLAG_PREFIX + "losses";

  private LostChanges() {}

  /**
   * Returns the state with which a leader begins.
   *
   * @param losses how often the leader's log has been continued despite a loss
   * @param isJustAccepted whether the last loss has led to this leader
   */
  public static ClusterState discardOutdatedNodes(
      ClusterState state, long losses, boolean isJustAccepted) {
    if (losses == 0) {
      return state;
    }
    List<NodeState> nodes = state.status().nodes();
    // A leader of an older release has not noted its losses, and has decided since.
    boolean isOutdated =
        nodes.stream().allMatch(node -> node.failureCount(LOSSES) < losses)
            && (isJustAccepted || nodes.stream().allMatch(ClaimRecorder::isSealed));
    StatusDraft status = new StatusDraft(state);
    for (NodeState node : nodes) {
      if (isOutdated && !node.hasLeftWithRunningResources()) {
        status.removeNode(node.name());
      }
      Map<String, String> flags = status.node(node.name(), node.remote()).flags();
      flags.put(LOSSES, Long.toString(losses));
      if (isOutdated) {
        status.node(node.name()).requestProbes();
      }
      if (isOutdated && node.hasLeftWithRunningResources()) {
        // It may have returned, and left again with any other service.
        flags.put(NodeState.CONFIGURED_AT_SHUTDOWN, "");
      }
    }
    return status.toState();
  }
}
