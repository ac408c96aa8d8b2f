package dev.drover.daemon.execution;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.executor.AgentResult;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.OperationAssignment;
import java.util.List;

/** Finds the reason of a failure in what the agent wrote to standard error. */
final class FailureReason {
  /** The maximum number of lines; the last ones are used, as they explain most. */
  private static final int MAX_LINES = 3;

  private static final int MAX_LENGTH = 500;

  private FailureReason() {}

  /**
   * Returns the result of an operation. If the operation has failed and its agent gave no reason,
   * the last lines of its standard error are the reason.
   */
  static OperationResult addTo(OperationAssignment assignment, AgentResult agentResult) {
    OperationResult result = agentResult.operationResult();
    boolean isTimeout = result.status() == OperationResult.TIMEOUT;
    String lastLines = lastLines(agentResult.errorOutput());
    if (lastLines.isEmpty()
        || !EventLine.isFailure(assignment.operation(), result)
        || !(isTimeout || result.reason().isEmpty())) {
      return result;
    }
    return new OperationResult(
        result.status(),
        result.exitCode(),
        isTimeout ? result.reason() + ": " + lastLines : lastLines);
  }

  private static String lastLines(String errorOutput) {
    List<String> lines = DaemonOperationLog.lines(errorOutput);
    String last =
        String.join("; ", lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
    return last.length() <= MAX_LENGTH ? last : "…" + last.substring(last.length() - MAX_LENGTH);
  }
}
