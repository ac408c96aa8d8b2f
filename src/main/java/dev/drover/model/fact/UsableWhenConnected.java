package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A remote or guest node can run resources once its connection is placed.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record UsableWhenConnected(String node) {}
