package dev.drover.rules.migration.fact;

import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.Precedes;
import dev.drover.model.fact.RestartsWith;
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
public record TaskOrder(
    String first,
    String firstTask,
    String next,
    String nextTask,
    Set<DependencyType> dependencyTypes) {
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
