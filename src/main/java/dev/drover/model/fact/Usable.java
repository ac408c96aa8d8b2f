package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node can be given resources.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.PLACE)
public record Usable(String node) {}
