package dev.drover.rules.migration.fact;

import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.Precedes;
import dev.drover.model.fact.RestartsWith;
import dev.drover.model.fact.RunsWithout;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * States what a configured order means, as a set of {@link DependencyType} values. If rules
 * conclude several for one pair, the values of all of them apply.
 *
 * <p>This fact remains for rules of earlier releases; new rules use {@link Precedes}, {@link
 * DependsOn}, {@link RestartsWith} and {@link RunsWithout}.
 *
 * @param pair the ordered pair of actions
 * @param dependencyTypes what the order means, in the terms of earlier releases; not empty
 */
public record OrderPairDependency(OrderPair pair, Set<DependencyType> dependencyTypes) {
  public OrderPairDependency {
    // keeps the order of the enum, so that every run prints the set alike
    dependencyTypes = Collections.unmodifiableSet(EnumSet.copyOf(dependencyTypes));
  }

  /** Whether neither side of the pair is a resource set. */
  public boolean isBetweenResources() {
    return pair.first() != null
        && pair.firstAction() != null
        && pair.next() != null
        && pair.nextAction() != null;
  }

  /**
   * Whether the next resource may run without the first, although the constraint says otherwise.
   */
  public boolean waivesDependency() {
    return pair.isDependency() && dependencyTypes.contains(DependencyType.UNLESS_FIRST_BLOCKED);
  }
}
