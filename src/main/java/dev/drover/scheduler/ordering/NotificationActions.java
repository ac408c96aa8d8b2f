package dev.drover.scheduler.ordering;

import dev.drover.model.Role;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.NotificationBoundaries;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the actions that notify a clone's instances. */
final class NotificationActions {
  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;

  NotificationActions(ActionRegistry actions, ResourceLookup resourceLookup) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
  }

  /**
   * Creates the notifications about stops that fencing implies. This happens before dependencies
   * are applied, so that instances that stop only because of a dependency are notified as well.
   */
  void createAfterFencing() {
    for (NotificationBoundaries notificationBoundaries :
        List.copyOf(actions.notificationBoundaries())) {
      if (notificationBoundaries.notifiesOnlyAfterwards()) {
        ScheduledResource outermost = notificationBoundaries.collective().outermostBelowBundle();
        Map<String, String> variables =
            new NotificationVariables(actions, resourceLookup).build(outermost);
        outermost
            .primitives()
            .toList()
            .forEach(instance -> createNotifications(instance, notificationBoundaries, variables));
      }
    }
  }

  void create() {
    for (NotificationBoundaries notificationBoundaries :
        List.copyOf(actions.notificationBoundaries())) {
      if (notificationBoundaries.notifiesOnlyAfterwards()) {
        continue;
      }
      ScheduledResource outermost = notificationBoundaries.collective().outermostBelowBundle();
      Map<String, String> variables =
          new NotificationVariables(actions, resourceLookup).build(outermost);
      List<ScheduledResource> instances = outermost.primitives().toList();
      boolean hasAction =
          instances.stream()
              .anyMatch(
                  instance ->
                      NotificationVariables.hasAction(
                          actions, resourceLookup, instance, notificationBoundaries.task()));
      if (hasAction && notificationBoundaries.preBegin() != null) {
        requireBoundaries(notificationBoundaries);
      }
      for (ScheduledResource instance : instances) {
        addVariables(instance, variables);
        if (hasAction || notificationBoundaries.task() == Task.STOP) {
          createNotifications(instance, notificationBoundaries, variables);
        }
      }
    }
  }

  private static void requireBoundaries(NotificationBoundaries notificationBoundaries) {
    if (notificationBoundaries.preBegin() != null && notificationBoundaries.preEnd() != null) {
      notificationBoundaries.preBegin().required = true;
      notificationBoundaries.preEnd().required = true;
    }
    notificationBoundaries.postBegin().required = true;
    notificationBoundaries.postEnd().required = true;
  }

  private void addVariables(ScheduledResource instance, Map<String, String> variables) {
    for (TaskName task : List.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE)) {
      for (ActionDraft actionDraft : actions.of(instance, task)) {
        if (actionDraft.required && actionDraft.node != null) {
          variables.forEach(actionDraft::putParameter);
        }
      }
    }
  }

  private void createNotifications(
      ScheduledResource instance,
      NotificationBoundaries notificationBoundaries,
      Map<String, String> variables) {
    PrimitiveState primitiveState = resourceLookup.orderingInput.stateOf(instance);
    boolean isDownTask = notificationBoundaries.task().isStopOrDemote();
    if (isDownTask && primitiveState.role() != Role.STOPPED) {
      notifyActive(instance, primitiveState, notificationBoundaries, variables);
    } else if (!isDownTask) {
      notifyPlaced(instance, notificationBoundaries, variables);
    }
  }

  private void notifyActive(
      ScheduledResource instance,
      PrimitiveState primitiveState,
      NotificationBoundaries notificationBoundaries,
      Map<String, String> variables) {
    ActionDraft stop = actions.find(instance, Task.STOP, null);
    for (String node : primitiveState.activeNodes()) {
      NodeAvailability availability = resourceLookup.orderingInput.node(node);
      if (stop != null
          && stop.pseudo
          && availability != null
          && (availability.unclean() || availability.mustReset())) {
        continue;
      }
      createNotifications(
          instance,
          node,
          notificationBoundaries.preBegin(),
          notificationBoundaries.preEnd(),
          variables);
      if (notificationBoundaries.task() == Task.DEMOTE || stop == null || !stop.required) {
        notifyAfterwards(instance, node, notificationBoundaries, variables);
      }
    }
  }

  private void notifyPlaced(
      ScheduledResource instance,
      NotificationBoundaries notificationBoundaries,
      Map<String, String> variables) {
    String node = resourceLookup.placementOf(instance).node();
    if (node == null || resourceLookup.placementOf(instance).role() == Role.STOPPED) {
      return;
    }
    ActionDraft start = actions.find(instance, Task.START, null);
    if (start != null && isBehindBlockedConnection(start)) {
      return;
    }
    if (notificationBoundaries.task() != Task.START || start == null || !start.required) {
      createNotifications(
          instance,
          node,
          notificationBoundaries.preBegin(),
          notificationBoundaries.preEnd(),
          variables);
    }
    notifyAfterwards(instance, node, notificationBoundaries, variables);
  }

  /**
   * Returns whether an action is on a remote node whose connection cannot start; nothing can be
   * notified there.
   */
  private boolean isBehindBlockedConnection(ActionDraft actionDraft) {
    NodeAvailability node = resourceLookup.orderingInput.node(actionDraft.node);
    ScheduledResource connection =
        node == null ? null : resourceLookup.orderingInput.resource(node.name());
    ActionDraft start = connection == null ? null : actions.find(connection, Task.START, null);
    return start != null && !start.runnable;
  }

  private void notifyAfterwards(
      ScheduledResource instance,
      String node,
      NotificationBoundaries notificationBoundaries,
      Map<String, String> variables) {
    createNotifications(
        instance,
        node,
        notificationBoundaries.postBegin(),
        notificationBoundaries.postEnd(),
        variables);
    for (ActionDraft actionDraft : new ArrayList<>(actions.of(instance))) {
      if (actionDraft.intervalMs > 0 && !actionDraft.isTask(Task.CANCEL)) {
        notificationBoundaries.postEnd().addDependent(actionDraft, DependencyTypeBits.ORDERED);
      }
    }
  }

  private void createNotifications(
      ScheduledResource instance,
      String node,
      @Nullable ActionDraft begin,
      @Nullable ActionDraft end,
      Map<String, String> variables) {
    NodeAvailability availability = resourceLookup.orderingInput.node(node);
    if (begin == null
        || end == null
        || availability == null
        || !availability.online()
        || !begin.runnable) {
      return;
    }
    String type = begin.parameters().getOrDefault("notify_type", "");
    TaskName task = TaskName.of(begin.parameters().getOrDefault("notify_operation", ""));
    ActionDraft actionDraft =
        actions.findOrCreate(
            instance,
            NotificationBoundaries.key(instance, type, task),
            begin.task,
            0,
            node,
            begin.required);
    // the first request for a notification determines its parameters
    if (!actionDraft.parameters().containsKey(NotificationBoundaries.KEY_OPERATION)) {
      begin.parameters().forEach(actionDraft::putParameter);
    }
    variables.forEach(actionDraft::putParameter);
    begin.addDependent(actionDraft, DependencyTypeBits.ORDERED);
    actionDraft.addDependent(end, DependencyTypeBits.ORDERED);
  }
}
