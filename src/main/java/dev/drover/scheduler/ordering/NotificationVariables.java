package dev.drover.scheduler.ordering;

import dev.drover.model.Role;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the variables that agents receive with a notification: the roles of all instances and
 * their planned actions.
 */
final class NotificationVariables {
  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;

  NotificationVariables(ActionRegistry actions, ResourceLookup resourceLookup) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
  }

  /**
   * Returns the variables, with instances in alphabetical order. An empty list is a single space,
   * as agents expect.
   */
  Map<String, String> build(ScheduledResource clone) {
    List<ScheduledResource> instances =
        clone.primitives().sorted(Comparator.comparing(ScheduledResource::id)).toList();
    Map<String, String> variables = new LinkedHashMap<>();
    for (TaskName task : List.of(Task.STOP, Task.START, Task.DEMOTE, Task.PROMOTE)) {
      List<ActionDraft> actionDrafts =
          instances.stream()
              .map(instance -> executedAction(actions, resourceLookup, instance, task))
              .filter(Objects::nonNull)
              .toList();
      variables.put(
          "notify_" + task + "_resource",
          joinWords(actionDrafts.stream().map(this::resourceId).toList()));
      variables.put(
          "notify_" + task + "_uname",
          joinWords(actionDrafts.stream().map(actionDraft -> nodeName(actionDraft.node)).toList()));
    }
    putRole(variables, "active", instances, role -> role != Role.STOPPED);
    putRole(variables, "unpromoted", instances, role -> role == Role.UNPROMOTED);
    putRole(variables, "slave", instances, role -> role == Role.UNPROMOTED);
    putRole(variables, "promoted", instances, role -> role == Role.PROMOTED);
    putRole(variables, "master", instances, role -> role == Role.PROMOTED);
    List<ScheduledResource> inactive =
        instances.stream().filter(i -> resourceLookup.highestRole(i) == Role.STOPPED).toList();
    variables.put(
        "notify_inactive_resource",
        joinWords(inactive.stream().map(ScheduledResource::id).toList()));
    String nodes =
        joinWords(
            resourceLookup.orderingInput.nodes().values().stream()
                .map(NodeAvailability::name)
                .toList());
    variables.put("notify_available_uname", nodes);
    variables.put("notify_all_uname", nodes);
    return variables;
  }

  private void putRole(
      Map<String, String> variables,
      String name,
      List<ScheduledResource> instances,
      Predicate<Role> matches) {
    List<ScheduledResource> matching =
        instances.stream()
            .filter(instance -> matches.test(resourceLookup.highestRole(instance)))
            .toList();
    variables.put(
        "notify_" + name + "_resource",
        joinWords(matching.stream().map(ScheduledResource::id).toList()));
    variables.put(
        "notify_" + name + "_uname",
        joinWords(
            matching.stream()
                .map(
                    instance ->
                        nodeName(resourceLookup.orderingInput.stateOf(instance).currentNode()))
                .toList()));
  }

  private String resourceId(ActionDraft actionDraft) {
    return actionDraft.scheduledResource == null ? "" : actionDraft.scheduledResource.id();
  }

  private String nodeName(@Nullable String node) {
    return node == null ? "" : resourceLookup.orderingInput.nodeName(node);
  }

  private static String joinWords(List<String> words) {
    return words.isEmpty()
        ? " "
        : words.stream().filter(word -> !word.isEmpty()).collect(Collectors.joining(" "));
  }

  static boolean hasAction(
      ActionRegistry actions,
      ResourceLookup resourceLookup,
      ScheduledResource instance,
      TaskName task) {
    return executedAction(actions, resourceLookup, instance, task) != null;
  }

  /**
   * Returns the action by which an instance will perform a task, or null. A stop also counts if the
   * fencing of its node implies it.
   */
  private static @Nullable ActionDraft executedAction(
      ActionRegistry actions,
      ResourceLookup resourceLookup,
      ScheduledResource instance,
      TaskName task) {
    for (ActionDraft actionDraft : actions.of(instance, task)) {
      NodeAvailability node = resourceLookup.orderingInput.node(actionDraft.node);
      if (actionDraft.required
          && node != null
          && (actionDraft.runnable || (task == Task.STOP && node.unclean()))) {
        return actionDraft;
      }
    }
    return null;
  }
}
