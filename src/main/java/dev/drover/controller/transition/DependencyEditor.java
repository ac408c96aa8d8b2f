package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Changes which executed actions of a decision wait for which. It never creates a cycle. */
public final class DependencyEditor {
  private final TransitionGraph graph;

  /** Is filled on first use, because most plans are not edited and some are very large. */
  private final Map<Integer, Set<Integer>> predecessors = new HashMap<>();

  public DependencyEditor(TransitionGraph graph) {
    this.graph = graph;
  }

  /** Returns the actions that an action waits for, directly or by way of matching actions. */
  List<Action> awaitedBy(Action action, Predicate<Action> isPassed) {
    Set<Integer> seen = new LinkedHashSet<>();
    Deque<Integer> open = new ArrayDeque<>(predecessorsOf(action.id()));
    while (!open.isEmpty()) {
      int id = open.remove();
      if (seen.add(id) && isPassed.test(graph.actions().get(id - 1))) {
        open.addAll(predecessorsOf(id));
      }
    }
    return seen.stream().map(id -> graph.actions().get(id - 1)).toList();
  }

  /** Makes actions wait for another one, except those that it waits for itself. */
  void order(Action first, List<Action> followers) {
    if (!followers.isEmpty()) {
      Set<Action> earlier = Set.copyOf(awaitedBy(first, any -> true));
      followers.stream()
          .filter(follower -> follower.id() != first.id() && !earlier.contains(follower))
          .forEach(follower -> predecessorsOf(follower.id()).add(first.id()));
    }
  }

  /** Removes the direct dependencies of an action on others. */
  void release(Action action, List<Action> awaited) {
    awaited.forEach(other -> predecessorsOf(action.id()).remove(other.id()));
  }

  /** Returns the graph with all changes. */
  public TransitionGraph toGraph() {
    if (predecessors.isEmpty()) {
      return graph;
    }
    List<ActionDependency> all = new ArrayList<>();
    predecessors.forEach(
        (after, ids) -> ids.forEach(before -> all.add(new ActionDependency(before, after, true))));
    return new TransitionGraph(graph.actions(), all, graph.placementOrder());
  }

  private Set<Integer> predecessorsOf(int id) {
    if (predecessors.isEmpty()) {
      predecessors.put(id, new LinkedHashSet<>());
      graph.dependencies().stream()
          .filter(ActionDependency::isInGraph)
          .forEach(each -> predecessorsOf(each.after()).add(each.before()));
    }
    return predecessors.computeIfAbsent(id, unseen -> new LinkedHashSet<>());
  }
}
