package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node is fenced in this transition.
 *
 * @param node the node's id
 * @param action {@code reboot} or {@code off}
 * @param reason the reason as reports and explanations show it
 * @param reasonRank as in {@link Unclean}
 * @param historyPosition the position of the history that gives the reason; the lowest one comes
 *     first among reasons of the same rank
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.EXECUTE)
public record Fence(
    String node, String action, String reason, int reasonRank, int historyPosition) {
  private static final int FIRST_DERIVED_RANK = ReasonRank.DERIVED;

  /** Fences a node for a reason that is not in a history. */
  public Fence(String node, String action, String reason, int reasonRank) {
    this(node, action, reason, reasonRank, 0);
  }

  /** Whether the reason comes from a report of a node. */
  public boolean isReasonReported() {
    return reasonRank < FIRST_DERIVED_RANK;
  }
}
