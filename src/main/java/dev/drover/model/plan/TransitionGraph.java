package dev.drover.model.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
