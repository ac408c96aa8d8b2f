package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ConnectionOrder;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.DependencyType.Effect;
import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.InstanceScope;
import dev.drover.model.fact.NodeActions;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.OrderPairDependency;
import dev.drover.model.fact.Precedes;
import dev.drover.model.fact.PromoteAgain;
import dev.drover.model.fact.RemoteActionOrder;
import dev.drover.model.fact.RemoteActionOrder.RemoteActionKind;
import dev.drover.model.fact.RestartsWith;
import dev.drover.model.fact.RoleDue;
import dev.drover.model.fact.RunsWithout;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.StartStopOrder;
import dev.drover.model.fact.TaskOrder;
import dev.drover.model.fact.TaskOrderInSamePlace;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the orders that rules of releases up to 0.3.0 conclude into today's facts.
 *
 * <p>The translation is not exact. {@code THEN_INCLUDES_FIRST} and {@code FIRST_INCLUDES_THEN} add
 * no start of a running resource, and a stop that they add is a restart. {@code
 * REQUIRED_THEN_CANCELS_FIRST} postpones no stop or demotion. {@code UNLESS_FIRST_MIGRATES} also
 * holds during a live migration, which counts as a start on its target for {@code SAME_NODE}.
 *
 * <p>{@code NESTED_REMOTE_PROBE} and {@code REQUIRED_FIRST_MUST_RUN} also prevent the next task
 * after a failed stop. A blocked first task stops a running next resource only if that may not run
 * without the first.
 */
final class FormerOrders {
  /** One of the two tasks of an order. */
  record Side(ScheduledResource resource, TaskName task) {
    Role role() {
      return task == Task.PROMOTE || task == Task.DEMOTE ? Role.PROMOTED : Role.STARTED;
    }
  }

  /** An order with those of its effects that today's relations do not express. */
  record Order(Side first, Side next, Set<Effect> effects) {
    boolean has(Effect effect) {
      return effects.contains(effect);
    }

    boolean appliesTo(@Nullable String node, @Nullable String otherNode) {
      return !has(Effect.ON_SAME_NODE) || Objects.equals(node, otherNode);
    }
  }

  private static final Set<Effect> PREVENTING =
      Set.of(
          Effect.MANDATORY,
          Effect.HELD_STOP_PREVENTS,
          Effect.BLOCKED_START_PREVENTS,
          Effect.NEED_TO_TAKE,
          Effect.NEED_TO_KEEP);

  private final PlanningInput input;
  private final RuleSession session;
  private final Set<Object> facts = new HashSet<>();
  private final List<Order> orders = new ArrayList<>();

  FormerOrders(PlanningInput input, RuleSession session) {
    this.input = input;
    this.session = session;
  }

  /** Returns the facts for all former orders of the session, in a fixed order. */
  List<Object> translate() {
    for (TaskOrder fact : session.facts(TaskOrder.class)) {
      Precedes order =
          Precedes.always(fact.first(), fact.firstTask(), fact.next(), fact.nextTask());
      add(order, fact.dependencyTypes(), null);
    }
    for (TaskOrderInSamePlace fact : session.facts(TaskOrderInSamePlace.class)) {
      Precedes order =
          Precedes.always(fact.first(), fact.firstTask(), fact.next(), fact.nextTask());
      add(order.within(fact.nodeAttribute()), fact.dependencyTypes(), null);
    }
    for (StartStopOrder fact : session.facts(StartStopOrder.class)) {
      String start = Task.START.text();
      String stop = Task.STOP.text();
      add(Precedes.always(fact.first(), start, fact.second(), start), fact.startDependency(), null);
      add(Precedes.always(fact.second(), stop, fact.first(), stop), fact.stopDependency(), null);
    }
    Map<OrderPair, OrderPairDependency> configured =
        session.index(
            OrderPairDependency.class,
            OrderPairDependency::pair,
            fact -> fact,
            OrderPairDependency::combineWith);
    Map<OrderPair, InstanceScope> scopes =
        session.index(
            InstanceScope.class,
            InstanceScope::order,
            scope -> scope,
            (one, other) -> one.sameNode() ? other : one);
    for (OrderPairDependency fact : configured.values()) {
      OrderPair pair = fact.pair();
      if (pair.first() != null
          && pair.firstAction() != null
          && pair.next() != null
          && pair.nextAction() != null) {
        add(
            Precedes.always(pair.first(), pair.firstAction(), pair.next(), pair.nextAction()),
            fact.dependencyTypes(),
            scopes.get(pair));
        if (pair.isDependency() && effectsOf(fact.dependencyTypes()).contains(Effect.NO_NEED)) {
          facts.add(new RunsWithout(pair.next(), pair.first()));
        }
      }
    }
    session.facts(RemoteActionOrder.class).forEach(this::add);
    session
        .facts(PromoteAgain.class)
        .forEach(fact -> facts.add(new RoleDue(fact.resource(), Role.PROMOTED)));
    return sorted(facts.stream());
  }

