package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;
import java.util.Set;

/**
 * Orders the actions of one resource before those of another if both happen on the same node or
 * location.
 *
 * <p>This is the former form of {@link Precedes}.
 *
 * @param first the resource whose action comes first
 * @param firstTask its task, such as {@code stop}; {@code monitor} for its probes
 * @param next the resource whose action follows
 * @param nextTask its task, such as {@code start}; a {@code migrate_to} counts as happening on the
 *     target
 * @param nodeAttribute the attribute whose value both nodes must share; {@code #uname} for the node
 *     itself
 * @param dependencyTypes what the order means, in the terms of earlier releases; not empty
 */
@FormerName("SequenceInPlace")
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record TaskOrderInSamePlace(
    String first,
    @NamesTask(TaskRange.ANY) String firstTask,
    String next,
    @NamesTask(TaskRange.ANY) String nextTask,
    String nodeAttribute,
    @FormerName("bonds") Set<DependencyType> dependencyTypes) {
  public TaskOrderInSamePlace {
    dependencyTypes = DependencyTypeSetInterner.intern(dependencyTypes);
  }
}
