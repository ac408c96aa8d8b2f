package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how strongly a resource prefers to stay where it is. If rules conclude several, the
 * highest counts.
 *
 * @param resource the resource's id
 * @param value the stickiness
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record Stickiness(String resource, int value) {}
