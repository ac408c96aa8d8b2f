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
 * @param nextTask its task; a live migration counts as a stop and a start
 * @param mandatory whether a first stop or demotion that is impossible prevents the next task. An
 *     order that is not mandatory is left out if it would close a cycle.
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
  /** Creates an order that is always kept. */
  public static Precedes always(
      String first,
      @NamesTask(TaskRange.ORDERABLE) String firstTask,
      String next,
      @NamesTask(TaskRange.ORDERABLE) String nextTask) {
    return new Precedes(first, firstTask, next, nextTask, true, "");
  }

  /** Creates an order that never prevents a task. */
  public static Precedes ifPossible(
      String first,
      @NamesTask(TaskRange.ORDERABLE) String firstTask,
      String next,
      @NamesTask(TaskRange.ORDERABLE) String nextTask) {
    return new Precedes(first, firstTask, next, nextTask, false, "");
  }

  /** Whether the next resource may give up its role only after the first has, on whatever node. */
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

  /** Returns this order for tasks on nodes that have the same value of an attribute. */
  public Precedes within(String nodeAttribute) {
    return new Precedes(first, firstTask, next, nextTask, mandatory, nodeAttribute);
  }
}
