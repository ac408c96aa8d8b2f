package dev.drover.rules.migration.fact;

import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.Precedes;
import dev.drover.model.fact.RestartsWith;
import java.util.Set;

/**
 * Orders the start of a resource after the start of another, and its stop before the stop of the
 * other.
 *
 * <p>This is the former form of {@link Precedes}, {@link DependsOn} and {@link RestartsWith}.
 *
 * @param first the resource that starts first and stops last
 * @param second the resource that starts last and stops first
 * @param startDependency the dependency between the starts; not empty
 * @param stopDependency the dependency between the stops; not empty
 */
public record StartStopOrder(
    String first,
    String second,
    Set<DependencyType> startDependency,
    Set<DependencyType> stopDependency) {
  public StartStopOrder {
    startDependency = DependencyTypeSetInterner.intern(startDependency);
    stopDependency = DependencyTypeSetInterner.intern(stopDependency);
  }

  /** Leaves out the dependency types: they are slow to hash and rarely differ. */
  @Override
  public int hashCode() {
    return 31 * second.hashCode() + first.hashCode();
  }
}
