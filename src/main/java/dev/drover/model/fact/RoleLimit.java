package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Sets the highest role that a resource and its members may have: {@code STOPPED} keeps them
 * stopped, and {@code UNPROMOTED} prevents their promotion.
 *
 * @param resource the resource's id
 * @param role the highest role that it may have
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record RoleLimit(@InstanceId String resource, Role role, String reason)
    implements HasReason {}
