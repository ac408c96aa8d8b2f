package dev.drover.scheduler.ordering.draft;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.resources.ScheduledResource;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pseudo actions around the notifications for one clone action.
 *
 * @param collective the clone, or one instance if fencing implies its stop
 * @param task the task of the notification: {@code start}, {@code stop}, {@code promote} or {@code
 *     demote}
 * @param preBegin begins the notifications before the task; null if there are none
 * @param preEnd ends the notifications before the task; null if there are none
 * @param postBegin begins the notifications after the task
 * @param postEnd ends the notifications after the task
 */
public record NotificationBoundaries(
    ScheduledResource collective,
    TaskName task,
    @Nullable ActionDraft preBegin,
    @Nullable ActionDraft preEnd,
    ActionDraft postBegin,
    ActionDraft postEnd) {
  /** The parameter with the task of the clone's pseudo action that a notification belongs to. */
  public static final String KEY_OPERATION = "notify_key_operation";

  /**
   * Creates the pseudo actions around a clone's task.
   *
   * @param action the action that begins the task, or null to notify only afterwards
   * @param completion the action that ends the task
   */
  public static NotificationBoundaries create(
      ActionRegistry actions,
      ScheduledResource collective,
      TaskName task,
      @Nullable ActionDraft action,
      ActionDraft completion) {
    ActionDraft preBegin = null;
    ActionDraft preEnd = null;
    if (action != null) {
      preBegin = createBoundary(actions, collective, "pre", action, task);
      preEnd = createBoundary(actions, collective, "confirmed-pre", action, task);
      preBegin.runnable = true;
      preEnd.runnable = true;
      preBegin.addDependent(preEnd, DependencyTypeBits.ORDERED);
      preEnd.addDependent(action, DependencyTypeBits.ORDERED);
    }
    ActionDraft postBegin = createBoundary(actions, collective, "post", completion, task);
    ActionDraft postEnd = createBoundary(actions, collective, "confirmed-post", completion, task);
    postBegin.runnable = completion.runnable;
    postEnd.runnable = completion.runnable;
    completion.addDependent(postBegin, DependencyTypeBits.FIRST_REQUIRES_THEN);
    postBegin.addDependent(postEnd, DependencyTypeBits.FIRST_REQUIRES_THEN);
    if (preEnd != null) {
      preEnd.addDependent(postBegin, DependencyTypeBits.ORDERED);
    }
    NotificationBoundaries notificationBoundaries =
        new NotificationBoundaries(collective, task, preBegin, preEnd, postBegin, postEnd);
    actions.add(notificationBoundaries);
    return notificationBoundaries;
  }

  private static ActionDraft createBoundary(
      ActionRegistry actions,
      ScheduledResource collective,
      String type,
      ActionDraft notifiedAction,
      TaskName task) {
    Task name = type.startsWith("confirmed") ? Task.NOTIFIED : Task.NOTIFY;
    ActionDraft actionDraft =
        actions.pseudoAction(
            collective,
            key(collective, type, notifiedAction.task),
            name,
            notifiedAction.required,
            false);
    actionDraft.putParameter("notify_key_type", type);
    actionDraft.putParameter(KEY_OPERATION, notifiedAction.task.text());
    actionDraft.putParameter("notify_type", type.endsWith("pre") ? "pre" : "post");
    actionDraft.putParameter("notify_operation", task.text());
    return actionDraft;
  }

  /**
   * Returns whether the instances are only notified afterwards, because fencing implies the task.
   */
  public boolean notifiesOnlyAfterwards() {
    return preBegin == null;
  }

  public static String key(ScheduledResource scheduledResource, String type, TaskName task) {
    return ActionRegistry.key(scheduledResource.id(), TaskName.of(type + "_notify_" + task), 0);
  }
}
