package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.Role;
import dev.drover.model.fact.ConditionHolds;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.TrackedCondition;
import dev.drover.simulator.preview.HandoverPreview;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What rules decide about a state, and when all that follows has succeeded. No time passes, but
 * each handover ends.
 *
 * @param isSettled false if the last decision still changes services
 */
record SettledOutcome(Decision first, Decision last, boolean isSettled) {
  private static final int MAX_DECISIONS = 10;

  static SettledOutcome of(TransitionPlanner rules, ClusterState start, Instant now) {
    ClusterState state = start;
    Decision first = rules.plan(state, now).decision();
    Decision last = first;
    for (int i = 0; i < MAX_DECISIONS; i++) {
      ClusterState next = carryOut(last, state, now);
      if (next == state) {
        return new SettledOutcome(first, last, true);
      }
      state = next;
      last = rules.plan(state, now).decision();
    }
    return new SettledOutcome(first, last, false);
  }

  /** Like the controller, lets the rules see conditions and fencing before anything starts. */
  private static ClusterState carryOut(Decision decision, ClusterState state, Instant now) {
    ClusterMemory memory = state.status().memory();
    long time = now.toEpochMilli();
    Set<ConditionHolds> holding = decision.executionPolicy().timedWaits().conditions();
    ClusterMemory updated =
        memory.withConditions(TrackedCondition.update(memory.trackedConditions(), holding, time));
    if (updated != memory) {
      return state.withMemory(updated);
    }
    Set<String> fenced = RulesComparison.fencedNodes(decision);
    if (!fenced.isEmpty()) {
      StatusDraft status = new StatusDraft(state);
      for (String node : fenced) {
        FencingEffects.markDown(status.node(node));
        status.updateMemory(old -> old.withFencing(node, new ClusterMemory.Fencing(time, "", "")));
      }
      return status.toState();
    }
    return decision.transition().executedActions().stream()
            .anyMatch(action -> action.kind() == ExecutorKind.RESOURCE)
        ? TransitionPreview.create(state, decision, List.of(), now).stateAfter()
        : HandoverPreview.afterWaits(state, decision);
  }

  /** Returns the role of each primitive by node. Instances count together. */
  Map<String, Map<String, Role>> roles() {
    Map<String, Map<String, Role>> roles = new TreeMap<>();
    last.assessment()
        .primitives()
        .forEach(
            each ->
                roles
                    .computeIfAbsent(each.baseName(), name -> new TreeMap<>())
                    .putAll(each.roles()));
    return roles;
  }

  List<Wait> waits() {
    return last.executionPolicy().timedWaits().waits();
  }
}
