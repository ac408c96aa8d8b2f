package dev.drover.scheduler.actions;

import dev.drover.model.fact.FreesCapacity;
import dev.drover.model.fact.Obstructed;
import dev.drover.model.fact.StartsAfterCapacityFreed;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.ordering.StepGraph;
import dev.drover.scheduler.placement.CapacityAmounts;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Lets the arrivals on a node wait until the stops there have freed its capacity. An arrival is a
 * start, or the beginning of a live migration to the node.
 *
 * <p>Other orders may require an arrival before such a stop. The arrival then goes first if it
 * fits. Otherwise it still waits, which closes a cycle: an optional order in that cycle is left
 * out, a live migration in it becomes a stop and a start, or the start is obstructed.
 */
final class CapacityOrders {
  /**
   * The steps that change what a node's capacity is used for.
   *
   * @param blockedStops the stops that are due but impossible, and so free nothing
   */
  private record Turnover(
      NodeEntry node, List<Step> stops, List<Step> blockedStops, List<Step> arrivals) {}

  /** An arrival that does not fit before a stop, although that stop is ordered after it. */
  private record Conflict(Step arrival, Step stop) {}

  private final PlanningInput input;
  private final Steps steps;
  private final CapacityAmounts amounts;
  private final List<Turnover> turnovers;
  private final Map<String, NodeLoad> loads = new HashMap<>();
  private final List<Conflict> conflicts = new ArrayList<>();

  /** Finds the stops and arrivals among the steps, which must all exist. */
  CapacityOrders(PlanningInput input, Steps steps, RuleSession session) {
    this.input = input;
    this.steps = steps;
    amounts = input.capacities();
    turnovers =
        findTurnovers(
            Set.copyOf(session.facts(FreesCapacity.class)),
            Set.copyOf(session.facts(StartsAfterCapacityFreed.class)));
  }

