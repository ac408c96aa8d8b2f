package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource may start without quorum and without the fencing of lost nodes.
 *
 * <p>This fact of earlier releases has no effect.
 *
 * @param resource the resource's id
 */
@FormerName("Undemanding")
@InternalFact(from = Stage.ASSESS)
public record RequiresNothing(String resource) {}
