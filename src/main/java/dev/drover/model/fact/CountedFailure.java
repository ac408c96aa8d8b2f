package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * States when an operation failed. The last 20 failures of each operation are known until the fail
 * count of the resource is reset.
 *
 * @param resource the name under which the resource's failures are counted, as {@code
 *     failCountName} of {@link Resource}
 * @param baseName the resource's name without instance number
 * @param node the node's id
 * @param operation the operation's name; {@code monitor} for a probe, unlike in {@link
 *     RecordedResult}
 * @param time when the operation failed, in seconds since 1970
 */
@InputFact(from = Stage.ASSESS)
public record CountedFailure(
    String resource,
    String baseName,
    String node,
    @NamesTask(TaskRange.OPERATION) String operation,
    long time) {}
