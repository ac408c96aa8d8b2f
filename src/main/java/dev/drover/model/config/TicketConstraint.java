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
    List<ResourceSet> sets) {}
