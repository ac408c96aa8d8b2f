package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A remote node on which resources may be active can no longer be reached.
 *
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 * @param reasonRank as in {@link Unclean}
 */
@FormerName("Abandoned")
@InternalFact(from = Stage.ACT)
public record UnrecoverableRemoteNode(
    String node, String reason, @FormerName("rank") int reasonRank) {}
