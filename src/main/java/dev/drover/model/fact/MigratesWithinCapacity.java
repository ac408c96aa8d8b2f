package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource needs capacity on both nodes during its live migration, and waits until the target has
 * it.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record MigratesWithinCapacity(@InstanceId String resource) {}
