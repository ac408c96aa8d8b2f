package dev.drover.executor.systemd;

import dev.drover.executor.container.ContainerSearch.Leftover;
import dev.drover.executor.systemd.UnitContainers.Answer;
import dev.drover.model.config.StopWaiver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds out for a monitor whether the service of a unit that does not run is gone. */
final class UnitStopCheck {
  private final UnitOperation operation;
  private final ServiceState service;
  private final UnitRun run;

  UnitStopCheck(UnitOperation operation, ServiceState service) {
    this.operation = operation;
    this.service = service;
    run = operation.shared.runs().observe(operation.unit, service);
  }

  /** Reports why the service may still run, on the agent's thread. */
  void findDoubt(SystemdConnection connection, Consumer<Optional<String>> whenFound) {
    operation.handleOnAgentThread(
        findDoubt(connection),
        (doubt, cause) ->
            whenFound.accept(
                cause == null ? doubt : Optional.of(SystemdConnection.errorMessage(cause))));
  }

  private CompletableFuture<Optional<String>> findDoubt(SystemdConnection connection) {
    if (!service.isService()) {
      return TargetMembers.of(operation, service).findDoubt();
    }
    Optional<String> process =
        service.findProcess(operation.isWaived(StopWaiver.LEFTOVER_PROCESSES));
    if (process.isPresent() || run.isStopped()) {
      return CompletableFuture.completedFuture(process);
    }
    if (service.hasEndedAsAsked() || UnitContainers.clientsOf(service).isEmpty()) {
      return CompletableFuture.completedFuture(judgeStopCommands());
    }
    UnitContainers containers = new UnitContainers(operation, connection, service, run);
    return containers
        .find(client -> true)
        .handle((answer, cause) -> judgeContainers(containers, answer, cause));
  }

  private Optional<String> judgeContainers(
      UnitContainers containers, Answer answer, @Nullable Throwable cause) {
    if (cause != null) {
      boolean needsAnswer =
          !operation.isWaived(StopWaiver.UNCONFIRMED_STOP)
              && !(run.isSameStart(service) && service.hasMainCommandNotRun());
      return needsAnswer
          ? Optional.of(containers.describeSilence(SystemdConnection.unwrap(cause)))
          : Optional.empty();
    }
    if (!answer.isComplete()) {
      return judgeStopCommands();
    }
    if (answer.leftovers().isEmpty()) {
      confirmUnlessStopHasWork();
    }
    return answer.leftovers().stream()
        .filter(Leftover::isActive)
        .findFirst()
        .map(leftover -> service.status().describe() + ", but " + leftover.describe());
  }

  private Optional<String> judgeStopCommands() {
    if (service.lacksConfirmation()) {
      return operation.isWaived(StopWaiver.UNCONFIRMED_STOP)
          ? Optional.empty()
          : Optional.of(service.describeUnconfirmedStop());
    }
    confirmUnlessStopHasWork();
    return Optional.empty();
  }

  /** The next stop of a failed unit must still run the stop commands that systemd has skipped. */
  private void confirmUnlessStopHasWork() {
    if (!(service.status().isFailed() && service.mayHaveLeftovers())) {
      operation.shared.runs().confirmStop(operation.unit, service);
    }
  }
}
