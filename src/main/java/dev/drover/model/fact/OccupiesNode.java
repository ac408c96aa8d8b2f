package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource, or a member of it, stays on its node in this transition.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param role the role in which it stays
 */
@InternalFact(from = Stage.PLACE)
public record OccupiesNode(@InstanceId String resource, String node, Role role) {}
