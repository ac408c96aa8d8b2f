package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * A task of a primitive cannot run, because a mandatory order puts it after a stop or demotion that
 * cannot be performed. The fact also exists if the task needs capacity that a stop cannot free
 * first.
 *
 * @param resource the primitive's id
 * @param task its task
 * @param first the primitive that cannot be stopped or demoted
 * @param firstTask {@code stop} or {@code demote}
 */
@InputFact(from = Stage.ORDER)
public record Obstructed(
    @InstanceId String resource,
    @NamesTask(TaskRange.ROLE_CHANGE) String task,
    String first,
    @NamesTask(TaskRange.RELEASE) String firstTask) {}
