package dev.drover.model.task;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations of agents and the tasks of the cluster that have a meaning to Drover. */
public enum Task implements TaskName {
  START("start"),
  STOP("stop"),
  MONITOR("monitor"),
  PROMOTE("promote"),
  DEMOTE("demote"),
  MIGRATE_TO("migrate_to"),
  MIGRATE_FROM("migrate_from"),
  NOTIFY("notify"),
  RELOAD("reload"),
  RELOAD_AGENT("reload-agent"),
  STATUS("status"),
  META_DATA("meta-data"),
  VALIDATE_ALL("validate-all"),
  /** A monitor that does not recur, as facts and scenarios name it. */
  PROBE("probe"),
  /** A failure that was reported to Pacemaker outside of any operation. */
  ASYNC_MONITOR("asyncmon"),

  // The pseudo actions at the end of a task of a group, clone or bundle.
  RUNNING("running"),
  STOPPED("stopped"),
  PROMOTED("promoted"),
  DEMOTED("demoted"),
  NOTIFIED("notified"),

  // The tasks that call no resource agent.
  CANCEL("cancel"),
  DELETE("delete"),
  DELETE_HISTORY("lrm_delete"),
  CLEAR_FAIL_COUNT("clear_failcount"),
  FENCE("stonith"),
  SHUT_DOWN("do_shutdown"),
  /** Informs remote and guest nodes. Its parameters say for each whether maintenance begins. */
  UPDATE_MAINTENANCE("maintenance_nodes"),

  /** Stands for every custom name in a {@code switch}. No action has this task. */
  OTHER("");

  private static final Map<String, Task> BY_TEXT = new HashMap<>();

  static {
    for (Task task : values()) {
      BY_TEXT.put(task.text, task);
    }
  }

  private final String text;

  Task(String text) {
    this.text = text;
  }

  /** Returns the task with a name; {@link #OTHER} for a custom name, and for null. */
  public static Task find(@Nullable String text) {
    return BY_TEXT.getOrDefault(text, OTHER);
  }

  /** Returns the names of tasks, for facts and the configuration. */
  public static List<String> texts(Task... tasks) {
    return Stream.of(tasks).map(Task::text).toList();
  }

  /** Returns whether a text from a fact or the configuration names this task. */
  public boolean matches(@Nullable String name) {
    return text.equals(name);
  }

  @Override
  public String text() {
    return text;
  }

  @Override
  public String toString() {
    return text;
  }
}
