package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * No healthy resource is moved to free capacity for a resource or its members.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record TakesOnlyFreeCapacity(@InstanceId String resource) {}
