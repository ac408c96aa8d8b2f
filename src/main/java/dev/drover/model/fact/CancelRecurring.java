package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A recurring operation is cancelled on a node if it runs there.
 *
 * @param resource the resource's id
 * @param operation the operation
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record CancelRecurring(@InstanceId String resource, Operation operation, String node) {}
