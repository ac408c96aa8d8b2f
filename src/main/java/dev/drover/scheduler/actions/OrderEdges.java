package dev.drover.scheduler.actions;

import dev.drover.model.fact.Obstructed;
import dev.drover.model.fact.OwnTaskOrder;
import dev.drover.model.fact.Precedes;
import dev.drover.model.fact.PromotesDuringStarts;
import dev.drover.model.fact.UsesHostAttributes;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.ColocationDomains;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the orders between resources into edges between their steps. */
final class OrderEdges {
  private static final Comparator<Precedes> IN_FIXED_ORDER =
      Comparator.comparing(Precedes::first)
          .thenComparing(Precedes::next)
          .thenComparing(Precedes::firstTask)
          .thenComparing(Precedes::nextTask)
          .thenComparing(Precedes::nodeAttribute)
          .thenComparing(Precedes::mandatory);

  private final PlanningInput input;
  private final Steps steps;
  private final RuleSession session;
  private final ColocationDomains currentDomains;
  private final ColocationDomains nextDomains;
  private final Set<Obstructed> obstructions = new LinkedHashSet<>();

  OrderEdges(PlanningInput input, Steps steps, RuleSession session) {
    this.input = input;
    this.steps = steps;
    this.session = session;
    Set<String> byHost = session.values(UsesHostAttributes.class, UsesHostAttributes::resource);
    currentDomains =
        new ColocationDomains(
            input.decisionInput(), byHost, each -> input.stateOf(each).currentNode());
    nextDomains =
        new ColocationDomains(
            input.decisionInput(), byHost, each -> input.placementOf(each).node());
  }

  /**
   * Adds all edges.
   *
   * @return the starts and promotions that would have to follow an impossible stop or demotion
   */
  Set<Obstructed> add(List<ScheduledResource> resources) {
    List<OwnTaskOrder> ownOrders = new ArrayList<>(session.facts(OwnTaskOrder.class));
    ownOrders.sort(
        Comparator.comparing(OwnTaskOrder::firstTask).thenComparing(OwnTaskOrder::nextTask));
    Set<String> promotingDuringStarts =
        session.values(PromotesDuringStarts.class, PromotesDuringStarts::resource);
    for (OwnTaskOrder order : ownOrders) {
      TaskName firstTask = TaskName.of(order.firstTask());
      TaskName nextTask = TaskName.of(order.nextTask());
      for (ScheduledResource resource : resources) {
        ScheduledResource clone = resource.isClone() ? resource : resource.enclosingClone();
        boolean overlaps =
            firstTask == Task.START
                && nextTask == Task.PROMOTE
                && clone != null
                && promotingDuringStarts.contains(clone.id());
        List<Step> firsts =
            overlaps ? findAwaitedStarts(resource) : steps.endOf(resource, firstTask);
        steps.graph.order(firsts, steps.of(resource, nextTask), true);
        // An instance may start although another cannot stop, but none is promoted in its place.
        if (resource.isPrimitive()
            ? firstTask == Task.STOP && nextTask == Task.START
            : firstTask == Task.DEMOTE && nextTask == Task.PROMOTE) {
          findObstructions(steps.within(resource, firstTask), steps.within(resource, nextTask));
        }
      }
    }
    List<Precedes> orders = new ArrayList<>(session.facts(Precedes.class));
    orders.sort(IN_FIXED_ORDER);
    for (Precedes order : orders) {
      ScheduledResource first = input.find(order.first());
      ScheduledResource next = input.find(order.next());
      if (first != null && next != null) {
        add(first, TaskName.of(order.firstTask()), next, TaskName.of(order.nextTask()), order);
      }
    }
    return obstructions;
  }

  /** Returns what a promotion follows in a clone that does not wait for all its starts. */
  private List<Step> findAwaitedStarts(ScheduledResource resource) {
    if (resource.isClone()) {
      // Probes and orders precede the beginning of the starts, and so still the promotion.
      return steps.of(resource, Task.START);
    }
    // An idle promotion would pass its wait on to all that follows the clone's promotion.
    boolean isIdle =
        steps.within(resource, Task.PROMOTE).stream()
            .allMatch(step -> step.status() == Step.Status.IDLE);
    return isIdle ? List.of() : steps.endOf(resource, Task.START);
  }

