package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: the hold of a primitive ends at any {@link HoldLimit}, because it comes from
 * a policy.
 *
 * @param resource the primitive's id
 */
@InternalFact(from = Stage.PLACE)
public record HoldMayYield(@InstanceId String resource) {}
