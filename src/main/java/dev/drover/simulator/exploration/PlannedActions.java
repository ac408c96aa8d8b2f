package dev.drover.simulator.exploration;

import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fencings and the changes of roles in some steps, and which of them wait for which. The orders
 * are those of the transitions, so one that holds only by the timing of the simulation is not among
 * them.
 *
 * @param performed the actions that have begun
 * @param transitions for each transition, the actions that wait for each of its actions
 */
record PlannedActions(Set<Name> performed, List<Map<Name, Set<Name>>> transitions) {
  /**
   * Identifies an action in any transition.
   *
   * @param primitive null for a fencing
   */
  record Name(String task, @Nullable String primitive, String node) {
    @Override
    public String toString() {
      return primitive == null ? task + " " + node : task + " " + primitive + " on " + node;
    }
  }

  /** An action that waits for another one. */
  record Order(Name first, Name next) {}

  static PlannedActions of(List<StepReport> steps) {
    Set<String> devices =
        FencingTargetOptions.allOf(steps.get(0).configuration()).stream()
            .map(FencingTargetOptions::id)
            .collect(Collectors.toSet());
    Set<Name> performed = new LinkedHashSet<>();
    List<Map<Name, Set<Name>>> transitions = new ArrayList<>();
    for (StepReport step : steps) {
      for (DecisionRound round : step.rounds()) {
        round
            .performedActions()
            .forEach(each -> nameOf(each.action(), devices).ifPresent(performed::add));
        if (!round.performedActions().isEmpty()) {
          transitions.add(findWaiting(round.decision().transition(), devices));
        }
      }
    }
    return new PlannedActions(performed, transitions);
  }

  private static Optional<Name> nameOf(Action action, Set<String> devices) {
    String node = action.node();
    if (node != null && Fencing.isFencing(action)) {
      return Optional.of(new Name("fence", null, node));
    }
    if (node == null || action.kind() != Action.ExecutorKind.RESOURCE) {
      return Optional.empty();
    }
    TaskName task = action.task();
    String primitive = InstanceName.primitiveOf(Objects.requireNonNull(action.resource()));
    boolean changesRole = task.isStartOrPromote() || task.isStopOrDemote() || task.isMigration();
    return changesRole && !devices.contains(primitive)
        ? Optional.of(new Name(task.text(), primitive, node))
        : Optional.empty();
  }

  private static Map<Name, Set<Name>> findWaiting(TransitionGraph graph, Set<String> devices) {
    Map<Integer, Name> names = new LinkedHashMap<>();
    graph
        .executedActions()
        .forEach(action -> nameOf(action, devices).ifPresent(name -> names.put(action.id(), name)));
    Map<Integer, List<Integer>> successors = new HashMap<>();
    for (ActionDependency edge : graph.dependencies()) {
      if (edge.isInGraph()) {
        successors.computeIfAbsent(edge.before(), first -> new ArrayList<>()).add(edge.after());
      }
    }
    Map<Name, Set<Name>> waiting = new LinkedHashMap<>();
    names.forEach((id, name) -> {
      Set<Name> later = waiting.computeIfAbsent(name, first -> new LinkedHashSet<>());
      findReachable(id, successors).stream()
          .map(names::get)
          .filter(other -> other != null && !other.equals(name))
          .forEach(later::add);
    });
    return waiting;
  }

  private static Set<Integer> findReachable(int start, Map<Integer, List<Integer>> successors) {
    Set<Integer> reached = new LinkedHashSet<>();
    Deque<Integer> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      successors.getOrDefault(open.remove(), List.of()).stream()
          .filter(reached::add)
          .forEach(open::add);
    }
    return reached;
  }

  /**
   * Returns the orders that other steps lack, although one of their transitions has both actions.
   * An order that merely follows from another one of them is left out.
   */
  List<Order> findOrdersMissingIn(PlannedActions other) {
    Set<Order> missing = new LinkedHashSet<>();
    Set<Order> implied = new HashSet<>();
    for (Map<Name, Set<Name>> transition : transitions) {
      transition.forEach((first, waiting) -> {
        for (Name next : waiting) {
          if (other.leavesUnordered(first, next)) {
            missing.add(new Order(first, next));
            implied.addAll(findImplied(first, next, transition));
          }
        }
      });
    }
    List<Order> essential = missing.stream().filter(order -> !implied.contains(order)).toList();
    // The orders of different transitions can imply each other.
    return essential.isEmpty() ? List.copyOf(missing) : essential;
  }

  private static List<Order> findImplied(Name first, Name next, Map<Name, Set<Name>> transition) {
    List<Order> implied = new ArrayList<>();
    transition.getOrDefault(next, Set.of()).forEach(later -> implied.add(new Order(first, later)));
    transition.forEach((earlier, waiting) -> {
      if (waiting.contains(first)) {
        implied.add(new Order(earlier, next));
      }
    });
    return implied;
  }

  private boolean leavesUnordered(Name first, Name next) {
    return transitions.stream().noneMatch(each -> each.getOrDefault(first, Set.of()).contains(next))
        && transitions.stream().anyMatch(each -> each.containsKey(first) && each.containsKey(next));
  }
}
