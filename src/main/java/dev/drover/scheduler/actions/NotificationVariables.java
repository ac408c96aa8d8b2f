package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.task.Task;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the variables that agents receive with a notification: the roles of all instances and
 * their planned actions.
 */
final class NotificationVariables {
  private record InstanceOnNode(String id, @Nullable String node) {}

  private final PlanningInput input;
  private final Steps steps;
  private final Map<String, String> variables = new LinkedHashMap<>();

  NotificationVariables(PlanningInput input, Steps steps) {
    this.input = input;
    this.steps = steps;
  }

  /** Returns the variables, with instances in alphabetical order. */
  Map<String, String> build(ScheduledResource clone) {
    List<ScheduledResource> instances =
        clone.primitives().sorted(Comparator.comparing(ScheduledResource::id)).toList();
    for (Task task : List.of(Task.STOP, Task.START, Task.DEMOTE, Task.PROMOTE)) {
      put(
          task.text(),
          instances.stream()
              .flatMap(
                  each ->
                      steps.of(each, task).stream()
                          .filter(step -> step.status() == Status.EXECUTED)
                          .limit(1)
                          .map(step -> new InstanceOnNode(each.id(), step.node())))
              .toList());
    }
    put("active", inRole(instances, role -> role != Role.STOPPED));
    put("unpromoted", inRole(instances, role -> role == Role.UNPROMOTED));
    put("slave", inRole(instances, role -> role == Role.UNPROMOTED));
    put("promoted", inRole(instances, role -> role == Role.PROMOTED));
    put("master", inRole(instances, role -> role == Role.PROMOTED));
    putWords(
        "inactive_resource",
        inRole(instances, role -> role == Role.STOPPED).stream().map(InstanceOnNode::id));
    for (String name : List.of("available_uname", "all_uname")) {
      putWords(name, input.decisionInput().nodes().entries().stream().map(NodeEntry::name));
    }
    return variables;
  }

  private List<InstanceOnNode> inRole(List<ScheduledResource> instances, Predicate<Role> matches) {
    return instances.stream()
        .filter(instance -> matches.test(input.stateOf(instance).role()))
        .map(instance -> new InstanceOnNode(instance.id(), input.stateOf(instance).currentNode()))
        .toList();
  }

  private void put(String list, List<InstanceOnNode> instances) {
    putWords(list + "_resource", instances.stream().map(InstanceOnNode::id));
    putWords(
        list + "_uname",
        instances.stream().map(InstanceOnNode::node).filter(Objects::nonNull).map(input::nodeName));
  }

  /** An empty list is a single space, as agents expect. */
  private void putWords(String name, Stream<String> words) {
    String joined = words.collect(Collectors.joining(" "));
    variables.put("notify_" + name, joined.isEmpty() ? " " : joined);
  }
}
