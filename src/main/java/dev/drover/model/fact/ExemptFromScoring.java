package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: a resource gets no stickiness, and no ban for being removed or multiply
 * active.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.SCORE)
public record ExemptFromScoring(@InstanceId String resource) {}
