package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.ClearFailCountAfterFencing;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.FencingDelay;
import dev.drover.model.fact.LeftRunningAtShutdown;
import dev.drover.model.fact.RestartsInPlace;
import dev.drover.model.fact.ShutDownNode;
import dev.drover.model.fact.ShutdownOrderBetweenNodes;
import dev.drover.model.fact.SkippableFencingDelay;
import dev.drover.model.fact.StartsAfterFencing;
import dev.drover.model.fact.StoppedByFencing;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.assessment.AssessmentBuilder;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds the fencing and the shutdown of nodes, and orders what depends on them. */
final class FencingSteps {
  static final String FENCING_ACTION = "stonith_action";

  private final PlanningInput input;
  private final Steps steps;
  private final RuleSession session;

  /** The fencing or shutdown of each node that has one. */
  private final Map<String, Step> downSteps = new HashMap<>();

  FencingSteps(PlanningInput input, Steps steps, RuleSession session) {
    this.input = input;
    this.steps = steps;
    this.session = session;
  }

  static String key(String nodeName, String action) {
    return Task.FENCE + "-" + nodeName + "-" + action;
  }

  /** Adds the fencing of each node, in the order in which the reasons were found. */
  void addFencings(Outcomes outcomes) {
    Map<String, Long> delays =
        session.index(FencingDelay.class, FencingDelay::node, FencingDelay::seconds, Math::max);
    Map<String, Long> skippableDelays =
        session.index(
            SkippableFencingDelay.class,
            SkippableFencingDelay::node,
            SkippableFencingDelay::seconds,
            Math::max);
    List<Fence> fences =
        new ArrayList<>(
            session
                .index(Fence.class, Fence::node, fact -> fact, AssessmentBuilder::firstReason)
                .values());
    fences.sort(
        Comparator.comparingInt(Fence::reasonRank)
            .thenComparingInt(Fence::historyPosition)
            .thenComparing(fence -> input.nodeName(fence.node())));
    for (Fence fence : fences) {
      String node = fence.node();
      ScheduledResource host = hostOf(node);
      // A guest is fenced by the stop of the resource that hosts it.
      String action =
          host != null && outcomes.statusOfTaking(host, Role.STARTED) == Status.EXECUTED
              ? "reboot"
              : fence.action();
      Map<String, String> parameters = new LinkedHashMap<>(Map.of(FENCING_ACTION, action));
      if (host == null) {
        putDelay(parameters, delays.get(node), skippableDelays.getOrDefault(node, 0L));
      }
      ExecutorKind kind = host == null ? ExecutorKind.FENCE : ExecutorKind.PSEUDO;
      String key = key(input.nodeName(node), action);
      Status status = outcomes.isFencingBlocked(node) ? Status.BLOCKED : Status.EXECUTED;
      downSteps.put(
          node, steps.addForNode(kind, key, Task.FENCE, node, status, parameters, fence.reason()));
    }
  }

  /** Returns the resource that hosts a guest node; null for other nodes. */
  private @Nullable ScheduledResource hostOf(String node) {
    NodeEntry entry = input.decisionInput().nodes().byId(node);
    String host = entry == null ? null : input.decisionInput().containerOf(entry);
    return host == null ? null : input.find(host);
  }

  /** Sets the longest delay. Only the part beyond all other delays can be skipped. */
  private static void putDelay(
      Map<String, String> parameters, @Nullable Long delay, long skippable) {
    long required = delay == null ? 0 : Math.max(0, delay);
    if (skippable > required) {
      parameters.put(Action.FENCING_DELAY, Long.toString(skippable));
      parameters.put(Action.SKIPPABLE_FENCING_DELAY, Long.toString(skippable - required));
    } else if (delay != null) {
      parameters.put(Action.FENCING_DELAY, Long.toString(required));
    }
  }

  /** Returns the fencings that are carried out, in the order of their steps. */
  List<Step> executedFencings() {
    return downSteps.values().stream()
        .filter(step -> step.task() == Task.FENCE && step.isExecuted())
        .sorted(Comparator.comparingInt(Step::id))
        .toList();
  }

