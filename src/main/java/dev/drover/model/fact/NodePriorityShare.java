package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The priority that one active resource adds to its node.
 *
 * @param node the node's id
 * @param resource the resource's id
 * @param value the resource's priority
 */
@InternalFact(from = Stage.FENCE)
public record NodePriorityShare(String node, @InstanceId String resource, int value) {}
