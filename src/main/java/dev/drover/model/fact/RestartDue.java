package dev.drover.model.fact;

import dev.drover.model.Role;

/**
 * A provider of a primitive takes its role, so the primitive restarts if it runs.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param cause the immediate cause
 */
public record RestartDue(String resource, Role role, Cause cause) {}
