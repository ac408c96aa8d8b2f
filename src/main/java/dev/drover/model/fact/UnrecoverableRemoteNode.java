package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A remote node on which resources may be active can no longer be reached.
 *
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 * @param reasonRank as in {@link Unclean}
 */
@InternalFact(from = Stage.ACT)
public record UnrecoverableRemoteNode(String node, String reason, int reasonRank) {}
