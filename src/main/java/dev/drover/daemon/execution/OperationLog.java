package dev.drover.daemon.execution;

import dev.drover.executor.AgentResult;
import dev.drover.protocol.OperationAssignment;

/** Port: logs the operations that end on this node. */
@FunctionalInterface
public interface OperationLog {
  /** Logs nothing. */
  OperationLog NONE = (assignment, result) -> {};

  /** Logs the end of an operation, or a new result of a recurring monitor. */
  void operationEnded(OperationAssignment assignment, AgentResult result);
}
