package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The state of a node is uncertain, according to its last report.
 *
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 * @param hasLeft whether it left the cluster, so that {@code priority-fencing-delay} applies
 */
@InternalFact(from = Stage.ASSESS)
public record Suspected(String node, String reason, boolean hasLeft) {
  /** The node has not left the cluster. */
  public static Suspected because(String node, String reason) {
    return new Suspected(node, reason, false);
  }

  public static Suspected afterLeaving(String node, String reason) {
    return new Suspected(node, reason, true);
  }
}