  /**
   * Returns the facts that follow from the former orders for the steps of a graph. Stops are added
   * only when nothing is left to prevent, because a prevented task causes nothing.
   */
  List<Object> findEffects(Steps steps, Outcomes outcomes, Set<Object> known) {
    if (orders.isEmpty()) {
      return List.of();
    }
    FormerOrderEffects effects =
        new FormerOrderEffects(
            input,
            steps,
            outcomes,
            session.values(StartNotAllowed.class, StartNotAllowed::resource));
    List<Object> prevented =
        sorted(orders.stream().flatMap(order -> effects.findPrevented(order).stream()));
    return known.containsAll(prevented)
        ? sorted(orders.stream().flatMap(order -> effects.findCaused(order).stream()))
        : prevented;
  }

  private static List<Object> sorted(Stream<Object> facts) {
    return facts.sorted(Comparator.comparing(Object::toString)).toList();
  }

  private static Set<Effect> effectsOf(Set<DependencyType> types) {
    Set<Effect> effects = EnumSet.noneOf(Effect.class);
    types.forEach(type -> effects.addAll(type.effects()));
    if (effects.contains(Effect.NO_NEED)) {
      effects.removeAll(PREVENTING);
    }
    return effects;
  }

  /**
   * Translates one order.
   *
   * @param scope null if the order concerns its resources as a whole
   */
  private void add(Precedes order, Set<DependencyType> types, @Nullable InstanceScope scope) {
    ScheduledResource firstResource = input.find(order.first());
    ScheduledResource nextResource = input.find(order.next());
    if (firstResource == null
        || nextResource == null
        || contains(firstResource, nextResource)
        || contains(nextResource, firstResource)) {
      return;
    }
    // A rule could name the end of a task, such as `running`, which an order now implies.
    TaskName firstTask =
        Notification.TASKS.stream()
            .filter(task -> task.end().text().equals(order.firstTask()))
            .findFirst()
            .orElse(TaskName.of(order.firstTask()));
    Side first = new Side(firstResource, firstTask);
    Side next = new Side(nextResource, TaskName.of(order.nextTask()));
    Set<Effect> effects = effectsOf(types);
    boolean isInPlace = !order.nodeAttribute().isEmpty();
    // A mandatory stop after a start waits for a first resource that is unavailable.
    boolean isMandatory =
        first.task().isStartOrPromote() && next.task().isStopOrDemote()
            ? effects.contains(Effect.NEED_TO_TAKE) || effects.contains(Effect.NEED_TO_KEEP)
            : effects.contains(Effect.MANDATORY);
    facts.add(
        new Precedes(
            order.first(),
            first.task().text(),
            order.next(),
            next.task().text(),
            isMandatory,
            !isInPlace && effects.contains(Effect.ON_SAME_NODE)
                ? Colocation.NODE
                : order.nodeAttribute()));
    if (firstResource == nextResource
        || (isInPlace && !order.nodeAttribute().equals(Colocation.NODE))) {
      return;
    }
    if (isInPlace) {
      effects.retainAll(Set.of(Effect.HELD_STOP_PREVENTS, Effect.RESTARTS_NEXT));
      effects.add(Effect.ON_SAME_NODE);
    }
    if (first.task().isStartOrPromote() && next.task().isStartOrPromote()) {
      addRelations(first, next, effects, scope);
    }
    if (scope == null) {
      orders.add(new Order(first, next, effects));
    }
  }

  /** Adds the relations between two roles, and removes a restart that they express. */
  private void addRelations(
      Side first, Side next, Set<Effect> effects, @Nullable InstanceScope scope) {
    String provider = first.resource().id();
    String dependent = next.resource().id();
    if (effects.contains(Effect.NEED_TO_KEEP)) {
      facts.add(DependsOn.toKeep(dependent, next.role(), provider, first.role()));
    } else if (effects.contains(Effect.NEED_TO_TAKE)) {
      facts.add(DependsOn.toTake(dependent, next.role(), provider, first.role()));
    }
    // Between primitives, the steps show more exactly when a restart was due.
    boolean hasCollective = !first.resource().isPrimitive() || !next.resource().isPrimitive();
    if (hasCollective
        && !effects.contains(Effect.ON_SAME_NODE)
        && effects.remove(Effect.RESTARTS_NEXT)) {
      RestartsWith restart = RestartsWith.inRoles(dependent, next.role(), provider, first.role());
      if (scope == null || scope.sameNode()) {
        facts.add(scope == null ? restart : restart.forEachNode());
      }
    }
  }

  private static boolean contains(ScheduledResource collective, ScheduledResource member) {
    ScheduledResource parent = member.parent();
    return parent != null && (parent == collective || contains(collective, parent));
  }

  private void add(RemoteActionOrder order) {
    boolean afterStart = Task.START.matches(order.task());
    if (order.kind() == RemoteActionKind.STOP || order.kind() == RemoteActionKind.DEMOTE) {
      facts.add(
          new ConnectionOrder(order.node(), NodeActions.LEAVING, order.resource(), afterStart));
    } else if (afterStart && order.kind() != RemoteActionKind.STOP_ON_OLD_NODE) {
      facts.add(ConnectionOrder.afterStartOf(order.node(), NodeActions.ARRIVING, order.resource()));
    }
  }
}
