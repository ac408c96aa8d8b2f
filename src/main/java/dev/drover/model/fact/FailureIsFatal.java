package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * One failure of a task sets the fail count to INFINITY.
 *
 * @param task the task, such as {@code stop}
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record FailureIsFatal(@NamesTask(TaskRange.OPERATION) String task) {}
