package dev.drover.daemon.command;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Holds the sender of a command, and the leader that handles it.
 *
 * @param requestedBy the operator or node that sent the command
 * @param respond receives the response once, on the event loop
 * @param basisCheck returns the rejection if the command relies on a forecast that no longer holds
 * @param disconnection is done once the client has left
 */
public record LeaderCommandContext(
    ActiveLeader leader,
    String requestedBy,
    Consumer<CommandResponse> respond,
    Supplier<Optional<CommandResponse>> basisCheck,
    CompletableFuture<Void> disconnection) {

  /** Creates the context of a command that relies on no forecast, and makes none. */
  public LeaderCommandContext(
      ActiveLeader leader, String requestedBy, Consumer<CommandResponse> respond) {
    this(leader, requestedBy, respond, Optional::empty, new CompletableFuture<Void>());
  }

  /** Continues with the command, or rejects it because its forecast is outdated. */
  public void ifForecastHolds(Runnable next) {
    basisCheck.get().ifPresentOrElse(respond, next);
  }

  public void respond(CommandResponse response) {
    respond.accept(response);
  }

  public void changeStatus(Consumer<StatusDraft> edit, String event, Instant now) {
    leader.clusterController().changeStatus(edit, EventLine.command(requestedBy, event), now);
  }

  public void reject(String reason) {
    respond(CommandResponse.rejected(reason));
  }

  public void respondOk(String text) {
    respond.accept(CommandResponse.ok(text));
  }

  /** Reports success once the changes of the command are committed. */
  public void respondOnceCommitted(String text) {
    leader.whenCommitted(isCommitted ->
        respond.accept(
            isCommitted
                ? CommandResponse.ok(text)
                : CommandResponse.unavailable(
                    "the leader has changed, so the change may not have been committed\nhint: check `drover status`, then retry")));
  }

  public ClusterState state() {
    return leader.clusterController().state();
  }
}
