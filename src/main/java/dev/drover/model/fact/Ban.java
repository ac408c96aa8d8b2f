package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource and its members must not run on a node. A ban does not move or stop a resource that is
 * unmanaged, or that {@link Stays} still holds.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 */
@InputFact(from = Stage.ACT)
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record Ban(@InstanceId String resource, String node, String reason) implements HasReason {}
