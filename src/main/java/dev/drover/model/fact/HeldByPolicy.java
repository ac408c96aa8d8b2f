package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive {@link Stays} although the cluster could stop it. It is stopped rather than separated
 * from a resource that it must run with.
 *
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record HeldByPolicy(String resource) {}
