package dev.drover.model.fact;

import dev.drover.model.Role;

/**
 * A primitive cannot be started, or cannot be promoted, in this transition.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param cause the immediate cause
 */
public record RoleBlocked(String resource, Role role, Cause cause) {}
