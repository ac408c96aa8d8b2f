package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource keeps its node and role, whatever its scores; this is called a hold. A hold overrides
 * {@link Standby}, {@link Ban}, {@link RoleLimit} and {@link MustNotBePlaced}, and therefore also
 * {@code target-role}. A stopped primitive that the fact names by its id stays stopped. A policy's
 * hold ends when the node shuts down, or when the resource or another member of its group has
 * failed and is banned there. It also ends if the resource lacks the ticket for its role, is
 * removed from the configuration, exceeds {@code clone-max} or {@code promoted-max}, or is promoted
 * while {@code no-quorum-policy} demands a demotion. A resource that a policy holds is stopped if a
 * resource that it must run with has to leave the node.
 *
 * @param resource the resource's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record Stays(String resource, String reason) implements HasReason {}
