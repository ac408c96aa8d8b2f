package dev.drover.controller;

import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.controller.transition.FormerStopOrder;
import dev.drover.model.SessionState;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FormerSettings;
import dev.drover.model.status.Interruption;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationReport;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and updates what nodes have reported about themselves. */
final class NodeStateUpdates {
  private NodeStateUpdates() {}

  /** Finds the state of a node; returns null if the node has never reported. */
  static @Nullable NodeState findNode(ClusterState state, String name) {
    return state.status().findNode(name).orElse(null);
  }

  /**
   * Records that a node is online. If its daemon was restarted, or resources were left running
   * there, its resources are checked again.
   *
   * @param recorded the recorded state of the node; null if it has never reported
   * @param isNewStart whether the node's daemon was started since its last report
   */
  static void markOnline(
      StatusDraft status,
      @Nullable NodeState recorded,
      NodeReport report,
      boolean isNewStart,
      Predicate<String> isRemoved,
      Instant now) {
    NodeDraft node = status.node(report.node());
    if (isNewStart && recorded != null && hasOnlyRestartedDaemon(recorded, report)) {
      node.daemonRestarted(findResumedHistories(recorded, report));
    } else if (isNewStart || recorded != null && recorded.hasLeftWithRunningResources()) {
      // No probe would find the service of a removed resource again.
      boolean keptRunning = recorded != null && isSameMachineStart(recorded, report);
      if (keptRunning && recorded != null && recorded.wentOffline()) {
        node.clearExceptFailedInMaintenanceAnd(isRemoved);
      } else {
        node.clearExceptLockedAnd(name -> keptRunning && isRemoved.test(name));
      }
    }
    if (isNewStart && recorded != null && isSameMachineStart(recorded, report)) {
      recordInterruptions(node, recorded, report, now);
    }
    if (isNewStart && recorded != null && !isSameMachineStart(recorded, report)) {
      boolean hasRebooted =
          report.machineStartId() != null && recorded.has(NodeFlag.MACHINE_START_ID);
      ClaimRecorder.daemonReplaced(node, hasRebooted);
      if (hasRebooted) {
        node.set(NodeFlag.FENCING_REQUESTED, null);
      }
    }
    if (isNewStart) {
      node.set(NodeFlag.DAEMON_START_ID, report.daemonStartId());
      node.remove(NodeFlag.LAST_RECORDED_SERIAL);
      node.remove(NodeFlag.FENCED_START_ID);
      node.remove(NodeFlag.START_ID_DURING_FENCING);
      node.remove(NodeFlag.FENCING_REQUEST_TIME);
      node.set(NodeFlag.MACHINE_START_ID, report.machineStartId());
      // the new daemon has to report its watchdog again
      node.remove(NodeFlag.SELF_FENCING_TIME);
    }
    if (isNewStart
        || recorded == null
        || !recorded.belongsToCluster()
        || !recorded.hadDaemonOnline()) {
      node.set(NodeFlag.JOINED_AT, now.toEpochMilli());
    }
    node.set(NodeFlag.PACEMAKER, report.pacemaker());
    node.remove(NodeFlag.TAKEOVER_WITHHELD);
    node.markOnline();
  }

  private static Set<String> findResumedHistories(NodeState recorded, NodeReport report) {
    return recorded.history().stream()
        .filter(history ->
            history.operations().stream()
                .anyMatch(operation -> isResumed(history, operation, report)))
        .map(ResourceHistory::resource)
        .collect(Collectors.toSet());
  }

  /** Whether a new daemon reports on a start or promotion that its predecessor has begun. */
  private static boolean isResumed(
      ResourceHistory history, OperationRecord operation, NodeReport report) {
    TaskName task = operation.runningTask();
    return task != null
        && task.isStartOrPromote()
        && report
            .assignments()
            .filter(assignment -> AssignmentMark.matches(operation, assignment))
            .map(assignment -> assignment.operation().entry())
            .anyMatch(
                entry -> entry.task() == task && entry.historyName().equals(history.resource()));
  }

