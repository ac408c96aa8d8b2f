package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource is active on more than one node.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ASSESS)
public record MultiplyActive(@InstanceId String resource) {}
