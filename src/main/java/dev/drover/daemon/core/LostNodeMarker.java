package dev.drover.daemon.core;

import dev.drover.model.status.ClusterState;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;

/** Marks nodes as lost in a copy of the cluster's state. */
public final class LostNodeMarker {
  private LostNodeMarker() {}

  /** Returns the state in which one of two members has just been lost. */
  public static ClusterState withMemberLost(ClusterState state, String member) {
    StatusDraft draft = new StatusDraft(state);
    draft.setQuorum(true);
    markLost(draft.node(member), true);
    return draft.toState();
  }

  /** Returns the state in which a worker node has just been lost. It has no vote. */
  public static ClusterState withWorkerNodeLost(ClusterState state, String node) {
    StatusDraft draft = new StatusDraft(state);
    markLost(draft.node(node), false);
    return draft.toState();
  }

  /**
   * Marks a node as lost.
   *
   * @param isVoteNeeded whether no member can lead without the node's vote
   */
  public static void markLost(NodeDraft node, boolean isVoteNeeded) {
    node.markLost();
    if (isVoteNeeded) {
      node.attributes().put("#vote-needed", "true");
    }
  }
}
