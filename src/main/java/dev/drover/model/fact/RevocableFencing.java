package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An unclean remote node is not fenced if its connection can be placed on a node.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.FENCE)
public record RevocableFencing(String node) {}
