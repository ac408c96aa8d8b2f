package dev.drover.scheduler.actions;

import dev.drover.model.fact.CloneOptions;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adds the pseudo actions between which the members of a group, clone or bundle perform a task, and
 * the notifications of a clone.
 */
final class CollectiveSteps {
  private final PlanningInput input;
  private final Outcomes outcomes;
  private final Steps steps;
  private final Map<ScheduledResource, Map<String, String>> variables = new HashMap<>();

  CollectiveSteps(PlanningInput input, Outcomes outcomes, Steps steps) {
    this.input = input;
    this.outcomes = outcomes;
    this.steps = steps;
  }

  /**
   * Adds the steps of a resource whose members have theirs.
   *
   * @param recurring the recurring operations of the members, which begin after all notifications
   */
  void add(ScheduledResource collective, List<Step> recurring) {
    CloneOptions options = collective.cloneOptions();
    boolean notifies = collective.isClone() && options != null && options.sendsNotifications();
    for (TaskName task : Notification.TASKS) {
      List<ScheduledResource> members =
          collective.members().stream()
              .filter(
                  member -> !steps.of(member, task).isEmpty() && !input.isAccessToContainer(member))
              .toList();
      if (members.isEmpty()) {
        continue;
      }
      boolean isExecuted =
          members.stream()
              .flatMap(member -> steps.endOf(member, task).stream())
              .anyMatch(Step::isExecuted);
      Status status = isExecuted ? Status.EXECUTED : Status.IDLE;
      Step begin = addMarker(collective, task, task, status);
      Step end = addMarker(collective, task.end(), task, status);
      steps.graph.order(begin, end, true);
      for (ScheduledResource member : members) {
        steps.graph.order(List.of(begin), steps.of(member, task), true);
        steps.graph.order(steps.endOf(member, task), List.of(end), true);
      }
      if (notifies) {
        Step announced = addRound(collective, new Notification(false, task), status, null, begin);
        Step confirmed = addRound(collective, new Notification(true, task), status, end, null);
        steps.setSpan(collective, task, List.of(announced), confirmed);
        if (isExecuted) {
          steps.graph.order(
              List.of(confirmed),
              recurring.stream().filter(step -> step.task() != Task.CANCEL).toList(),
              false);
        }
      } else {
        steps.setSpan(collective, task, List.of(begin), end);
      }
    }
  }

  private Step addMarker(
      ScheduledResource collective, TaskName task, TaskName phase, Status status) {
    String key = Steps.key(collective, task, 0);
    return steps.graph.add(
        ExecutorKind.PSEUDO, key, collective, task, 0, null, status, phase, Map.of(), null);
  }

  /**
   * Notifies the instances of a clone before or after a task.
   *
   * @return the pseudo action before the pre-notifications, or after the post-notifications
   */
  private Step addRound(
      ScheduledResource clone,
      Notification notification,
      Status status,
      @Nullable Step after,
      @Nullable Step before) {
    TaskName task = notification.task();
    Map<String, String> parameters = notification.parameters();
    String markerKey = notification.actionKey(clone.id());
    Task markerTask = notification.isPost() ? Task.NOTIFIED : Task.NOTIFY;
    Step marker =
        steps.graph.add(
            ExecutorKind.PSEUDO,
            markerKey,
            clone,
            markerTask,
            0,
            null,
            status,
            task,
            parameters,
            null);
    Step first = Objects.requireNonNullElse(after, marker);
    Step last = Objects.requireNonNullElse(before, marker);
    steps.graph.order(first, last, true);
    // The transition that began an operation still owes its notifications.
    if (steps.within(clone, task).stream().anyMatch(step -> step.status() == Status.EXECUTED)) {
      variables.computeIfAbsent(
          clone, unseen -> new NotificationVariables(input, steps).build(clone));
      for (ScheduledResource instance : clone.primitives().toList()) {
        String node = nodeToNotify(instance, notification);
        if (node != null && outcomes.isReachable(node) && !outcomes.isLeftAsIs(instance)) {
          String key = notification.actionKey(instance.id());
          Step step =
              steps.graph.add(
                  ExecutorKind.RESOURCE,
                  key,
                  instance,
                  Task.NOTIFY,
                  0,
                  node,
                  status,
                  task,
                  parameters,
                  null);
          steps.graph.order(first, step, true);
          steps.graph.order(step, last, true);
        }
      }
    }
    return marker;
  }

  /** Returns the node on which an instance runs at the time of a notification; null for none. */
  private @Nullable String nodeToNotify(ScheduledResource instance, Notification notification) {
    TaskName task = notification.task();
    boolean isAfterStarts = task == Task.PROMOTE || (task == Task.START && notification.isPost());
    boolean isAfterStops = task.isStartOrPromote() || (task == Task.STOP && notification.isPost());
    List<Step> starts = steps.executed(instance, Task.START);
    if (isAfterStarts && !starts.isEmpty()) {
      return starts.get(0).node();
    }
    String node = input.stateOf(instance).currentNode();
    boolean isGone =
        node == null
            || outcomes.isUnclean(node)
            || (isAfterStops && !steps.executedOn(instance, node, Task.STOP).isEmpty());
    return isGone ? null : node;
  }

  /** Returns the parameters of a step, with the variables that its clone's agents receive. */
  Map<String, String> withVariables(Step step) {
    ScheduledResource resource = step.resource();
    if (variables.isEmpty()
        || resource == null
        || !resource.isPrimitive()
        || step.phase() == null
        || step.status() != Status.EXECUTED) {
      return step.parameters();
    }
    return ActionParameters.merge(
        step.parameters(), variables.getOrDefault(resource.enclosingClone(), Map.of()));
  }
}
