package dev.drover.policy;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.NodeKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import dev.drover.policy.ScenarioRun.RecordedDecision;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Carries out transitions until the cluster is idle or the maximum is reached. */
final class RepeatedTransitions {
  /**
   * The maximum number of transitions. One may discover what the next one needs, such as resources
   * on a remote node.
   */
  private static final int MAX_TRANSITIONS = 4;

  private RepeatedTransitions() {}

  /**
   * The result.
   *
   * @param transitions the number of transitions until the cluster was idle; 0 if it was idle
   *     already
   * @param remainingActions the actions that remain after {@link #MAX_TRANSITIONS}; empty if the
   *     cluster is idle
   */
  record Result(int transitions, List<String> remainingActions) {}

  /** Carries out transitions until the cluster is idle or the maximum is reached. */
  static Result runUntilIdle(Scheduler scheduler, RecordedDecision recorded) {
    Decision decision = recorded.decision();
    ClusterState state = recorded.state();
    Instant now = recorded.now();
    int transitions = 0;
    while (!remainingActions(decision).isEmpty() && transitions <= MAX_TRANSITIONS) {
      state = stateAfter(state, decision, now);
      decision = scheduler.decide(state, now);
      transitions++;
    }
    return new Result(
        transitions,
        remainingActions(decision).stream()
            .map(action -> action.key() + " on " + action.node())
            .toList());
  }

  /**
   * Returns the state after a transition. A preview does not record unfencing, the restart of guest
   * nodes with their hosts, or deleted histories, so this method adds them.
   */
  private static ClusterState stateAfter(ClusterState state, Decision decision, Instant now) {
    TransitionPreview.Result result = TransitionPreview.create(state, decision, List.of(), now);
    StatusDraft status = new StatusDraft(result.stateAfter());
    result.executed().stream()
        .map(ExecutedAction::action)
        .filter(action -> action.kind() == ExecutorKind.FENCE && FencingEffects.isUnfencing(action))
        .forEach(action -> FencingEffects.record(status, action, isRemote(decision, action), now));
    result.executed().stream()
        .map(ExecutedAction::action)
        .filter(action -> action.kind() == ExecutorKind.PSEUDO && action.task() == Task.FENCE)
        .forEach(
            action -> forgetGuest(status.node(name(action.node()), true), new StatusDraft(state)));
    result.executed().stream()
        .map(ExecutedAction::action)
        .filter(action -> action.task() == Task.DELETE)
        .forEach(action -> status.node(name(action.node())).removeHistory(name(action.resource())));
    return status.toState();
  }

  /**
   * Removes the history of a guest node from before its restart. Operations of the same transition
   * run after the restart, and stay.
   */
  private static void forgetGuest(NodeDraft guest, StatusDraft before) {
    NodeDraft previous = before.node(guest.name(), true);
    for (String resource : Set.copyOf(guest.historyNames())) {
      guest.removeOperations(resource, previous.operations(resource)::contains);
      if (guest.operations(resource).isEmpty()) {
        guest.removeHistory(resource);
      }
    }
  }

  private static String name(@Nullable String of) {
    return Objects.requireNonNull(of, "what is forgotten has a name and a node");
  }

  private static boolean isRemote(Decision decision, Action action) {
    return decision.assessment().nodes().stream()
        .anyMatch(node -> node.name().equals(action.node()) && node.kind() != NodeKind.MEMBER);
  }

  /**
   * Returns the actions that change resources or fence nodes. Unfencing, recurring monitors and
   * notifications do not count.
   */
  static List<Action> remainingActions(Decision decision) {
    return decision.transition().executedActions().stream()
        .filter(action ->
            action.kind() == ExecutorKind.RESOURCE
                    && action.intervalMs() == 0
                    && !action.isWithoutEffect()
                || action.kind() == ExecutorKind.FENCE && !FencingEffects.isUnfencing(action))
        .toList();
  }
}
