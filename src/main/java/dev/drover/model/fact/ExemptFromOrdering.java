package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: the tasks of a resource wait neither for a fencing nor for capacity.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ORDER)
public record ExemptFromOrdering(@InstanceId String resource) {}
