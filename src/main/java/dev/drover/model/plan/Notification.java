package dev.drover.model.plan;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a notification tells an instance of a clone: that a task will be performed, or was.
 *
 * @param task one of {@link #TASKS}
 */
public record Notification(boolean isPost, TaskName task) {
  /** The tasks that instances are notified of, in the order in which a clone performs them. */
  public static final List<TaskName> TASKS =
      List.of(Task.DEMOTE, Task.STOP, Task.START, Task.PROMOTE);

  private static final String PREFIX = "notify_";
  private static final String TYPE = "notify_type";
  private static final String OPERATION = "notify_operation";
  private static final String KEY_TYPE = "notify_key_type";
  private static final String KEY_OPERATION = "notify_key_operation";
  private static final Set<String> NO_VARIABLES = Set.of(TYPE, OPERATION, KEY_TYPE, KEY_OPERATION);

  /** Reads the parameters of an action or agent call; returns null if it is not a notification. */
  public static @Nullable Notification of(Map<String, String> parameters) {
    String task = parameters.get(OPERATION);
    return task == null
        ? null
        : new Notification("post".equals(parameters.get(TYPE)), TaskName.of(task));
  }

  /** Returns the parameters that list the instances of a clone by role and by planned task. */
  public static Map<String, String> variables(Map<String, String> parameters) {
    Map<String, String> variables = new LinkedHashMap<>(parameters);
    variables.keySet().removeIf(name -> !name.startsWith(PREFIX) || NO_VARIABLES.contains(name));
    return variables;
  }

  /** Returns the {@link #label} of every notification. */
  public static List<String> labels() {
    return TASKS.stream()
        .flatMap(task -> Stream.of(new Notification(false, task), new Notification(true, task)))
        .map(Notification::label)
        .toList();
  }

  /** Returns the parameters that {@link #of} reads. */
  public Map<String, String> parameters() {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put(KEY_TYPE, type());
    parameters.put(KEY_OPERATION, (isPost ? task.end() : task).text());
    parameters.put(TYPE, type());
    parameters.put(OPERATION, task.text());
    return parameters;
  }

  /** Returns the key of the action that notifies an instance. */
  public String actionKey(String instance) {
    return instance + "_" + type() + "_notify_" + task + "_0";
  }

  /** Returns the name that agents and people use, such as {@code post-promote}. */
  public String label() {
    return type() + "-" + task;
  }

  private String type() {
    return isPost ? "post" : "pre";
  }
}
