package dev.drover.model.fact;

import dev.drover.model.Role;

/**
 * A primitive is to be started, or promoted, on the node on which it is placed.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 */
public record RoleDue(String resource, Role role) {}
