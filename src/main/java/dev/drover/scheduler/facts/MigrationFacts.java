package dev.drover.scheduler.facts;

import dev.drover.model.fact.RecordedMigration;
import dev.drover.model.fact.RecordedMigration.TargetResult;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.UnsettledMigration;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates facts from the live migrations recorded on source and target. A record is ignored if its
 * node names are missing or do not match the node that reported it.
 */
final class MigrationFacts {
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

  /** Returns a fact for each history that is marked as the target of a migration. */
  static List<UnsettledMigration> findUnsettled(NodeTable nodes, List<SortedHistory> histories) {
    MigrationFacts facts = new MigrationFacts(nodes, histories);
    List<UnsettledMigration> found = new ArrayList<>();
    for (SortedHistory target : histories) {
      ResourceHistory recorded = target.recordedHistory();
      String source = recorded.attributes().get(ResourceHistory.MIGRATION_SOURCE);
      if (source != null) {
        found.add(
            new UnsettledMigration(recorded.primitive(), facts.nodeId(source), target.node()));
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
      found.add(describeDeparture(history, record, result));
    } else if (record.operation() == Task.MIGRATE_FROM
        && nodeName.equalsIgnoreCase(record.migrateTarget())) {
      found.add(describeArrival(history, record, result));
    }
  }

  /**
   * Describes a {@code migrate_to}. That the source finds the resource stopped afterwards is the
   * expected effect of the migration, and does not replace the stop that must follow.
   */
  private RecordedMigration describeDeparture(
      SortedHistory source, OperationRecord migrateTo, RecordedResult result) {
    SortedHistory target = historyOnNode(source, migrateTo.migrateTarget());
    OperationRecord migrateFrom = findOtherHalf(target, Task.MIGRATE_FROM, migrateTo);
    // Only a departure that succeeded has an arrival. Any other is from another migration.
    boolean isSettledOnTarget =
        migrateFrom != null && succeeded(migrateTo)
            ? recordsAfter(target, migrateFrom).anyMatch(MigrationFacts::showsState)
            : hasNewerResultOnTarget(target, migrateTo);
    return new RecordedMigration(
        result,
        source.node(),
        nodeId(migrateTo.migrateTarget()),
        targetResult(migrateFrom),
        recordsAfter(source, migrateTo).anyMatch(MigrationFacts::changesState),
        isSettledOnTarget,
        hasFinishedOperation(source),
        hasFinishedOperation(target));
  }

  /**
   * Describes a {@code migrate_from}. If the source no longer has the record of the departure, all
   * its results are newer.
   */
  private RecordedMigration describeArrival(
      SortedHistory target, OperationRecord migrateFrom, RecordedResult result) {
    SortedHistory source = historyOnNode(target, migrateFrom.migrateSource());
    OperationRecord migrateTo = findOtherHalf(source, Task.MIGRATE_TO, migrateFrom);
    Stream<OperationRecord> sinceDeparture =
        migrateTo == null ? records(source) : recordsAfter(source, migrateTo);
    return new RecordedMigration(
        result,
        nodeId(migrateFrom.migrateSource()),
        target.node(),
        targetResult(migrateFrom),
        sinceDeparture.anyMatch(MigrationFacts::showsState),
        false,
        hasFinishedOperation(source),
        hasFinishedOperation(target));
  }

  private static TargetResult targetResult(@Nullable OperationRecord migrateFrom) {
    if (migrateFrom == null) {
      return TargetResult.UNRECORDED;
    }
    if (migrateFrom.status() == OperationResult.PENDING) {
      return TargetResult.UNDER_WAY;
    }
    return succeeded(migrateFrom) ? TargetResult.SUCCEEDED : TargetResult.FAILED;
  }

  private static boolean succeeded(OperationRecord record) {
    return record.status() == OperationResult.DONE
        && OcfExitCode.withoutDegraded(record.operation(), record.exitCode()) == OcfExitCode.OK;
  }

  /** Whether an operation takes the resource over from a migration. A stop must have ended. */
  private static boolean changesState(OperationRecord record) {
    return record.operation() == Task.STOP
        ? !record.awaitsResult()
        : record.operation() == Task.START || record.operation().isMigration();
  }

  /** Whether a result changed the resource's state, or found it stopped. */
  private static boolean showsState(OperationRecord record) {
    return changesState(record)
        || (record.operation() == Task.MONITOR && record.exitCode() == OcfExitCode.NOT_RUNNING);
  }

  /** Compares times only if it must, because they depend on the clocks of several leaders. */
  private static boolean hasNewerResultOnTarget(
      @Nullable SortedHistory target, OperationRecord migrateTo) {
    // A record without a time, or of the same second, is not known to be newer.
    Stream<OperationRecord> later =
        records(target)
            .filter(
                each -> migrateTo.lastChange() > 0 && each.lastChange() > migrateTo.lastChange());
    if (target == null || !migrateTo.attributes().containsKey(OperationRecord.TARGET_MARKED)) {
      return later.anyMatch(MigrationFacts::showsState);
    }
    String source = target.recordedHistory().attributes().get(ResourceHistory.MIGRATION_SOURCE);
    // A probe that finds the resource running removes the mark, but does not end the migration.
    return !isSameNode(source, migrateTo.migrateSource())
        && (endsWithChangeOrAbsence(target) || later.anyMatch(MigrationFacts::changesState));
  }

  /** Whether the last result changed the resource's state, or found it stopped. */
  private static boolean endsWithChangeOrAbsence(SortedHistory history) {
    return records(history)
        .filter(record -> record.id().endsWith("_last_0"))
        .anyMatch(record -> record.operation() != Task.MONITOR || showsState(record));
  }

  private static boolean hasFinishedOperation(@Nullable SortedHistory history) {
    return records(history).anyMatch(record -> record.exitCode() != PENDING_EXIT_CODE);
  }

  /** Returns the newest record of a task with the same source and target, or null. */
  private static @Nullable OperationRecord findOtherHalf(
      @Nullable SortedHistory history, Task task, OperationRecord half) {
    return records(history)
        .filter(record -> record.operation() == task)
        .filter(record -> isSameNode(record.migrateSource(), half.migrateSource()))
        .filter(record -> isSameNode(record.migrateTarget(), half.migrateTarget()))
        .reduce((older, newer) -> newer)
        .orElse(null);
  }

  /** Returns what follows a record in its own history, without the copy of a failure. */
  private static Stream<OperationRecord> recordsAfter(
      @Nullable SortedHistory history, OperationRecord since) {
    return records(history)
        .dropWhile(record -> !record.equals(since))
        .filter(record -> record.callId() != since.callId() || !record.key().equals(since.key()));
  }

  private static Stream<OperationRecord> records(@Nullable SortedHistory history) {
    return history == null ? Stream.empty() : history.records().stream();
  }

  private static boolean isSameNode(@Nullable String one, @Nullable String other) {
    return one != null && one.equalsIgnoreCase(other);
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
