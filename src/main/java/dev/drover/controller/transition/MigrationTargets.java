package dev.drover.controller.transition;

import dev.drover.model.AgentId;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps track of the nodes to which a live migration may have moved a resource.
 *
 * <p>The rules learn that only from the source's record of {@code migrate_to}, which is deleted
 * when the source is fenced, shut down, restarted or cleaned up. So the target's history has a mark
 * until an operation there has settled the matter. The rules see the mark, and probe both nodes if
 * the source's record goes first. Where they cannot, or a policy has disabled them, the resource is
 * recorded as started instead.
 */
public final class MigrationTargets {
  private static final Set<TaskName> SETTLING = Set.of(Task.START, Task.STOP, Task.MIGRATE_FROM);

  /** Replaces the source in a mark once the target's probe is requested. */
  private static final String FORGOTTEN = "";

  private MigrationTargets() {}

  /** A marked history, with the state of the migration's source. */
  private record Mark(
      NodeState target, ResourceHistory history, String sourceName, Optional<NodeState> source) {
    Instance instance() {
      return new Instance(history.resource(), target.name());
    }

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

    /** Until then the mark is all that shows that the resource may be active anywhere. */
    boolean awaitsProbeOfSource() {
      return sourceHistory().isEmpty() && source.filter(NodeState::belongsToCluster).isPresent();
    }

    /** The result of a running operation will settle the matter. */
    boolean isIdle() {
      return history.operations().stream().allMatch(record -> record.runningTask() == null);
    }
  }

  private static Stream<Mark> marks(ClusterState state) {
    List<Mark> found = new ArrayList<>();
    List<NodeState> nodes = state.status().nodes();
    for (NodeState node : nodes) {
      for (ResourceHistory history : node.history()) {
        String source = history.attributes().get(ResourceHistory.MIGRATION_SOURCE);
        if (source != null) {
          found.add(
              new Mark(
                  node,
                  history,
                  source,
                  nodes.stream().filter(other -> other.name().equals(source)).findFirst()));
        }
      }
    }
    return found.stream();
  }

  /** Returns the resources that are on their way, each with its target. */
  public static List<Instance> arriving(ClusterState state) {
    return marks(state).filter(Mark::isRunning).map(Mark::instance).toList();
  }

  /** Returns the marked instances that the rules take for stopped. */
  public static List<Instance> unseen(ClusterState state) {
    return marks(state)
        .filter(mark -> mark.isRunning() || !mark.isKnownToRules())
        .map(Mark::instance)
        .toList();
  }

  /** Returns the resources whose migration has neither failed nor ended with the source's stop. */
  static Set<String> migrating(ClusterState state) {
    Set<String> resources =
        state.status().nodes().stream()
            .flatMap(node -> node.history().stream())
            .filter(ResourceHistory::hasMigratedAway)
            .map(ResourceHistory::resource)
            .filter(resource -> !hasFailedArrival(state, resource))
            .collect(Collectors.toCollection(HashSet::new));
    marks(state)
        .filter(mark -> mark.hasRecord(record -> !record.hasFailed()))
        .forEach(mark -> resources.add(mark.history.resource()));
    return resources;
  }

  private static boolean hasFailedArrival(ClusterState state, String resource) {
    return state.status().nodes().stream()
        .flatMap(node -> node.findHistory(resource).stream())
        .flatMap(history -> history.operations().stream())
        .anyMatch(record -> record.operation() == Task.MIGRATE_FROM && record.hasFailed());
  }

  /** Marks the target if an operation is a {@code migrate_to}. */
  public static void operationStarted(StatusDraft status, PlannedOperation operation, Instant now) {
    HistoryEntry entry = operation.entry();
    if (entry.task() != Task.MIGRATE_TO
        || entry.target() == null
        || operation.isRemoteConnection()) {
      return;
    }
    NodeDraft target = status.node(entry.target());
    String name = entry.historyName();
    // The rules would take the end of an earlier migration for the end of this one.
    target.removeOperations(
        name, record -> record.operation() == Task.MIGRATE_FROM && !record.recordsLastFailure());
    if (target.operations(name).isEmpty()) {
      // The rules ignore a target that is never probed.
      record(target, name, entry.agent(), Task.MONITOR, OcfExitCode.NOT_RUNNING, now);
    }
    target.setMigrationSource(name, operation.node());
  }

