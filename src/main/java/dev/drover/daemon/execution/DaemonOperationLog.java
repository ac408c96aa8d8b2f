package dev.drover.daemon.execution;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.executor.AgentResult;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import java.util.List;

/**
 * Logs how operations end on this node, and what their agents write to standard error. Each line
 * ends with the decision of the leader that the operation belongs to.
 *
 * <p>Successful monitors and probes are too many: they appear only at the level debug.
 */
final class DaemonOperationLog implements OperationLog {
  /** The maximum number of lines of one call; the last ones are kept, as they explain most. */
  static final int MAX_LINES = 20;

  static final int MAX_LINE_LENGTH = 500;

  private final DaemonLogger daemonLogger;

  DaemonOperationLog(DaemonLogger daemonLogger) {
    this.daemonLogger = daemonLogger;
  }

  @Override
  public void operationEnded(OperationAssignment assignment, AgentResult result) {
    boolean isFailure = EventLine.isFailure(assignment.operation(), result.operationResult());
    boolean isDetail = !isFailure && assignment.operation().entry().task() == Task.MONITOR;
    for (String line : lastLines(result.errorOutput())) {
      write(assignment, ": " + line, isFailure, isDetail);
    }
    write(assignment, " completed here (" + describe(result) + ")", isFailure, isDetail);
  }

  private void write(
      OperationAssignment assignment, String text, boolean isProblem, boolean isDetail) {
    String line =
        EventLine.subject(assignment.operation()) + text + " " + assignment.token().logText();
    if (isProblem) {
      daemonLogger.warn(line);
    } else if (isDetail) {
      daemonLogger.debug(line);
    } else {
      daemonLogger.log(line);
    }
  }

  private static String describe(AgentResult result) {
    OperationResult end = result.operationResult();
    String how =
        switch (end.status()) {
          case OperationResult.TIMEOUT -> "timed out";
          case OperationResult.CANCELLED -> "cancelled";
          default -> "exit " + end.exitCode();
        };
    return how + " after " + result.duration().toMillis() + " ms";
  }

  private static List<String> lastLines(String errorOutput) {
    List<String> lines = lines(errorOutput).stream().map(DaemonOperationLog::truncate).toList();
    return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
  }

  /** Returns the lines of an output that contain text, without control characters. */
  static List<String> lines(String output) {
    return output
        .lines()
        .map(line -> line.replaceAll("\\p{Cntrl}", " ").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private static String truncate(String line) {
    return line.length() <= MAX_LINE_LENGTH ? line : line.substring(0, MAX_LINE_LENGTH) + "…";
  }
}
