package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * The agent of a primitive advises a timeout for an operation.
 *
 * @param resource the primitive's base name
 * @param operation the operation's name
 * @param millis the timeout in milliseconds; the shortest if there are several
 */
@InputFact(from = Stage.VERIFY)
public record AdvisedTimeout(
    String resource, @NamesTask(TaskRange.OPERATION) String operation, long millis) {}
