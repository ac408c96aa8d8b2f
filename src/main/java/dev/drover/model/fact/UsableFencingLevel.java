package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A fencing level knows its node, and has an enabled device that acts on it.
 *
 * @param node the node's id
 * @param level the number of the level
 */
@InternalFact(from = Stage.VERIFY)
public record UsableFencingLevel(String node, int level) {}
