package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource and its members are not promoted, unless they already are.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record Frozen(@InstanceId String resource) {}
