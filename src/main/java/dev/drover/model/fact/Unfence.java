package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node is unfenced in this transition.
 *
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record Unfence(String node, String reason) {}
