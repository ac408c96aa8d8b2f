package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: a resource stays on its node, or stays stopped, whatever its scores.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.PLACE)
public record KeepsNode(@InstanceId String resource) {}
