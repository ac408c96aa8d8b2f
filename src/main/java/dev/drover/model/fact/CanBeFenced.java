package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster is able and allowed to fence a node.
 *
 * @param node the node's id
 */
@FormerName("CanFence")
@InternalFact(from = Stage.FENCE)
public record CanBeFenced(String node) {}