  /** Records the result of an operation, and removes a mark that it replaces. */
  public static void recordResult(
      StatusDraft status, PlannedOperation operation, OperationResult result, Instant now) {
    HistoryEntry entry = operation.entry();
    NodeDraft node = status.node(operation.node(), operation.remoteNode());
    String source = node.migrationSource(entry.historyName());
    boolean isArriving =
        source != null && arriving(status.toState()).contains(operation.instance());
    if (isArriving && entry.task() == Task.MONITOR) {
      // Agents report the paused copy of a virtual machine as running.
      node.clearProbeRequest(entry.historyName());
      return;
    }
    OperationEffects.record(status, operation, result, now);
    if (entry.task() == Task.MIGRATE_TO
        && entry.target() != null
        && node.name().equals(status.node(entry.target()).migrationSource(entry.historyName()))) {
      noteMarkOfTarget(node, entry);
    }
    if (source == null || isArriving) {
      return;
    }
    // A probe that was not requested for this may have run before the arrival.
    boolean reveals =
        entry.task() == Task.MONITOR
            && (source.equals(FORGOTTEN) || OcfExitCode.isRunning(result.exitCode()));
    if (reveals || SETTLING.contains(entry.task())) {
      node.setMigrationSource(entry.historyName(), null);
    }
  }

  private static void noteMarkOfTarget(NodeDraft source, HistoryEntry entry) {
    for (OperationRecord record : source.operations(entry.historyName())) {
      if (record.operation() == Task.MIGRATE_TO && !record.recordsLastFailure()) {
        Map<String, String> attributes = new LinkedHashMap<>(record.attributes());
        attributes.put(OperationRecord.TARGET_MARKED, "1");
        source.recordOperation(
            entry.historyName(), entry.agent(), record.withAttributes(attributes));
      }
    }
  }

  /** Requests probes where a source has lost its record. Returns the same state if none has. */
  public static ClusterState probeForgotten(ClusterState state) {
    return change(
        state,
        mark ->
            !mark.sourceName.equals(FORGOTTEN)
                && !mark.isKnownToRules()
                && !mark.awaitsProbeOfSource(),
        MigrationTargets::requestProbe);
  }

  /**
   * Takes the next step for the marks that a decision would leave open for ever, because it neither
   * probes nor fences. Returns the same state if there is none.
   */
  public static ClusterState settleNeglected(ClusterState state, Decision decision, Instant now) {
    return change(
        state,
        mark -> isNeglected(mark, decision),
        (status, mark) -> {
          String name = mark.history.resource();
          requestProbe(status, mark);
          if (mark.sourceName.equals(FORGOTTEN)) {
            NodeDraft target = status.node(mark.target.name());
            target.setMigrationSource(name, null);
            record(target, name, mark.history.agent(), Task.START, OcfExitCode.OK, now);
          } else if (mark.awaitsProbeOfSource()) {
            NodeDraft source = status.node(mark.sourceName);
            record(source, name, mark.history.agent(), Task.START, OcfExitCode.OK, now);
          }
        });
  }

  private static boolean isNeglected(Mark mark, Decision decision) {
    if (mark.isKnownToRules()) {
      return decision
          .assessment()
          .findNode(mark.sourceName)
          .filter(source -> !source.online() && source.uncleanReason() == null)
          .isPresent();
    }
    Instance awaited =
        new Instance(
            mark.history.resource(),
            mark.sourceName.equals(FORGOTTEN) ? mark.target.name() : mark.sourceName);
    RecordedResourceNames names = new RecordedResourceNames(decision.assessment());
    return decision.transition().executedActions().stream()
        .noneMatch(action -> action.isProbe() && awaited.equals(names.instanceOf(action)));
  }

  private static ClusterState change(
      ClusterState state, Predicate<Mark> which, BiConsumer<StatusDraft, Mark> edit) {
    List<Mark> marks = marks(state).filter(Mark::isIdle).filter(which).toList();
    if (marks.isEmpty()) {
      return state;
    }
    StatusDraft status = new StatusDraft(state);
    marks.forEach(mark -> edit.accept(status, mark));
    return status.toState();
  }

  private static void requestProbe(StatusDraft status, Mark mark) {
    NodeDraft target = status.node(mark.target.name());
    target.setMigrationSource(mark.history.resource(), FORGOTTEN);
    target.requestProbe(mark.history.resource());
  }

  private static void record(
      NodeDraft node, String name, @Nullable AgentId agent, Task task, int exitCode, Instant now) {
    OperationHistoryWriter.recordResult(
        node,
        HistoryEntry.simple(name, name, agent, task, 0, exitCode),
        OperationResult.exited(exitCode),
        now);
  }
}
