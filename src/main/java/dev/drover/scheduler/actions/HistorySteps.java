package dev.drover.scheduler.actions;

import dev.drover.model.fact.ClearFailCount;
import dev.drover.model.fact.DeleteHistoryDirectly;
import dev.drover.model.fact.DeleteHistoryOnNode;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds the steps that clear fail counts and delete operation histories. */
final class HistorySteps {
  private HistorySteps() {}

  /** Adds the steps once the stops and starts exist. A history is deleted between them. */
  static void add(PlanningInput input, Steps steps, RuleSession session) {
    List<ClearFailCount> failCounts = session.facts(ClearFailCount.class);
    for (boolean isOfHistory : List.of(true, false)) {
      for (ClearFailCount fact : input.histories().failCountsToClear(failCounts, isOfHistory)) {
        add(input, steps, fact.resource(), Task.CLEAR_FAIL_COUNT, fact.node(), fact.reason());
      }
    }
    session.facts(DeleteHistoryDirectly.class).stream()
        .sorted(
            Comparator.comparing(DeleteHistoryDirectly::resource)
                .thenComparing(DeleteHistoryDirectly::node))
        .forEach(
            fact -> add(input, steps, fact.resource(), Task.DELETE_HISTORY, fact.node(), null));
    session.facts(DeleteHistoryOnNode.class).stream()
        .sorted(
            Comparator.comparing(DeleteHistoryOnNode::resource)
                .thenComparing(DeleteHistoryOnNode::node))
        .forEach(fact -> add(input, steps, fact.resource(), Task.DELETE, fact.node(), null));
  }

  private static void add(
      PlanningInput input,
      Steps steps,
      String id,
      Task task,
      String node,
      @Nullable String reason) {
    ScheduledResource resource = input.find(id);
    if (resource == null
        || !steps.executedOn(resource, node, task).isEmpty()
        || (task != Task.DELETE_HISTORY && !input.stateOf(resource).managed())) {
      return;
    }
    if (task != Task.DELETE) {
      steps.addOperation(
          ExecutorKind.CLUSTER, resource, task, node, Status.EXECUTED, Map.of(), reason);
      return;
    }
    // The history is all that the cluster knows about a service that it could not stop.
    List<Step> stops = steps.of(resource, Task.STOP);
    if (stops.stream().noneMatch(stop -> stop.isImpossible() && node.equals(stop.node()))) {
      Step delete = steps.addExecuted(resource, task, node, Map.of(), reason);
      steps.graph.order(stops, List.of(delete), true);
      steps.graph.order(List.of(delete), steps.executed(resource, Task.START), true);
    }
  }
}
