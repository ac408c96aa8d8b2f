package dev.drover.model.status;

import dev.drover.model.StoredName;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the last result of one operation of a resource on a node.
 *
 * @param id the id, such as {@code rsc1_last_failure_0}
 * @param key the operation with resource and interval, such as {@code rsc1_monitor_10000}
 * @param operation the name of the operation
 * @param intervalMs the interval in milliseconds; 0 if the operation does not recur
 * @param callId the number on the node, which is higher for later operations; −1 if the operation
 *     is pending
 * @param status a constant of {@link OperationResult}, such as {@code DONE}
 * @param exitCode the exit code of the agent
 * @param expectedExitCode the expected exit code; −1 if unknown
 * @param transitionKey the origin of the operation, as {@code action:transition:expected:uuid};
 *     empty if unknown
 * @param lastRun the time of the last run, in seconds since 1970; 0 if unknown
 * @param lastChange the time of the last change of the result, in seconds since 1970; 0 if unknown
 * @param exitReason the reason of a failure that the agent reported; empty if there is none
 * @param migrateSource the source node of a migration; otherwise null
 * @param migrateTarget the target node of a migration; otherwise null
 * @param attributes all other attributes under their recorded names (digests, {@code on_node},
 *     times, …)
 */
public record OperationRecord(
    String id,
    String key,
    TaskName operation,
    long intervalMs,
    int callId,
    int status,
    @StoredName("rc") int exitCode,
    @StoredName("expectedRc") int expectedExitCode,
    String transitionKey,
    long lastRun,
    long lastChange,
    String exitReason,
    @Nullable String migrateSource,
    @Nullable String migrateTarget,
    Map<String, String> attributes) {
  /** Ends the identifier of a resource's last failure. */
  public static final String LAST_FAILURE_SUFFIX = "_last_failure_0";

  /**
   * The attribute of a resource's latest record that names the stop or demotion that is running.
   */
  private static final String FOLLOWED_BY = "followed-by";

  /**
   * The attribute of a {@code migrate_to} whose target had {@link ResourceHistory#MIGRATION_SOURCE}
   * when it ended. Without that mark, the target's results are newer, whatever their times say.
   */
  public static final String TARGET_MARKED = "target-marked";

  /** The attribute of a last failure whose recurring operation was cancelled since. */
  public static final String CANCELLED = "cancelled";

  /** The attribute of a promotion that stands for a reload, whose digests are those of a start. */
  public static final String RELOADED = "reloaded";

  // A name that begins with "is" would add a field to messages and data files.

  /**
   * Whether this is the last failure of the resource, which is kept until an operator removes it.
   */
  public boolean recordsLastFailure() {
    return id.endsWith(LAST_FAILURE_SUFFIX);
  }

  /** Whether the operation is a monitor that does not recur. */
  public boolean recordsProbe() {
    return operation == Task.MONITOR && intervalMs == 0;
  }

  /** Returns the resource's name in the key, such as {@code web} for {@code web_start_0}. */
  public String resource() {
    String suffix = "_" + operation + "_" + intervalMs;
    return key.endsWith(suffix) ? key.substring(0, key.length() - suffix.length()) : key;
  }

  /** Whether this operation has started, and its result is not known yet. */
  public boolean awaitsResult() {
    return callId == -1;
  }

  /**
   * Returns the task that has begun and has no result yet: this one, or a stop or demotion after
   * it. Returns null if there is none.
   */
  public @Nullable TaskName runningTask() {
    String next = attributes.get(FOLLOWED_BY);
    if (next != null) {
      return TaskName.of(next);
    }
    return awaitsResult() ? operation : null;
  }

  /** Returns this record with the stop or demotion that has begun after it; null removes that. */
  public OperationRecord followedBy(@Nullable TaskName task) {
    Map<String, String> changed = new LinkedHashMap<>(attributes);
    changed.compute(FOLLOWED_BY, (name, previous) -> task == null ? null : task.text());
    return withAttributes(changed);
  }

  /** Returns a copy with other attributes. */
  public OperationRecord withAttributes(Map<String, String> changed) {
    return new OperationRecord(
        id,
        key,
        operation,
        intervalMs,
        callId,
        status,
        exitCode,
        expectedExitCode,
        transitionKey,
        lastRun,
        lastChange,
        exitReason,
        migrateSource,
        migrateTarget,
        changed);
  }

  /** Whether this is a failed live migration, which is not recorded as the last failure. */
  public boolean recordsFailedMigration() {
    return operation.isMigration()
        && status != OperationResult.PENDING
        && exitCode != OcfExitCode.OK;
  }

  /** Returns whether the operation has ended with another result than the expected one. */
  public boolean hasFailed() {
    boolean isEnded = status >= OperationResult.DONE;
    boolean isUnexpected =
        expectedExitCode >= 0
            && OcfExitCode.withoutDegraded(operation, exitCode) != expectedExitCode;
    return isEnded && (status > OperationResult.CANCELLED || isUnexpected);
  }

  /** Returns the words of the agent for a failure, or else the meaning of its result. */
  public String describeError() {
    if (!exitReason.isEmpty()) {
      return exitReason.replaceFirst("[.\\s]+$", "");
    }
    if (status == OperationResult.TIMEOUT) {
      return "timeout";
    }
    return OcfExitCode.describe(exitCode).toLowerCase(Locale.ROOT);
  }
}
