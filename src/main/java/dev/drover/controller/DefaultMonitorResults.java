package dev.drover.controller;

import dev.drover.controller.dispatch.WorkingState;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.DefaultSettings;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.guard.StrayContainer;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.DefaultMonitor;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a monitor that nobody has configured from repeating a job that has done its work. Until it
 * has once succeeded, its doubtful failures stay out of the history, where the rules of any release
 * would act on them.
 */
final class DefaultMonitorResults {
  private final WorkingState current;
  private Configuration configuration = Configuration.EMPTY;
  private DefaultSettings settings = DefaultSettings.NONE;

  DefaultMonitorResults(WorkingState current) {
    this.current = current;
  }

  /** Remembers what a result says about such a monitor, and returns the result to record. */
  OperationResult judge(PlannedOperation operation, OperationResult result) {
    HistoryEntry entry = operation.entry();
    if (result.status() == OperationResult.CANCELLED || !isDefaultMonitor(entry)) {
      return result;
    }
    String primitive = InstanceName.primitiveOf(entry.resource());
    DefaultMonitor known =
        memory()
            .findDefaultMonitor(primitive, entry.intervalMs())
            .orElseGet(() -> DefaultMonitor.unused(primitive, entry.intervalMs()));
    if (operation.isExpectedResult(result) || hasProvedItself(known, operation)) {
      remember(known.countingOn(operation.node()));
      return result;
    }
    if (isUnmistakable(operation, result)) {
      return result;
    }
    remember(known.ignoredOn(operation.node()));
    return OperationResult.exited(entry.expectedRc());
  }

  private void remember(DefaultMonitor monitor) {
    current.set(current.state().withMemory(memory().withDefaultMonitor(monitor)));
  }

  /** A success on another node says nothing about an instance that is older than the defaults. */
  private boolean hasProvedItself(DefaultMonitor monitor, PlannedOperation operation) {
    return (monitor.hasSucceeded() && hasStartedUnderDefaults(operation))
        || (!monitor.missingOn().contains(operation.node()) && hasRecordedSuccess(operation));
  }

  private boolean isDefaultMonitor(HistoryEntry entry) {
    if (entry.task() != Task.MONITOR
        || entry.intervalMs() == 0
        || entry.expectedRc() == OcfExitCode.NOT_RUNNING) {
      return false;
    }
    if (configuration != current.state().configuration()) {
      configuration = current.state().configuration();
      settings = DefaultSettings.of(configuration);
    }
    return settings.hasMonitor(InstanceName.primitiveOf(entry.resource()), entry.intervalMs());
  }

  /** Whether the same monitor has succeeded on this node, perhaps while the file stated it. */
  private boolean hasRecordedSuccess(PlannedOperation operation) {
    HistoryEntry entry = operation.entry();
    return current.state().status().findNode(operation.node()).stream()
        .flatMap(node -> node.findHistory(entry.historyName()).stream())
        .flatMap(history -> history.operations().stream())
        .filter(record -> record.operation() == Task.MONITOR && record.intervalMs() > 0)
        .filter(record -> record.expectedExitCode() == entry.expectedRc())
        .anyMatch(DefaultMonitorResults::isSuccess);
  }

  private static boolean isSuccess(OperationRecord record) {
    return !record.awaitsResult() && !record.hasFailed();
  }

  /**
   * Whether a failure cannot be the regular end of a job. A service that the cluster has only
   * found, or started before the defaults applied, may have been accepted in that state for long.
   */
  private boolean isUnmistakable(PlannedOperation operation, OperationResult result) {
    AgentId agent = operation.entry().agent();
    return SignerConflict.isReportedBy(agent, result)
        || StrayContainer.isReportedBy(result)
        || (!mayBeEndOfJob(agent, result)
            && (isTimer(agent) || hasStartedUnderDefaults(operation)));
  }

  /** A timer also counts as found if only its job runs, and must then be started. */
  private static boolean isTimer(@Nullable AgentId agent) {
    return agent != null && agent.isTimer();
  }

  /**
   * An agent gives a reason for a missing service if that has crashed. An OCF agent need not,
   * because its successful start promises that its monitor passes.
   */
  private static boolean mayBeEndOfJob(@Nullable AgentId agent, OperationResult result) {
    boolean isOcf = agent != null && agent.standard().equals("ocf");
    return !isOcf && result.exitCode() == OcfExitCode.NOT_RUNNING && result.reason().isEmpty();
  }

  private boolean hasStartedUnderDefaults(PlannedOperation operation) {
    FileDefaults defaults = configuration.fileDefaults();
    return defaults != null
        && memory().lastStarts().stream()
            .anyMatch(start ->
                start.resource().equals(operation.entry().resource())
                    && start.node().equals(operation.node())
                    && start.time() >= defaults.since());
  }

  private ClusterMemory memory() {
    return current.state().status().memory();
  }
}
