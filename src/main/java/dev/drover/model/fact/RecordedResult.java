package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;

/**
 * Describes one result in the history of a resource on a node: the last result of an operation, or
 * the last failure.
 *
 * <p>The fact is omitted for a history that shows only the expected exit code 7 (not running),
 * unless the resource has a fail count, an unexpected result or a live migration on some node.
 *
 * @param number the position among all results, from 0
 * @param historyId the id of the history, such as {@code web@node1}
 * @param resource the primitive's base name
 * @param failCountName the name under which the resource's failures are counted, as in {@link
 *     Resource}
 * @param node the node's id
 * @param order the position in the history by time, from 0
 * @param operation the operation's name; {@code probe} for a monitor that does not recur
 * @param intervalMs the interval in milliseconds; 0 if it does not recur
 * @param status the execution status, named in {@code OperationResult}: −1 PENDING, 0 DONE, 1
 *     CANCELLED, 2 TIMEOUT, 3 NOT_SUPPORTED, 4 ERROR, 5 HARD_ERROR, 6 FATAL_ERROR, 7 NOT_INSTALLED,
 *     8 NOT_CONNECTED, 9 INVALID, 10 NO_FENCING_DEVICE, 11 NO_SECRETS
 * @param rc the exit code of the agent, named in {@code OcfExitCode}: 0 OK, 1 GENERIC_ERROR, 2
 *     INVALID_ARGUMENTS, 3 NOT_SUPPORTED, 4 NO_PERMISSION, 5 NOT_INSTALLED, 6 NOT_CONFIGURED, 7
 *     NOT_RUNNING, 8 PROMOTED, 9 FAILED_PROMOTED; 190 is read as 0 and 191 as 8, except after a
 *     stop
 * @param expected the expected exit code; −1 if unknown
 * @param changedAt the time of the last change in seconds since 1970; 0 if unknown
 * @param lastFailure whether this is the separate record of the last failure, which later successes
 *     do not replace
 * @param inBundle whether it ran inside a bundle's container
 * @param operationToRepeat the operation to repeat if the parameters changed
 * @param change how the parameters have changed since the operation ran
 * @param interrupted whether Drover itself has recorded this failure to force a stop, for example
 *     after an interrupted operation
 */
@InputFact(from = Stage.ASSESS)
public record RecordedResult(
    int number,
    String historyId,
    String resource,
    String failCountName,
    String node,
    int order,
    @NamesTask(TaskRange.OPERATION) String operation,
    long intervalMs,
    int status,
    int rc,
    int expected,
    long changedAt,
    boolean lastFailure,
    boolean inBundle,
    @NamesTask(TaskRange.OPERATION) String operationToRepeat,
    ParameterChange change,
    boolean interrupted) {
  /** Uses only the number, which is unique, because facts are looked up very often. */
  @Override
  public int hashCode() {
    return number;
  }

  /** Whether the agent returned the expected exit code. */
  public boolean endedAsExpected() {
    return rc == expected;
  }

  /** Whether the agent ran and returned an exit code that shows the state of the resource. */
  public boolean hasExitCode() {
    return hasExitCode(operation, status);
  }

  /** Whether it is a monitor that does not recur. */
  public boolean isProbe() {
    return Task.PROBE.matches(operation);
  }

  /** Whether it is a probe that found out the state of the resource. */
  public boolean isPlainProbe() {
    return isProbe() && (rc == 0 || rc == 7 || rc == 8);
  }

  /** Whether it is a probe or a recurring monitor. */
  public boolean isMonitor() {
    return isProbe() || Task.MONITOR.matches(operation);
  }

  /**
   * Whether it is a probe, outside of a bundle, whose agent is missing or has returned 2 (invalid
   * arguments) or 5 (not installed).
   */
  public boolean isUnrunnableProbe() {
    return isProbe() && !inBundle && (rc == 2 || rc == 5 || status == 7);
  }

  /**
   * Whether the operation may have made or found the resource active. It is false for every stop,
   * even a failed one, and if the agent is missing.
   */
  public boolean mayLeaveActive() {
    boolean absent = status == 0 && rc == 7;
    return changesState() && !Task.STOP.matches(operation) && status != 7 && !absent;
  }

  /**
   * Whether the operation is a probe, monitor, start, stop, promotion, demotion or step of a live
   * migration.
   */
  public boolean changesState() {
    return changesState(operation);
  }

  static boolean hasExitCode(String operation, int status) {
    return (status == 0 || status == 4) && changesState(operation);
  }

  private static boolean changesState(String operation) {
    return switch (Task.find(operation)) {
      case PROBE, MONITOR, ASYNC_MONITOR, START, STOP, PROMOTE, DEMOTE, MIGRATE_TO, MIGRATE_FROM ->
          true;
      default -> false;
    };
  }

  @Override
  public String toString() {
    return operation + " of " + historyId + " ended with " + rc + " (status " + status + ")";
  }
}
