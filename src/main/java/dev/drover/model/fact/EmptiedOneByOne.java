package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Resources with an {@link AvoidsNode} for this node leave it one after the other: the next one
 * stops there when the one before it runs elsewhere.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record EmptiedOneByOne(String node) {}
