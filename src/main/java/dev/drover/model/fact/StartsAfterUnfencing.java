package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource starts and is probed on a node only after the node has been unfenced.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record StartsAfterUnfencing(@InstanceId String resource) {}
