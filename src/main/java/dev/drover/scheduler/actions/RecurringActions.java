package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.CancelRecurring;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.RunRecurring;
import dev.drover.model.fact.RunRecurringForStopped;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates and cancels the recurring operations of one primitive. */
final class RecurringActions {
  private static final Set<DependencyType> FOLLOWS_START =
      EnumSet.of(DependencyType.FIRST_REQUIRES_THEN, DependencyType.FIRST_MUST_RUN);

  private final ActionRegistry actions;
  private final OrderingInput orderingInput;
  private final List<TaskDependency> taskDependencies;
  private final ScheduledResource scheduledResource;
  private final PrimitiveState primitiveState;
  private final Placement placement;

  RecurringActions(
      ActionRegistry actions,
      OrderingInput orderingInput,
      List<TaskDependency> taskDependencies,
      ScheduledResource scheduledResource,
      PrimitiveState primitiveState,
      Placement placement) {
    this.actions = actions;
    this.orderingInput = orderingInput;
    this.taskDependencies = taskDependencies;
    this.scheduledResource = scheduledResource;
    this.primitiveState = primitiveState;
    this.placement = placement;
  }

  void create(RunRecurring runRecurring) {
    Operation operation = runRecurring.operation();
    ActionDraft start =
        actions.findOrCreate(scheduledResource, Task.START, 0, placement.node(), false);
    ActionDraft recorded = findRecorded(operation, runRecurring.node());
    boolean required = start.required || recorded == null || recorded.reschedule;
    ActionDraft monitor =
        actions.findOrCreate(
            scheduledResource,
            TaskName.of(operation.name()),
            operation.intervalMs(),
            runRecurring.node(),
            required);
    NodeAvailability node = orderingInput.node(runRecurring.node());
    if (!start.runnable || node == null || !node.online() || node.unclean()) {
      monitor.runnable = false;
    }
    if (!primitiveState.managed()) {
      return;
    }
    addDependency(Task.START, monitor, FOLLOWS_START);
    addDependency(Task.RELOAD_AGENT, monitor, FOLLOWS_START);
    if (placement.role() == Role.PROMOTED) {
      monitor.putParameter("op_target_rc", "8");
      addDependency(
          Task.PROMOTE, monitor, EnumSet.of(DependencyType.ORDERED, DependencyType.FIRST_MUST_RUN));
    } else if (primitiveState.role() == Role.PROMOTED) {
      addDependency(
          Task.DEMOTE, monitor, EnumSet.of(DependencyType.ORDERED, DependencyType.FIRST_MUST_RUN));
    }
  }

  void createForStoppedRole(RunRecurringForStopped request) {
    Operation operation = request.operation();
    boolean required = findRecorded(operation, request.node()) == null;
    ActionDraft monitor =
        actions.findOrCreate(
            scheduledResource,
            TaskName.of(operation.name()),
            operation.intervalMs(),
            request.node(),
            required);
    monitor.putParameter("op_target_rc", "7");
    if (primitiveState.managed()) {
      for (ActionDraft probe : actions.of(scheduledResource, Task.MONITOR, 0)) {
        if (request.node().equals(probe.node)) {
          probe.addDependent(monitor, EnumSet.of(DependencyType.FIRST_MUST_RUN));
        }
      }
    }
    for (ActionDraft stop : actions.of(scheduledResource, Task.STOP)) {
      if (request.node().equals(stop.node)) {
        orderAfterStop(stop, monitor);
      }
    }
    NodeAvailability node = orderingInput.node(request.node());
    if (node == null || !node.online() || node.unclean()) {
      monitor.runnable = false;
    }
  }

  private void orderAfterStop(ActionDraft stop, ActionDraft monitor) {
    if (stop.required && monitor.required && !primitiveState.managed()) {
      monitor.required = false;
    }
    if (!stop.runnable) {
      monitor.runnable = false;
    }
    if (primitiveState.managed()) {
      taskDependencies.add(TaskDependency.of(stop, monitor, FOLLOWS_START));
    }
  }

  void cancel(CancelRecurring request) {
    Operation operation = request.operation();
    if (findRecorded(operation, request.node()) == null) {
      return;
    }
    boolean forStopped = operation.role() == Role.STOPPED;
    if (!forStopped
        && actions.findOrCreate(scheduledResource, Task.START, 0, placement.node(), false)
            .required) {
      return;
    }
    ActionDraft cancel =
        actions.changeToCancel(
            scheduledResource,
            TaskName.of(operation.name()),
            operation.intervalMs(),
            request.node());
    TaskName nextTask =
        forStopped ? (placement.role().isActive() ? Task.START : null) : roleChange();
    if (nextTask != null) {
      taskDependencies.add(
          TaskDependency.of(
              cancel, scheduledResource, nextTask, EnumSet.of(DependencyType.FIRST_MUST_RUN)));
    }
  }

  /**
   * Returns the task that ends the current role of the resource, or null if the role stays the
   * same.
   */
  private @Nullable TaskName roleChange() {
    if (primitiveState.role() == Role.PROMOTED) {
      return Task.DEMOTE;
    }
    if (primitiveState.role() == Role.STOPPED || primitiveState.role() == Role.UNKNOWN) {
      return null;
    }
    return placement.role() == Role.PROMOTED
        ? Task.PROMOTE
        : placement.role() == Role.STOPPED ? Task.STOP : null;
  }

  private @Nullable ActionDraft findRecorded(Operation operation, String node) {
    for (ActionDraft actionDraft :
        actions.of(scheduledResource, TaskName.of(operation.name()), operation.intervalMs())) {
      if (node.equals(actionDraft.node)) {
        return actionDraft;
      }
    }
    return null;
  }

  private void addDependency(
      TaskName task, ActionDraft monitor, Set<DependencyType> dependencyTypes) {
    taskDependencies.add(TaskDependency.of(scheduledResource, task, monitor, dependencyTypes));
  }
}
