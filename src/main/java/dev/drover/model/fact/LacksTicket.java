package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A primitive lacks a ticket that it needs.
 *
 * @param resource the resource's id
 * @param ticket the ticket's id
 * @param role the role that needs the ticket; null for any
 * @param policy {@code stop}, {@code demote}, {@code fence} or {@code freeze}
 * @param revoked whether the ticket is revoked; otherwise it is in standby
 */
@InternalFact(from = Stage.ASSESS)
public record LacksTicket(
    @InstanceId String resource,
    String ticket,
    @Nullable Role role,
    String policy,
    boolean revoked) {
  /** Whether only the promoted role needs the ticket. */
  public boolean isForPromotion() {
    return role == Role.PROMOTED;
  }
}
