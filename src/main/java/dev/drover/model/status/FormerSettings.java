package dev.drover.model.status;

import dev.drover.model.config.OperationOptions;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings with which a service is stopped after its definition has left the configuration.
 * They are attributes of its histories, so every later leader finds them until it has stopped.
 *
 * <p>Histories are exported, so nothing here may be secret. The node keeps the agent's parameters
 * and the other options from the start.
 *
 * @param attributes by their names in a history; empty if the settings are unknown
 */
public record FormerSettings(Map<String, String> attributes) {
  public static final FormerSettings UNKNOWN = new FormerSettings(Map.of());

  private static final String PREFIX = "former-";
  private static final List<TaskName> TASKS = List.of(Task.STOP, Task.DEMOTE);
  private static final List<String> OPERATION_OPTIONS =
      List.of(OperationOptions.TIMEOUT, OperationOptions.ON_FAIL);
  private static final List<String> RESOURCE_OPTIONS =
      Stream.of(StopWaiver.values()).map(StopWaiver::option).toList();

  /** The names of all attributes that can hold a setting. */
  public static final List<String> ATTRIBUTE_NAMES =
      Stream.concat(
              RESOURCE_OPTIONS.stream().map(option -> PREFIX + option),
              TASKS.stream()
                  .flatMap(
                      task -> OPERATION_OPTIONS.stream().map(option -> prefixOf(task) + option)))
          .toList();

  /** Selects the settings from the options of a resource and of its operations. */
  public static FormerSettings select(
      Map<String, String> resourceOptions,
      Function<TaskName, Map<String, String>> operationOptions) {
    Map<String, String> attributes = new TreeMap<>();
    copy(RESOURCE_OPTIONS, resourceOptions, "", attributes, PREFIX);
    for (TaskName task : TASKS) {
      copy(OPERATION_OPTIONS, operationOptions.apply(task), "", attributes, prefixOf(task));
    }
    return new FormerSettings(attributes);
  }

  /** Returns the settings that a history holds. */
  public static FormerSettings of(ResourceHistory history) {
    return in(history.attributes());
  }

  /** Returns the settings among the attributes of a history. */
  public static FormerSettings in(Map<String, String> historyAttributes) {
    Map<String, String> attributes = new TreeMap<>();
    copy(ATTRIBUTE_NAMES, historyAttributes, "", attributes, "");
    return new FormerSettings(attributes);
  }

  public boolean areKnown() {
    return !attributes.isEmpty();
  }

  public Map<String, String> resourceOptions() {
    Map<String, String> options = new TreeMap<>();
    copy(RESOURCE_OPTIONS, attributes, PREFIX, options, "");
    return options;
  }

  /** Returns the options of an operation; empty for all but the stop and the demotion. */
  public Map<String, String> optionsOf(TaskName task) {
    Map<String, String> options = new TreeMap<>();
    copy(OPERATION_OPTIONS, attributes, prefixOf(task), options, "");
    return options;
  }

  private static String prefixOf(TaskName task) {
    return PREFIX + task.text() + "-";
  }

  private static void copy(
      List<String> names,
      Map<String, String> source,
      String sourcePrefix,
      Map<String, String> target,
      String targetPrefix) {
    for (String name : names) {
      String value = source.get(sourcePrefix + name);
      if (value != null) {
        target.put(targetPrefix + name, value);
      }
    }
  }
}
