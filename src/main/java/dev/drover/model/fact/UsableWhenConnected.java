package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A remote or guest node can run resources once its connection is placed.
 *
 * @param node the node's id
 */
@FormerName("Reachable")
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record UsableWhenConnected(String node) {}
