package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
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
@FormerName("Nested")
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record StartStopOrder(
    @FormerName("outer") String first,
    @FormerName("inner") String second,
    @FormerName("up") Set<DependencyType> startDependency,
    @FormerName("down") Set<DependencyType> stopDependency) {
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