  private List<Turnover> findTurnovers(
      Set<FreesCapacity> freeing, Set<StartsAfterCapacityFreed> waiting) {
    if (waiting.isEmpty()) {
      return List.of();
    }
    Map<String, Turnover> byNode = new LinkedHashMap<>();
    for (NodeEntry node : input.decisionInput().nodes().entries()) {
      byNode.put(
          node.id(), new Turnover(node, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }
    for (Step step : steps.graph.steps()) {
      ScheduledResource resource = step.resource();
      if (resource == null || !resource.isPrimitive()) {
        continue;
      }
      String node =
          step.task() == Task.MIGRATE_TO ? input.placementOf(resource).node() : step.node();
      Turnover turnover = byNode.get(node);
      if (node == null || turnover == null) {
        continue;
      }
      if (step.task() == Task.STOP && freeing.contains(new FreesCapacity(resource.id(), node))) {
        if (step.isExecuted()) {
          turnover.stops.add(step);
        } else if (step.status() == Status.BLOCKED) {
          turnover.blockedStops.add(step);
        }
      } else if (isArrival(step)
          && waiting.contains(new StartsAfterCapacityFreed(resource.id(), node))) {
        turnover.arrivals.add(step);
      }
    }
    return byNode.values().stream().filter(each -> !each.arrivals.isEmpty()).toList();
  }

  private boolean isArrival(Step step) {
    return step.isExecuted()
        && (step.task() == Task.MIGRATE_TO
            || (step.task() == Task.START
                && steps.of(resourceOf(step), Task.MIGRATE_TO).isEmpty()));
  }

  /** Adds the edges, once all other orders between stops and starts exist. */
  void add() {
    List<Turnover> ordered = new ArrayList<>(turnovers);
    ordered.removeIf(turnover -> turnover.stops.isEmpty());
    if (ordered.isEmpty()) {
      return;
    }
    // Only an arrival that precedes a stop, on whatever node, can be part of a cycle.
    Predicate<Step> precedesStop =
        steps
            .graph
            .resolve()
            .withPredecessors(ordered.stream().flatMap(each -> each.stops.stream()).toList());
    // A cycle through several nodes closes on the last one, so those with spare capacity come last.
    Map<Boolean, List<Turnover>> byRoom =
        ordered.stream()
            .collect(Collectors.partitioningBy(turnover -> fitAtOnce(turnover, precedesStop)));
    for (boolean hasRoom : List.of(false, true)) {
      for (Turnover turnover : byRoom.getOrDefault(hasRoom, List.of())) {
        boolean isAwaited = turnover.arrivals.stream().anyMatch(precedesStop);
        orderAfterAllStops(turnover, isAwaited ? admitEarly(turnover) : List.of());
      }
    }
  }

  private boolean fitAtOnce(Turnover turnover, Predicate<Step> isCounted) {
    List<Step> arrivals = turnover.arrivals.stream().filter(isCounted).toList();
    return arrivals.isEmpty() || fit(turnover, arrivals, List.of(), List.of());
  }

  /**
   * Orders the arrivals that a stop on their node waits for, as far as they fit. Each follows the
   * stops that are possible by then.
   *
   * @return the arrivals that fit
   */
  private List<Step> admitEarly(Turnover turnover) {
    StepGraph.Resolved graph = steps.graph.resolve();
    List<Step> awaited = new ArrayList<>(turnover.arrivals);
    awaited.removeIf(graph.withPredecessors(turnover.stops).negate());
    Map<Step, List<Step>> sequence = findSequence(turnover, graph, awaited);
    if (sequence.size() < awaited.size()) {
      // A live migration without capacity would become a stop, and its service would stay down.
      awaited.sort(Comparator.comparing(arrival -> arrival.task() != Task.MIGRATE_TO));
      sequence = findSequence(turnover, graph, awaited);
    }
    sequence.forEach((arrival, stops) -> steps.graph.order(stops, List.of(arrival), true));
    List<Step> admitted = List.copyOf(sequence.keySet());
    awaited.removeAll(admitted);
    for (Step arrival : awaited) {
      turnover.stops.stream()
          .filter(graph.withSuccessors(List.of(arrival)))
          .findFirst()
          .ifPresent(stop -> conflicts.add(new Conflict(arrival, stop)));
    }
    return admitted;
  }

  /** Returns the arrivals that fit, earlier ones preferred, each with the stops that it follows. */
  private Map<Step, List<Step>> findSequence(
      Turnover turnover, StepGraph.Resolved graph, List<Step> arrivals) {
    List<Step> awaited = new ArrayList<>(arrivals);
    Map<Step, List<Step>> sequence = new LinkedHashMap<>();
    while (!awaited.isEmpty()) {
      List<Step> admitted = List.copyOf(sequence.keySet());
      List<Step> possibleStops =
          turnover.stops.stream().filter(graph.withSuccessors(awaited).negate()).toList();
      Optional<Step> next =
          awaited.stream()
              .filter(arrival -> fit(turnover, List.of(arrival), possibleStops, admitted))
              .findFirst();
      if (next.isEmpty()) {
        break;
      }
      sequence.put(next.get(), possibleStops);
      awaited.remove(next.get());
    }
    return sequence;
  }

  /** Lets the arrivals that were not admitted early wait for all stops on their node. */
  private void orderAfterAllStops(Turnover turnover, List<Step> admitted) {
    List<Step> arrivals = new ArrayList<>(turnover.arrivals);
    arrivals.removeAll(admitted);
    if (arrivals.isEmpty()) {
      return;
    }
    NodeEntry node = turnover.node;
    String key = "load_stopped_" + node.name();
    Step freed =
        steps.addForNode(
            ExecutorKind.PSEUDO, key, TaskName.of(key), node.id(), Status.EXECUTED, Map.of(), null);
    steps.graph.order(turnover.stops, List.of(freed), true);
    Set<Integer> conflicting =
        conflicts.stream().map(each -> each.arrival.id()).collect(Collectors.toSet());
    // Another sequence of the live migrations may fit, so their edges must not rule one out. But
    // that sequence does not count the capacity that an early start takes.
    boolean hasEarlyStart = admitted.stream().anyMatch(arrival -> arrival.task() == Task.START);
    for (Step arrival : arrivals) {
      boolean mayYield =
          !hasEarlyStart && arrival.task() == Task.MIGRATE_TO && conflicting.contains(arrival.id());
      steps.graph.order(freed, arrival, !mayYield);
    }
  }

  /**
   * Returns the starts that need the capacity of a resource that cannot stop before them.
   *
   * @param graph the complete graph, in which no live migration waits for itself
   */
  List<Obstructed> findObstructions(StepGraph.Resolved graph) {
    List<Obstructed> obstructions = new ArrayList<>();
    for (Conflict conflict : conflicts) {
      if (!graph.findInCycles(List.of(conflict.arrival)).isEmpty()) {
        obstructions.add(obstruction(conflict.arrival, conflict.stop));
      }
    }
    for (Turnover turnover : turnovers) {
      if (!turnover.blockedStops.isEmpty()) {
        findArrivalsWithoutRoom(turnover)
            .forEach(
                arrival -> obstructions.add(obstruction(arrival, turnover.blockedStops.get(0))));
      }
    }
    return obstructions;
  }

  /** Returns the arrivals that do not fit after all stops. A restart keeps the capacity it has. */
  private List<Step> findArrivalsWithoutRoom(Turnover turnover) {
    List<Step> admitted = new ArrayList<>();
    List<Step> newcomers = new ArrayList<>();
    for (Step arrival : turnover.arrivals) {
      boolean restarts = input.stateOf(resourceOf(arrival)).isActiveOn(turnover.node.id());
      (restarts ? admitted : newcomers).add(arrival);
    }
    List<Step> rejected = new ArrayList<>();
    for (Step arrival : newcomers) {
      (fit(turnover, List.of(arrival), turnover.stops, admitted) ? admitted : rejected)
          .add(arrival);
    }
    return rejected;
  }

  private boolean fit(
      Turnover turnover, List<Step> arrivals, List<Step> pastStops, List<Step> pastArrivals) {
    NodeEntry node = turnover.node;
    return loads
        .computeIfAbsent(node.id(), id -> new NodeLoad(input, amounts, node))
        .fits(resourcesOf(arrivals), resourcesOf(pastStops), resourcesOf(pastArrivals));
  }

  private static Obstructed obstruction(Step arrival, Step stop) {
    return new Obstructed(
        resourceOf(arrival).id(), Task.START.text(), resourceOf(stop).id(), Task.STOP.text());
  }

  private static List<ScheduledResource> resourcesOf(List<Step> steps) {
    return steps.stream().map(CapacityOrders::resourceOf).toList();
  }

  private static ScheduledResource resourceOf(Step step) {
    return Objects.requireNonNull(step.resource());
  }
}
