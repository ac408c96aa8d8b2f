package dev.drover.controller;

import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.controller.transition.NotificationRecorder;
import dev.drover.controller.transition.UnfinishedOperation;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Handles the operations that the replicated state records as running. An earlier leader may have
 * committed one and failed before it was sent, or it was lost with its node's connection. Only the
 * report of its node tells.
 */
final class RecordedOperations {
  private final Set<String> reportedNodes = new HashSet<>();

  /** Returns the recorded operations of the nodes that have not reported to this leader yet. */
  List<UnfinishedOperation> ofUnreportedNodes(ClusterState state) {
    List<UnfinishedOperation> operations = new ArrayList<>();
    for (NodeState node : state.status().nodes()) {
      boolean sendsReports = !node.remote() || node.session() != null;
      if (reportedNodes.contains(node.name()) || !sendsReports || !node.belongsToCluster()) {
        continue;
      }
      node.history().stream()
          .flatMap(history -> history.operations().stream())
          .filter(RecordedOperations::isRunning)
          .forEach(record ->
              operations.add(
                  new UnfinishedOperation(
                      new Instance(record.resource(), node.name()),
                      Objects.requireNonNull(record.runningTask()))));
      for (NotificationRound round : state.status().notificationRounds()) {
        round.running().stream()
            .filter(target -> target.node().equals(node.name()))
            .forEach(target -> operations.add(new UnfinishedOperation(target, round.task())));
      }
    }
    return operations;
  }

  private static boolean isRunning(OperationRecord record) {
    TaskName task = record.runningTask();
    return task != null && task != Task.MONITOR;
  }

  private static boolean isStopWithoutAgent(OperationRecord record) {
    return record.operation() == Task.STOP && record.status() == OperationResult.NOT_INSTALLED;
  }

  /**
   * Records the stops, demotions and restarts that a node has begun without a leader, so that an
   * interruption is noticed, and the claims of all its operations.
   */
  static void recordRunning(
      StatusDraft status, ClusterState state, NodeReport report, Instant now) {
    for (OperationAssignment assignment : report.runningOperations()) {
      PlannedOperation operation = assignment.operation();
      ClaimRecorder.operationStarted(status, operation);
      if (!operation.remoteNode()
          && (operation.entry().task().isStopOrDemote() || isUnrecordedStart(operation, state))) {
        OperationHistoryWriter.recordStart(
            status.node(report.node()), operation.entry(), AssignmentMark.of(assignment), now);
      }
    }
  }

  /** Whether the rules would take a service for stopped, although it is starting. */
  private static boolean isUnrecordedStart(PlannedOperation operation, ClusterState state) {
    return operation.entry().task() == Task.START
        && state
            .status()
            .findNode(operation.node())
            .flatMap(node -> node.findHistory(operation.entry().historyName()))
            .filter(history -> !history.mayBeActive())
            .isPresent();
  }

  /**
   * Takes back the recorded operations that a node has never received.
   *
   * @param isNewStart whether the node's daemon was restarted, so that it cannot tell
   * @param running the running operations of all nodes, including those in the node's report
   */
  ClusterState reconcile(
      ClusterState state,
      String nodeName,
      boolean isNewStart,
      List<UnfinishedOperation> running,
      Instant now) {
    NodeState node = NodeStateUpdates.findNode(state, nodeName);
    reportedNodes.add(nodeName);
    if (isNewStart || node == null) {
      return state;
    }
    Set<Instance> busy =
        running.stream().map(UnfinishedOperation::instance).collect(Collectors.toSet());
    StatusDraft status = new StatusDraft(state);
    for (ResourceHistory history : node.history()) {
      if (history.operations().stream().anyMatch(RecordedOperations::isStopWithoutAgent)) {
        continue; // the stop has cancelled the operation, and the service may be active
      }
      history.operations().stream()
          .filter(RecordedOperations::isRunning)
          .filter(record -> {
            Instance instance = new Instance(record.resource(), nodeName);
            // No other result replaces the record of a migration.
            return record.operation().isMigration()
                ? !running.contains(new UnfinishedOperation(instance, record.operation()))
                : !busy.contains(instance);
          })
          .forEach(record ->
              OperationHistoryWriter.revertStart(
                  status.node(nodeName), history.resource(), record, now));
    }
    NotificationRecorder.recordNotDelivered(
        status, target -> target.node().equals(nodeName) && !busy.contains(target));
    return status.toState();
  }
}
