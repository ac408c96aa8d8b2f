package dev.drover.scheduler.actions;

import dev.drover.model.fact.MigratesWithinCapacity;
import dev.drover.model.fact.Obstructed;
import dev.drover.model.fact.RunningMigration;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.placement.CapacityAmounts;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Orders live migrations so that no node is ever over its capacity.
 *
 * <p>A migrating resource uses both nodes until its stop on the source. Migrations are admitted one
 * by one, each as soon as the stops so far free enough on its target, and wait for these stops. If
 * none of the rest fits, each waits for all stops on its target. That closes a cycle, for which the
 * planner replaces one migration by a stop and a start.
 */
final class MigrationCapacityEdges {
  /** A migration that has not begun, with the stops on its source. */
  private record Move(ScheduledResource primitive, Step departure, List<Step> stops) {}

  private final PlanningInput input;
  private final Steps steps;
  private final RuleSession session;
  private final Map<String, CapacityAccount> accounts = new HashMap<>();
  private final Map<String, Map<String, Integer>> requirements = new HashMap<>();
  private final List<Move> waiting = new ArrayList<>();

  /** For each node, a resource that is migrating to it although it is placed elsewhere. */
  private final Map<String, String> passingResources = new HashMap<>();

  private final List<Obstructed> obstructions = new ArrayList<>();

  MigrationCapacityEdges(PlanningInput input, Steps steps, RuleSession session) {
    this.input = input;
    this.steps = steps;
    this.session = session;
  }

  /**
   * Adds the edges.
   *
   * @return the starts whose capacity a running migration is about to use
   */
  List<Obstructed> add(List<ScheduledResource> primitives) {
    Set<String> migrating =
        session.values(MigratesWithinCapacity.class, MigratesWithinCapacity::resource);
    if (migrating.isEmpty()) {
      return List.of();
    }
    readAmounts(primitives);
    Map<String, String> runningTargets =
        session.index(RunningMigration.class, RunningMigration::resource, RunningMigration::target);
    for (ScheduledResource primitive : primitives) {
      String target = runningTargets.get(primitive.id());
      if (target != null && migrating.contains(primitive.id())) {
        addRunningMigration(primitive, target);
      }
      boolean hasBegun = target != null && isPlacedOn(primitive, target);
      addPresentUse(primitive, migrating.contains(primitive.id()) && !hasBegun);
    }
    Set<Step> stopsOfMoves = new HashSet<>();
    waiting.forEach(move -> stopsOfMoves.addAll(move.stops()));
    orderMigrations();
    // Other cycles cannot be broken by giving up a migration, so only these edges are mandatory.
    for (ScheduledResource primitive : primitives) {
      if (steps.of(primitive, Task.MIGRATE_FROM).isEmpty()) {
        for (Step start : steps.executed(primitive, Task.START)) {
          List<Step> stops = admit(primitive).stream().filter(stopsOfMoves::contains).toList();
          steps.graph.order(stops, List.of(start), true);
        }
      }
    }
    return obstructions;
  }

  /** Returns whether some migrations fit in no order. */
  boolean isDeadlocked() {
    return !waiting.isEmpty();
  }

  private void readAmounts(List<ScheduledResource> primitives) {
    DecisionInput facts = input.decisionInput();
    CapacityAmounts amounts = input.capacities();
    facts
        .nodes()
        .entries()
        .forEach(node -> accounts.put(node.id(), new CapacityAccount(amounts.ofNode(node))));
    for (ScheduledResource primitive : primitives) {
      PrimitiveDefinition definition = facts.resources().primitiveOf(primitive);
      if (definition != null) {
        requirements.put(
            primitive.id(), amounts.requiredBy(primitive.id(), definition.utilization()));
      }
    }
  }

  private void addRunningMigration(ScheduledResource primitive, String target) {
    if (accounts.containsKey(target) && !input.stateOf(primitive).isActiveOn(target)) {
      accountOf(target).use(requiredBy(primitive));
      if (!isPlacedOn(primitive, target)) {
        passingResources.putIfAbsent(target, primitive.id());
      }
    }
  }

  /** Deducts what a primitive uses now, and notes the stops with which it leaves a node. */
  private void addPresentUse(ScheduledResource primitive, boolean waitsForCapacity) {
    List<Step> departures = waitsForCapacity ? steps.of(primitive, Task.MIGRATE_TO) : List.of();
    for (String node : input.stateOf(primitive).activeNodes()) {
      accountOf(node).use(requiredBy(primitive));
      List<Step> stops =
          isPlacedOn(primitive, node) ? List.of() : steps.executedOn(primitive, node, Task.STOP);
      if (!departures.isEmpty() && node.equals(departures.get(0).node())) {
        waiting.add(new Move(primitive, departures.get(0), stops));
      } else {
        addStops(primitive, stops);
      }
    }
  }

  private void orderMigrations() {
    int before;
    do {
      before = waiting.size();
      for (Move move : List.copyOf(waiting)) {
        if (fits(move.primitive())) {
          waiting.remove(move);
          steps.graph.order(admit(move.primitive()), List.of(move.departure()), true);
          addStops(move.primitive(), move.stops());
        }
      }
    } while (waiting.size() < before);
    waiting.forEach(move -> addStops(move.primitive(), move.stops()));
    for (Move move : waiting) {
      steps.graph.order(admit(move.primitive()), List.of(move.departure()), true);
    }
  }

  private void addStops(ScheduledResource primitive, List<Step> stops) {
    for (Step stop : stops) {
      accountOf(Objects.requireNonNull(stop.node())).addStop(stop, requiredBy(primitive));
    }
  }

  private boolean fits(ScheduledResource primitive) {
    return accountOf(targetOf(primitive)).canAdmit(requiredToArrive(primitive));
  }

  /** Deducts what a primitive uses on its new node, and returns the stops that it waits for. */
  private List<Step> admit(ScheduledResource primitive) {
    String passing = passingResources.get(targetOf(primitive));
    if (passing != null && !fits(primitive)) {
      obstructions.add(
          new Obstructed(primitive.id(), Task.START.text(), passing, Task.MIGRATE_TO.text()));
    }
    return accountOf(targetOf(primitive)).admit(requiredToArrive(primitive));
  }

  /** A primitive that is active on its new node keeps what it has there. */
  private Map<String, Integer> requiredToArrive(ScheduledResource primitive) {
    boolean isThere = input.stateOf(primitive).isActiveOn(targetOf(primitive));
    return isThere ? Map.of() : requiredBy(primitive);
  }

  private Map<String, Integer> requiredBy(ScheduledResource primitive) {
    return requirements.getOrDefault(primitive.id(), Map.of());
  }

  private boolean isPlacedOn(ScheduledResource primitive, String node) {
    return node.equals(input.placementOf(primitive).node());
  }

  private String targetOf(ScheduledResource primitive) {
    return Objects.requireNonNull(input.placementOf(primitive).node());
  }

  private CapacityAccount accountOf(String node) {
    return Objects.requireNonNull(accounts.get(node));
  }
}
