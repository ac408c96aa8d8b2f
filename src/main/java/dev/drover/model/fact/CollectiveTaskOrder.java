package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import java.util.Set;

/**
 * Orders the stop, the next start and the completion of both for a group or clone as a whole.
 *
 * <p>This fact of earlier releases has no effect: members always act within the task of their group
 * or clone.
 *
 * @param resource the group or clone
 * @param stopDependency the dependency between its stop and its being stopped; not empty
 * @param restartDependency the dependency between its being stopped and its next start; not empty
 * @param startDependency the dependency between its start and its running; not empty
 */
@FormerName("Cycle")
@InternalFact(from = Stage.ORDER)
public record CollectiveTaskOrder(
    String resource,
    @FormerName("stopping") Set<DependencyType> stopDependency,
    @FormerName("again") Set<DependencyType> restartDependency,
    @FormerName("starting") Set<DependencyType> startDependency) {
  public CollectiveTaskOrder {
    stopDependency = DependencyTypeSetInterner.intern(stopDependency);
    restartDependency = DependencyTypeSetInterner.intern(restartDependency);
    startDependency = DependencyTypeSetInterner.intern(startDependency);
  }

  /** Leaves out the dependency types: they are slow to hash and rarely differ. */
  @Override
  public int hashCode() {
    return resource.hashCode();
  }
}
