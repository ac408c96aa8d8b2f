package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Limits the role of a resource and its members.
 *
 * @param resource the resource's id
 * @param role the highest role that it may have
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record RoleLimit(String resource, Role role, String reason) implements HasReason {}
