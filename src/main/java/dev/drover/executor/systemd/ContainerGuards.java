package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.systemd.ContainerGuardOperation.RunningContainer;
import dev.drover.model.AgentId;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One round of {@link ContainerGuardOperation}s for all guarded units, on the agent's thread. */
final class ContainerGuards {
  /** The leader waits a little longer for the answer of a node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  private final Set<String> pendingUnits;
  private final Consumer<Optional<String>> whenEnded;
  private final SortedMap<String, String> failures = new TreeMap<>();
  private final List<RunningContainer> running = new ArrayList<>();

  ContainerGuards(Set<String> units, Consumer<Optional<String>> whenEnded) {
    this.pendingUnits = new HashSet<>(units);
    this.whenEnded = whenEnded;
  }

  UnitOperation createOperation(
      String unit, UnitOperation.SharedState shared, Executor fileThread) {
    AgentId agent = new AgentId("systemd", null, unit);
    AgentCall call =
        new AgentCall(agent, unit, Task.STATUS, Duration.ZERO, TIMEOUT, Map.of(), Map.of());
    return new ContainerGuardOperation(
        shared, call, fileThread, running::add, result -> unitEnded(unit, result));
  }

  private void unitEnded(String unit, AgentResult result) {
    if (!AgentResult.isRunning(result.operationResult())) {
      failures.put(unit, result.operationResult().reason());
    }
    pendingUnits.remove(unit);
    if (pendingUnits.isEmpty()) {
      whenEnded.accept(Stream.concat(describeStrays(), failures.values().stream()).findFirst());
    }
  }

  /** Two units may share a Compose file, so a container is a stray only if all are stopped. */
  private Stream<String> describeStrays() {
    Set<String> wanted =
        running.stream()
            .filter(each -> !each.isUnitStopped())
            .map(each -> each.container().id())
            .collect(Collectors.toSet());
    return running.stream()
        .filter(each -> !wanted.contains(each.container().id()))
        .map(
            each ->
                ("`%s` is stopped, but its container `%s` runs; stop that container at once, or if"
                        + " another resource runs it, guard that one too")
                    .formatted(each.unit(), each.container().name()))
        .sorted();
  }
}
