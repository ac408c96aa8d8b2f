package dev.drover.controller.transition;

import dev.drover.model.plan.Notification;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.TaskName;

/**
 * An operation of an earlier transition that may still be running. Monitors change nothing, and
 * never count.
 */
public record UnfinishedOperation(Instance instance, TaskName task) {
  /** Whether the operation starts, stops, promotes, demotes or migrates its resource. */
  boolean changesRole() {
    return Notification.TASKS.contains(task) || task.isMigration();
  }
}
