package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.model.status.OcfExitCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers one of the {@link UnitQueries}. The answer is empty if the operation fails. */
final class UnitQueryOperation<T> extends UnitOperation {
  private final Function<UnitQueries, CompletableFuture<List<T>>> question;
  private final CompletableFuture<List<T>> answer;

  UnitQueryOperation(
      SharedState sharedState,
      AgentCall call,
      String unit,
      Function<UnitQueries, CompletableFuture<List<T>>> question,
      CompletableFuture<List<T>> answer) {
    super(sharedState, call, unit, result -> answer.complete(List.of()));
    this.question = question;
    this.answer = answer;
  }

  @Override
  void handleConnection(SystemdConnection connection) {
    requestStatus(connection);
  }

  @Override
  void handleStatus(SystemdConnection connection, UnitStatus status) {
    handleResponse(
        connection,
        connection.requestServiceState(status),
        service ->
            handleOnAgentThread(
                question.apply(new UnitQueries(this, connection, service)),
                (found, cause) -> {
                  if (cause == null) {
                    answer.complete(found);
                  }
                  finishWithExitCode(OcfExitCode.OK, "");
                }));
  }

  @Override
  void cancelJob() {
    // Its queries end by themselves.
  }
}
