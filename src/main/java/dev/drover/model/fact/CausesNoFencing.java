package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: a node is not fenced merely because this resource was active there.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.FENCE)
public record CausesNoFencing(@InstanceId String resource) {}
