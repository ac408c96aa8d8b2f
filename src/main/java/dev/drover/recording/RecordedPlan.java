package dev.drover.recording;

import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.DurationFormat;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a decision does, in a form that can be compared. It contains no parameters of agents.
 *
 * @param actions one line for each action, such as {@code start web on n2}
 * @param order a checksum of the dependencies between the actions
 */
public record RecordedPlan(List<String> actions, int order) {
  /** Returns whether a decision has actions, or owes notifications from an earlier transition. */
  public static boolean hasActions(ExecutableDecision decision) {
    return !decision.notifyCalls().isEmpty()
        || decision.decision().transition().actions().stream().anyMatch(RecordedPlan::isListed);
  }

  public static RecordedPlan of(ExecutableDecision decision) {
    TransitionGraph graph = decision.decision().transition();
    Map<Integer, String> names = new HashMap<>();
    graph.actions().forEach(action -> names.put(action.id(), action.key() + " " + action.node()));
    Stream<String> owed =
        decision.notifyCalls().keySet().stream()
            .map(instance ->
                "send the owed notification to %s on %s"
                    .formatted(instance.resource(), instance.node()))
            .sorted();
    return new RecordedPlan(
        Stream.concat(
                owed,
                graph.actions().stream().filter(RecordedPlan::isListed).map(RecordedPlan::describe))
            .toList(),
        graph.dependencies().stream()
            .filter(TransitionGraph.ActionDependency::isInGraph)
            .map(dependency -> names.get(dependency.before()) + ">" + names.get(dependency.after()))
            .sorted()
            .toList()
            .hashCode());
  }

  private static boolean isListed(Action action) {
    // A guest node is fenced by a pseudo action.
    return action.isExecuted()
        && (action.kind() != Action.ExecutorKind.PSEUDO || action.task() == Task.FENCE);
  }

  private static String describe(Action action) {
    if (action.task() == Task.FENCE) {
      if (FencingEffects.isUnfencing(action)) {
        return "unfence " + action.node();
      }
      FencingActionDetails fencing = FencingActionDetails.of(action);
      String delay =
          fencing.delay().isZero() ? "" : " after " + DurationFormat.format(fencing.delay());
      return "fence %s (%s%s)".formatted(action.node(), fencing.action(), delay);
    }
    return (action.isProbe() ? Task.PROBE : action.task())
        + (action.resource() == null ? "" : " " + action.resource())
        + (action.node() == null ? "" : " on " + action.node())
        + (action.intervalMs() == 0
            ? ""
            : " every " + DurationFormat.format(Duration.ofMillis(action.intervalMs())));
  }

  /** Returns the actions that another plan lacks, as often as it lacks them. */
  public List<String> actionsMissingIn(RecordedPlan other) {
    Map<String, Integer> surplus = new HashMap<>();
    other.actions.forEach(action -> surplus.merge(action, -1, Integer::sum));
    List<String> missing = new ArrayList<>();
    for (String action : actions) {
      if (surplus.merge(action, 1, Integer::sum) > 0) {
        missing.add(action);
      }
    }
    return missing;
  }

  /** Returns whether another plan has the same actions and dependencies. */
  public boolean matches(RecordedPlan other) {
    return order == other.order
        && actions.size() == other.actions.size()
        && actionsMissingIn(other).isEmpty();
  }
}
