package dev.drover.scheduler.facts;

import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the sorted history of one resource name on one node. There may be a hundred thousand of
 * them. Therefore, values that every decision needs are computed once, and facts only on request.
 */
public final class SortedHistory {
  private static final Set<TaskName> ENDS_RECURRING =
      Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_FROM);

  private final int number;
  private final ResourceHistory recordedHistory;
  private final PrimitiveDefinition primitive;
  private final @Nullable ScheduledResource resourceOfSameName;
  private final String node;
  private final List<OperationRecord> records;
  private final List<OperationResultCodes> outcomes;
  private final boolean isAllAsExpected;
  private final Function<SortedHistory, List<RecordedResult>> factCreator;
  private final int lastStart;
  private final int lastStop;
  private final boolean hasRecurringOperation;
  private @Nullable String id;
  private @Nullable List<RecordedResult> facts;

  /**
   * Creates a history.
   *
   * @param number the position among all histories of the report, from 0
   * @param recordedHistory the recorded history
   * @param primitive the primitive it belongs to
   * @param resourceOfSameName the configured resource with exactly the recorded name, or null
   * @param node the node's id
   * @param records the operation records, oldest first
   * @param outcomes the outcome of each record
   * @param isAllAsExpected whether all results were expected, and none is from a live migration
   * @param factCreator creates a fact for each record
   */
  SortedHistory(
      int number,
      ResourceHistory recordedHistory,
      PrimitiveDefinition primitive,
      @Nullable ScheduledResource resourceOfSameName,
      String node,
      List<OperationRecord> records,
      List<OperationResultCodes> outcomes,
      boolean isAllAsExpected,
      Function<SortedHistory, List<RecordedResult>> factCreator) {
    this.number = number;
    this.recordedHistory = recordedHistory;
    this.primitive = primitive;
    this.resourceOfSameName = resourceOfSameName;
    this.node = node;
    this.records = records;
    this.outcomes = outcomes;
    this.isAllAsExpected = isAllAsExpected;
    this.factCreator = factCreator;
    int start = -1;
    int stop = -1;
    boolean anyRecurring = false;
    for (int i = 0; i < records.size(); i++) {
      OperationRecord record = records.get(i);
      anyRecurring |= record.intervalMs() != 0;
      if (record.operation() == Task.STOP && !record.awaitsResult()) {
        stop = i;
      } else if (standsForStart(record, start > stop)) {
        start = i;
      }
    }
    this.lastStart = start;
    this.lastStop = stop;
    this.hasRecurringOperation = anyRecurring;
  }

  /**
   * Whether a record is the best evidence of when the service started. A change of role overwrites
   * the record of the start. A monitor counts if it is the first to find the service running.
   */
  private static boolean standsForStart(OperationRecord record, boolean isKnownToRun) {
    return switch (record.operation().known()) {
      case START, MIGRATE_FROM, PROMOTE, DEMOTE -> true;
      case MONITOR -> !isKnownToRun && OcfExitCode.isRunning(record.exitCode());
      default -> false;
    };
  }

  public int number() {
    return number;
  }

  /** Returns the name of this history in facts. */
  public String id() {
    if (id == null) {
      id = recordedHistory.resource() + "@" + node;
    }
    return id;
  }

  public ResourceHistory recordedHistory() {
    return recordedHistory;
  }

  public PrimitiveDefinition primitive() {
    return primitive;
  }

  /** Returns the configured resource with exactly the recorded name, or null. */
  public @Nullable ScheduledResource resourceOfSameName() {
    return resourceOfSameName;
  }

  public String node() {
    return node;
  }

  public List<OperationRecord> records() {
    return records;
  }

  /** Returns the outcome of each record. */
  public List<OperationResultCodes> outcomes() {
    return outcomes;
  }

  /** Returns a fact for each record. */
  public List<RecordedResult> facts() {
    if (facts == null) {
      facts = factCreator.apply(this);
    }
    return facts;
  }

  /** Returns the index of the last start, or of the record that stands for it; otherwise −1. */
  public int lastStart() {
    return lastStart;
  }

  /** Returns the index of the last stop that has ended, or −1. */
  public int lastStop() {
    return lastStop;
  }

  /** Returns whether all results were expected, and none is from a live migration. */
  public boolean isAllAsExpected() {
    return isAllAsExpected;
  }

  /** Returns whether any probe could not run at all. */
  public boolean hasUnrunnableProbe() {
    return !isAllAsExpected && facts().stream().anyMatch(RecordedResult::isUnrunnableProbe);
  }

  /**
   * Returns the results of the recurring operations that run. Such an operation runs from its first
   * result until it is cancelled, or until the next change of role.
   */
  public List<RecordedResult> resultsOfRunningOperations() {
    if (!hasRecurringOperation) {
      return List.of();
    }
    List<RecordedResult> results = new ArrayList<>(1);
    for (int i = 0; i < records.size(); i++) {
      OperationRecord record = records.get(i);
      if (record.awaitsResult() || record.attributes().containsKey(OperationRecord.CANCELLED)) {
        continue;
      }
      if (ENDS_RECURRING.contains(record.operation())) {
        results.clear();
      } else if (record.intervalMs() > 0) {
        results.add(facts().get(i));
      }
    }
    return results;
  }

  /**
   * Returns whether the resource must be probed again, because it was unattended since the last
   * check.
   */
  boolean mustProbeAgain() {
    return recordedHistory.attributes().containsKey(ResourceHistory.PROBE_AGAIN);
  }

  /**
   * Returns since when the resource is reserved for this node, which was shut down. The result is
   * in seconds since 1970, or 0 without such a lock.
   */
  public long shutdownLockedSince() {
    return ValueParser.parseLong(
        recordedHistory.attributes().getOrDefault(ResourceHistory.SHUTDOWN_LOCK, ""), 0);
  }
}
