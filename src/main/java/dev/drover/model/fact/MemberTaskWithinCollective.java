package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;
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
@FormerName("Between")
@InternalFact(from = Stage.ORDER)
public record MemberTaskWithinCollective(
    @FormerName("outer") String collective,
    @FormerName("begin") @NamesTask(TaskRange.ANY) String beginTask,
    @FormerName("inner") String member,
    @NamesTask(TaskRange.ANY) String task,
    @FormerName("end") @NamesTask(TaskRange.ANY) String endTask,
    @FormerName("atBegin") Set<DependencyType> beginDependency,
    @FormerName("atEnd") Set<DependencyType> endDependency) {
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
