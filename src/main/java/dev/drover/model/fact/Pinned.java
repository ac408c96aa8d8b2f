package dev.drover.model.fact;

import dev.drover.model.Role;

/**
 * A primitive may not give up a role that it has.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param cause the immediate cause
 */
public record Pinned(String resource, Role role, Cause cause) {}
