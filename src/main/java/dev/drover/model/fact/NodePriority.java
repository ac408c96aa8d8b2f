package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The total priority of the resources that are active on a node.
 *
 * @param node the node's id
 * @param value the sum of the priorities
 */
@InternalFact(from = Stage.FENCE)
public record NodePriority(String node, int value) {}
