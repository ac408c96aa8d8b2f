package dev.drover.state;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.StoredName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.digest.DemotionRecord;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes operation results into a node's operation history, in the form in which nodes report them.
 */
public final class OperationHistoryWriter {
  /** What is recorded for an operation until it ends. */
  private static final OperationResult PENDING =
      new OperationResult(OperationResult.PENDING, 193, "");

  /**
   * Tasks that may activate a service, and are recorded when they start. While any other task is
   * running, the previous record remains valid: a service that is being stopped is active.
   */
  private static final Set<TaskName> ACTIVATING =
      Set.of(Task.START, Task.PROMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  /** Tasks that are only run on a service that may be active. */
  private static final Set<TaskName> CHANGES_RUNNING_RESOURCE =
      Set.of(Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.RELOAD, Task.RELOAD_AGENT);

  // Simulated actions belong to no real transition.
  private static final String UNKNOWN_TRANSITION = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

  private OperationHistoryWriter() {}

  /**
   * An operation, as it is recorded in a node's history.
   *
   * @param resource the name by which the node knows the resource from now on
   * @param historyName the name of the history that gets the record; usually the same
   * @param task such as {@code start} or {@code monitor}
   * @param intervalMs in milliseconds; 0 for an operation that does not recur
   * @param notification for a notification, its type and operation, such as {@code
   *     pre_notify_start}; otherwise null
   * @param source for a migration, the node that the resource leaves
   * @param target for a migration, the new node of the resource
   */
  public record HistoryEntry(
      String resource,
      @StoredName("heading") String historyName,
      @Nullable AgentId agent,
      TaskName task,
      long intervalMs,
      int expectedRc,
      @Nullable String notification,
      @Nullable String source,
      @Nullable String target) {
    HistoryEntry withAgent(@Nullable AgentId other) {
      return new HistoryEntry(
          resource, historyName, other, task, intervalMs, expectedRc, notification, source, target);
    }

    /** Creates an operation that is neither a migration nor a notification. */
    public static HistoryEntry simple(
        String resource,
        String historyName,
        @Nullable AgentId agent,
        TaskName task,
        long intervalMs,
        int expectedRc) {
      return new HistoryEntry(
          resource, historyName, agent, task, intervalMs, expectedRc, null, null, null);
    }
  }

  /** Returns the exit code of a monitor that finds a service in that role. */
  public static int exitCode(Role role) {
    if (!role.isActive()) {
      return OcfExitCode.NOT_RUNNING;
    }
    return role == Role.PROMOTED ? OcfExitCode.PROMOTED : OcfExitCode.OK;
  }

  /** Records a result without the digests of its parameters. */
  public static void recordResult(
      NodeDraft node, HistoryEntry entry, OperationResult result, Instant now) {
    recordResult(node, entry, result, Map.of(), now);
  }

  /**
   * Records a result as the newest one of its history. A notification always counts as delivered.
   *
   * @param digests of the operation's parameters, by the names under which the history keeps them
   */
  public static void recordResult(
      NodeDraft node,
      HistoryEntry entry,
      OperationResult result,
      Map<String, String> digests,
      Instant now) {
    OperationResult recorded =
        entry.task == Task.NOTIFY ? OperationResult.exited(OcfExitCode.OK) : result;
    int callId =
        node.operations(entry.historyName).stream()
            .map(earlier -> earlier.callId() + 1)
            .reduce(1, Math::max);
    boolean isDemoted = entry.task == Task.DEMOTE && !isFailure(recorded, entry.expectedRc);
    Map<String, String> attributes = isDemoted ? demotionAttributes(node, entry, digests) : digests;
    for (String id : recordIds(entry, recorded)) {
      putRecord(node, entry, id, callId, recorded, attributes, now);
    }
  }

  private static Map<String, String> demotionAttributes(
      NodeDraft node, HistoryEntry entry, Map<String, String> digests) {
    List<OperationRecord> history = node.operations(entry.historyName);
    return history.stream()
        .filter(last -> last.id().equals(recordId(entry)))
        .findFirst()
        .map(replaced -> DemotionRecord.attributes(digests, replaced, history))
        .orElse(digests);
  }

  /**
   * Returns the records that a result replaces. A failure is kept as the last failure, where later
   * successes do not overwrite it. A migration has only one record, which the rules pair with that
   * of the other node.
   */
  private static List<String> recordIds(HistoryEntry entry, OperationResult result) {
    if (entry.task.isMigration() || !isFailure(result, entry.expectedRc)) {
      return List.of(recordId(entry));
    }
    String lastFailure = entry.resource + OperationRecord.LAST_FAILURE_SUFFIX;
    return keepsPreviousRecord(entry, result)
        ? List.of(lastFailure)
        : List.of(lastFailure, recordId(entry));
  }

  /** Returns the id of an operation's record. Starts, stops, role changes and probes share one. */
  private static String recordId(HistoryEntry entry) {
    if (entry.notification != null) {
      return entry.resource + "_" + entry.notification + "_0";
    }
    return entry.intervalMs > 0 || entry.task.isMigration()
        ? entry.resource + "_" + entry.task + "_" + entry.intervalMs
        : entry.resource + "_last_0";
  }

  /**
   * Records that an operation has started. If it may activate the service, the rules count that as
   * active, so that it starts nowhere else before it is stopped. A stop or demotion is only noted,
   * for later leaders. The result replaces this record.
   */
  public static void recordStart(NodeDraft node, HistoryEntry entry, Instant now) {
    recordStart(node, entry, Map.of(), now);
  }

  /** Records that an operation has started, with attributes for its pending record. */
  public static void recordStart(
      NodeDraft node, HistoryEntry entry, Map<String, String> attributes, Instant now) {
    if (entry.task.isStopOrDemote()) {
      node.operations(entry.historyName).stream()
          .filter(last -> last.id().equals(recordId(entry)))
          .forEach(last ->
              node.recordOperation(entry.historyName, entry.agent, last.followedBy(entry.task)));
    }
    if (ACTIVATING.contains(entry.task)) {
      putRecord(node, entry, recordId(entry), -1, PENDING, attributes, now);
    }
  }

  /**
   * Takes back the record of a started operation that never reached its node. The service is
   * recorded as it must have been before, and is probed to make sure.
   */
  public static void revertStart(
      NodeDraft node, String historyName, OperationRecord pending, Instant now) {
    if (!pending.awaitsResult()) {
      node.recordOperation(historyName, node.agent(historyName), pending.followedBy(null));
      return;
    }
    node.removeOperations(historyName, pending::equals);
    node.requestProbe(historyName);
    if (pending.operation().isStartOrPromote()) {
      TaskName previousTask = pending.operation() == Task.START ? Task.STOP : Task.START;
      recordResult(
          node,
          HistoryEntry.simple(
              pending.resource(),
              historyName,
              node.agent(historyName),
              previousTask,
              0,
              OcfExitCode.OK),
          OperationResult.exited(OcfExitCode.OK),
          now);
    }
  }

  /**
   * Whether the previous record is still needed after a failure. That of a recurring monitor shows
   * that the monitor is scheduled. Any other still describes the service if the agent did not run.
   */
  private static boolean keepsPreviousRecord(HistoryEntry entry, OperationResult result) {
    return entry.intervalMs > 0
        || (result.status() == OperationResult.NOT_INSTALLED
            && CHANGES_RUNNING_RESOURCE.contains(entry.task));
  }

  /** Whether the status lists the result as a failure. Degraded results are listed, too. */
  private static boolean isFailure(OperationResult result, int expectedRc) {
    return result.status() > OperationResult.CANCELLED
        || result.status() == OperationResult.DONE && result.exitCode() != expectedRc;
  }

  /** Whether the record that a result replaces shows the service promoted. */
  private static boolean isPromoted(NodeDraft node, HistoryEntry entry) {
    return node.operations(entry.historyName).stream()
        .filter(last -> last.id().equals(recordId(entry)))
        .anyMatch(
            last -> last.operation() == Task.PROMOTE || last.exitCode() == OcfExitCode.PROMOTED);
  }

  private static void putRecord(
      NodeDraft node,
      HistoryEntry entry,
      String id,
      int callId,
      OperationResult result,
      Map<String, String> digests,
      Instant now) {
    // After a reload, the service runs as if it had taken its role with the new parameters.
    boolean isReload = entry.task == Task.RELOAD || entry.task == Task.RELOAD_AGENT;
    TaskName task = entry.task;
    if (isReload) {
      boolean staysPromoted = !isFailure(result, entry.expectedRc) && isPromoted(node, entry);
      task = staysPromoted ? Task.PROMOTE : Task.START;
    }
    Map<String, String> attributes = new LinkedHashMap<>(digests);
    attributes.put("on_node", node.name());
    if (isReload && task == Task.PROMOTE) {
      attributes.put(OperationRecord.RELOADED, "1");
    }
    String transition = "%d:-1:%d:%s".formatted(callId, entry.expectedRc, UNKNOWN_TRANSITION);
    OperationRecord operation =
        new OperationRecord(
            id,
            entry.resource + "_" + task + "_" + entry.intervalMs,
            task,
            entry.intervalMs,
            callId,
            result.status(),
            result.exitCode(),
            entry.expectedRc,
            transition,
            now.getEpochSecond(),
            now.getEpochSecond(),
            result.reason(),
            entry.source,
            entry.target,
            attributes);
    node.recordOperation(entry.historyName, entry.agent, operation);
  }
}
