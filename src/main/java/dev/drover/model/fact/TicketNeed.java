package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A resource needs a ticket. If the constraint names a resource inside a clone, the fact names the
 * clone.
 *
 * @param id the id of the constraint or resource set
 * @param resource the resource's id
 * @param role the role that needs the ticket; null for any
 * @param ticket the ticket's id
 * @param lossPolicy {@code stop}, {@code demote}, {@code fence} or {@code freeze}; null for the
 *     default
 */
@InputFact(from = Stage.ASSESS)
public record TicketNeed(
    String id, String resource, @Nullable Role role, String ticket, @Nullable String lossPolicy) {}
