package dev.drover.scheduler.ordering.propagation;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.NotificationBoundaries;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Map;

/**
 * Maps the tasks of a group, clone or bundle to those of its members. The former have a begin and
 * an end, such as {@code start} and {@code running}.
 */
final class CollectiveTaskNames {
  private static final Map<TaskName, TaskName> BEGIN_BY_END =
      Map.of(
          Task.RUNNING,
          Task.START,
          Task.STOPPED,
          Task.STOP,
          Task.PROMOTED,
          Task.PROMOTE,
          Task.DEMOTED,
          Task.DEMOTE);

  private CollectiveTaskNames() {}

  /** Returns the task whose end this task marks, or the task itself if there is none. */
  static TaskName beginOf(TaskName task) {
    return BEGIN_BY_END.getOrDefault(task, task);
  }

  static boolean hasEnd(TaskName task) {
    return !task.end().equals(task) || BEGIN_BY_END.containsKey(task);
  }

  /** Returns the task of an action; for a notification, the task that it announces. */
  static TaskName notifiedTask(ActionDraft actionDraft) {
    String announced = actionDraft.parameters().get(NotificationBoundaries.KEY_OPERATION);
    return announced == null ? actionDraft.task : TaskName.of(announced);
  }

  /**
   * Returns the instances' task that corresponds to a collective's action; for a notification, to
   * the task that it announces.
   */
  static TaskName instanceTask(ActionDraft actionDraft, ScheduledResource collective) {
    TaskName task = notifiedTask(actionDraft);
    boolean primitives =
        ResourceLookup.isBundle(collective)
            || (!collective.members().isEmpty() && collective.members().get(0).isPrimitive());
    return primitives ? beginOf(task) : task;
  }
}
