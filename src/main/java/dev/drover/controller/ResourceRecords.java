package dev.drover.controller;

import dev.drover.controller.transition.ClusterActionEffects;
import dev.drover.controller.transition.OperationEffects;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and rewrites the histories of one resource: a connection, or the machine of a guest node.
 *
 * @param state the state that is read
 */
record ResourceRecords(ClusterState state, String resource) {
  /** Returns the nodes on which the resource may be active. */
  List<NodeState> hosts() {
    return state.status().nodes().stream()
        .filter(node -> node.findHistory(resource).filter(ResourceHistory::mayBeActive).isPresent())
        .toList();
  }

  /**
   * Records the resource as started on a node, with the agent and parameters of its latest host.
   *
   * @return false if no node has a history of the resource
   */
  boolean recordStart(StatusDraft status, String host, Instant now) {
    Optional<ResourceHistory> model =
        Stream.concat(hosts().stream(), state.status().nodes().stream())
            .flatMap(node -> node.findHistory(resource).stream())
            .findFirst();
    model.ifPresent(history ->
        record(status, host, history, Task.START, 0, OperationResult.exited(OcfExitCode.OK), now));
    return model.isPresent();
  }

  /**
   * Returns the node on which the resource has arrived, if its last operation on a node has moved
   * it there.
   */
  Optional<String> arrivalFrom(String source) {
    return Optional.ofNullable(NodeStateUpdates.findNode(state, source))
        .flatMap(node -> node.findHistory(resource))
        .flatMap(ResourceHistory::latestOperation)
        .filter(latest ->
            latest.operation() == Task.MIGRATE_TO && !latest.awaitsResult() && !latest.hasFailed())
        .map(OperationRecord::migrateTarget)
        .filter(target ->
            hosts().stream()
                .anyMatch(host -> host.name().equals(target) && host.belongsToCluster()));
  }

  /** Records the resource as stopped on all its hosts. */
  void recordStop(StatusDraft status, Instant now) {
    for (NodeState host : hosts()) {
      record(
          status,
          host.name(),
          host.findHistory(resource).orElseThrow(),
          Task.STOP,
          0,
          OperationResult.exited(OcfExitCode.OK),
          now);
    }
  }

  /** Records that the recurring monitor has failed on all hosts that run one. */
  void recordMonitorFailure(StatusDraft status, String reason, Instant now) {
    OperationResult failure =
        new OperationResult(OperationResult.ERROR, OcfExitCode.GENERIC_ERROR, reason);
    for (NodeState host : hosts()) {
      ResourceHistory history = host.findHistory(resource).orElseThrow();
      history.operations().stream()
          .filter(operation -> operation.intervalMs() > 0 && !operation.recordsLastFailure())
          .findFirst()
          .ifPresent(monitor ->
              record(
                  status, host.name(), history, Task.MONITOR, monitor.intervalMs(), failure, now));
    }
  }

  /** Removes the failed operations and fail counts of the resource on all nodes. */
  void forgetFailures(StatusDraft status) {
    for (NodeState node : state.status().nodes()) {
      if (node.findHistory(resource).isPresent()) {
        NodeDraft draft = status.node(node.name());
        ClusterActionEffects.clearFailures(draft, resource);
        draft.removeOperations(resource, OperationRecord::recordsLastFailure);
      }
    }
  }

  private void record(
      StatusDraft status,
      String host,
      ResourceHistory model,
      TaskName task,
      long intervalMs,
      OperationResult result,
      Instant now) {
    // Without the digests, the rules would act on changed parameters.
    String id = intervalMs == 0 ? resource + "_last_0" : resource + "_" + task + "_" + intervalMs;
    Map<String, String> digests = new LinkedHashMap<>();
    model.operations().stream()
        .filter(operation -> operation.id().equals(id))
        .forEach(earlier -> digests.putAll(earlier.attributes()));
    digests.keySet().removeIf(name -> !name.startsWith("op-"));
    HistoryEntry entry =
        HistoryEntry.simple(resource, resource, model.agent(), task, intervalMs, OcfExitCode.OK);
    OperationEffects.record(
        status, new PlannedOperation(host, false, entry, false, null, false, digests), result, now);
  }
}
