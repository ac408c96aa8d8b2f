package dev.drover.model.fact;

import dev.drover.model.Role;

/**
 * A resource does not have a role at the end of the transition.
 *
 * @param resource the primitive, group, clone or bundle, or a resource set of which any member is
 *     enough
 * @param role {@code STARTED} or {@code PROMOTED}
 */
public record Unavailable(String resource, Role role) {}
