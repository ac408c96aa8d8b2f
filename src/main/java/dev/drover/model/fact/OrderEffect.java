package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;

/**
 * A task of one resource affects another resource, depending on whether the transition performs
 * that task. Prefer {@link DependsOn} and {@link RestartsWith}, which cover the usual cases.
 *
 * @param first the resource whose task comes first
 * @param firstTask its task
 * @param next the resource whose task follows
 * @param nextTask its task
 * @param kind the effect
 * @param sameNode whether a blocked task or a restart affects only the same node
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record OrderEffect(
    String first,
    @NamesTask(TaskRange.ORDERABLE) String firstTask,
    String next,
    @NamesTask(TaskRange.ORDERABLE) String nextTask,
    OrderEffectKind kind,
    boolean sameNode) {}
