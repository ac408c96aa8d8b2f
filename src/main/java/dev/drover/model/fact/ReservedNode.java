package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A guest node, such as that of a bundle's container, is reserved for one primitive. Other
 * resources run there only if a rule gives them a score of 0 or more for it. For colocations, the
 * guest node counts as the node that runs its container.
 *
 * @param node the node's id
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record ReservedNode(String node, @InstanceId String resource) {}
