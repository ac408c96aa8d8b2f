package dev.drover.controller;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.executor.AgentResult;
import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Notes in the history of a unit that something outside the cluster has started it, and which node
 * had its claim at that time. The rules decide what follows.
 */
final class ForeignStartRecorder {
  private final WorkingState current;
  private final OperationTracker operationTracker;

  ForeignStartRecorder(WorkingState current, OperationTracker operationTracker) {
    this.current = current;
    this.operationTracker = operationTracker;
  }

  /** Returns whether a start that a node has noticed concerns the cluster. */
  boolean counts(PlannedOperation probe, UnmanagedResources unmanaged) {
    String primitive = InstanceName.primitiveOf(probe.entry().resource());
    NodeState node = NodeStateUpdates.findNode(current.state(), probe.node());
    AgentId configured =
        current
            .state()
            .configuration()
            .findResource(primitive)
            .map(ResourceConfig::agent)
            .orElse(null);
    // The node watches the unit of its last operation, which may belong to another resource by now.
    return node != null
        && Objects.equals(configured, probe.entry().agent())
        && !node.isUnmanaged(primitive)
        && !unmanaged.unwatchedOn(probe.node()).contains(primitive);
  }

  /**
   * Updates the notes after a result was recorded.
   *
   * @param before the state without that result
   * @param isNoticed whether the node has noticed a start by itself
   */
  void operationEnded(
      ClusterState before,
      PlannedOperation operation,
      OperationResult result,
      boolean isNoticed,
      Instant now) {
    HistoryEntry entry = operation.entry();
    if (entry.agent() == null || !entry.agent().isWatchedWhileStopped() || entry.intervalMs() > 0) {
      return;
    }
    String name = entry.historyName();
    forgetFormerOwners(before, name);
    if (entry.task() == Task.START) {
      note(operation.node(), name, ResourceHistory.FOREIGN_START, "");
    }
    if (entry.task() == Task.START || !isActive(current.state(), operation.node(), name)) {
      note(operation.node(), name, ResourceHistory.COPY_OF, "");
      return;
    }
    if (!isActive(before, operation.node(), name) && showsStart(entry, result)) {
      recordStart(operation, findOwner(operation, isNoticed), result, isNoticed, now);
    }
  }

  /** A probe waits for a unit that is starting, so it may time out. */
  private static boolean showsStart(HistoryEntry entry, OperationResult result) {
    return entry.task() == Task.MONITOR
        && entry.expectedRc() == OcfExitCode.NOT_RUNNING
        && (AgentResult.isRunning(result) || result.status() == OperationResult.TIMEOUT);
  }

  private void recordStart(
      PlannedOperation probe,
      @Nullable String owner,
      OperationResult result,
      boolean isNoticed,
      Instant now) {
    String name = probe.entry().historyName();
    boolean isSingle = isSingle(InstanceName.primitiveOf(name));
    if (owner != null) {
      note(probe.node(), name, ResourceHistory.COPY_OF, owner);
    }
    if (isNoticed || (owner != null && isSingle && AgentResult.isRunning(result))) {
      note(probe.node(), name, ResourceHistory.FOREIGN_START, Long.toString(now.getEpochSecond()));
      current.addEvent(EventLine.foreignStart(probe, isSingle ? owner : null));
    }
  }

  private boolean isSingle(String primitive) {
    return current.state().configuration().resources().stream()
        .filter(outermost -> outermost.kind() == ResourceKind.CLONE)
        .flatMap(ResourceConfig::selfAndDescendants)
        .noneMatch(member -> member.id().equals(primitive));
  }

  /** A copy that has outlasted the service on the other node is the service now. */
  private void forgetFormerOwners(ClusterState before, String name) {
    for (NodeState node : before.status().nodes()) {
      node.findHistory(name)
          .map(history -> history.attributes().get(ResourceHistory.COPY_OF))
          .filter(owner -> !isActive(before, owner, name))
          .ifPresent(owner -> note(node.name(), name, ResourceHistory.COPY_OF, ""));
    }
  }

  /**
   * Returns the other node on which the cluster runs a service; null if there is none, or if people
   * may have moved the service because it is unmanaged on either node.
   */
  private @Nullable String findOwner(PlannedOperation probe, boolean isNoticed) {
    String name = probe.entry().historyName();
    String primitive = InstanceName.primitiveOf(name);
    NodeState probed = NodeStateUpdates.findNode(current.state(), probe.node());
    if (probed == null || probed.isUnmanaged(primitive)) {
      return null;
    }
    return current.state().status().nodes().stream()
        .filter(node -> !node.name().equals(probe.node()) && !node.isUnmanaged(primitive))
        .filter(node -> node.findClaim(probe.entry().resource()) != null)
        .filter(node ->
            node.findHistory(name)
                .filter(history -> history.mayBeActive() && !history.isForeignCopy())
                .filter(history -> isNoticed || isConfirmed(node, history))
                .isPresent())
        .map(NodeState::name)
        .findFirst()
        .orElse(null);
  }

  /**
   * Whether the cluster has started or monitors a service, and has no reason to doubt that it runs.
   * After a maintenance, a probe may find a service that people have moved.
   */
  private boolean isConfirmed(NodeState node, ResourceHistory history) {
    boolean isMonitored =
        history.operations().stream()
            .anyMatch(each -> each.intervalMs() > 0 && !each.recordsLastFailure());
    boolean wasStarted =
        history.operations().stream().anyMatch(each -> each.operation().isStartOrPromote());
    if (!history.attributes().containsKey(ResourceHistory.PROBE_AGAIN)) {
      return isMonitored || wasStarted;
    }
    Instance instance = new Instance(history.resource(), node.name());
    return isMonitored && !operationTracker.runningProbes(Set.of(instance)).contains(instance);
  }

  private static boolean isActive(ClusterState state, String node, String name) {
    return findHistory(state, node, name).filter(ResourceHistory::mayBeActive).isPresent();
  }

  private static Optional<ResourceHistory> findHistory(
      ClusterState state, String node, String name) {
    return state.status().findNode(node).flatMap(found -> found.findHistory(name));
  }

  /** Sets an attribute of a history; an empty value removes it. */
  private void note(String node, String name, String attribute, String value) {
    findHistory(current.state(), node, name)
        .filter(history -> !history.attributes().getOrDefault(attribute, "").equals(value))
        .ifPresent(history ->
            current.edit(status -> status.node(node).setHistoryAttribute(name, attribute, value)));
  }

  /** Copies the notes to a history that was written anew after an interrupted operation. */
  static void keep(ResourceHistory earlier, NodeDraft node) {
    for (String attribute : List.of(ResourceHistory.FOREIGN_START, ResourceHistory.COPY_OF)) {
      node.setHistoryAttribute(
          earlier.resource(), attribute, earlier.attributes().getOrDefault(attribute, ""));
    }
  }
}
