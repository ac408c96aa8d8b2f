package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.CancelRecordedOperation;
import dev.drover.model.fact.CancelRecurring;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RedoOperation;
import dev.drover.model.fact.Reload;
import dev.drover.model.fact.RescheduleRecurring;
import dev.drover.model.fact.RestartRecurring;
import dev.drover.model.fact.RunRecurring;
import dev.drover.model.fact.RunRecurringForStopped;
import dev.drover.model.fact.RunningOperation;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Starts and cancels the recurring operations of primitives, and reloads primitives. */
final class RecurringSteps {
  private static final Comparator<Operation> BY_NAME_AND_INTERVAL =
      Comparator.comparing(Operation::name).thenComparingLong(Operation::intervalMs);

  /** A recurring operation of a primitive on a node. */
  private record Recurrence(String node, String name, long intervalMs) {
    static Recurrence of(String node, Operation operation) {
      return new Recurrence(node, operation.name(), operation.intervalMs());
    }

    static Recurrence of(RecordedResult result) {
      return new Recurrence(result.node(), result.operation(), result.intervalMs());
    }
  }

  private final PlanningInput input;
  private final Outcomes outcomes;
  private final Steps steps;
  private final Map<String, List<RunningOperation>> running;
  private final Map<String, List<RunRecurring>> wanted;
  private final Map<String, List<RunRecurringForStopped>> wantedWhereStopped;
  private final Map<String, List<CancelRecurring>> unwanted;
  private final Map<String, List<CancelRecordedOperation>> obsolete;
  private final Map<String, List<RedoOperation>> redone;
  private final Map<String, List<RescheduleRecurring>> rescheduled;
  private final Map<String, List<Reload>> reloads;
  private final Set<RestartRecurring> restarts;

  RecurringSteps(PlanningInput input, Outcomes outcomes, Steps steps, RuleSession session) {
    this.input = input;
    this.outcomes = outcomes;
    this.steps = steps;
    running = Steps.group(session, RunningOperation.class, RunningOperation::resource);
    wanted = Steps.group(session, RunRecurring.class, RunRecurring::resource);
    wantedWhereStopped =
        Steps.group(session, RunRecurringForStopped.class, RunRecurringForStopped::resource);
    unwanted = Steps.group(session, CancelRecurring.class, CancelRecurring::resource);
    obsolete =
        Steps.group(session, CancelRecordedOperation.class, CancelRecordedOperation::resource);
    redone = Steps.group(session, RedoOperation.class, RedoOperation::resource);
    rescheduled = Steps.group(session, RescheduleRecurring.class, RescheduleRecurring::resource);
    reloads = Steps.group(session, Reload.class, Reload::resource);
    restarts = Set.copyOf(session.facts(RestartRecurring.class));
  }

  /** Adds the steps of a primitive whose probes and changes of role exist. */
  void add(ScheduledResource primitive) {
    addCancellations(primitive);
    addReloads(primitive);
    Role role = input.placementOf(primitive).role();
    if (!isBlocked(primitive, Task.START) && !staysPromoted(primitive)) {
      boolean isPromoted = role == Role.PROMOTED && !isBlocked(primitive, Task.PROMOTE);
      Map<String, String> expected = Map.of();
      if (role == Role.PROMOTED) {
        expected = isPromoted ? ProbeSteps.EXPECT_PROMOTED : ProbeSteps.EXPECT_UNPROMOTED;
      }
      for (RunRecurring fact :
          sorted(wanted, primitive, RunRecurring::operation, RunRecurring::node)) {
        if (isPromoted == (fact.operation().role("role") == Role.PROMOTED)) {
          addIfDue(primitive, Recurrence.of(fact.node(), fact.operation()), expected);
        }
      }
    }
    for (RunRecurringForStopped fact :
        sorted(
            wantedWhereStopped,
            primitive,
            RunRecurringForStopped::operation,
            RunRecurringForStopped::node)) {
      boolean staysActive =
          input.stateOf(primitive).isActiveOn(fact.node())
              && steps.executedOn(primitive, fact.node(), Task.STOP).isEmpty();
      if (!outcomes.isUnclean(fact.node()) && !staysActive) {
        addIfDue(
            primitive, Recurrence.of(fact.node(), fact.operation()), ProbeSteps.EXPECT_STOPPED);
      }
    }
  }

  private boolean isRunning(ScheduledResource primitive, Recurrence recurrence) {
    return running.getOrDefault(primitive.id(), List.of()).stream()
        .anyMatch(fact -> Recurrence.of(fact.result()).equals(recurrence));
  }

  private boolean isBlocked(ScheduledResource primitive, Task task) {
    return steps.of(primitive, task).stream().anyMatch(Step::isImpossible);
  }

  /** Whether a demotion on the primitive's own node is due but impossible. */
  private boolean staysPromoted(ScheduledResource primitive) {
    String node = input.placementOf(primitive).node();
    return input.placementOf(primitive).role() != Role.PROMOTED
        && steps.of(primitive, Task.DEMOTE).stream()
            .anyMatch(step -> step.isImpossible() && Objects.equals(node, step.node()));
  }

