package dev.drover.scheduler.ordering.draft;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refers to the actions of one task of a resource. The actions are looked up once, because a
 * million dependencies may name the task.
 */
public final class TaskReference {
  final ScheduledResource scheduledResource;

  /** The task as in a {@link TaskDependency}. */
  final TaskName written;

  public final TaskAndInterval name;

  /** The reference to the resource's next task, or null. */
  @Nullable TaskReference next;

  private final List<ActionDraft> actionDrafts;

  /**
   * Creates a reference.
   *
   * @param actionDrafts the actions of the task; actions that are created later are added to this
   *     list
   */
  TaskReference(
      ScheduledResource scheduledResource,
      TaskName written,
      TaskAndInterval name,
      List<ActionDraft> actionDrafts) {
    this.scheduledResource = scheduledResource;
    this.written = written;
    this.name = name;
    this.actionDrafts = actionDrafts;
  }

  public boolean isTask(Task task) {
    return name.intervalMs() == 0 && name.task() == task;
  }

  /** Returns the actions that exist so far, oldest first. Callers must not change the list. */
  public List<ActionDraft> actionDrafts() {
    return actionDrafts;
  }

  /** A task and its interval. */
  public record TaskAndInterval(TaskName task, long intervalMs) {
    private static final Pattern KEY_WITH_INTERVAL = Pattern.compile("(.+)_(\\d{1,18})");
    private static final List<TaskName> TASKS_WITH_UNDERSCORE =
        List.of(Task.MIGRATE_TO, Task.MIGRATE_FROM, Task.CLEAR_FAIL_COUNT, Task.DELETE_HISTORY);

    /** Parses a task, or a key such as {@code web_monitor_10000}. */
    static TaskAndInterval parse(String resource, TaskName written) {
      Matcher matcher = written instanceof Task ? null : KEY_WITH_INTERVAL.matcher(written.text());
      if (matcher == null || !matcher.matches()) {
        return new TaskAndInterval(written, 0);
      }
      String name = matcher.group(1);
      return new TaskAndInterval(
          TaskName.of(taskOf(resource, name)), Long.parseLong(matcher.group(2)));
    }

    private static String taskOf(String resource, String name) {
      if (name.startsWith(resource + "_")) {
        return name.substring(resource.length() + 1);
      }
      for (TaskName task : TASKS_WITH_UNDERSCORE) {
        if (name.endsWith("_" + task)) {
          return task.text();
        }
      }
      int notify = name.indexOf("_notify_");
      int last = notify < 0 ? name.lastIndexOf('_') : name.lastIndexOf('_', notify - 1);
      return last < 0 ? name : name.substring(last + 1);
    }
  }
}
