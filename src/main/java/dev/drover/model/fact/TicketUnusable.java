package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A needed ticket is revoked or in standby.
 *
 * @param ticket the ticket's id
 * @param revoked whether it is revoked; otherwise it is in standby
 */
@InternalFact(from = Stage.ASSESS)
public record TicketUnusable(String ticket, boolean revoked) {
  public static TicketUnusable byRevocation(String ticket) {
    return new TicketUnusable(ticket, true);
  }

  public static TicketUnusable byStandby(String ticket) {
    return new TicketUnusable(ticket, false);
  }
}