  /**
   * Returns the result that counts. After an interruption, no start or promotion succeeds before a
   * stop: the node has resumed another operation than the one that was pending.
   */
  static OperationResult effectiveResult(ClusterState state, OperationReport report) {
    PlannedOperation operation = report.assignment().operation();
    boolean isOutdated =
        operation.entry().task().isStartOrPromote()
            && operation.isExpectedResult(report.result())
            && state
                .status()
                .findNode(operation.node())
                .flatMap(node -> node.findHistory(operation.entry().historyName()))
                .stream()
                .flatMap(history -> history.operations().stream())
                .anyMatch(last -> !last.recordsLastFailure() && Interruption.isReasonOf(last));
    return isOutdated ? OperationReport.INTERRUPTED : report.result();
  }

  /** Records that a resumed operation was interrupted, if its history still awaits the result. */
  static void recordInterruption(NodeDraft node, HistoryEntry entry, Instant now) {
    if (node.operations(entry.historyName()).stream()
        .anyMatch(operation -> operation.runningTask() == entry.task())) {
      node.clearProbeRequest(entry.historyName());
      OperationHistoryWriter.recordResult(node, entry, Interruption.OPERATION.result(), now);
    }
  }

  /**
   * Records the changes without a result as failed, so that a stop follows. A probe cannot tell how
   * far they got. They do not count as failures of the resource.
   */
  private static void recordInterruptions(
      NodeDraft node, NodeState recorded, NodeReport report, Instant now) {
    for (ResourceHistory history : recorded.history()) {
      if (endsWithInterruption(history)) {
        // The stop is still to come. A probe could only add a failure that did not happen.
        node.clearProbeRequest(history.resource());
      }
      boolean wasClearingUp =
          history.hasMigratedAway()
              && history.operations().stream()
                  .max(Comparator.comparingInt(OperationRecord::callId))
                  .filter(last -> last.operation() == Task.MIGRATE_TO)
                  .isPresent()
              && history.operations().stream().anyMatch(each -> each.runningTask() == Task.STOP);
      for (OperationRecord operation : history.operations()) {
        if (wasClearingUp && operation.intervalMs() == 0 && !operation.awaitsResult()) {
          // The migration's record calls for the stop. A failure would also stop the target.
          node.recordOperation(history.resource(), history.agent(), operation.followedBy(null));
          continue;
        }
        String resource = operation.resource();
        TaskName task = Objects.requireNonNullElse(operation.runningTask(), Task.OTHER);
        if (isResumed(history, operation, report)) {
          node.recordOperation(history.resource(), history.agent(), operation);
          // The result comes from a monitor of the new daemon.
          node.clearProbeRequest(history.resource());
          continue;
        }
        switch (task.known()) {
          case START, PROMOTE ->
              recordFailure(node, history, resource, task, Interruption.OPERATION, now);
          // A failed stop would have the node fenced.
          case STOP -> recordFailure(node, history, resource, Task.START, Interruption.STOP, now);
          case DEMOTE ->
              recordFailure(node, history, resource, Task.PROMOTE, Interruption.DEMOTION, now);
          default -> {}
        }
      }
      FormerStopOrder.keep(history, node);
      node.setFormerSettings(history.resource(), FormerSettings.of(history));
      ForeignStartRecorder.keep(history, node);
    }
  }

  /**
   * Requests the probes again that late results have replaced. These may be older than a change by
   * hand. Returns the same state if there are none.
   */
  static ClusterState keepProbeRequests(ClusterState before, ClusterState after, String name) {
    NodeState old = Objects.requireNonNull(findNode(before, name));
    StatusDraft status = new StatusDraft(after);
    List<String> replaced =
        Objects.requireNonNull(findNode(after, name)).history().stream()
            .filter(history -> !history.attributes().containsKey(ResourceHistory.PROBE_AGAIN))
            .map(ResourceHistory::resource)
            .filter(resource ->
                old.findHistory(resource)
                    .map(history -> history.attributes().containsKey(ResourceHistory.PROBE_AGAIN))
                    .orElse(old.has(NodeFlag.PROBES_REQUESTED)))
            .toList();
    replaced.forEach(resource -> status.node(name).requestProbe(resource));
    return replaced.isEmpty() ? after : status.toState();
  }

  private static boolean endsWithInterruption(ResourceHistory history) {
    return history.operations().stream()
        .max(Comparator.comparingInt(OperationRecord::callId))
        .filter(Interruption::isReasonOf)
        .isPresent();
  }

  private static void recordFailure(
      NodeDraft node,
      ResourceHistory history,
      String resource,
      TaskName task,
      Interruption reason,
      Instant now) {
    OperationHistoryWriter.recordResult(
        node,
        HistoryEntry.simple(resource, history.resource(), history.agent(), task, 0, OcfExitCode.OK),
        reason.result(),
        now);
  }

