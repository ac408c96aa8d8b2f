package dev.drover.scheduler.actions;

import dev.drover.model.fact.ConnectionOrder;
import dev.drover.model.fact.NeverUnfenced;
import dev.drover.model.fact.NodeActions;
import dev.drover.model.fact.NotifyMaintenance;
import dev.drover.model.fact.StartsAfterUnfencing;
import dev.drover.model.fact.StopsBeforeUnfencing;
import dev.drover.model.fact.StoredDeviceDigest;
import dev.drover.model.fact.Unfence;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds what concerns a node as a whole: unfencing, its connection, its maintenance. */
final class NodeSteps {
  private static final String UNFENCE = "on";

  private final PlanningInput input;
  private final Steps steps;
  private final RuleSession session;

  NodeSteps(PlanningInput input, Steps steps, RuleSession session) {
    this.input = input;
    this.steps = steps;
    this.session = session;
  }

  /** Adds the steps and edges, once those of the resources exist. */
  void add() {
    Map<String, List<Unfence>> unfenced = Steps.group(session, Unfence.class, Unfence::node);
    Set<String> neverUnfenced = session.values(NeverUnfenced.class, NeverUnfenced::node);
    Map<String, List<ConnectionOrder>> orders =
        Steps.group(session, ConnectionOrder.class, ConnectionOrder::node);
    Map<String, List<Step>> byNode = new HashMap<>();
    Stream.of(unfenced.keySet(), neverUnfenced, orders.keySet())
        .flatMap(Set::stream)
        .forEach(node -> byNode.put(node, new ArrayList<>()));
    if (!byNode.isEmpty()) {
      collectSteps(byNode);
    }
    for (NodeEntry node : input.decisionInput().nodes().entries()) {
      List<Step> onNode = byNode.getOrDefault(node.id(), List.of());
      if (unfenced.containsKey(node.id()) || neverUnfenced.contains(node.id())) {
        addUnfencing(node, onNode, unfenced.getOrDefault(node.id(), List.of()));
      }
      orders.getOrDefault(node.id(), List.of()).stream()
          .sorted(Comparator.comparing(ConnectionOrder::toString))
          .forEach(order -> orderAroundConnection(order, onNode));
    }
    addMaintenanceUpdate();
  }

  /** Adds the executed steps of resources to the lists of the nodes that they involve. */
  private void collectSteps(Map<String, List<Step>> byNode) {
    for (Step step : steps.graph.steps()) {
      if (step.isExecuted() && step.resource() != null && step.kind() != ExecutorKind.CLUSTER) {
        addTo(byNode, step.node(), step);
        if (step.task() == Task.MIGRATE_TO) {
          addTo(byNode, input.placementOf(step.resource()).node(), step);
        }
      }
    }
  }

  private static void addTo(Map<String, List<Step>> byNode, @Nullable String node, Step step) {
    List<Step> onNode = byNode.get(node);
    if (onNode != null) {
      onNode.add(step);
    }
  }

  /** Returns whether a step takes something away from a node. */
  private static boolean leaves(Step step, String node) {
    TaskName task = step.phase() == null ? step.task() : step.phase();
    return task.isStopOrDemote()
        || task == Task.CANCEL
        || task == Task.DELETE
        || (task == Task.MIGRATE_TO && node.equals(step.node()));
  }

  private boolean precedesDemotion(Step step) {
    return step.task() == Task.RELOAD_AGENT
        && !steps.executed(Objects.requireNonNull(step.resource()), Task.DEMOTE).isEmpty();
  }

  private static String resourceOf(Step step) {
    return Objects.requireNonNull(step.resource()).id();
  }

  /** Unfences a node if a rule demands it, or else before the first action that needs it. */
  private void addUnfencing(NodeEntry node, List<Step> onNode, List<Unfence> demands) {
    Set<String> waiting =
        session.values(StartsAfterUnfencing.class, StartsAfterUnfencing::resource);
    List<Step> later =
        onNode.stream()
            .filter(step ->
                !leaves(step, node.id())
                    && step.task() != Task.NOTIFY
                    && waiting.contains(resourceOf(step)))
            .toList();
    Step first = later.stream().filter(step -> step.intervalMs() == 0).findFirst().orElse(null);
    if (demands.isEmpty() && first == null) {
      return;
    }
    String reason =
        demands.isEmpty() && first != null
            ? "required by " + resourceOf(first) + " " + first.task()
            : demands.stream()
                .map(Unfence::reason)
                .filter(text -> !text.isEmpty())
                .sorted()
                .findFirst()
                .orElse(null);
    Map<String, String> parameters =
        new LinkedHashMap<>(Map.of(FencingSteps.FENCING_ACTION, UNFENCE));
    session.facts(StoredDeviceDigest.class).stream()
        .filter(digest -> digest.node().equals(node.id()))
        .sorted(Comparator.comparing(StoredDeviceDigest::device))
        .forEach(digest -> {
          parameters.merge("digests-all", digest.allDigest() + ",", String::concat);
          parameters.merge("digests-secure", digest.publicDigest() + ",", String::concat);
        });
    String key = FencingSteps.key(node.name(), UNFENCE);
    Step unfencing =
        steps.addForNode(
            ExecutorKind.FENCE, key, Task.FENCE, node.id(), Status.EXECUTED, parameters, reason);
    Set<String> stopping =
        session.values(StopsBeforeUnfencing.class, StopsBeforeUnfencing::resource);
    steps.graph.order(
        onNode.stream()
            .filter(step -> step.task() == Task.STOP && stopping.contains(resourceOf(step)))
            .toList(),
        List.of(unfencing),
        false);
    steps.graph.order(List.of(unfencing), later, true);
  }

  private void orderAroundConnection(ConnectionOrder order, List<Step> onNode) {
    ScheduledResource resource = input.find(order.resource());
    if (resource == null) {
      return;
    }
    boolean isLeaving = order.actions() == NodeActions.LEAVING;
    List<Step> ordered =
        onNode.stream()
            .filter(step -> (leaves(step, order.node()) || precedesDemotion(step)) == isLeaving)
            .toList();
    if (order.afterStart()) {
      steps.graph.order(steps.endOf(resource, Task.START), ordered, true);
      if (isLeaving) {
        // Nothing can stop on the node until its connection is made again.
        steps.executed(resource, Task.STOP).forEach(steps.graph::markUrgent);
      }
    } else {
      steps.graph.order(ordered, steps.of(resource, Task.STOP), true);
      steps.graph.order(ordered, steps.of(resource, Task.MIGRATE_TO), false);
    }
  }

  /** Adds one step that tells all remote and guest nodes whose maintenance begins or ends. */
  private void addMaintenanceUpdate() {
    Map<String, String> nodes = new TreeMap<>();
    session
        .facts(NotifyMaintenance.class)
        .forEach(fact -> nodes.put(input.nodeName(fact.node()), Boolean.toString(fact.begins())));
    if (!nodes.isEmpty()) {
      Task task = Task.UPDATE_MAINTENANCE;
      steps.addForNode(ExecutorKind.PSEUDO, task.text(), task, null, Status.EXECUTED, nodes, null);
    }
  }
}
