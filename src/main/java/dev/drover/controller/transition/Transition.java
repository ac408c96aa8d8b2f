package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.task.TaskName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tracks a plan's actions: which may start next, and which have finished.
 *
 * <p>This class does not wait or measure time: the same calls in the same order give the same
 * results. Actions may finish in any order. After a failure only pseudo actions and
 * post-notifications start; running actions may finish.
 */
public final class Transition {
  /** The state of the whole transition. */
  public enum State {
    /** An action is running, may start, or is held. */
    ACTIVE,
    /** Every action finished as the plan expected. */
    COMPLETE,
    /** An action failed; no more actions start. */
    STOPPED,
    /** No action failed, but none can start: the remaining actions depend on each other. */
    DEADLOCKED
  }

  private static final class ActionNode {
    final Action action;
    final int position;
    final Set<Integer> unfinishedDependencies = new HashSet<>();
    final Set<Integer> dependents = new HashSet<>();

    ActionNode(Action action, int position) {
      this.action = action;
      this.position = position;
    }
  }

  private final Map<Integer, ActionNode> nodes = new LinkedHashMap<>();
  private final List<Action> order;
  private final TreeSet<Integer> ready = new TreeSet<>();
  private final Map<Integer, Action> running = new HashMap<>();
  private int nextPosition;
  private int finishedCount;
  private boolean isStopping;
  private boolean hasHeldActions;

  /**
   * Creates a transition in which no action has started.
   *
   * @param order the plan's executed actions; of several that are ready, the first one starts first
   * @param lastTasks tasks that start only after all other actions on their node have finished
   */
  public Transition(TransitionGraph transitionGraph, List<Action> order, Set<TaskName> lastTasks) {
    this.order = List.copyOf(order);
    for (int i = 0; i < order.size(); i++) {
      nodes.put(order.get(i).id(), new ActionNode(order.get(i), i));
    }
    for (ActionDependency actionDependency : transitionGraph.dependencies()) {
      ActionNode before = nodes.get(actionDependency.before());
      ActionNode after = nodes.get(actionDependency.after());
      if (actionDependency.isInGraph() && before != null && after != null) {
        addDependency(before, after);
      }
    }
    order.stream()
        .filter(action -> lastTasks.contains(action.task()))
        .forEach(this::waitForOthersOnNode);
    nodes.values().stream()
        .filter(node -> node.unfinishedDependencies.isEmpty())
        .forEach(node -> ready.add(node.position));
  }

  private static void addDependency(ActionNode before, ActionNode after) {
    after.unfinishedDependencies.add(before.action.id());
    before.dependents.add(after.action.id());
  }

  private void waitForOthersOnNode(Action lastTasks) {
    for (ActionNode other : nodes.values()) {
      if (other.action != lastTasks && Objects.equals(other.action.node(), lastTasks.node())) {
        addDependency(other, nodeOf(lastTasks.id()));
      }
    }
  }

  /** Keeps actions from starting, and with them all that depend on them. */
  public void hold(Set<Integer> actionIds) {
    for (int id : actionIds) {
      ActionNode node = nodes.get(id);
      if (node != null) {
        node.unfinishedDependencies.add(id);
        ready.remove(node.position);
        hasHeldActions = true;
      }
    }
  }

  /**
   * Starts the next action that is ready; it counts as running until {@link #finish} is called.
   *
   * <p>The search continues after the action that was started last. So an action late in the list
   * starts in the same round as the one that it depended on.
   *
   * @param hasCapacity whether an action other than a pseudo action may start now
   * @return empty if no action may start now
   */
  public Optional<Action> startNext(Predicate<Action> hasCapacity) {
    return startNext(hasCapacity, pseudoAction -> true);
  }

  /** Starts the next action as {@link #startNext(Predicate)} does; pseudo actions may wait, too. */
  public Optional<Action> startNext(
      Predicate<Action> hasCapacity, Predicate<Action> mayPerformPseudo) {
    Predicate<Action> isAllowed =
        action ->
            (action.kind() == ExecutorKind.PSEUDO ? mayPerformPseudo : hasCapacity).test(action);
    Optional<Action> next = firstReady(ready.tailSet(nextPosition, true), isAllowed);
    if (next.isEmpty()) {
      next = firstReady(ready.headSet(nextPosition, false), isAllowed);
    }
    next.ifPresent(action -> {
      int position = nodeOf(action.id()).position;
      ready.remove(position);
      running.put(action.id(), action);
      nextPosition = position + 1;
    });
    return next;
  }

  private Optional<Action> firstReady(Set<Integer> positions, Predicate<Action> isAllowed) {
    return positions.stream().map(order::get).filter(this::mayStart).filter(isAllowed).findFirst();
  }

  private boolean mayStart(Action action) {
    return action.kind() == ExecutorKind.PSEUDO || !isStopping || followsFailure(action);
  }

  /**
   * Whether the action starts even after a failure: agents need post-notifications to update their
   * view.
   */
  private static boolean followsFailure(Action action) {
    return "post".equals(action.parameters().get("notify_type"));
  }

  /**
   * Records that a running action has finished.
   *
   * @param asExpected whether it finished as the plan expected; if not, the transition stops
   * @throws IllegalStateException if the action is not running
   */
  public void finish(Action action, boolean asExpected) {
    if (running.remove(action.id()) == null) {
      throw new IllegalStateException("not in progress: " + action.key());
    }
    if (asExpected) {
      finishedCount++;
    } else {
      isStopping = true;
    }
    for (int dependentId : nodeOf(action.id()).dependents) {
      ActionNode dependent = nodeOf(dependentId);
      if (asExpected || followsFailure(dependent.action)) {
        dependent.unfinishedDependencies.remove(action.id());
        if (dependent.unfinishedDependencies.isEmpty()) {
          ready.add(dependent.position);
        }
      }
    }
  }

  /** Returns the running actions. */
  public List<Action> running() {
    return running.values().stream().sorted((a, b) -> Integer.compare(a.id(), b.id())).toList();
  }

  public State state() {
    if (!running.isEmpty() || ready.stream().map(order::get).anyMatch(this::mayStart)) {
      return State.ACTIVE;
    }
    if (isStopping) {
      return State.STOPPED;
    }
    if (hasHeldActions) {
      return State.ACTIVE;
    }
    return finishedCount == order.size() ? State.COMPLETE : State.DEADLOCKED;
  }

  private ActionNode nodeOf(int id) {
    return Objects.requireNonNull(nodes.get(id), () -> "action " + id);
  }
}
