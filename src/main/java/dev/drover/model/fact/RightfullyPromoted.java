package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A held instance keeps the promoted role even if too many instances have it.
 *
 * @param resource the primitive's id
 */
@InternalFact(from = Stage.PLACE)
public record RightfullyPromoted(@InstanceId String resource) {}