  /**
   * Whether the node's services may still be running, because neither its machine was restarted nor
   * the node was lost. Without the recorded state, the leader would decide after the first probe
   * result, and stop a service because it does not know yet that another one runs.
   */
  private static boolean hasOnlyRestartedDaemon(NodeState recorded, NodeReport report) {
    // A guest node is not probed in every case.
    return (recorded.belongsToCluster() || recorded.session() == SessionState.LOST)
        && isSameMachineStart(recorded, report);
  }

  /**
   * Whether a new daemon reports from a machine that was neither shut down nor fenced, and is not
   * known to have kept running.
   */
  static boolean hasRebootedUnexpectedly(@Nullable NodeState recorded, NodeReport report) {
    return recorded != null
        && recorded.has(NodeFlag.DAEMON_START_ID)
        && recorded.shouldBeUp()
        && !isSameMachineStart(recorded, report);
  }

  /** Whether the machine of a report is known to have run since its recorded state. */
  static boolean isSameMachineStart(NodeState recorded, NodeReport report) {
    return report.machineStartId() != null
        && report.machineStartId().equals(recorded.get(NodeFlag.MACHINE_START_ID));
  }

  /**
   * Returns the start id in the latest report of a node's daemon; empty if it has never reported.
   */
  public static String daemonStartId(ClusterState state, @Nullable String name) {
    NodeState node = name == null ? null : findNode(state, name);
    return node == null ? "" : node.get(NodeFlag.DAEMON_START_ID, "");
  }

  /** Explains why the report of a node is rejected; empty if it is accepted. */
  static Optional<String> rejectionReason(@Nullable NodeState recorded, NodeReport report) {
    if (recorded == null || recorded.belongsToCluster()) {
      return Optional.empty();
    }
    if (report.daemonStartId().equals(recorded.get(NodeFlag.FENCED_START_ID))) {
      return Optional.of(
          report.node()
              + ": still running after it was fenced (its fencing device reported success, but did not stop it)");
    }
    // The daemon started before fencing ended, so fencing may have ended what it started since
    // then.
    return report.daemonStartId().equals(recorded.get(NodeFlag.START_ID_DURING_FENCING))
        ? Optional.of(
            report.node() + ": started while it was being fenced (its resources are probed again)")
        : Optional.empty();
  }

  /** Whether the node has sent earlier results that were never received. */
  static boolean hasMissingResults(ClusterState state, OperationReport operationReport) {
    NodeState reporter = findNode(state, operationReport.assignment().operation().node());
    return reporter != null
        && reporter.belongsToCluster()
        && operationReport.serial() > lastRecordedSerial(reporter) + 1;
  }

  /** Whether a result is recorded that the node had after it created a report. */
  static boolean isOutdated(ClusterState state, NodeReport report) {
    NodeState reporter = findNode(state, report.node());
    Long lastSerial = report.lastSerial();
    return reporter != null
        && lastSerial != null
        && report.daemonStartId().equals(reporter.get(NodeFlag.DAEMON_START_ID))
        && lastSerial < lastRecordedSerial(reporter);
  }

  /**
   * Records the serial number of a result, so that a result that is received twice counts once.
   *
   * @return null if the result is already recorded, or if its node was fenced since then
   */
  static @Nullable ClusterState recordSerial(ClusterState state, OperationReport operationReport) {
    if (operationReport.assignment().operation().remoteNode()
        && operationReport.serial() == OperationReport.NO_SERIAL) {
      return state; // a simulated remote node, which has no membership
    }
    NodeState reporter = findNode(state, operationReport.assignment().operation().node());
    if (reporter == null || !reporter.belongsToCluster()) {
      return null;
    }
    if (operationReport.serial() == OperationReport.NO_SERIAL) {
      return state;
    }
    if (operationReport.serial() <= lastRecordedSerial(reporter)) {
      return null;
    }
    StatusDraft draft = new StatusDraft(state);

    draft.node(reporter.name()).set(NodeFlag.LAST_RECORDED_SERIAL, operationReport.serial());
    return draft.toState();
  }

  /** Returns the serial number of the latest recorded result of a node. */
  private static long lastRecordedSerial(NodeState node) {
    return node.get(NodeFlag.LAST_RECORDED_SERIAL, 0L);
  }
}
