package dev.drover.rules.migration.fact;

import java.util.Set;

/**
 * Orders a member's action between the beginning and the end of a task of its group, clone or
 * bundle.
 *
 * <p>This fact of earlier releases has no effect: members always act within the task of their group
 * or clone.
 *
 * @param collective the group, clone or bundle
 * @param beginTask the task that comes first, such as {@code start}
 * @param member the member
 * @param task the member's task, such as {@code start}
 * @param endTask the completion that comes last, such as {@code running}
 * @param beginDependency the dependency between the beginning and the member's action; not empty
 * @param endDependency the dependency between the member's action and the completion; not empty
 */
public record MemberTaskWithinCollective(
    String collective,
    String beginTask,
    String member,
    String task,
    String endTask,
    Set<DependencyType> beginDependency,
    Set<DependencyType> endDependency) {
  public MemberTaskWithinCollective {
    beginDependency = DependencyTypeSetInterner.intern(beginDependency);
    endDependency = DependencyTypeSetInterner.intern(endDependency);
  }

  /** Leaves out the dependency types: they are slow to hash and rarely differ. */
  @Override
  public int hashCode() {
    return 31 * (31 * member.hashCode() + collective.hashCode()) + task.hashCode();
  }
}
