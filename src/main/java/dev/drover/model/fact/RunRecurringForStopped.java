package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A recurring operation for the stopped role runs on a node.
 *
 * @param resource the resource's id
 * @param operation the operation
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record RunRecurringForStopped(
    @InstanceId String resource, Operation operation, String node) {}
