package dev.drover.scheduler.actions;

import dev.drover.model.fact.ClearFailCount;
import dev.drover.model.fact.DeleteHistoryDirectly;
import dev.drover.model.fact.DeleteHistoryOnNode;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds the steps that clear fail counts and delete operation histories. */
final class HistorySteps {
  private final PlanningInput input;
  private final Outcomes outcomes;
  private final Steps steps;

  HistorySteps(PlanningInput input, Outcomes outcomes, Steps steps) {
    this.input = input;
    this.outcomes = outcomes;
    this.steps = steps;
  }

  /** Adds the steps once the stops and starts exist. A history is deleted between them. */
  void add(RuleSession session) {
    List<ClearFailCount> failCounts = session.facts(ClearFailCount.class);
    for (boolean isOfHistory : List.of(true, false)) {
      for (ClearFailCount fact : input.histories().failCountsToClear(failCounts, isOfHistory)) {
        addForLeader(fact.resource(), Task.CLEAR_FAIL_COUNT, fact.node(), fact.reason());
      }
    }
    session.facts(DeleteHistoryDirectly.class).stream()
        .sorted(
            Comparator.comparing(DeleteHistoryDirectly::resource)
                .thenComparing(DeleteHistoryDirectly::node))
        .forEach(fact -> addForLeader(fact.resource(), Task.DELETE_HISTORY, fact.node(), null));
    session.facts(DeleteHistoryOnNode.class).stream()
        .filter(fact -> outcomes.acceptsBookkeeping(fact.node()))
        .sorted(
            Comparator.comparing(DeleteHistoryOnNode::resource)
                .thenComparing(DeleteHistoryOnNode::node))
        .forEach(fact -> addDeletion(fact.resource(), fact.node()));
  }

  /** Adds a step that only changes the leader's state, and so needs no answer from the node. */
  private void addForLeader(String id, Task task, String node, @Nullable String reason) {
    ScheduledResource resource = input.find(id);
    if (resource != null
        && steps.executedOn(resource, node, task).isEmpty()
        && (task == Task.DELETE_HISTORY || input.stateOf(resource).managed())) {
      steps.addOperation(
          ExecutorKind.CLUSTER, resource, task, node, Status.EXECUTED, Map.of(), reason);
    }
  }

  private void addDeletion(String id, String node) {
    ScheduledResource resource = input.find(id);
    if (resource == null || !input.stateOf(resource).managed()) {
      return;
    }
    List<ScheduledResource> owners = ownersOfHistory(resource);
    for (ScheduledResource owner : owners) {
      // The history is all that the cluster knows about a service that it does not stop.
      if (isLeftRunning(owner, node) || !steps.executedOn(owner, node, Task.DELETE).isEmpty()) {
        return;
      }
    }
    List<Step> deletion = List.of(steps.addExecuted(resource, Task.DELETE, node, Map.of(), null));
    for (ScheduledResource owner : owners) {
      steps.graph.order(steps.of(owner, Task.STOP), deletion, true);
      steps.graph.order(deletion, steps.executed(owner, Task.START), true);
    }
  }

  private boolean isLeftRunning(ScheduledResource primitive, String node) {
    PrimitiveState state = input.stateOf(primitive);
    return (state.isActiveOn(node) && !state.managed())
        || steps.of(primitive, Task.STOP).stream()
            .anyMatch(stop -> stop.isImpossible() && node.equals(stop.node()));
  }

  /** Returns the primitive, or all its instances if they are anonymous and so share a history. */
  private static List<ScheduledResource> ownersOfHistory(ScheduledResource primitive) {
    ScheduledResource clone = primitive.enclosingClone();
    if (clone == null || clone.cloneOptions() == null || clone.cloneOptions().globallyUnique()) {
      return List.of(primitive);
    }
    return clone.primitives().filter(each -> each.baseName().equals(primitive.baseName())).toList();
  }
}
