package dev.drover.controller.transition;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.FailureTimes;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records an operation result in the cluster status, with fail counts and shutdown locks, as a live
 * cluster does before any rule runs.
 */
public final class OperationEffects {
  private static final Set<TaskName> FAILURE_COUNTING =
      Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);

  /** Tasks whose result shows whether the service is running. */
  private static final Set<TaskName> REVEALS_STATE = Set.of(Task.MONITOR, Task.START, Task.STOP);

  private OperationEffects() {}

  /** Records a result. */
  public static void record(
      StatusDraft status, PlannedOperation plannedOperation, OperationResult result, Instant now) {
    OperationHistoryWriter.HistoryEntry entry = plannedOperation.entry();
    NodeDraft node = status.node(plannedOperation.node(), plannedOperation.remoteNode());
    boolean asExpected = plannedOperation.isExpectedResult(result);
    boolean countsFailures = entry.intervalMs() > 0 || FAILURE_COUNTING.contains(entry.task());
    if (!asExpected && countsFailures && result.exitCode() != OcfExitCode.OK) {
      // A start may fail by finding the service stopped, which must not be repeated for ever.
      FailureCounter.countFailure(
          node,
          entry.resource(),
          entry.task(),
          entry.intervalMs(),
          plannedOperation.oneFailureIsFinal(),
          now);
    }
    recordSignerConflict(status, node.name(), entry, result, now);
    boolean wasProbeRequested =
        entry.intervalMs() == 0
            && REVEALS_STATE.contains(entry.task())
            && node.clearProbeRequest(entry.historyName());
    boolean isProbe = entry.task() == Task.MONITOR && entry.intervalMs() == 0;
    boolean rechecksActiveService =
        wasProbeRequested && entry.expectedRc() != OcfExitCode.NOT_RUNNING;
    // A node without quorum may have probed by itself, and reports the result to its next leader.
    if (asExpected && isProbe && (rechecksActiveService || confirmsLastChange(node, entry))) {
      // Nothing has changed. Only the record of a start has the parameters, and only that of a stop
      // shows that earlier failures and migrations are over.
      return;
    }
    switch (entry.task().known()) {
      case DELETE -> node.removeHistory(entry.historyName());
      case CANCEL -> node.recordCancellation(entry.historyName(), entry.intervalMs());
      // Reading metadata leaves no history.
      case META_DATA -> {}
      default ->
          OperationHistoryWriter.recordResult(node, entry, result, plannedOperation.digests(), now);
    }
    boolean started = entry.task() == Task.START && asExpected;
    if (started && plannedOperation.isRemoteConnection()) {
      NodeDraft connected = status.node(entry.resource(), true);
      connected.remove(NodeFlag.FENCED);
      connected.markConnected();
    }
    if (started) {
      outdateCheckResults(node, entry.resource());
    }
    updateShutdownLock(node, plannedOperation, result, asExpected);
    if (entry.task() == Task.STOP && asExpected) {
      // The service may come back without a start: by hand, or by a live migration.
      outdatePass(node, entry.resource());
      node.removeOperations(entry.historyName(), OperationEffects::isRecurring);
      node.removeOperations(
          entry.historyName(), operation -> isCompletedMigration(status, operation));
    }
  }

  /** Remembers a result which says that a signer has detected another one. */
  public static void recordSignerConflict(
      StatusDraft status,
      String node,
      OperationHistoryWriter.HistoryEntry entry,
      OperationResult result,
      Instant now) {
    if (SignerConflict.isReportedBy(entry.agent(), result)) {
      String signer = InstanceName.primitiveOf(entry.resource());
      status.updateMemory(new SignerConflict(signer, node, now.toEpochMilli())::addTo);
    }
  }

  /**
   * Notes that earlier results of health checks say nothing about a service that has just started.
   * The time of the last pass stays, because it has resolved the failures before it.
   */
  private static void outdateCheckResults(NodeDraft node, String resource) {
    node.attributes().remove(CheckConfig.FAILING_AT + resource);
    outdatePass(node, resource);
  }

  private static void outdatePass(NodeDraft node, String resource) {
    String passedAt = node.attributes().get(CheckConfig.PASSED_AT + resource);
    if (passedAt != null) {
      node.attributes().put(CheckConfig.OUTDATED_PASS + resource, passedAt);
    }
  }

  /**
   * Whether an operation has migrated a resource to a node that now records it as active. If that
   * record were kept, it would look unfinished once the target has lost its history.
   */
  private static boolean isCompletedMigration(StatusDraft status, OperationRecord operation) {
    return operation.operation() == Task.MIGRATE_TO
        && !operation.recordsLastFailure()
        && !operation.hasFailed()
        && status.toState().status().nodes().stream()
            .filter(target -> target.name().equals(operation.migrateTarget()))
            .anyMatch(target ->
                target.activeResources().contains(operation.resource())
                    && status.node(target.name()).migrationSource(operation.resource()) == null);
  }

  /** Whether a probe expects the state that the last recorded operation has brought about. */
  private static boolean confirmsLastChange(
      NodeDraft node, OperationHistoryWriter.HistoryEntry entry) {
    Set<TaskName> changes =
        switch (entry.expectedRc()) {
          case OcfExitCode.NOT_RUNNING -> Set.of(Task.STOP);
          case OcfExitCode.PROMOTED -> Set.of(Task.PROMOTE);
          default -> Set.of(Task.START, Task.DEMOTE);
        };
    return node.operations(entry.historyName()).stream()
        .anyMatch(last ->
            last.id().equals(entry.resource() + "_last_0")
                && changes.contains(last.operation())
                && !last.awaitsResult()
                && !last.hasFailed());
  }

  /**
   * Whether an operation is a recurring monitor. The record of a failed one is kept after the
   * monitor has ended.
   */
  private static boolean isRecurring(OperationRecord operation) {
    return operation.intervalMs() > 0 && !operation.recordsLastFailure();
  }

  /**
   * Keeps the shutdown lock of a resource as long as the resource is only stopped, or found
   * stopped.
   */
  private static void updateShutdownLock(
      NodeDraft node,
      PlannedOperation plannedOperation,
      OperationResult result,
      boolean asExpected) {
    TaskName task = plannedOperation.entry().task();
    String lockedSince = plannedOperation.lockedSince();
    boolean stopped =
        task == Task.STOP
            ? asExpected
            : task == Task.MONITOR && result.exitCode() == OcfExitCode.NOT_RUNNING;
    if (lockedSince != null && stopped) {
      node.setShutdownLock(plannedOperation.entry().historyName(), lockedSince);
    } else {
      node.clearShutdownLock(plannedOperation.entry().historyName());
    }
  }

  /**
   * Counts failed operations in the node attributes, as the nodes of a live cluster do before any
   * rule runs.
   */
  public static final class FailureCounter {
    private FailureCounter() {}

    /**
     * Counts a failed operation. A probe that finds the resource stopped is no failure.
     *
     * @param fatal whether a single failure sets the fail count to infinity
     */
    public static void count(
        NodeDraft node,
        String resource,
        TaskName task,
        long intervalMs,
        int rc,
        boolean fatal,
        Instant now) {
      boolean isDegraded = OcfExitCode.withoutDegraded(task, rc) != rc;
      if (rc != OcfExitCode.OK
          && !isDegraded
          && (rc != OcfExitCode.NOT_RUNNING || intervalMs > 0)) {
        countFailure(node, resource, task, intervalMs, fatal, now);
      }
    }

    private static void countFailure(
        NodeDraft node,
        String resource,
        TaskName task,
        long intervalMs,
        boolean fatal,
        Instant now) {
      String operation = resource + "#" + task + "_" + intervalMs;
      String name = FailCount.PREFIX + operation;
      node.attributes().put(name, fatal ? "INFINITY" : plusOne(node.attributes().get(name)));
      node.attributes()
          .put(FailCount.LAST_FAILURE_PREFIX + operation, Long.toString(now.getEpochSecond()));
      node.attributes()
          .compute(
              FailureTimes.PREFIX + operation,
              (attribute, times) -> FailureTimes.add(times, now.getEpochSecond()));
    }

    private static String plusOne(@Nullable String count) {
      if (count == null || !count.matches("INFINITY|\\d{1,9}")) {
        return "1";
      }
      return count.equals("INFINITY") ? count : Integer.toString(Integer.parseInt(count) + 1);
    }
  }
}
