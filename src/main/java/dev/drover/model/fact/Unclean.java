package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The state of a node is uncertain, or a resource there must not keep running. The node may have to
 * be fenced.
 *
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 * @param reasonRank selects which of several reasons reports show: the one with the lowest rank.
 *     {@link ReasonRank} has constants, such as {@code NODE_REPORT} (0) for the state of the node,
 *     {@code HISTORY} (1) for the result of an operation, and {@code DERIVED} (1 000 000) for a
 *     consequence of other conclusions.
 * @param hasLeft whether it left the cluster, so that {@code priority-fencing-delay} applies
 * @param historyPosition the {@code historyPosition} of the {@link HistorySummary} that gives the
 *     reason, or 0; among reasons of the same rank, reports show the one with the lowest position
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.EXECUTE)
public record Unclean(
    String node, String reason, int reasonRank, boolean hasLeft, int historyPosition) {
  /** Makes a node unclean for a reason that is not in a history. */
  public Unclean(String node, String reason, int reasonRank, boolean hasLeft) {
    this(node, reason, reasonRank, hasLeft, 0);
  }

  /**
   * Creates the fact with {@code hasLeft} false, so that {@code priority-fencing-delay} does not
   * apply.
   */
  public static Unclean because(String node, String reason, int reasonRank) {
    return new Unclean(node, reason, reasonRank, false);
  }

  public static Unclean byHistory(String node, String reason, int reasonRank, int historyPosition) {
    return new Unclean(node, reason, reasonRank, false, historyPosition);
  }
}
