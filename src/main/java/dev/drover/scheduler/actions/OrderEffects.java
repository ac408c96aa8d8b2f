package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.Interrupted;
import dev.drover.model.fact.OrderEffect;
import dev.drover.model.fact.OrderEffectKind;
import dev.drover.model.fact.Pinned;
import dev.drover.model.fact.RestartDue;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what follows from each {@link OrderEffect} for the steps that are due or possible. */
final class OrderEffects {
  /** One of the two tasks of an order. */
  private record Side(ScheduledResource resource, TaskName task) {
    Role role() {
      return task == Task.PROMOTE || task == Task.DEMOTE ? Role.PROMOTED : Role.STARTED;
    }
  }

  /** An effect whose resources both exist. */
  private record Order(Side first, Side next, OrderEffectKind kind, boolean sameNode) {
    boolean appliesTo(@Nullable String node, @Nullable String otherNode) {
      return !sameNode || Objects.equals(node, otherNode);
    }
  }

  private static final Set<OrderEffectKind> PREVENTING =
      Set.of(
          OrderEffectKind.IMPOSSIBLE_FIRST_PREVENTS_NEXT,
          OrderEffectKind.BLOCKED_FIRST_PREVENTS_NEXT,
          OrderEffectKind.NEXT_PREVENTS_FIRST);

  private final PlanningInput input;
  private final Steps steps;
  private final Outcomes outcomes;
  private final List<Order> orders;

  /** The primitives that may not run, whose stop no order may hold up. */
  private final Set<String> mustNotRun;

  OrderEffects(PlanningInput input, Steps steps, Outcomes outcomes, RuleSession session) {
    this.input = input;
    this.steps = steps;
    this.outcomes = outcomes;
    orders =
        session.facts(OrderEffect.class).stream().flatMap(each -> resolve(each, input)).toList();
    mustNotRun =
        orders.isEmpty()
            ? Set.of()
            : session.values(StartNotAllowed.class, StartNotAllowed::resource);
  }

  private static Stream<Order> resolve(OrderEffect effect, PlanningInput input) {
    ScheduledResource first = input.find(effect.first());
    ScheduledResource next = input.find(effect.next());
    if (first == null || next == null) {
      return Stream.empty();
    }
    return Stream.of(
        new Order(
            new Side(first, TaskName.of(effect.firstTask())),
            new Side(next, TaskName.of(effect.nextTask())),
            effect.kind(),
            effect.sameNode()));
  }

  /**
   * Returns the facts that follow, in a fixed order. Stops are added only when nothing is left to
   * prevent, because a prevented task causes nothing.
   *
   * @param known the facts that the rules already have
   */
  List<Object> find(Set<Object> known) {
    List<Object> prevented = findAll(true);
    return known.containsAll(prevented) ? findAll(false) : prevented;
  }

  private List<Object> findAll(boolean isPreventing) {
    List<Object> facts = new ArrayList<>();
    orders.stream()
        .filter(order -> PREVENTING.contains(order.kind()) == isPreventing)
        .forEach(order -> addEffects(order, facts));
    facts.sort(Comparator.comparing(Object::toString));
    return facts;
  }

  private void addEffects(Order order, List<Object> facts) {
    Side first = order.first();
    Side next = order.next();
    switch (order.kind()) {
      case IMPOSSIBLE_FIRST_PREVENTS_NEXT -> {
        if (cannotPerform(first)) {
          prevent(next, step -> true, first, facts);
        }
      }
      case BLOCKED_FIRST_PREVENTS_NEXT -> preventAfterBlockedSteps(order, facts);
      case NEXT_PREVENTS_FIRST -> {
        if (stepsOf(next).anyMatch(Step::isExecuted)) {
          prevent(first, step -> true, next, facts);
        }
      }
      case FIRST_RESTARTS_NEXT -> restart(next, first, Step::isExecuted, order, facts);
      case FIRST_RESTARTS_NEXT_UNLESS_LIVE -> restart(next, first, this::isOrdinary, order, facts);
      case NEXT_RESTARTS_FIRST -> restart(first, next, Step::isExecuted, order, facts);
      case NEXT_INTERRUPTS_FIRST -> {
        if (stepsOf(next).anyMatch(this::isOrdinary)) {
          preventMigration(first, next, facts);
        }
      }
      case IMPOSSIBLE_FIRST_INTERRUPTS_NEXT -> {
        if (cannotPerform(first)) {
          preventMigration(next, first, facts);
        }
      }
    }
  }

  private void preventAfterBlockedSteps(Order order, List<Object> facts) {
    Side first = order.first();
    boolean isLeaving = first.task().isStopOrDemote();
    stepsOf(first)
        .filter(step -> step.status() == Status.BLOCKED && !(isLeaving && hasFailed(step)))
        .forEach(blocked ->
            prevent(
                order.next(), step -> order.appliesTo(blocked.node(), step.node()), first, facts));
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
        .filter(each ->
            causes.stream()
                .anyMatch(step -> order.appliesTo(step.node(), input.stateOf(each).currentNode())))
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
