package dev.drover.controller.transition;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.state.StatusDraft;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Orders the stops of resources that are no longer configured: in their {@link FormerStopOrder},
 * and before the probes and starts of resources that may be the same service under a new name.
 *
 * <p>A former order never stops a resource that is still configured. If a stop fails without
 * fencing, the removed resources that it depended on are still stopped.
 */
public final class RemovedResourceOrder {
  private RemovedResourceOrder() {}

  /** Adds the dependencies. */
  public static void apply(
      ExecutableDecision decision,
      ClusterState state,
      RecordedResourceNames names,
      DependencyEditor editor) {
    Map<Instance, ResourceHistory> removed = new LinkedHashMap<>();
    for (NodeState node : state.status().nodes()) {
      node.history().stream()
          .filter(history -> names.isRemoved(history.resource()))
          .forEach(history -> removed.put(new Instance(history.resource(), node.name()), history));
    }
    if (removed.isEmpty()) {
      return;
    }
    List<Action> executed = decision.decision().transition().executedActions();
    Map<InstanceTask, Action> endings = InstanceTask.stopsAndDemotions(executed, names);
    for (ResourceHistory history : removed.values()) {
      for (FormerStopOrder pair : FormerStopOrder.of(history)) {
        Action first = endings.get(pair.first());
        Action next = endings.get(pair.next());
        if (first != null && next != null && next.kind() == ExecutorKind.RESOURCE) {
          editor.order(first, List.of(next));
        }
      }
    }
    removed.forEach((instance, history) -> {
      Action stop = endings.get(new InstanceTask(instance, Task.STOP));
      if (stop != null && stop.kind() == ExecutorKind.RESOURCE) {
        List<Action> successors =
            successors(
                stop, history, digests(state, instance, history), executed, decision.agentCalls());
        List<Action> probes = successors.stream().filter(Action::isProbe).toList();
        // The stops of dependent resources come first, so they cannot wait for these probes.
        editor.awaitedBy(stop, any -> true).stream()
            .filter(earlier -> !earlier.task().isStartOrPromote())
            .forEach(earlier -> editor.release(earlier, probes));
        editor.order(stop, successors);
        List<Action> starts = startsThatWait(state, instance.node(), executed);
        starts.removeAll(editor.awaitedBy(stop, any -> true));
        editor.order(stop, starts);
      }
    });
  }

  /**
   * Returns the actions that could find or duplicate the service of a removed resource: probes on
   * its node, which precede the starts, and starts with its agent and parameters. Another agent may
   * control the same service.
   */
  private static List<Action> successors(
      Action stop,
      ResourceHistory history,
      Set<String> digests,
      List<Action> executed,
      Map<Integer, PlannedAgentCall> calls) {
    return executed.stream()
        .filter(action -> {
          PlannedAgentCall call = calls.get(action.id());
          if (call == null || !Claim.appliesTo(call.agent())) {
            return false;
          }
          return action.isProbe()
              ? Objects.equals(action.node(), stop.node())
              : action.task() == Task.START
                  && call.agent().equals(history.agent())
                  && digests.contains(call.digest());
        })
        .toList();
  }

  /**
   * A new resource may be the service of a removed one, even if it is not probed on its node. So it
   * waits, and so do the resources on that node, which may have to be kept apart from it.
   */
  private static List<Action> startsThatWait(
      ClusterState state, String node, List<Action> executed) {
    NameList known = new StatusDraft(state).node(node).get(NodeFlag.CONFIGURED_AT_REMOVAL);
    if (known == null) {
      return new ArrayList<>();
    }
    List<Action> starts = new ArrayList<>(executed);
    starts.removeIf(action ->
        !action.task().isStartOrPromote()
            || action.kind() != ExecutorKind.RESOURCE
            || (!node.equals(action.node())
                && known.contains(InstanceName.primitiveOf(String.valueOf(action.resource())))));
    return starts;
  }

  /** While a start is running, only the claim has the digest of its parameters. */
  private static Set<String> digests(
      ClusterState state, Instance instance, ResourceHistory history) {
    Set<String> digests = new HashSet<>();
    history.operations().forEach(record -> digests.add(record.attributes().get("op-digest")));
    state.status().findNode(instance.node()).stream()
        .flatMap(node -> Stream.ofNullable(node.findClaim(instance.resource())))
        .forEach(claim -> digests.add(claim.digest()));
    return digests;
  }
}
