package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * Describes how an operation ended, without its resource, node and time.
 *
 * <p>All results with the same operation, status, exit code and expected exit code share one such
 * fact. A rule that reads it therefore fires far less often than one that reads each {@link
 * RecordedResult}.
 *
 * @param operation as in {@link RecordedResult}
 * @param status as in {@link RecordedResult}
 * @param rc as in {@link RecordedResult}
 * @param expected as in {@link RecordedResult}
 */
@InputFact(from = Stage.ASSESS)
public record OperationResultCodes(
    @NamesTask(TaskRange.OPERATION) String operation, int status, int rc, int expected) {
  /** Whether the four arguments equal the fields of this fact. */
  public boolean matches(
      @NamesTask(TaskRange.OPERATION) String operation, int status, int rc, int expected) {
    return this.rc == rc
        && this.expected == expected
        && this.status == status
        && this.operation.equals(operation);
  }

  /** Whether the operation ended as expected without an error, and is not part of a migration. */
  public boolean isRoutine() {
    return status == 0
        && endedAsExpected()
        && (rc == 0 || rc == 7 || rc == 8)
        && !operation.startsWith("migrate_");
  }

  /** Whether the agent returned the expected exit code. */
  public boolean endedAsExpected() {
    return rc == expected;
  }

  /** Whether the agent ran and returned an exit code that shows the state of the resource. */
  public boolean hasExitCode() {
    return RecordedResult.hasExitCode(operation, status);
  }

  @Override
  public String toString() {
    return "any " + operation + " that ended with " + rc + " (status " + status + ")";
  }
}