  /** Orders the steps of resources after the fencings, once they all exist. */
  void orderAfterFencings() {
    if (downSteps.isEmpty()) {
      return;
    }
    Set<StartsAfterFencing> starts = new HashSet<>(session.facts(StartsAfterFencing.class));
    Set<StoppedByFencing> stops = new HashSet<>(session.facts(StoppedByFencing.class));
    Set<ClearFailCountAfterFencing> clearings =
        new HashSet<>(session.facts(ClearFailCountAfterFencing.class));
    List<Step> fencings =
        downSteps.values().stream().sorted(Comparator.comparingInt(Step::id)).toList();
    Set<RestartsInPlace> restarts = new HashSet<>(session.facts(RestartsInPlace.class));
    fencings.forEach(this::orderAfterHost);
    for (Step step : steps.graph.steps()) {
      ScheduledResource resource = step.resource();
      if (resource == null || !step.isExecuted() || isRestartInPlace(step, resource, restarts)) {
        continue;
      }
      for (Step fencing : fencings) {
        String node = Objects.requireNonNull(fencing.node());
        if (step.task().isStartOrPromote() || step.task().isMigration()) {
          if (starts.contains(StartsAfterFencing.optional(resource.id(), node))
              || starts.contains(StartsAfterFencing.mandatory(resource.id(), node))) {
            steps.graph.order(fencing, step, true);
          }
        } else if (step.task() == Task.CLEAR_FAIL_COUNT) {
          if (clearings.contains(new ClearFailCountAfterFencing(resource.id(), node))) {
            steps.graph.order(fencing, step, true);
          }
        } else if (step.task().isStopOrDemote()
            && stops.contains(StoppedByFencing.onceConfirmed(resource.id(), node))) {
          steps.graph.order(fencing, step, node.equals(step.node()));
          if (node.equals(step.node())) {
            // The fencing performs this step, whatever should have preceded it.
            steps.graph.markUrgent(step);
          }
          if (step.task() == Task.STOP && resource.parent() != null) {
            steps.graph.order(List.of(fencing), steps.of(resource.parent(), Task.STOP), false);
          }
        }
      }
    }
  }

  /** Whether a step is such a start, or the beginning of the group or clone around one. */
  private boolean isRestartInPlace(
      Step step, ScheduledResource resource, Set<RestartsInPlace> restarts) {
    return !restarts.isEmpty()
        && step.task() == Task.START
        && resource
            .primitives()
            .anyMatch(primitive -> {
              String node = input.placementOf(primitive).node();
              return node != null && restarts.contains(new RestartsInPlace(primitive.id(), node));
            });
  }

  /** A guest is down when its host and connection have stopped; nothing in it can stop before. */
  private void orderAfterHost(Step fencing) {
    String node = Objects.requireNonNull(fencing.node());
    ScheduledResource host = hostOf(node);
    ScheduledResource connection = input.find(node);
    if (host != null && connection != null) {
      for (ScheduledResource resource : List.of(connection, host)) {
        List<Step> stops = steps.executed(resource, Task.STOP);
        stops.forEach(steps.graph::markUrgent);
        // A probe may find the host running, and so the guest alive.
        steps.graph.order(steps.executed(host, Task.MONITOR), stops, false);
        steps.graph.order(stops, List.of(fencing), true);
      }
    }
  }

  /** Adds the shutdown of each leaving node after the stops there, and orders the nodes. */
  void addShutdowns() {
    Set<String> leaving = session.values(ShutDownNode.class, ShutDownNode::node);
    Map<String, List<LeftRunningAtShutdown>> leftRunning =
        Steps.group(session, LeftRunningAtShutdown.class, LeftRunningAtShutdown::node);
    for (NodeEntry node : input.decisionInput().nodes().entries()) {
      if (leaving.contains(node.id()) && !downSteps.containsKey(node.id())) {
        addShutdown(node, leftRunning.getOrDefault(node.id(), List.of()));
      }
    }
    session.facts(ShutdownOrderBetweenNodes.class).stream()
        .filter(fact -> downSteps.containsKey(fact.first()) && downSteps.containsKey(fact.next()))
        .sorted(
            Comparator.comparing(ShutdownOrderBetweenNodes::first)
                .thenComparing(ShutdownOrderBetweenNodes::next))
        .forEach(fact ->
            steps.graph.order(
                Objects.requireNonNull(downSteps.get(fact.first())),
                Objects.requireNonNull(downSteps.get(fact.next())),
                false));
  }

  /** A removed resource that does not stop is left running, because nobody would clean it up. */
  private boolean preventsShutdown(Step stop) {
    ScheduledResource resource = Objects.requireNonNull(stop.resource());
    return stop.status() == Status.BLOCKED
        || (input.stateOf(resource).blocked() && !resource.isRemoved());
  }

  private void addShutdown(NodeEntry node, List<LeftRunningAtShutdown> leftRunning) {
    List<Step> stops =
        steps.graph.steps().stream()
            .filter(step -> step.task() == Task.STOP && node.id().equals(step.node()))
            .toList();
    boolean isBlocked = stops.stream().anyMatch(this::preventsShutdown);
    String names =
        leftRunning.stream()
            .map(LeftRunningAtShutdown::resource)
            .sorted()
            .collect(Collectors.joining(" "));
    Step shutdown =
        steps.addForNode(
            ExecutorKind.CLUSTER,
            Task.SHUT_DOWN + "-" + node.name(),
            Task.SHUT_DOWN,
            node.id(),
            isBlocked ? Status.BLOCKED : Status.EXECUTED,
            names.isEmpty() ? Map.of() : Map.of(Action.LEFT_RUNNING, names),
            null);
    steps.graph.order(stops, List.of(shutdown), true);
    downSteps.put(node.id(), shutdown);
  }
}
