package dev.drover.controller.transition;

import dev.drover.controller.state.NodeDraft;
import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.StoredName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes operation results into a node's operation history, in the form in which nodes report them.
 */
public final class OperationHistoryWriter {
  private static final int PENDING = -1;

  /** The exit code that is recorded for a pending operation. */
  private static final int PENDING_EXIT_CODE = 193;

  /**
   * Tasks that may activate a service, and are recorded when they start. While any other task is
   * running, the previous record remains valid: a service that is being stopped is active.
   */
  private static final Set<TaskName> ACTIVATING =
      Set.of(Task.START, Task.PROMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  /** Tasks that are only run on a service that may be active. */
  private static final Set<TaskName> CHANGES_RUNNING_RESOURCE =
      Set.of(Task.STOP, Task.PROMOTE, Task.DEMOTE);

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
    return !role.isActive()
        ? OcfExitCode.NOT_RUNNING
        : role == Role.PROMOTED ? OcfExitCode.PROMOTED : OcfExitCode.OK;
  }

  /** Records a result without the digests of its parameters. */
  public static void recordResult(
      NodeDraft node, HistoryEntry entry, OperationResult result, Instant now) {
    recordResult(node, entry, result, Map.of(), now);
  }

  /**
   * Records a result.
   *
   * @param digests of the operation's parameters, by the names under which the history keeps them
   */
  public static void recordResult(
      NodeDraft node,
      HistoryEntry entry,
      OperationResult result,
      Map<String, String> digests,
      Instant now) {
    // After a reload the service runs with its new parameters, just as after a start.
    boolean reload = entry.task == Task.RELOAD || entry.task == Task.RELOAD_AGENT;
    TaskName task =
        reload ? result.status() == OperationResult.DONE ? Task.START : Task.MONITOR : entry.task;
    String lastId = entry.resource + "_last_0";
    String key = entry.resource + "_" + task + "_" + entry.intervalMs;
    // A pending operation has no call id yet, but ran before this one.
    int latest =
        node.operations(entry.historyName).stream()
            .mapToInt(OperationRecord::callId)
            .max()
            .orElse(0);
    int callId = 1 + Math.max(0, latest);
    if (entry.notification != null) {
      String id = entry.resource + "_" + entry.notification + "_0";
      putRecord(
          node, entry, id, key, task, callId, OperationResult.exited(OcfExitCode.OK), digests, now);
    } else if (task.isMigration()) {
      putRecord(node, entry, key, key, task, callId, result, digests, now);
    } else if (isFailure(result, entry.expectedRc)) {
      putRecord(
          node,
          entry,
          entry.resource + OperationRecord.LAST_FAILURE_SUFFIX,
          key,
          task,
          callId,
          result,
          digests,
          now);
      if (entry.intervalMs == 0 && !keepsPreviousRecord(task, result)) {
        putRecord(node, entry, lastId, key, task, callId, result, digests, now);
      }
    } else {
      putRecord(
          node,
          entry,
          entry.intervalMs > 0 ? key : lastId,
          key,
          task,
          callId,
          result,
          digests,
          now);
    }
  }

  /**
   * Records that an operation has started. If it may activate the service, the rules count that as
   * active, so that it starts nowhere else before it is stopped. A stop or demotion is only noted,
   * for later leaders. The result replaces this record.
   */
  public static void recordStart(NodeDraft node, HistoryEntry entry, Instant now) {
    if (entry.task.isStopOrDemote()) {
      node.operations(entry.historyName).stream()
          .filter(last -> last.id().equals(entry.resource + "_last_0"))
          .forEach(
              last ->
                  node.recordOperation(
                      entry.historyName, entry.agent, last.followedBy(entry.task)));
    }
    if (!ACTIVATING.contains(entry.task)) {
      return;
    }
    String key = entry.resource + "_" + entry.task + "_" + entry.intervalMs;
    String id = entry.task.isMigration() ? key : entry.resource + "_last_0";
    OperationResult pending = new OperationResult(PENDING, PENDING_EXIT_CODE, "");
    putRecord(node, entry, id, key, entry.task, -1, pending, Map.of(), now);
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

  /** Whether the previous record still describes the service, because the agent did not run. */
  private static boolean keepsPreviousRecord(TaskName task, OperationResult result) {
    return result.status() == OperationResult.NOT_INSTALLED
        && CHANGES_RUNNING_RESOURCE.contains(task);
  }

  /** Whether the status lists the result as a failure. Degraded results are listed, too. */
  private static boolean isFailure(OperationResult result, int expectedRc) {
    return result.status() > OperationResult.CANCELLED
        || result.status() == OperationResult.DONE && result.exitCode() != expectedRc;
  }

  private static void putRecord(
      NodeDraft node,
      HistoryEntry entry,
      String id,
      String key,
      TaskName task,
      int callId,
      OperationResult result,
      Map<String, String> digests,
      Instant now) {
    Map<String, String> attributes = new LinkedHashMap<>(digests);
    attributes.put("on_node", node.name());
    String transition = "%d:-1:%d:%s".formatted(callId, entry.expectedRc, UNKNOWN_TRANSITION);
    OperationRecord operation =
        new OperationRecord(
            id,
            key,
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
