package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An outermost resource does the cluster's work: it is no fencing device, connection or bundle.
 *
 * @param name the resource's id
 * @param stickiness the sum over its primitives; for a clone, that of one instance
 */
@InternalFact(from = Stage.VERIFY)
public record Service(@InstanceId String name, int stickiness) {}
