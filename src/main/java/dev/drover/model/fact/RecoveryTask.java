package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * States how a failed resource is recovered on the node where it failed.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param task {@code stop} or {@code demote}
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record RecoveryTask(
    @InstanceId String resource, String node, @NamesTask(TaskRange.RELEASE) String task) {}
