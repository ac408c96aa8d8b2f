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
  private final ClientEnd clientEnd;

  UnitStopCheck(UnitOperation operation, ServiceState service) {
    this.operation = operation;
    this.service = service;
    run = operation.shared.runs().observe(operation.unit, service);
    clientEnd = ClientEnd.of(service, run);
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
    CompletableFuture<Optional<String>> ofMembers =
        UmbrellaMembers.of(operation, service).findDoubt();
    if (!service.isService()) {
      return ofMembers;
    }
    return findOwnDoubt(connection).thenCombine(ofMembers, (own, other) -> own.or(() -> other));
  }

  private CompletableFuture<Optional<String>> findOwnDoubt(SystemdConnection connection) {
    Optional<String> process = service.findProcess(operation.allowsLeftovers());
    if (process.isPresent() || run.isStopped()) {
      return CompletableFuture.completedFuture(process);
    }
    if (UnitContainers.clientsOf(service).isEmpty()) {
      return CompletableFuture.completedFuture(judgeStopCommands());
    }
    UnitContainers containers = new UnitContainers(operation, connection, service, run);
    return containers
        .find(client -> clientEnd == ClientEnd.NEVER_RAN || clientEnd.asksAbout(client))
        .handle((answer, cause) -> judgeContainers(containers, answer, cause));
  }

  private Optional<String> judgeContainers(
      UnitContainers containers, Answer answer, @Nullable Throwable cause) {
    if (cause != null) {
      return judgeSilence(containers, SystemdConnection.unwrap(cause));
    }
    Optional<Leftover> active = answer.leftovers().stream().filter(Leftover::isActive).findFirst();
    if (active.isPresent()) {
      return Optional.of(service.status().describe() + ", but " + active.get().describe());
    }
    if (!answer.isComplete()) {
      return judgeStopCommands();
    }
    if (answer.leftovers().isEmpty()) {
      confirmUnlessStopHasWork();
    }
    return Optional.empty();
  }

  private Optional<String> judgeSilence(UnitContainers containers, Throwable cause) {
    if (containers.needsAnswer(clientEnd)) {
      return operation.isWaived(StopWaiver.UNCONFIRMED_STOP)
          ? Optional.empty()
          : Optional.of(containers.describeSilence(cause));
    }
    return clientEnd == ClientEnd.NEVER_RAN ? Optional.empty() : judgeStopCommands();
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
