package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The recurring operations of a primitive on a node are started again.
 *
 * @param resource the primitive's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record RestartRecurring(@InstanceId String resource, String node) {}
