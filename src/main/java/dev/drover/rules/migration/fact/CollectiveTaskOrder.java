package dev.drover.rules.migration.fact;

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
public record CollectiveTaskOrder(
    String resource,
    Set<DependencyType> stopDependency,
    Set<DependencyType> restartDependency,
    Set<DependencyType> startDependency) {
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
