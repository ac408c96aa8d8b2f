package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.DependencyType.Effect;
import dev.drover.model.fact.Interrupted;
import dev.drover.model.fact.Pinned;
import dev.drover.model.fact.RestartDue;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.actions.FormerOrders.Order;
import dev.drover.scheduler.actions.FormerOrders.Side;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the effects of former orders that depend on which steps are due or possible. */
final class FormerOrderEffects {
  private final PlanningInput input;
  private final Steps steps;
  private final Outcomes outcomes;

  /** The primitives that may not run, whose stop no former order may hold up. */
  private final Set<String> mustNotRun;

  FormerOrderEffects(PlanningInput input, Steps steps, Outcomes outcomes, Set<String> mustNotRun) {
    this.input = input;
    this.steps = steps;
    this.outcomes = outcomes;
    this.mustNotRun = mustNotRun;
  }

  /** Returns the facts that prevent tasks. */
  List<Object> findPrevented(Order order) {
    List<Object> facts = new ArrayList<>();
    Side first = order.first();
    Side next = order.next();
    boolean isLeaving = first.task().isStopOrDemote();
    boolean needsFirst = order.has(Effect.NEED_TO_TAKE) || order.has(Effect.NEED_TO_KEEP);
    if (isLeaving && needsFirst && order.has(Effect.MANDATORY) && cannotPerform(first)) {
      prevent(next, step -> true, first, facts);
    }
    if (order.has(isLeaving ? Effect.HELD_STOP_PREVENTS : Effect.BLOCKED_START_PREVENTS)) {
      stepsOf(first)
          .filter(step -> step.status() == Status.BLOCKED && !(isLeaving && hasFailed(step)))
          .forEach(
              blocked ->
                  prevent(
                      next, step -> order.appliesTo(blocked.node(), step.node()), first, facts));
    }
    if (order.has(Effect.DEFERS_FIRST) && !isLeaving && stepsOf(next).anyMatch(Step::isExecuted)) {
      prevent(first, step -> true, next, facts);
    }
    return facts;
  }

  /** Returns the facts that add stops. */
  List<Object> findCaused(Order order) {
    List<Object> facts = new ArrayList<>();
    Side first = order.first();
    Side next = order.next();
    if (order.has(Effect.RESTARTS_NEXT)) {
      restart(next, first, this::isOrdinary, order, facts);
    }
    if (order.has(Effect.ADDS_NEXT_STOP) && next.task().isStopOrDemote()) {
      restart(next, first, Step::isExecuted, order, facts);
    }
    if (order.has(Effect.RESTARTS_FIRST)
        || (order.has(Effect.ADDS_FIRST_STOP) && first.task().isStopOrDemote())) {
      restart(first, next, Step::isExecuted, order, facts);
    }
    if (order.has(Effect.FIRST_NOT_LIVE) && stepsOf(next).anyMatch(this::isOrdinary)) {
      preventMigration(first, next, facts);
    }
    if (order.has(Effect.NEXT_NOT_LIVE) && cannotPerform(first)) {
      preventMigration(next, first, facts);
    }
    return facts;
  }

  private void prevent(Side side, Predicate<Step> applies, Side because, List<Object> facts) {
    Cause cause = Cause.waitsFor(because.resource().id(), because.task().text());
    for (Step step : stepsOf(side).filter(Step::isExecuted).filter(applies).toList()) {
      String id = resourceOf(step).id();
      if (side.task().isStartOrPromote()) {
        facts.add(new RoleBlocked(id, side.role(), cause));
      } else if (side.task() == Task.STOP && !mustNotRun.contains(id)) {
        facts.add(new Pinned(id, Role.STARTED, cause));
      }
    }
  }

  private void restart(
      Side side, Side because, Predicate<Step> counts, Order order, List<Object> facts) {
    List<Step> causes = stepsOf(because).filter(counts).toList();
    side.resource()
        .primitives()
        .filter(each -> outcomes.liveMove(each) == null)
        .filter(
            each ->
                causes.stream()
                    .anyMatch(
                        step -> order.appliesTo(step.node(), input.stateOf(each).currentNode())))
        .forEach(each -> facts.add(new RestartDue(each.id(), side.role(), causeOf(because))));
  }

  private void preventMigration(Side side, Side because, List<Object> facts) {
    side.resource()
        .primitives()
        .filter(each -> side.role() == Role.STARTED && outcomes.liveMove(each) != null)
        .forEach(each -> facts.add(new Interrupted(each.id(), Role.STARTED, causeOf(because))));
  }

  private static Cause causeOf(Side side) {
    return Cause.follows(side.resource().id(), side.task().text());
  }

  /** Whether a resource could not perform its task, even if that is not due. */
  private boolean cannotPerform(Side side) {
    return side.task().isStopOrDemote()
        ? stepsOf(side).anyMatch(Step::isImpossible)
            || side.resource()
                .primitives()
                .anyMatch(each -> outcomes.isLeftAsIs(each) && hasRole(each, side.role()))
        : outcomes.isUnavailable(side.resource().id());
  }

  private boolean hasRole(ScheduledResource primitive, Role role) {
    return role == Role.PROMOTED
        ? input.stateOf(primitive).role() == Role.PROMOTED
        : !input.stateOf(primitive).activeNodes().isEmpty();
  }

  private boolean hasFailed(Step step) {
    return input.stateOf(resourceOf(step)).blocked();
  }

  /** Whether a step is performed, and not as part of a live migration. */
  private boolean isOrdinary(Step step) {
    return step.isExecuted() && outcomes.liveMove(resourceOf(step)) == null;
  }

  private Stream<Step> stepsOf(Side side) {
    TaskName task = side.task();
    return task.isStartOrPromote() || task.isStopOrDemote()
        ? steps.within(side.resource(), task).stream()
        : Stream.empty();
  }

  private static ScheduledResource resourceOf(Step step) {
    return Objects.requireNonNull(step.resource());
  }
}
