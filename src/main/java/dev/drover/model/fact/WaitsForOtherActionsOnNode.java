package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * A task starts on a node only after all other actions there have completed.
 *
 * @param task the task, such as {@code do_shutdown}
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record WaitsForOtherActionsOnNode(@NamesTask(TaskRange.ANY) String task) {}
