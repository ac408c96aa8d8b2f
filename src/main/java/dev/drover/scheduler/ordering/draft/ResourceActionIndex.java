package dev.drover.scheduler.ordering.draft;

import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.TaskReference.TaskAndInterval;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds one resource's actions by task and by key, each oldest first.
 *
 * <p>A resource has few tasks and keys, so linked lists are faster and smaller than maps.
 */
final class ResourceActionIndex {
  /** The state of the resource, which is read for every action. */
  final PrimitiveState state;

  /** The actions of a task, with any interval and key. */
  private static final class TaskActions {
    final TaskName name;
    final List<ActionDraft> actionDrafts = new ArrayList<>(2);
    @Nullable TaskActions next;

    TaskActions(TaskName name) {
      this.name = name;
    }
  }

  private final ScheduledResource scheduledResource;
  private @Nullable TaskActions firstTask;
  private @Nullable ActionsWithKey firstKey;
  private @Nullable TaskReference taskReferences;

  ResourceActionIndex(ScheduledResource scheduledResource, PrimitiveState primitiveState) {
    this.scheduledResource = scheduledResource;
    this.state = primitiveState;
  }

  /** Returns the actions of a task and interval with their default key; there may be none. */
  ActionsWithKey withKey(TaskName task, long intervalMs) {
    if (intervalMs != 0) {
      return withKey(ActionRegistry.key(scheduledResource.id(), task, intervalMs));
    }
    for (ActionsWithKey candidate = firstKey; candidate != null; candidate = candidate.next) {
      if (task.equals(candidate.nonRecurringTask)) {
        return candidate;
      }
    }
    ActionsWithKey found = withKey(ActionRegistry.key(scheduledResource.id(), task, 0));
    found.nonRecurringTask = task;
    return found;
  }

  /** Returns the actions with a key; there may be none. */
  ActionsWithKey withKey(String key) {
    for (ActionsWithKey candidate = firstKey; candidate != null; candidate = candidate.next) {
      if (candidate.key.equals(key)) {
        return candidate;
      }
    }
    ActionsWithKey created = new ActionsWithKey(key);
    created.next = firstKey;
    firstKey = created;
    return created;
  }

  /**
   * Returns the reference to a task.
   *
   * @param written the task as in a {@link TaskDependency}
   */
  TaskReference taskReference(TaskName written) {
    for (TaskReference candidate = taskReferences; candidate != null; candidate = candidate.next) {
      if (candidate.written.equals(written)) {
        return candidate;
      }
    }
    TaskAndInterval name = TaskAndInterval.parse(scheduledResource.id(), written);
    TaskReference taskReference =
        new TaskReference(
            scheduledResource,
            written,
            name,
            withKey(name.task(), name.intervalMs()).actionDrafts());
    taskReference.next = taskReferences;
    taskReferences = taskReference;
    return taskReference;
  }

  List<ActionDraft> ofTask(TaskName name) {
    TaskActions task = task(name);
    return task == null ? List.of() : task.actionDrafts;
  }

  private @Nullable TaskActions task(TaskName name) {
    for (TaskActions candidate = firstTask; candidate != null; candidate = candidate.next) {
      if (candidate.name.equals(name)) {
        return candidate;
      }
    }
    return null;
  }

  List<List<ActionDraft>> byTask() {
    List<List<ActionDraft>> all = new ArrayList<>();
    for (TaskActions candidate = firstTask; candidate != null; candidate = candidate.next) {
      all.add(candidate.actionDrafts);
    }
    return all;
  }

  void add(ActionDraft actionDraft, ActionsWithKey sameKey) {
    add(actionDraft, actionDraft.task);
    sameKey.add(actionDraft);
  }

  private void add(ActionDraft actionDraft, TaskName name) {
    TaskActions task = task(name);
    if (task == null) {
      task = new TaskActions(name);
      task.next = firstTask;
      firstTask = task;
    }
    task.actionDrafts.add(actionDraft);
  }

  /** Moves an action to another task. */
  void changeTask(ActionDraft actionDraft, TaskName task) {
    ofTask(actionDraft.task).remove(actionDraft);
    add(actionDraft, task);
  }
}
