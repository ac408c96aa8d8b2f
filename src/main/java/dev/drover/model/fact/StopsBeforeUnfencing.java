package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource stops on a node before the node is unfenced.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record StopsBeforeUnfencing(@InstanceId String resource) {}
