package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.model.AgentId;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One round of {@link ContainerGuardOperation}s for all guarded units, on the agent's thread. */
final class ContainerGuards {
  /** The leader waits a little longer for the answer of a node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  private final Set<String> pendingUnits;
  private final StoppedUnitWatch stoppedUnits;
  private final Consumer<GuardedContainers> whenEnded;
  private final SortedMap<String, String> failures = new TreeMap<>();
  private final List<ContainerGuardOperation> operations = new ArrayList<>();

  ContainerGuards(
      Set<String> units, StoppedUnitWatch stoppedUnits, Consumer<GuardedContainers> whenEnded) {
    this.pendingUnits = new HashSet<>(units);
    this.stoppedUnits = stoppedUnits;
    this.whenEnded = whenEnded;
  }

  UnitOperation createOperation(
      String unit, UnitOperation.SharedState shared, Executor fileThread) {
    AgentId agent = new AgentId("systemd", null, unit);
    AgentCall call =
        new AgentCall(agent, unit, Task.STATUS, Duration.ZERO, TIMEOUT, Map.of(), Map.of());
    ContainerGuardOperation operation =
        new ContainerGuardOperation(
            shared,
            call,
            fileThread,
            () -> stoppedUnits.reportStart(unit),
            result -> unitEnded(unit, result));
    operations.add(operation);
    return operation;
  }

  private void unitEnded(String unit, AgentResult result) {
    if (!AgentResult.isRunning(result.operationResult())) {
      failures.put(unit, result.operationResult().reason());
    }
    pendingUnits.remove(unit);
    if (pendingUnits.isEmpty()) {
      whenEnded.accept(
          new GuardedContainers(
              operations.stream().anyMatch(ContainerGuardOperation::hasFoundLaunch),
              failures.values().stream().findFirst()));
    }
  }
}
