package dev.drover.controller.transition;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.state.NodeDraft;
import java.time.Instant;
import java.util.Optional;

/** Keeps an operator's request to fence a node in the status, so that it outlasts the leader. */
public final class RequestedFencing {
  /** The transient attribute with the operator's name. A rule has its node fenced. */
  public static final String ATTRIBUTE = "#fencing-requested-by";

  private RequestedFencing() {}

  /** Records a request. */
  public static void add(NodeDraft node, String operator, Instant now) {
    node.attributes().put(ATTRIBUTE, operator);
    node.set(NodeFlag.FENCING_REQUESTED, operator);
    node.set(NodeFlag.FENCING_REQUEST_TIME, now.toString());
  }

  /** Ends a request whose node was not fenced. */
  public static void withdraw(NodeDraft node) {
    node.attributes().remove(ATTRIBUTE);
  }

  /** Returns the operator whose request to fence a node is pending. */
  public static Optional<String> operator(ClusterState state, String node) {
    return state.status().findNode(node).map(found -> found.attributes().get(ATTRIBUTE));
  }

  /**
   * Identifies the request to fence a node, until that node's daemon starts again. A fulfilled
   * request counts too, because the leader of a pair cannot commit the result.
   */
  public static Optional<String> id(ClusterState state, String node) {
    return state
        .status()
        .findNode(node)
        .filter(found ->
            found.attributes().containsKey(ATTRIBUTE) || found.has(NodeFlag.FENCED_START_ID))
        .map(found -> found.get(NodeFlag.FENCING_REQUEST_TIME));
  }
}
