package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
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
@FormerName("ConfiguredOrder")
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record OrderPairDependency(
    OrderPair pair, @FormerName("bonds") Set<DependencyType> dependencyTypes) {
  public OrderPairDependency {
    // keeps the order of the enum, so that every run prints the set alike
    dependencyTypes = Collections.unmodifiableSet(EnumSet.copyOf(dependencyTypes));
  }

  /** Returns a dependency of the same pair with the types of this one and another one. */
  public OrderPairDependency combineWith(OrderPairDependency other) {
    Set<DependencyType> combined = EnumSet.copyOf(dependencyTypes);
    combined.addAll(other.dependencyTypes);
    return new OrderPairDependency(pair, combined);
  }
}
