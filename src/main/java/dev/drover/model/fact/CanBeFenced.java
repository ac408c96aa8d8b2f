package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster is able and allowed to fence a node.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.FENCE)
public record CanBeFenced(String node) {}
