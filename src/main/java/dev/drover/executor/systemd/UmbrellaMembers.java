package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The units that stop with one of the {@link Umbrellas} because of {@code PartOf=}. It may be
 * inactive before they are, and whatever their stops do, so each needs its own evidence.
 */
final class UmbrellaMembers {

  private final UnitOperation operation;
  private final List<String> units;

  UmbrellaMembers(UnitOperation operation, List<String> units) {
    this.operation = operation;
    this.units = units;
  }

  /** Returns the members of a unit; none unless it is an umbrella. */
  static UmbrellaMembers of(UnitOperation operation, ServiceState state) {
    return new UmbrellaMembers(operation, Umbrellas.membersOf(operation.unit, state));
  }

  /** Returns the job of a timer as its only member. */
  static UmbrellaMembers ofJob(UnitOperation operation, JobState job) {
    return new UmbrellaMembers(operation, List.of(job.name()));
  }

  /** Returns whether a member certainly runs. */
  CompletableFuture<Boolean> isAnyRunning() {
    CompletableFuture<Boolean> isRunning = CompletableFuture.completedFuture(false);
    for (String unit : units) {
      isRunning =
          isRunning.thenCombine(
              run(unit, Task.MONITOR),
              (first, result) -> first || AgentResult.isRunning(result.operationResult()));
    }
    return isRunning;
  }

  /** Returns why a member may still run. */
  CompletableFuture<Optional<String>> findDoubt() {
    CompletableFuture<Optional<String>> doubt = CompletableFuture.completedFuture(Optional.empty());
    for (String unit : units) {
      doubt =
          doubt.thenCombine(
              run(unit, Task.MONITOR), (first, result) -> first.or(() -> toDoubt(unit, result)));
    }
    return doubt;
  }

  /** Waits for the stops that systemd has begun, completes them, and returns why one has failed. */
  CompletableFuture<Optional<String>> stop() {
    return stopEach(unit -> run(unit, Task.MONITOR).thenCompose(settled -> run(unit, Task.STOP)));
  }

  /** Stops even a member that is starting, and returns why that has failed. */
  CompletableFuture<Optional<String>> stopAtOnce() {
    return stopEach(unit -> run(unit, Task.STOP));
  }

  private CompletableFuture<Optional<String>> stopEach(
      Function<String, CompletableFuture<AgentResult>> stop) {
    CompletableFuture<Optional<String>> failure =
        CompletableFuture.completedFuture(Optional.empty());
    for (String unit : units) {
      failure =
          failure.thenCombine(
              stop.apply(unit), (first, result) -> first.or(() -> toFailure(result)));
    }
    return failure;
  }

  private Optional<String> toDoubt(String unit, AgentResult monitor) {
    return switch (monitor.operationResult().exitCode()) {
      case OcfExitCode.NOT_RUNNING, OcfExitCode.NOT_INSTALLED -> Optional.empty();
      case OcfExitCode.OK ->
          Optional.of("`%s` is stopped, but `%s` still runs".formatted(operation.unit, unit));
      default -> Optional.of(monitor.operationResult().reason());
    };
  }

  private static Optional<String> toFailure(AgentResult stop) {
    return stop.operationResult().exitCode() == OcfExitCode.OK
        ? Optional.empty()
        : Optional.of(stop.operationResult().reason());
  }

  private CompletableFuture<AgentResult> run(String unit, Task task) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    if (!operation.hasEnded()) {
      AgentCall call =
          operation
              .call
              .followUp(task, operation.elapsed())
              .withAgent(new AgentId("systemd", null, unit));
      operation.shared.agent().start(call, result::complete);
    }
    return result;
  }
}
