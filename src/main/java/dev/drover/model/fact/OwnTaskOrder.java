package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * If a primitive, group, clone or bundle performs both tasks in one transition, it completes {@code
 * firstTask} before it begins {@code nextTask}.
 *
 * @param firstTask the task that comes first, such as {@code stop}
 * @param nextTask the task that follows, such as {@code start}
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record OwnTaskOrder(
    @NamesTask(TaskRange.ORDERABLE) String firstTask,
    @NamesTask(TaskRange.ORDERABLE) String nextTask) {}
