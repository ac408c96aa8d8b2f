package dev.drover.analysis.readiness;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the rules would do at once without each node. It takes one decision for each node, and shows
 * whether another measured value, or the time, calls for a new prediction.
 *
 * @param actionsByNode the actions after each node is gone
 */
public record TakeoverPlans(Map<String, Set<PlannedAction>> actionsByNode) {
  /** Further nodes are left to the next prediction. */
  private static final int MAX_NODES = 8;

  record PlannedAction(String key, @Nullable String node) {}

  public static TakeoverPlans of(LiveCluster cluster, Instant now) {
    Map<String, Set<PlannedAction>> actions = new HashMap<>();
    cluster.state().status().nodes().stream()
        .filter(node -> node.belongsToCluster() && !node.activeResources().isEmpty())
        .limit(MAX_NODES)
        .forEach(node -> actions.put(node.name(), planWithout(node.name(), cluster, now)));
    return new TakeoverPlans(actions);
  }

  private static Set<PlannedAction> planWithout(String node, LiveCluster cluster, Instant now) {
    StatusDraft status = new StatusDraft(cluster.state());
    FencingEffects.markDown(status.node(node));
    return cluster
        .planner()
        .plan(status.toState(), now)
        .decision()
        .transition()
        .executedActions()
        .stream()
        .filter(action -> action.kind() == ExecutorKind.RESOURCE)
        .map(action -> new PlannedAction(action.key(), action.node()))
        .collect(Collectors.toSet());
  }
}
