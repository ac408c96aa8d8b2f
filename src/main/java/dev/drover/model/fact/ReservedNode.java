package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A guest node exists for one primitive. Others run there only if they have a score for it. For
 * colocations, it counts as the node of its container.
 *
 * @param node the node's id
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record ReservedNode(String node, String resource) {}
