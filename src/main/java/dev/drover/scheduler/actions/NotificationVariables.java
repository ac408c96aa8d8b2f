package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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

  /** The roles of the instances in each list. Agents still read the former names of the roles. */
  private static final Map<String, Predicate<Role>> ROLE_LISTS =
      Map.of(
          "active", role -> role != Role.STOPPED,
          "master", Role.PROMOTED::equals,
          "promoted", Role.PROMOTED::equals,
          "slave", Role.UNPROMOTED::equals,
          "unpromoted", Role.UNPROMOTED::equals);

  private final PlanningInput input;
  private final Steps steps;
  private final Map<String, String> variables = new TreeMap<>();

  NotificationVariables(PlanningInput input, Steps steps) {
    this.input = input;
    this.steps = steps;
  }

  /** Returns the variables for the instances of a clone. Their order has no meaning. */
  Map<String, String> build(ScheduledResource clone) {
    List<ScheduledResource> instances =
        clone.primitives().sorted(Comparator.comparing(ScheduledResource::id)).toList();
    for (TaskName task : Notification.TASKS) {
      put(task.text(), instances.stream().flatMap(instance -> planned(instance, task)).toList());
    }
    ROLE_LISTS.forEach((list, roles) -> put(list, inRole(instances, roles)));
    putWords(
        "inactive_resource",
        inRole(instances, Role.STOPPED::equals).stream().map(InstanceOnNode::id));
    for (String name : List.of("all_uname", "available_uname")) {
      putWords(name, input.decisionInput().nodes().entries().stream().map(NodeEntry::name));
    }
    return variables;
  }

  /** Returns where this transition begins a task. An instance on several nodes is named once. */
  private Stream<InstanceOnNode> planned(ScheduledResource instance, TaskName task) {
    return steps.of(instance, task).stream()
        .filter(step -> step.status() == Status.EXECUTED)
        .limit(1)
        .map(step -> new InstanceOnNode(instance.id(), step.node()));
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
