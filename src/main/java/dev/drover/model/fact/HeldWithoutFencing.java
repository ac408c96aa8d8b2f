package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource keeps its node and role, because its node could not be fenced if it were lost.
 *
 * @param resource the resource's id
 */
@FormerName("Unguarded")
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record HeldWithoutFencing(String resource) {}
