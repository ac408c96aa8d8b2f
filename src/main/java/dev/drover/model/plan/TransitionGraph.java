package dev.drover.model.plan;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists all considered actions and which of them wait for which.
 *
 * @param actions ordered by number
 * @param placementOrder all resources, parents first, in the order in which they were placed;
 *     missing ones keep the order of the configuration
 */
public record TransitionGraph(
    List<Action> actions, List<ActionDependency> dependencies, List<String> placementOrder) {

  /** Returns the actions that the transition carries out, ordered by number. */
  public List<Action> executedActions() {
    return actions.stream().filter(Action::isExecuted).toList();
  }

  /** Returns whether one executed action waits for another, directly or through further ones. */
  public boolean waitsFor(Action later, Action earlier) {
    Map<Integer, List<ActionDependency>> byPredecessor =
        dependencies.stream()
            .filter(ActionDependency::isInGraph)
            .collect(Collectors.groupingBy(ActionDependency::before));
    Set<Integer> waiting = new HashSet<>();
    Deque<Integer> unvisited = new ArrayDeque<>(List.of(earlier.id()));
    while (!unvisited.isEmpty()) {
      for (ActionDependency next : byPredecessor.getOrDefault(unvisited.pop(), List.of())) {
        if (waiting.add(next.after())) {
          unvisited.push(next.after());
        }
      }
    }
    return waiting.contains(later.id());
  }

  /** Orders resources as they were placed. */
  public Comparator<ResourceAssessment> byPlacementOrder() {
    Map<String, Integer> ranks = new HashMap<>();
    placementOrder.forEach(id -> ranks.put(id, ranks.size()));
    return Comparator.comparingInt(resource -> ranks.getOrDefault(resource.id(), ranks.size()));
  }

  /**
   * States that one action waits for another.
   *
   * @param before the number of the action that comes first
   * @param after the number of the action that waits
   * @param isInGraph whether the dependency applies to the executed transition
   */
  public record ActionDependency(int before, int after, boolean isInGraph) {}
}
