package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource and its members run, or are promoted, on a node only if no other node is available.
 * Unlike a {@link Ban}, this never stops a resource.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record AvoidsNode(@InstanceId String resource, String node, String reason)
    implements HasReason {}
