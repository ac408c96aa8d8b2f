package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * States how strongly a resource prefers to stay where it is. A built-in rule turns each positive
 * value into a {@link StickinessOnNode}, so different values for an active resource add up. A
 * negative value has no effect.
 *
 * @param resource the resource's id
 * @param value the stickiness
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record Stickiness(@InstanceId String resource, int value) {}
