package dev.drover.controller.transition;

import dev.drover.controller.state.NodeDraft;
import dev.drover.controller.state.StatusDraft;
import dev.drover.controller.transition.OperationHistoryWriter.HistoryEntry;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps track of the nodes to which a live migration may have moved a resource.
 *
 * <p>The rules learn that only from the source's record of {@code migrate_to}, which is deleted
 * when the source is fenced, shut down, restarted or cleaned up. So the target's history has a mark
 * until an operation there has settled the matter. If the source's record goes first, the resource
 * is recorded as started on the target, and is probed.
 */
public final class MigrationTargets {
  private static final Set<TaskName> SETTLING = Set.of(Task.START, Task.STOP, Task.MIGRATE_FROM);

  private MigrationTargets() {}

  /** A marked history, with the state of the migration's source. */
  private record Arrival(NodeState target, ResourceHistory history, Optional<NodeState> source) {
    Optional<ResourceHistory> sourceHistory() {
      return source.flatMap(node -> node.findHistory(history.resource()));
    }

    boolean hasRecord(Predicate<OperationRecord> matches) {
      return sourceHistory().stream()
          .flatMap(onSource -> onSource.operations().stream())
          .filter(record -> record.operation() == Task.MIGRATE_TO)
          .anyMatch(record -> target.name().equals(record.migrateTarget()) && matches.test(record));
    }

    boolean isRunning() {
      return hasRecord(OperationRecord::awaitsResult);
    }

    boolean isKnownToRules() {
      return hasRecord(record -> true) && sourceHistory().orElseThrow().mayBeActive();
    }
  }

  private static List<Arrival> arrivals(ClusterState state) {
    List<Arrival> found = new ArrayList<>();
    List<NodeState> nodes = state.status().nodes();
    for (NodeState node : nodes) {
      for (ResourceHistory history : node.history()) {
        String source = history.attributes().get(ResourceHistory.MIGRATION_SOURCE);
        if (source != null) {
          found.add(
              new Arrival(
                  node,
                  history,
                  nodes.stream().filter(other -> other.name().equals(source)).findFirst()));
        }
      }
    }
    return found;
  }

  /** Returns the resources that are on their way, each with its target. */
  public static List<Instance> awaited(ClusterState state) {
    return arrivals(state).stream()
        .filter(Arrival::isRunning)
        .map(arrival -> new Instance(arrival.history.resource(), arrival.target.name()))
        .toList();
  }

  /** Marks the target if an operation is a {@code migrate_to}. */
  public static void operationStarted(StatusDraft status, PlannedOperation operation) {
    HistoryEntry entry = operation.entry();
    if (entry.task() == Task.MIGRATE_TO
        && entry.target() != null
        && !operation.isRemoteConnection()) {
      NodeDraft target = status.node(entry.target());
      target.setMigrationSource(entry.historyName(), operation.node());
      // The rules would take the end of an earlier migration for the end of this one.
      target.removeOperations(
          entry.historyName(),
          record -> record.operation() == Task.MIGRATE_FROM && !record.recordsLastFailure());
    }
  }

  /** Removes a mark if an operation on the target has replaced it. */
  public static void operationEnded(StatusDraft status, PlannedOperation operation) {
    HistoryEntry entry = operation.entry();
    NodeDraft node = status.node(operation.node(), operation.remoteNode());
    if (SETTLING.contains(entry.task())
        && node.migrationSource(entry.historyName()) != null
        && !awaited(status.toState()).contains(new Instance(entry.historyName(), node.name()))) {
      node.setMigrationSource(entry.historyName(), null);
    }
  }

  /**
   * Replaces the marks of which the rules can know nothing; returns the same state if there is
   * none.
   */
  public static ClusterState probeForgotten(ClusterState state, Instant now) {
    List<Arrival> forgotten =
        arrivals(state).stream()
            .filter(arrival -> !arrival.isKnownToRules())
            .filter(
                arrival ->
                    arrival.history.operations().stream()
                        .allMatch(record -> record.runningTask() == null))
            .toList();
    if (forgotten.isEmpty()) {
      return state;
    }
    StatusDraft status = new StatusDraft(state);
    for (Arrival arrival : forgotten) {
      NodeDraft target = status.node(arrival.target.name());
      String name = arrival.history.resource();
      target.setMigrationSource(name, null);
      OperationHistoryWriter.recordResult(
          target,
          HistoryEntry.simple(name, name, arrival.history.agent(), Task.START, 0, OcfExitCode.OK),
          OperationResult.exited(OcfExitCode.OK),
          now);
      target.requestProbe(name);
    }
    return status.toState();
  }
}
