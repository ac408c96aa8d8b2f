package dev.drover.scheduler.facts;

import dev.drover.model.fact.RecordedMigration;
import dev.drover.model.fact.RecordedMigration.TargetResult;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Creates facts from the live migrations recorded on source and target. A record is ignored if its
 * node names are missing or do not match the node that reported it.
 */
final class MigrationFacts {
  private static final Set<TaskName> CHANGES_STATE =
      Set.of(Task.START, Task.STOP, Task.MIGRATE_TO, Task.MIGRATE_FROM);
  private static final int NOT_RUNNING = 7;

  /** The exit code of an operation that has not finished. */
  private static final int PENDING_EXIT_CODE = 193;

  private final NodeTable nodes;
  private final List<SortedHistory> histories;

  /** The histories by id; empty until the first lookup. */
  private final Map<String, SortedHistory> historiesById = new HashMap<>();

  private MigrationFacts(NodeTable nodes, List<SortedHistory> histories) {
    this.nodes = nodes;
    this.histories = histories;
  }

  static List<RecordedMigration> of(NodeTable nodes, List<SortedHistory> histories) {
    MigrationFacts facts = new MigrationFacts(nodes, histories);
    List<RecordedMigration> found = new ArrayList<>();
    for (SortedHistory history : histories) {
      if (history.isAllAsExpected()) {
        continue;
      }
      for (int i = 0; i < history.records().size(); i++) {
        OperationRecord record = history.records().get(i);
        if (record.migrateSource() != null && record.migrateTarget() != null) {
          facts.addMigration(history, record, history.facts().get(i), found);
        }
      }
    }
    return found;
  }

  private void addMigration(
      SortedHistory history,
      OperationRecord record,
      RecordedResult result,
      List<RecordedMigration> found) {
    String nodeName = nodes.nameOf(history.node());
    if (record.operation() == Task.MIGRATE_TO
        && nodeName.equalsIgnoreCase(record.migrateSource())) {
      found.add(createFromSource(history, record, result));
    } else if (record.operation() == Task.MIGRATE_FROM
        && nodeName.equalsIgnoreCase(record.migrateTarget())) {
      found.add(createFromTarget(history, record, result));
    }
  }

  private RecordedMigration createFromSource(
      SortedHistory source, OperationRecord record, RecordedResult result) {
    SortedHistory target = historyOnNode(source, record.migrateTarget());
    OperationRecord migrateFrom =
        findFirst(
            target,
            Task.MIGRATE_FROM,
            other -> isSameNode(other.migrateSource(), record.migrateSource()));
    boolean isTargetRecordComparable =
        migrateFrom != null && (succeeded(record) || succeeded(migrateFrom));
    return new RecordedMigration(
        result,
        source.node(),
        nodeId(record.migrateTarget()),
        targetResult(migrateFrom),
        hasNewerChange(source, record),
        isTargetRecordComparable && migrateFrom != null
            ? hasNewerResult(target, migrateFrom)
            : hasNewerResultOnTarget(target, record),
        hasFinishedOperation(source),
        hasFinishedOperation(target));
  }

  private RecordedMigration createFromTarget(
      SortedHistory target, OperationRecord record, RecordedResult result) {
    SortedHistory source = historyOnNode(target, record.migrateSource());
    OperationRecord migrateTo =
        findFirst(
            source,
            Task.MIGRATE_TO,
            other -> isSameNode(other.migrateTarget(), record.migrateTarget()));
    return new RecordedMigration(
        result,
        nodeId(record.migrateSource()),
        target.node(),
        targetResult(record),
        // A source that has lost its half has only newer results.
        (migrateTo == null && endsWithChangeOrAbsence(source))
            || hasNewerResult(
                source, migrateTo != null && succeeded(migrateTo) ? migrateTo : record),
        false,
        hasFinishedOperation(source),
        hasFinishedOperation(target));
  }

  private static TargetResult targetResult(@Nullable OperationRecord migrateFrom) {
    if (migrateFrom == null) {
      return TargetResult.UNRECORDED;
    }
    return migrateFrom.status() == -1
        ? TargetResult.UNDER_WAY
        : succeeded(migrateFrom) ? TargetResult.SUCCEEDED : TargetResult.FAILED;
  }

  private static boolean succeeded(OperationRecord record) {
    return record.status() == OperationResult.DONE
        && OcfExitCode.withoutDegraded(record.operation(), record.exitCode()) == OcfExitCode.OK;
  }

  /**
   * Returns whether a newer result exists that changed the resource's state or found it stopped.
   */
  private static boolean hasNewerResult(@Nullable SortedHistory history, OperationRecord since) {
    OperationRecord monitor = findFirst(history, Task.MONITOR, other -> true);
    return hasNewerChange(history, since)
        || (monitor != null
            && monitor.exitCode() == NOT_RUNNING
            && monitor.status() == 0
            && OperationRecordOrder.compare(monitor, since) > 0);
  }

  /** Compares times only if it must, because they depend on the clocks of several leaders. */
  private static boolean hasNewerResultOnTarget(
      @Nullable SortedHistory target, OperationRecord migrateTo) {
    if (target == null || !migrateTo.attributes().containsKey(OperationRecord.TARGET_MARKED)) {
      return hasNewerResult(target, migrateTo);
    }
    String source = target.recordedHistory().attributes().get(ResourceHistory.MIGRATION_SOURCE);
    // A probe that finds the resource running removes the mark, but does not end the migration.
    return !isSameNode(source, migrateTo.migrateSource())
        && (endsWithChangeOrAbsence(target) || hasNewerChange(target, migrateTo));
  }

  /** Whether the last result changed the resource's state, or found it stopped. */
  private static boolean endsWithChangeOrAbsence(@Nullable SortedHistory history) {
    return history != null
        && history.records().stream()
            .filter(record -> record.id().endsWith("_last_0"))
            .anyMatch(
                record -> record.operation() != Task.MONITOR || record.exitCode() == NOT_RUNNING);
  }

  private static boolean hasNewerChange(@Nullable SortedHistory history, OperationRecord since) {
    return history != null
        && history.records().stream()
            .anyMatch(
                other ->
                    other != since
                        && CHANGES_STATE.contains(other.operation())
                        && OperationRecordOrder.compare(other, since) > 0);
  }

  private static boolean hasFinishedOperation(@Nullable SortedHistory history) {
    return history != null
        && history.records().stream().anyMatch(record -> record.exitCode() != PENDING_EXIT_CODE);
  }

  /** Returns the first matching record in the order of the report, or null. */
  private static @Nullable OperationRecord findFirst(
      @Nullable SortedHistory history, Task operation, Predicate<OperationRecord> condition) {
    return history == null
        ? null
        : history.recordedHistory().operations().stream()
            .filter(record -> record.operation() == operation && condition.test(record))
            .findFirst()
            .orElse(null);
  }

  private static boolean isSameNode(@Nullable String one, @Nullable String other) {
    return one != null
        && other != null
        && one.toLowerCase(Locale.ROOT).equals(other.toLowerCase(Locale.ROOT));
  }

  private @Nullable SortedHistory historyOnNode(SortedHistory other, @Nullable String node) {
    if (historiesById.isEmpty()) {
      histories.forEach(history -> historiesById.putIfAbsent(history.id(), history));
    }
    return historiesById.get(other.recordedHistory().resource() + "@" + nodeId(node));
  }

  /** Returns the id of a node; empty for an unknown name. */
  private String nodeId(@Nullable String name) {
    NodeTable.NodeEntry node = nodes.byName(name);
    return node == null ? "" : node.id();
  }
}
