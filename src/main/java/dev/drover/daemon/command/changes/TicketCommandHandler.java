package dev.drover.daemon.command.changes;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.model.config.TicketConstraint;
import dev.drover.protocol.ForecastScope;
import dev.drover.protocol.OperatorRequest.PreviewTicket;
import dev.drover.protocol.OperatorRequest.SetTicket;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;

/** Grants and revokes the tickets of this cluster. On the event loop only. */
public final class TicketCommandHandler {

  private final NodeContext context;
  private final CommandForecasts forecasts;

  public TicketCommandHandler(NodeContext context, CommandForecasts forecasts) {
    this.context = context;
    this.forecasts = forecasts;
  }

  /**
   * Changes the state of a ticket that a constraint names. Responds once the change is replicated,
   * because another site may use a revoked ticket from then on.
   */
  public void set(SetTicket command, LeaderCommandContext request) {
    String name = command.ticket();
    checkName(name, request);
    Instant now = context.clock().instant();
    request.changeStatus(
        status -> status.updateTicket(name, ticket -> ticket.changedTo(command.state(), now)),
        "%s: the ticket %s is %s".formatted(request.requestedBy(), name, command.state()),
        now);
    request.respondOnceCommitted("the ticket %s is %s".formatted(name, command.state()));
  }

  public void preview(PreviewTicket question, LeaderCommandContext request) {
    SetTicket command = new SetTicket(question.ticket(), question.state());
    checkName(command.ticket(), request);
    StatusDraft after = new StatusDraft(request.state());
    after.updateTicket(
        command.ticket(), ticket -> ticket.changedTo(command.state(), context.clock().instant()));
    forecasts.predict(
        after.toState(),
        ForecastScope.FULL,
        CommandForecasts.Advice.USUAL,
        request,
        effect -> request.respond(effect.toResponse(List.of())));
  }

  private static void checkName(String name, LeaderCommandContext request) {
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
  }
}
