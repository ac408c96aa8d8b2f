package dev.drover.scheduler.facts;

import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the sorted history of one resource name on one node. There may be a hundred thousand of
 * them. Therefore, values that every decision needs are computed once, and facts only on request.
 */
public final class SortedHistory {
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
    this.lastStart = LastStartAndStop.lastStart(records);
    this.lastStop = LastStartAndStop.lastStop(records);
    boolean anyRecurring = false;
    for (OperationRecord record : records) {
      anyRecurring |= record.intervalMs() != 0;
    }
    this.hasRecurringOperation = anyRecurring;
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

  /** Returns the index of the last start, or −1. */
  public int lastStart() {
    return lastStart;
  }

  /** Returns the index of the last stop, or −1. */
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

  public boolean hasRecurringOperation() {
    return hasRecurringOperation;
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

  /**
   * Finds the last start and the last stop in a history that is sorted from oldest to newest. The
   * result is −1 if there is none.
   */
  private static final class LastStartAndStop {
    private LastStartAndStop() {}

    /** Returns the index of the last completed stop. */
    static int lastStop(List<OperationRecord> records) {
      int lastStop = -1;
      for (int i = 0; i < records.size(); i++) {
        if (records.get(i).operation() == Task.STOP && records.get(i).status() == 0) {
          lastStop = i;
        }
      }
      return lastStop;
    }

    /**
     * Returns the index of the last start. Without a start, it is the last promotion or demotion.
     * Without these, it is the monitor that found the resource active.
     */
    static int lastStart(List<OperationRecord> records) {
      int lastStart = -1;
      int lastSuccessfulMonitor = -1;
      int lastRoleChange = -1;
      int lastStop = -1;
      for (int i = 0; i < records.size(); i++) {
        OperationRecord record = records.get(i);
        switch (record.operation().known()) {
          case STOP -> {
            if (record.status() == 0) {
              lastStop = i;
            }
          }
          case START, MIGRATE_FROM -> lastStart = i;
          case MONITOR -> {
            if (lastSuccessfulMonitor <= lastStop
                && (record.exitCode() == 0 || record.exitCode() == 8)) {
              lastSuccessfulMonitor = i;
            }
          }
          case PROMOTE, DEMOTE -> lastRoleChange = i;
          default -> {}
        }
      }
      return lastStart >= 0
          ? lastStart
          : lastRoleChange >= 0 ? lastRoleChange : lastSuccessfulMonitor;
    }
  }
}
