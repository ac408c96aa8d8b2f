package dev.drover.rules.migration.fact;

import dev.drover.model.fact.Precedes;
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
public record TaskOrderInSamePlace(
    String first,
    String firstTask,
    String next,
    String nextTask,
    String nodeAttribute,
    Set<DependencyType> dependencyTypes) {
  public TaskOrderInSamePlace {
    dependencyTypes = DependencyTypeSetInterner.intern(dependencyTypes);
  }
}
