package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: a primitive is neither started nor promoted, and no restart or demotion
 * becomes due.
 *
 * @param resource the primitive's id
 */
@InternalFact(from = Stage.ORDER)
public record KeepsRole(@InstanceId String resource) {}
