package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Because of a hold, a stopped primitive starts only on the nodes of such facts. Any {@link
 * ConfinedToNode} applies as well.
 *
 * @param resource the primitive's id
 * @param node the node's id
 * @param reason the reason of the hold
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record RestartsOnlyOn(@InstanceId String resource, String node, String reason)
    implements Confinement {}
