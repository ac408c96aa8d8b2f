package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;

/**
 * A task of one resource ends before a task of another begins, if both are performed.
 *
 * @param first the primitive, group, clone or bundle whose task comes first
 * @param firstTask {@code start}, {@code stop}, {@code promote} or {@code demote}; {@code monitor}
 *     for its probes
 * @param next the resource whose task follows
 * @param nextTask the task that follows; a live migration counts as a stop and a start
 * @param mandatory whether the next task is prevented if the first task is a stop or demotion that
 *     cannot be performed. A mandatory order of a start before a stop also prevents the stop while
 *     the first resource is {@link Unavailable}. An order that is not mandatory is dropped if
 *     actions would otherwise wait for each other in a cycle.
 * @param nodeAttribute the attribute whose value the nodes of both tasks must share; {@code #uname}
 *     for the node itself, empty for any nodes
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record Precedes(
    String first,
    @NamesTask(TaskRange.ORDERABLE) String firstTask,
    String next,
    @NamesTask(TaskRange.ORDERABLE) String nextTask,
    boolean mandatory,
    String nodeAttribute) {
  /** Creates a mandatory order for tasks on any nodes. */
  public static Precedes always(
      String first,
      @NamesTask(TaskRange.ORDERABLE) String firstTask,
      String next,
      @NamesTask(TaskRange.ORDERABLE) String nextTask) {
    return new Precedes(first, firstTask, next, nextTask, true, "");
  }

  /** Creates an order that is not mandatory, and so never prevents a task. */
  public static Precedes ifPossible(
      String first,
      @NamesTask(TaskRange.ORDERABLE) String firstTask,
      String next,
      @NamesTask(TaskRange.ORDERABLE) String nextTask) {
    return new Precedes(first, firstTask, next, nextTask, false, "");
  }

  /**
   * Whether the order is mandatory, applies to any nodes, and both tasks are stops or demotions.
   */
  public boolean holdsNext() {
    return mandatory
        && nodeAttribute.isEmpty()
        && Task.find(firstTask).isStopOrDemote()
        && Task.find(nextTask).isStopOrDemote();
  }

  /** The role that the first task takes or gives up. */
  public Role firstRole() {
    return OrderPair.roleOf(firstTask);
  }

  /** The role that the next task takes or gives up. */
  public Role nextRole() {
    return OrderPair.roleOf(nextTask);
  }

  /**
   * Returns a copy that applies only if the nodes of both tasks have the same value of the given
   * attribute.
   */
  public Precedes within(String nodeAttribute) {
    return new Precedes(first, firstTask, next, nextTask, mandatory, nodeAttribute);
  }
}
