package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive runs on this node or not at all. If rules conclude several such facts for a
 * primitive, it may run on any of their nodes.
 *
 * @param resource the primitive's id
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record ConfinedToNode(@InstanceId String resource, String node, String reason)
    implements Confinement {}