  private <F> List<F> sorted(
      Map<String, List<F>> facts,
      ScheduledResource primitive,
      Function<F, Operation> operation,
      Function<F, String> node) {
    List<F> found = facts.getOrDefault(primitive.id(), List.of());
    if (found.size() > 1) {
      found.sort(Comparator.comparing(operation, BY_NAME_AND_INTERVAL).thenComparing(node));
    }
    return found;
  }

  /** Starts an operation that does not run, has changed, or is ended by another task. */
  private void addIfDue(
      ScheduledResource primitive, Recurrence recurrence, Map<String, String> expected) {
    String node = recurrence.node;
    List<Step> changes =
        steps.executedOn(primitive, node, Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);
    boolean hasChanged =
        redone
            .getOrDefault(primitive.id(), List.of())
            .contains(new RedoOperation(primitive.id(), recurrence.name, recurrence.intervalMs));
    boolean isDue =
        !changes.isEmpty()
            || hasChanged
            || !isRunning(primitive, recurrence)
            || restarts.contains(new RestartRecurring(primitive.id(), node))
            || rescheduled.getOrDefault(primitive.id(), List.of()).stream()
                .anyMatch(fact -> Recurrence.of(fact.result()).equals(recurrence));
    if (isDue && outcomes.isReachable(node) && (!changes.isEmpty() || !outcomes.isUnclean(node))) {
      Step step =
          addStep(
              primitive,
              recurrence,
              false,
              ActionParameters.merge(expected, outcomes.lockOn(primitive, node)),
              hasChanged ? ActionReasons.CHANGED_DEFINITION : null);
      // The idle steps stand for operations of earlier transitions that are still running.
      for (TaskName task : Notification.TASKS) {
        for (Step change : steps.of(primitive, task)) {
          if (node.equals(change.node()) && (change.isExecuted() || task != Task.STOP)) {
            steps.graph.order(change, step, true);
          }
        }
      }
      steps.graph.order(
          steps.executedOn(primitive, node, Task.RELOAD_AGENT, Task.MONITOR), List.of(step), true);
    }
  }

  private void addCancellations(ScheduledResource primitive) {
    Set<Recurrence> cancelled = new HashSet<>();
    List<CancelRecordedOperation> recorded =
        new ArrayList<>(obsolete.getOrDefault(primitive.id(), List.of()));
    recorded.sort(
        Comparator.comparing((CancelRecordedOperation fact) -> fact.result().number())
            .thenComparing(CancelRecordedOperation::reason));
    for (CancelRecordedOperation fact : recorded) {
      if (cancelled.add(Recurrence.of(fact.result()))) {
        addCancellation(primitive, Recurrence.of(fact.result()));
      }
    }
    boolean keepsRole =
        steps.executed(primitive, Task.DEMOTE).isEmpty()
            && (isBlocked(primitive, Task.START)
                || isBlocked(primitive, Task.PROMOTE)
                || staysPromoted(primitive));
    for (CancelRecurring fact :
        sorted(unwanted, primitive, CancelRecurring::operation, CancelRecurring::node)) {
      Recurrence recurrence = Recurrence.of(fact.node(), fact.operation());
      boolean restarts = steps.executedOn(primitive, fact.node(), Task.STOP, Task.START).size() > 1;
      if (!keepsRole
          && !restarts
          && isRunning(primitive, recurrence)
          && cancelled.add(recurrence)) {
        addCancellation(primitive, recurrence);
      }
    }
  }

  /** Cancels an operation before the change of role that would make it fail. */
  private void addCancellation(ScheduledResource primitive, Recurrence recurrence) {
    if (outcomes.acceptsBookkeeping(recurrence.node)) {
      Step cancel =
          addStep(primitive, recurrence, true, Map.of("operation", recurrence.name), null);
      steps.graph.order(
          List.of(cancel),
          steps.executedOn(
              primitive,
              recurrence.node,
              Task.DEMOTE,
              Task.STOP,
              Task.START,
              Task.PROMOTE,
              Task.MIGRATE_FROM),
          true);
    }
  }

  /** Reloads a primitive that keeps running. One that is still starting is reloaded later. */
  private void addReloads(ScheduledResource primitive) {
    String node = input.placementOf(primitive).node();
    if (node != null
        && reloads
            .getOrDefault(primitive.id(), List.of())
            .contains(new Reload(primitive.id(), node))
        && !outcomes.isLeftAsIs(primitive)
        && steps.executed(primitive, Task.START, Task.STOP).isEmpty()) {
      Step reload =
          steps.addExecuted(
              primitive, Task.RELOAD_AGENT, node, Map.of(), ActionReasons.CHANGED_DEFINITION);
      // A change of role would record the new parameters as if they were in use.
      steps.graph.order(
          List.of(reload), steps.executed(primitive, Task.PROMOTE, Task.DEMOTE), true);
    }
  }

  /** Adds a recurring operation or its cancellation, which have the same key. */
  private Step addStep(
      ScheduledResource primitive,
      Recurrence recurrence,
      boolean cancels,
      Map<String, String> parameters,
      @Nullable String reason) {
    TaskName operation = TaskName.of(recurrence.name);
    return steps.graph.add(
        ExecutorKind.RESOURCE,
        Steps.key(primitive, operation, recurrence.intervalMs),
        primitive,
        cancels ? Task.CANCEL : operation,
        recurrence.intervalMs,
        recurrence.node,
        Status.EXECUTED,
        null,
        parameters,
        reason);
  }
}
