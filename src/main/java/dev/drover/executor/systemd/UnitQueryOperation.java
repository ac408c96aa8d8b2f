package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.model.status.OcfExitCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers one of the {@link UnitQueries}. The answer is empty if the operation fails. */
final class UnitQueryOperation<T> extends UnitOperation {
  private final Function<UnitQueries, CompletableFuture<T>> question;
  private final CompletableFuture<Optional<T>> answer;

  UnitQueryOperation(
      SharedState sharedState,
      AgentCall call,
      String unit,
      Function<UnitQueries, CompletableFuture<T>> question,
      CompletableFuture<Optional<T>> answer) {
    super(sharedState, call, unit, result -> answer.complete(Optional.empty()));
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
                    answer.complete(Optional.of(found));
                  }
                  finishWithExitCode(OcfExitCode.OK, "");
                }));
  }

  @Override
  void cancelJob() {
    // Its queries end by themselves.
  }
}
