package dev.drover.model.status;

import dev.drover.model.StoredName;
import dev.drover.model.task.TaskName;

/**
 * Holds the status, exit code and failure reason of an operation.
 *
 * @param status one of the constants of this class
 * @param exitCode the exit code of the agent; 0 for actions without an agent
 * @param reason the reason of a failure that the agent reported; empty if there is none
 */
public record OperationResult(
    int status, @StoredName("rc") int exitCode, @StoredName("exitReason") String reason) {
  /** The agent exited by itself. */
  public static final int DONE = 0;

  /** The operation has no result yet. */
  public static final int PENDING = -1;

  /** The agent was cancelled, so its result is unknown. */
  public static final int CANCELLED = 1;

  /** The agent exceeded its timeout. */
  public static final int TIMEOUT = 2;

  /** The agent does not support the operation. */
  public static final int NOT_SUPPORTED = 3;

  /** The action could not be carried out. */
  public static final int ERROR = 4;

  /** The action cannot be carried out on this node. */
  public static final int HARD_ERROR = 5;

  /** The action cannot be carried out on any node. */
  public static final int FATAL_ERROR = 6;

  /** The agent is not installed on the node, so nothing ran. */
  public static final int NOT_INSTALLED = 7;

  public static final int NOT_CONNECTED = 8;
  public static final int INVALID = 9;
  public static final int NO_FENCING_DEVICE = 10;
  public static final int NO_SECRETS = 11;

  /** Creates the result of an agent that exited by itself. */
  public static OperationResult exited(int exitCode) {
    return new OperationResult(DONE, exitCode, "");
  }

  /**
   * Returns whether the agent exited by itself with the expected exit code of an operation, or its
   * degraded counterpart.
   */
  public boolean isAsExpected(TaskName operation, int expectedExitCode) {
    return status == DONE && OcfExitCode.withoutDegraded(operation, exitCode) == expectedExitCode;
  }
}
