package dev.drover.controller;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.Destination;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state that a running transition was planned from, with all changes of configuration and
 * attributes since then. If this state still gives the same plan, the changes do not concern the
 * transition, and it continues.
 *
 * <p>The current state cannot tell that: it contains the transition's own results, so its plan
 * always differs.
 */
final class PlanBasis {
  private final ExecutableDecision planned;

  /** The destinations that the decision has read, and not those that it has led to. */
  private final Collection<Destination> destinations;

  private ClusterState state;

  PlanBasis(ClusterState state, ExecutableDecision planned) {
    this.state = state;
    this.planned = planned;
    this.destinations = state.status().memory().plannedDestinations();
  }

  /**
   * Applies a change of the current state to the basis.
   *
   * @return false if it changes membership, quorum, tickets or histories, which needs a new plan
   */
  boolean apply(ClusterState before, ClusterState after) {
    ReportedClusterStatus old = before.status();
    ReportedClusterStatus changed = after.status();
    if (old.quorate() != changed.quorate()
        || !old.tickets().equals(changed.tickets())
        || old.nodes().size() != changed.nodes().size()) {
      return false;
    }
    StatusDraft draft = new StatusDraft(new ClusterState(after.configuration(), state.status()));
    for (int i = 0; i < old.nodes().size(); i++) {
      NodeState oldNode = old.nodes().get(i);
      NodeState newNode = changed.nodes().get(i);
      if (oldNode.equals(newNode)) {
        continue;
      }
      if (!hasSameMembershipAndHistory(oldNode, newNode)) {
        return false;
      }
      draft.node(newNode.name(), newNode.remote()).copyChanges(oldNode, newNode);
    }
    state = draft.toState();
    return true;
  }

  private static boolean hasSameMembershipAndHistory(NodeState one, NodeState other) {
    return Objects.equals(one.membershipStatus(), other.membershipStatus())
        && Objects.equals(one.daemonStatus(), other.daemonStatus())
        && Objects.equals(one.join(), other.join())
        && Objects.equals(one.expected(), other.expected())
        && one.utilization().equals(other.utilization())
        && one.history().equals(other.history());
  }

  /**
   * Plans again from the basis.
   *
   * @param memory the current memory, which has the latest attribute values
   */
  ExecutableDecision planAgain(TransitionPlanner planner, ClusterMemory memory, Instant now) {
    return planner.plan(state.withMemory(memory.withDestinations(destinations)), now);
  }

  /** Whether another decision has the same actions, agent calls and order as the transition. */
  boolean hasSamePlan(ExecutableDecision other) {
    return hasSameActions(other)
        && limits(planned.decision()).equals(limits(other.decision()))
        && planned
            .decision()
            .assessment()
            .uncleanNodes()
            .equals(other.decision().assessment().uncleanNodes());
  }

  @SuppressWarnings("ReferenceEquality") // a simulation repeats decisions, which can be large
  private boolean hasSameActions(ExecutableDecision other) {
    boolean isRepeated =
        planned.decision().transition() == other.decision().transition()
            && planned.agentCalls() == other.agentCalls();
    return isRepeated
        || (steps(planned).equals(steps(other))
            && dependencies(planned.decision()).equals(dependencies(other.decision())));
  }

  private static ExecutionPolicy limits(Decision decision) {
    // The fallback on other rules can change whether a fencing must interrupt the transition.
    TimedWaits all = decision.executionPolicy().timedWaits();
    return decision
        .executionPolicy()
        .withTimedWaits(
            new TimedWaits(
                List.of(), null, all.readsFencings(), false, all.conditions(), List.of()));
  }

  /** What an executed action does, without the reason for it. */
  private record Step(
      int id,
      Action.ExecutorKind kind,
      String key,
      @Nullable String node,
      Map<String, String> parameters,
      @Nullable PlannedAgentCall call) {}

  private static List<Step> steps(ExecutableDecision decision) {
    return decision.decision().transition().executedActions().stream()
        .map(action -> step(action, decision.agentCalls().get(action.id())))
        .toList();
  }

  private static Step step(Action action, @Nullable PlannedAgentCall call) {
    Map<String, String> parameters = action.parameters();
    PlannedAgentCall compared = call;
    if (action.intervalMs() > 0 && call != null) {
      // The delay of a monitor with an interval origin shrinks as time passes.
      parameters = new HashMap<>(parameters);
      parameters.remove(Action.START_DELAY);
      compared = call.withoutDelay();
    }
    return new Step(action.id(), action.kind(), action.key(), action.node(), parameters, compared);
  }

  private static List<ActionDependency> dependencies(Decision decision) {
    return decision.transition().dependencies().stream()
        .filter(ActionDependency::isInGraph)
        .toList();
  }
}
