package dev.drover.scheduler.actions;

import dev.drover.model.NodeKind;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.MonitorNotRestarted;
import dev.drover.model.fact.NotifyMaintenance;
import dev.drover.model.fact.RemoteActionOrder;
import dev.drover.model.fact.RemoteActionOrder.RemoteActionKind;
import dev.drover.model.fact.RemoteConnection;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.NodesByResource.NodesByResourceId;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders actions on remote and guest nodes relative to their connections, and notifies these nodes
 * of maintenance.
 */
final class RemoteNodeActions {
  private final ActionRegistry actions;
  private final OrderingInput orderingInput;
  private final List<TaskDependency> taskDependencies;
  private final Map<String, List<RemoteActionOrder>> ordersByNodeAndKind = new HashMap<>();
  private final Set<String> connections = new HashSet<>();
  private final NodesByResourceId monitorsNotRestarted = new NodesByResourceId();
  private final List<NotifyMaintenance> maintenanceNotifications;

  RemoteNodeActions(
      ActionRegistry actions,
      OrderingInput orderingInput,
      List<TaskDependency> taskDependencies,
      RuleSession session) {
    this.actions = actions;
    this.orderingInput = orderingInput;
    this.taskDependencies = taskDependencies;
    for (RemoteActionOrder fact : session.facts(RemoteActionOrder.class)) {
      ordersByNodeAndKind
          .computeIfAbsent(fact.node() + "@" + fact.kind(), key -> new ArrayList<>(2))
          .add(fact);
    }
    ordersByNodeAndKind
        .values()
        .forEach(
            list ->
                list.sort(
                    Comparator.comparing(RemoteActionOrder::resource)
                        .reversed()
                        .thenComparing(RemoteActionOrder::task)));
    session.facts(RemoteConnection.class).forEach(fact -> connections.add(fact.resource()));
    session
        .facts(MonitorNotRestarted.class)
        .forEach(fact -> monitorsNotRestarted.add(fact.resource(), fact.node()));
    maintenanceNotifications = new ArrayList<>(session.facts(NotifyMaintenance.class));
    maintenanceNotifications.sort(
        Comparator.comparing(fact -> orderingInput.nodeName(fact.node())));
  }

  void orderRemoteActions() {
    if (ordersByNodeAndKind.isEmpty() && connections.isEmpty()) {
      return;
    }
    for (ActionDraft actionDraft : List.copyOf(actions.all())) {
      ScheduledResource scheduledResource = actionDraft.scheduledResource;
      if (scheduledResource != null
          && actionDraft.task == Task.CLEAR_FAIL_COUNT
          && connections.contains(scheduledResource.id())) {
        taskDependencies.add(
            TaskDependency.of(
                actionDraft, scheduledResource, Task.START, EnumSet.of(DependencyType.ORDERED)));
      } else if (scheduledResource != null && !actionDraft.pseudo && isRemote(actionDraft)) {
        orderAroundConnection(actionDraft, scheduledResource);
      }
    }
  }

  /**
   * Creates one pseudo action that updates the maintenance state of all nodes. It is always in the
   * graph.
   */
  void createMaintenanceUpdate() {
    for (NotifyMaintenance fact : maintenanceNotifications) {
      ActionDraft actionDraft = actions.pseudoAction(Task.UPDATE_MAINTENANCE.text());
      actionDraft.alwaysInGraph = true;
      actionDraft.putParameter(
          orderingInput.nodeName(fact.node()), Boolean.toString(fact.begins()));
    }
  }

  private boolean isRemote(ActionDraft actionDraft) {
    NodeAvailability node = orderingInput.node(actionDraft.node);
    return node != null && node.kind() != NodeKind.MEMBER;
  }

  private void orderAroundConnection(ActionDraft actionDraft, ScheduledResource scheduledResource) {
    if (actionDraft.task == Task.START) {
      for (ActionDraft stop : actions.of(scheduledResource, Task.STOP)) {
        if (stop.node != null && !stop.node.equals(actionDraft.node)) {
          ordersFor(actionDraft, RemoteActionKind.STOP_ON_OLD_NODE)
              .forEach(fact -> addDependency(fact, stop));
        }
      }
    }
    ordersFor(actionDraft, kindOf(actionDraft, scheduledResource))
        .forEach(fact -> addDependency(fact, actionDraft));
  }

  private List<RemoteActionOrder> ordersFor(ActionDraft actionDraft, RemoteActionKind actionKind) {
    return ordersByNodeAndKind.getOrDefault(actionDraft.node + "@" + actionKind, List.of());
  }

  private RemoteActionKind kindOf(ActionDraft actionDraft, ScheduledResource scheduledResource) {
    return switch (actionDraft.task.known()) {
      case START, PROMOTE -> RemoteActionKind.START_OR_PROMOTE;
      case STOP, MIGRATE_TO, MIGRATE_FROM -> RemoteActionKind.STOP;
      case DEMOTE -> RemoteActionKind.DEMOTE;
      case CANCEL -> RemoteActionKind.CANCEL;
      default ->
          restartsMonitor(actionDraft, scheduledResource)
              ? RemoteActionKind.MONITOR
              : RemoteActionKind.OTHER;
    };
  }

  private boolean restartsMonitor(ActionDraft actionDraft, ScheduledResource scheduledResource) {
    return actionDraft.intervalMs > 0
        && actionDraft.node != null
        && !monitorsNotRestarted.contains(scheduledResource.id(), actionDraft.node);
  }

  private void addDependency(RemoteActionOrder fact, ActionDraft actionDraft) {
    taskDependencies.add(
        Task.START.matches(fact.task())
            ? TaskDependency.of(
                orderingInput.resource(fact.resource()),
                Task.START,
                actionDraft,
                fact.dependencyTypes())
            : TaskDependency.of(
                actionDraft,
                orderingInput.resource(fact.resource()),
                TaskName.of(fact.task()),
                fact.dependencyTypes()));
  }
}
