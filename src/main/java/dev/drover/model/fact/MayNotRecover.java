package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: the cluster does not recover a resource, so it cannot fence a guest node by
 * restarting this resource.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.FENCE)
public record MayNotRecover(@InstanceId String resource) {}
