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
import dev.drover.model.fact.StartStopOrder;
import dev.drover.model.fact.TaskOrder;
import dev.drover.model.fact.TaskOrderInSamePlace;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates the orders that rules of releases up to 0.3.0 conclude into today's facts. */
final class FormerOrders {
  private final PlanningInput input;
  private final Set<Object> facts = new HashSet<>();

  private FormerOrders(PlanningInput input) {
    this.input = input;
  }

  /** Returns the facts for all former orders of a session, in a fixed order. */
  static List<Object> translate(RuleSession session, PlanningInput input) {
    FormerOrders orders = new FormerOrders(input);
    for (TaskOrder fact : session.facts(TaskOrder.class)) {
      orders.add(
          Precedes.always(fact.first(), fact.firstTask(), fact.next(), fact.nextTask()),
          fact.dependencyTypes(),
          true);
    }
    for (TaskOrderInSamePlace fact : session.facts(TaskOrderInSamePlace.class)) {
      orders.add(
          Precedes.always(fact.first(), fact.firstTask(), fact.next(), fact.nextTask())
              .within(fact.nodeAttribute()),
          fact.dependencyTypes(),
          false);
    }
    for (StartStopOrder fact : session.facts(StartStopOrder.class)) {
      String start = Task.START.text();
      String stop = Task.STOP.text();
      orders.add(
          Precedes.always(fact.first(), start, fact.second(), start), fact.startDependency(), true);
      orders.add(
          Precedes.always(fact.second(), stop, fact.first(), stop), fact.stopDependency(), true);
    }
    Map<OrderPair, OrderPairDependency> configured =
        session.index(
            OrderPairDependency.class,
            OrderPairDependency::pair,
            fact -> fact,
            OrderPairDependency::combineWith);
    Set<OrderPair> byInstance = session.values(InstanceScope.class, InstanceScope::order);
    for (OrderPairDependency fact : configured.values()) {
      OrderPair pair = fact.pair();
      if (pair.first() != null
          && pair.firstAction() != null
          && pair.next() != null
          && pair.nextAction() != null) {

        orders.add(
            Precedes.always(pair.first(), pair.firstAction(), pair.next(), pair.nextAction()),
            fact.dependencyTypes(),
            !byInstance.contains(pair));
      }
    }
    session.facts(RemoteActionOrder.class).forEach(orders::add);
    session
        .facts(PromoteAgain.class)
        .forEach(fact -> orders.facts.add(new RoleDue(fact.resource(), Role.PROMOTED)));
    return orders.facts.stream().sorted(Comparator.comparing(Object::toString)).toList();
  }

  private void add(Precedes order, Set<DependencyType> types, boolean mayRestart) {
    ScheduledResource first = input.find(order.first());
    ScheduledResource next = input.find(order.next());
    Set<Effect> effects = types.stream().map(DependencyType::effect).collect(Collectors.toSet());
    if (first == null
        || next == null
        || contains(first, next)
        || contains(next, first)
        || effects.equals(Set.of(Effect.NONE))) {
      return;
    }
    // A rule could name the end of a task, such as `running`, which an order now implies.
    TaskName firstTask =
        Notification.TASKS.stream()
            .filter(task -> task.end().text().equals(order.firstTask()))
            .findFirst()
            .orElse(TaskName.of(order.firstTask()));
    TaskName nextTask = TaskName.of(order.nextTask());
    boolean isMandatory =
        effects.stream().anyMatch(effect -> effect.compareTo(Effect.MANDATORY_ORDER) >= 0);
    boolean isOnSameNode =
        order.nodeAttribute().isEmpty() && effects.contains(Effect.ORDER_ON_SAME_NODE);
    facts.add(
        new Precedes(
            first.id(),
            firstTask.text(),
            next.id(),
            nextTask.text(),
            isMandatory,
            isOnSameNode ? Colocation.NODE : order.nodeAttribute()));
    if (first == next
        || !firstTask.isStartOrPromote()
        || !nextTask.isStartOrPromote()
        || !order.nodeAttribute().isEmpty()) {
      return;
    }
    Role provided = firstTask == Task.PROMOTE ? Role.PROMOTED : Role.STARTED;
    Role role = nextTask == Task.PROMOTE ? Role.PROMOTED : Role.STARTED;
    if (effects.contains(Effect.NO_NEED)) {
      facts.add(new RunsWithout(next.id(), first.id()));
    } else if (effects.contains(Effect.NEED_TO_KEEP)) {
      facts.add(DependsOn.toKeep(next.id(), role, first.id(), provided));
    } else if (effects.contains(Effect.NEED_TO_TAKE)) {
      facts.add(DependsOn.toTake(next.id(), role, first.id(), provided));
    }
    if (mayRestart && effects.contains(Effect.RESTART)) {
      facts.add(RestartsWith.inRoles(next.id(), role, first.id(), provided));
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
