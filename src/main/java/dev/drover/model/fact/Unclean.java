package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The state of a node is uncertain, or a resource there must not keep running. The node may have to
 * be fenced.
 *
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 * @param reasonRank the lowest rank is reported. {@link ReasonRank} names some, from {@code
 *     NODE_REPORT} (0) and {@code HISTORY} (1) to {@code DERIVED} (1 000 000), which is the first
 *     that does not come from reports.
 * @param hasLeft whether it left the cluster, so that {@code priority-fencing-delay} applies
 * @param historyPosition the position of the history that gives the reason; the lowest one comes
 *     first among reasons of the same rank
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.EXECUTE)
public record Unclean(
    String node,
    String reason,
    @FormerName("rank") int reasonRank,
    @FormerName("lost") boolean hasLeft,
    int historyPosition) {
  /** Makes a node unclean for a reason that is not in a history. */
  public Unclean(String node, String reason, int reasonRank, boolean hasLeft) {
    this(node, reason, reasonRank, hasLeft, 0);
  }

  /** The node has not left the cluster. */
  public static Unclean because(String node, String reason, int reasonRank) {
    return new Unclean(node, reason, reasonRank, false);
  }

  public static Unclean byHistory(String node, String reason, int reasonRank, int historyPosition) {
    return new Unclean(node, reason, reasonRank, false, historyPosition);
  }
}
