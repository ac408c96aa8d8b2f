package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * An operation is done again, because its definition changed or its failure expired. This has an
 * effect only for a recurring operation, and for {@code start}, which restarts the resource.
 *
 * @param resource the resource's id
 * @param operation the name of the operation to do again
 * @param intervalMs the interval in milliseconds; 0 if it does not recur
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record RedoOperation(
    @InstanceId String resource,
    @NamesTask(TaskRange.OPERATION) String operation,
    long intervalMs) {}
