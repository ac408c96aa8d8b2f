package dev.drover.daemon.execution;

import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.UnitName;
import dev.drover.executor.UnitWatch;
import dev.drover.model.AgentId;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.OperationAssignment;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Notices when something outside the cluster starts a unit or a Compose project. It is watched from
 * the probe or stop that has shown it to be stopped until its next operation.
 *
 * <p>All methods must be called on the event loop.
 */
final class ForeignStartDetector {
  private record Watched(OperationAssignment last, RunningCall watch) {}

  private final UnitWatch unitWatch;
  private final Executor eventLoop;
  private final Consumer<OperationAssignment> listener;

  /** By the name of the unit, because a renamed resource takes its unit over. */
  private final Map<String, Watched> watchedUnits = new HashMap<>();

  /**
   * Creates a detector that watches nothing.
   *
   * @param listener receives the last operation of a unit that has started
   */
  ForeignStartDetector(
      UnitWatch unitWatch, Executor eventLoop, Consumer<OperationAssignment> listener) {
    this.unitWatch = unitWatch;
    this.eventLoop = eventLoop;
    this.listener = listener;
  }

  /** Stops watching the unit of an operation that is about to run. */
  void operationAssigned(OperationAssignment assignment) {
    unitOf(assignment).map(watchedUnits::remove).ifPresent(watched -> watched.watch().cancel());
  }

  /** Watches the unit of an operation if the result shows that it is stopped. */
  void operationEnded(OperationAssignment assignment, OperationResult result) {
    operationAssigned(assignment);
    if (showsStopped(assignment.operation().entry().task(), result)) {
      unitOf(assignment).ifPresent(unit -> watch(unit, assignment));
    }
  }

  /** A unit that is missing may be installed later, by a package that also starts it. */
  private static boolean showsStopped(TaskName task, OperationResult result) {
    return switch (task.known()) {
      case STOP -> result.isAsExpected(task, OcfExitCode.OK);
      case MONITOR ->
          result.isAsExpected(Task.MONITOR, OcfExitCode.NOT_RUNNING)
              || result.status() == OperationResult.NOT_INSTALLED;
      default -> false;
    };
  }

  private void watch(String unit, OperationAssignment last) {
    RunningCall watch =
        unitWatch.watch(
            ResourceOperationQueue.toAgentCall(last),
            () -> eventLoop.execute(() -> unitStarted(unit, last)));
    watchedUnits.put(unit, new Watched(last, watch));
  }

  private void unitStarted(String unit, OperationAssignment last) {
    Watched watched = watchedUnits.get(unit);
    if (watched != null && watched.last().equals(last)) {
      watchedUnits.remove(unit);
      listener.accept(last);
    }
  }

  private static Optional<String> unitOf(OperationAssignment assignment) {
    if (assignment.call().agent().isComposeProject()) {
      // Several resources can share a project. No unit has a space in its name.
      return Optional.of("project of " + assignment.operation().entry().resource());
    }
    return Optional.of(assignment.call().agent())
        .filter(AgentId::mayBeUnit)
        .map(agent -> UnitName.complete(agent.type()));
  }

  void close() {
    watchedUnits.values().forEach(watched -> watched.watch().cancel());
    watchedUnits.clear();
  }
}
