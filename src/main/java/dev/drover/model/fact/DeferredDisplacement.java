package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource that waits leaves its node to one that must be apart from it. The resources are placed
 * again without their colocation, and no member of the waiting one takes its role.
 *
 * @param resource the id of the waiting resource, as the colocation names it
 * @param role the role for which it waits: {@code STARTED} or {@code PROMOTED}
 * @param other the id of the resource that runs on the node meanwhile
 * @param node the node's id
 * @param reason the reason for the wait as reports and explanations show it
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record DeferredDisplacement(
    String resource, Role role, String other, String node, String reason) {}
