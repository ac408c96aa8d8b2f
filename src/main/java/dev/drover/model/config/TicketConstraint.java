package dev.drover.model.config;

import dev.drover.model.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requires a ticket for a resource.
 *
 * @param resource null if there are sets
 * @param lossPolicy {@code stop}, {@code demote}, {@code fence} or {@code freeze}; null for the
 *     default
 */
public record TicketConstraint(
    String id,
    @Nullable String resource,
    @Nullable Role role,
    String ticket,
    @Nullable String lossPolicy,
    List<ResourceSet> sets) {
  /** Moves a role beside sets into those sets, which is the only form that Pacemaker reads. */
  public TicketConstraint {
    if (role != null && !sets.isEmpty()) {
      Role shared = role;
      sets = sets.stream().map(set -> set.role() == null ? set.withRole(shared) : set).toList();
      role = null;
    }
  }
}
