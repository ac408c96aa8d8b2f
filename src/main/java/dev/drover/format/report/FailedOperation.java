package dev.drover.format.report;

import dev.drover.model.DurationFormat;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes an operation that failed.
 *
 * @param resource the name in the history of the node
 * @param intervalMs the interval in milliseconds; 0 if the operation does not recur
 * @param at the time of the last change of the result; null if unknown
 */
public record FailedOperation(
    String node,
    String resource,
    TaskName operation,
    long intervalMs,
    OperationResult result,
    @Nullable Instant at) {
  /** The first status that means that the agent ran and reported an error. */

  /** Returns the failed operations in the histories of all nodes. */
  public static List<FailedOperation> of(ReportedClusterStatus status) {
    List<FailedOperation> failed = new ArrayList<>();
    for (NodeState node : status.nodes()) {
      for (ResourceHistory history : node.history()) {
        history.operations().stream()
            .filter(FailedOperation::isFailure)
            .map(operation -> of(node.name(), history.resource(), operation))
            .forEach(failed::add);
      }
    }
    return failed;
  }

  /** Returns whether a record is that of a failure that was not cleaned up. */
  static boolean isFailure(OperationRecord operation) {
    return (operation.recordsLastFailure() || operation.recordsFailedMigration())
        && !hasFoundRunning(operation);
  }

  /**
   * Returns whether a probe found its resource running. The history records that as a failure,
   * because the probe expected it to be stopped.
   */
  private static boolean hasFoundRunning(OperationRecord operation) {
    return operation.operation() == Task.MONITOR
        && operation.intervalMs() == 0
        && operation.status() == OperationResult.DONE
        && OcfExitCode.isRunning(operation.exitCode());
  }

  private static FailedOperation of(String node, String resource, OperationRecord operation) {
    long seconds = operation.lastChange() > 0 ? operation.lastChange() : operation.lastRun();
    return new FailedOperation(
        node,
        resource,
        operation.operation(),
        operation.intervalMs(),
        new OperationResult(operation.status(), operation.exitCode(), operation.exitReason()),
        seconds > 0 ? Instant.ofEpochSecond(seconds) : null);
  }

  /** Returns the line of this operation, in the layout of Pacemaker's {@code crm_mon}. */
  String line() {
    String interval =
        intervalMs == 0 ? "" : DurationFormat.format(Duration.ofMillis(intervalMs)) + "-interval ";
    String when = at == null ? "" : " at " + AssessmentReport.date(at);
    return resource + " " + interval + operation + " on " + node + " " + resultText() + when;
  }

  private String resultText() {
    int status = result.status();
    String reason = result.reason();
    if (status == OperationResult.DONE
        || (status >= OperationResult.ERROR && status <= OperationResult.FATAL_ERROR)) {
      return "returned '"
          + OcfExitCode.describe(result.exitCode())
          + "'"
          + (reason.isEmpty() ? "" : " (" + reason + ")");
    }
    return "could not be executed (%s%s)"
        .formatted(statusText(status), reason.isEmpty() ? "" : ": " + reason);
  }

  /**
   * Describes a status of {@link OperationRecord#status()} that means that the agent returned no
   * result.
   */
  static String statusText(int status) {
    return switch (status) {
      case OperationResult.PENDING -> "Pending";
      case OperationResult.CANCELLED -> "Cancelled";
      case OperationResult.TIMEOUT -> "Timed out";
      case OperationResult.NOT_SUPPORTED -> "Not supported";
      case OperationResult.NOT_INSTALLED -> "Not installed";
      case OperationResult.NOT_CONNECTED -> "Not connected";
      case OperationResult.INVALID -> "Invalid";
      case OperationResult.NO_FENCING_DEVICE -> "No fence device";
      case OperationResult.NO_SECRETS -> "No secrets";
      default -> "Status " + status;
    };
  }
}