  private void add(
      ScheduledResource first,
      TaskName firstTask,
      ScheduledResource next,
      TaskName nextTask,
      Precedes order) {
    if (!order.nodeAttribute().isEmpty()) {
      addInSamePlace(steps.within(first, firstTask), withMigrations(next, nextTask), order);
      return;
    }
    List<Step> ends =
        firstTask == Task.MONITOR ? steps.within(first, firstTask) : steps.endOf(first, firstTask);
    steps.graph.order(ends, withoutRemains(next, nextTask), order.mandatory());
    if (firstTask.isStopOrDemote()) {
      if (order.mandatory() && nextTask.isStartOrPromote()) {
        findObstructions(steps.within(first, firstTask), steps.within(next, nextTask));
      }
      // A probe may show that the first resource has yet to stop.
      List<Step> probes = steps.within(first, Task.MONITOR);
      if (!probes.isEmpty()) {
        steps.graph.order(
            probes, steps.within(next, nextTask).stream().filter(Step::isExecuted).toList(), false);
      }
    }
    List<Step> migrations =
        nextTask == Task.START || nextTask == Task.STOP
            ? steps.within(next, Task.MIGRATE_TO)
            : List.of();
    if (!migrations.isEmpty()) {
      steps.graph.order(
          firstTask == nextTask ? beforeMigration(first, firstTask) : ends,
          migrations,
          order.mandatory());
    }
  }

  /** Omits the stops that clear up after one live migration before the next one begins. */
  private List<Step> withoutRemains(ScheduledResource resource, TaskName task) {
    List<Step> departures = task == Task.STOP ? steps.of(resource, Task.MIGRATE_TO) : List.of();
    return departures.isEmpty()
        ? steps.of(resource, task)
        : steps.executedOn(resource, Objects.requireNonNull(departures.get(0).node()), task);
  }

  /**
   * Returns what a live migration waits for. Resources that migrate together arrive in the order of
   * their starts, and only then stop on their old nodes.
   */
  private List<Step> beforeMigration(ScheduledResource first, TaskName task) {
    if (steps.within(first, Task.MIGRATE_FROM).isEmpty()) {
      return steps.endOf(first, task);
    }
    return first
        .primitives()
        .flatMap(primitive -> {
          List<Step> arrival = steps.of(primitive, Task.MIGRATE_FROM);
          if (arrival.isEmpty()) {
            return steps.of(primitive, task).stream();
          }
          return task == Task.START ? arrival.stream() : Stream.empty();
        })
        .toList();
  }

  private List<Step> withMigrations(ScheduledResource resource, TaskName task) {
    List<Step> all = new ArrayList<>(steps.within(resource, task));
    if (task == Task.START) {
      all.addAll(steps.within(resource, Task.MIGRATE_TO));
    }
    return all;
  }

  /** Orders steps whose nodes have the same value of an attribute. */
  private void addInSamePlace(List<Step> firsts, List<Step> nexts, Precedes order) {
    Map<String, List<Step>> nextsByDomain = new HashMap<>();
    for (Step next : nexts) {
      ScheduledResource resource = Objects.requireNonNull(next.resource());
      String node =
          next.task() == Task.MIGRATE_TO ? input.placementOf(resource).node() : next.node();
      if (next.isExecuted() && node != null && !input.isAccessToContainer(resource)) {
        nextsByDomain
            .computeIfAbsent(
                nextDomains.domainOf(order.nodeAttribute(), node, resource),
                domain -> new ArrayList<>())
            .add(next);
      }
    }
    if (nextsByDomain.isEmpty()) {
      return;
    }
    for (Step first : firsts) {
      ScheduledResource resource = Objects.requireNonNull(first.resource());
      if (first.node() != null && !input.isAccessToContainer(resource)) {
        List<Step> later =
            nextsByDomain.getOrDefault(
                currentDomains.domainOf(order.nodeAttribute(), first.node(), resource), List.of());
        steps.graph.order(List.of(first), later, order.mandatory());
        if (order.mandatory()) {
          findObstructions(List.of(first), later);
        }
      }
    }
  }

  private void findObstructions(List<Step> firsts, List<Step> nexts) {
    for (Step first : firsts) {
      if (!first.isImpossible()) {
        continue;
      }
      for (Step next : nexts) {
        if (next.isExecuted() && next.task().isStartOrPromote()) {
          obstructions.add(
              new Obstructed(
                  Objects.requireNonNull(next.resource()).id(),
                  next.task().text(),
                  Objects.requireNonNull(first.resource()).id(),
                  first.task().text()));
        }
      }
    }
  }
}
