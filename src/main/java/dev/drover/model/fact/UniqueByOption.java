package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A clone's options ask for globally unique instances.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ASSESS)
public record UniqueByOption(@InstanceId String resource) {}
