package dev.drover.daemon.command;

import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.protocol.OperatorRequest.SetTicket;
import java.time.Instant;
import java.util.List;

/** Grants and revokes the tickets of this cluster. On the event loop only. */
final class TicketCommandHandler {

  private final NodeContext context;

  TicketCommandHandler(NodeContext context) {
    this.context = context;
  }

  /**
   * Changes the state of a ticket that a constraint names. Responds once the change is replicated,
   * because another site may use a revoked ticket from then on.
   */
  void set(SetTicket command, LeaderCommandContext request) {
    String name = command.ticket();
    List<String> known =
        request.state().configuration().tickets().stream()
            .map(TicketConstraint::ticket)
            .distinct()
            .toList();
    if (!known.contains(name)) {
      throw new IllegalArgumentException(
          "`%s`: expected a ticket that a constraint names%s"
              .formatted(name, known.isEmpty() ? "" : ": " + String.join(", ", known)));
    }
    Instant now = context.clock().instant();
    request.changeStatus(
        status -> status.updateTicket(name, ticket -> changed(ticket, command, now)),
        "%s: the ticket %s is %s".formatted(request.requestedBy(), name, command.state()),
        now);
    request.respondOnceCommitted("the ticket %s is %s".formatted(name, command.state()));
  }

  private static TicketState changed(TicketState ticket, SetTicket command, Instant now) {
    boolean isStandby = command.state().equals("standby");
    boolean isGranted = command.state().equals("granted") || (isStandby && ticket.granted());
    return new TicketState(
        ticket.id(),
        isGranted,
        isStandby,
        isGranted && !ticket.granted() ? now.getEpochSecond() : ticket.lastGranted(),
        ticket.attributes());
  }
}
