package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States how many failures of one source count against a resource on a node.
 *
 * @param resource the resource's id
 * @param source the failed resource: this one, or one that runs inside it
 * @param node the node's id
 * @param count the number of failures
 */
@InternalFact(from = Stage.SCORE)
public record FailCountShare(@InstanceId String resource, String source, String node, int count) {}
