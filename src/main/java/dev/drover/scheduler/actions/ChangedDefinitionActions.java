package dev.drover.scheduler.actions;

import dev.drover.model.fact.CancelRecordedOperation;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RedoOperation;
import dev.drover.model.fact.Reload;
import dev.drover.model.fact.RescheduleRecurring;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Creates the actions that follow from changed resource and operation definitions: repeated
 * operations, reloads, rescheduled monitors and cancellations.
 */
final class ChangedDefinitionActions {
  private static final String REASON = "resource definition change";
  private static final Set<DependencyType> CANCELLED_BY_STOP =
      EnumSet.of(DependencyType.ORDERED, DependencyType.REQUIRED_THEN_CANCELS_FIRST);

  private final ActionRegistry actions;
  private final DecisionInput decisionInput;
  private final OrderingInput orderingInput;
  private final List<TaskDependency> taskDependencies;

  ChangedDefinitionActions(
      ActionRegistry actions,
      DecisionInput decisionInput,
      OrderingInput orderingInput,
      List<TaskDependency> taskDependencies) {
    this.actions = actions;
    this.decisionInput = decisionInput;
    this.orderingInput = orderingInput;
    this.taskDependencies = taskDependencies;
  }

  void create(RuleSession session) {
    List<RedoOperation> repetitions = new ArrayList<>(session.facts(RedoOperation.class));
    repetitions.sort(
        Comparator.comparing(RedoOperation::resource)
            .thenComparing(RedoOperation::operation)
            .thenComparing(RedoOperation::intervalMs));
    repetitions.forEach(fact -> createRepetition(resource(fact.resource()), fact));
    List<RescheduleRecurring> reschedules =
        new ArrayList<>(session.facts(RescheduleRecurring.class));
    reschedules.sort(
        Comparator.comparing(fact -> fact.result().historyId() + fact.result().order()));
    for (RescheduleRecurring fact : reschedules) {
      RecordedResult recordedResult = fact.result();
      actions.findOrCreate(
                  resource(fact.resource()),
                  TaskName.of(recordedResult.operation()),
                  recordedResult.intervalMs(),
                  recordedResult.node(),
                  false)
              .reschedule =
          true;
    }
    List<CancelRecordedOperation> cancellations =
        new ArrayList<>(session.facts(CancelRecordedOperation.class));
    cancellations.sort(
        Comparator.comparing(fact -> fact.result().historyId() + fact.result().order()));
    cancellations.forEach(this::createCancellation);
    List<Reload> reloads = new ArrayList<>(session.facts(Reload.class));
    reloads.sort(Comparator.comparing(Reload::resource).thenComparing(Reload::node));
    reloads.forEach(this::createReload);
  }

  private ScheduledResource resource(String id) {
    ScheduledResource scheduledResource = decisionInput.resources().find(id);
    if (scheduledResource == null) {
      throw new IllegalArgumentException("a rule refers to the unknown resource `" + id + "`");
    }
    return scheduledResource;
  }

  private void createRepetition(ScheduledResource scheduledResource, RedoOperation fact) {
    ActionDraft actionDraft =
        actions.findOrCreate(
            scheduledResource, TaskName.of(fact.operation()), fact.intervalMs(), null, true);
    actionDraft.required = true;
    actionDraft.reason = REASON;
  }

  /**
   * Creates the cancellation of a recurring operation. If the resource stops, the cancellation
   * comes after the stop.
   */
  private void createCancellation(CancelRecordedOperation fact) {
    ScheduledResource scheduledResource = resource(fact.resource());
    RecordedResult recordedResult = fact.result();
    ActionDraft cancel =
        actions.changeToCancel(
            scheduledResource,
            TaskName.of(recordedResult.operation()),
            recordedResult.intervalMs(),
            recordedResult.node());
    taskDependencies.add(
        TaskDependency.of(
            scheduledResource, Task.STOP, cancel, EnumSet.of(DependencyType.ORDERED)));
  }

  /**
   * Creates a reload, which a stop or demotion makes unnecessary. If a start is pending, creates a
   * stop instead, because the new parameters need a full start.
   */
  private void createReload(Reload fact) {
    ScheduledResource scheduledResource = resource(fact.resource());
    if (orderingInput.stateOf(scheduledResource).startPending()) {
      actions.findOrCreate(scheduledResource, Task.STOP, 0, fact.node(), true);
      return;
    }
    ActionDraft reload =
        actions.findOrCreate(scheduledResource, Task.RELOAD_AGENT, 0, fact.node(), true);
    reload.required = true;
    reload.addReason(REASON);
    taskDependencies.add(
        TaskDependency.of(reload, scheduledResource, Task.STOP, CANCELLED_BY_STOP));
    taskDependencies.add(
        TaskDependency.of(reload, scheduledResource, Task.DEMOTE, CANCELLED_BY_STOP));
  }
}
