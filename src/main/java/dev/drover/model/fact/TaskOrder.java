package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;
import java.util.Set;

/**
 * Orders the actions of one resource before those of another.
 *
 * <p>This is the former form of {@link Precedes}, {@link DependsOn} and {@link RestartsWith}.
 *
 * @param first the resource whose action comes first
 * @param firstTask its task, such as {@code start} or {@code running}
 * @param next the resource whose action follows
 * @param nextTask its task
 * @param dependencyTypes what the order means, in the terms of earlier releases; not empty
 */
@FormerName("Sequence")
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record TaskOrder(
    String first,
    @NamesTask(TaskRange.ANY) String firstTask,
    String next,
    @NamesTask(TaskRange.ANY) String nextTask,
    @FormerName("bonds") Set<DependencyType> dependencyTypes) {
  public TaskOrder {
    dependencyTypes = DependencyTypeSetInterner.intern(dependencyTypes);
  }

  /** Leaves out the dependency types: they are slow to hash and rarely differ. */
  @Override
  public int hashCode() {
    return 31 * (31 * (31 * first.hashCode() + firstTask.hashCode()) + next.hashCode())
        + nextTask.hashCode();
  }
}
