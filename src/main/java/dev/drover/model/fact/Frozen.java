package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource must not reach a higher role than it has.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record Frozen(String resource) {}
