package dev.drover.model.fact;

import dev.drover.model.Role;

/**
 * The transition starts or promotes a resource. A live migration does not count.
 *
 * @param resource the primitive, group, clone or bundle
 * @param role {@code STARTED} or {@code PROMOTED}
 */
public record TakesRole(String resource, Role role) {}
