package dev.drover.scheduler.actions;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.ClearFailCountAfterFencing;
import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.FencingDelay;
import dev.drover.model.fact.LeftRunningAtShutdown;
import dev.drover.model.fact.ShutDownNode;
import dev.drover.model.fact.ShutdownOrderBetweenNodes;
import dev.drover.model.fact.SkippableFencingDelay;
import dev.drover.model.fact.StartsAfterFencing;
import dev.drover.model.fact.StoppedByFencing;
import dev.drover.model.plan.Action;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.assessment.AssessmentBuilder;
import dev.drover.scheduler.ordering.CollectiveActions;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Creates the fencing and shutdown actions of nodes, and orders what depends on them. */
final class FencingActions {
  private static final Set<DependencyType> REQUIRES_AND_MUST_RUN =
      EnumSet.of(DependencyType.FIRST_MUST_RUN, DependencyType.FIRST_REQUIRES_THEN);

  /** Tasks that activate a resource without a start, and so wait for fencing as a start does. */
  private static final List<TaskName> START_EQUIVALENTS =
      List.of(Task.PROMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final ActionRegistry actions;
  private final OrderingInput orderingInput;
  private final CollectiveActions collectiveActions;
  private final List<ShutdownOrderBetweenNodes> shutdownOrders;
  private final Map<String, Fence> fencesByNode = new HashMap<>();
  private final Map<String, Long> delaysByNode = new HashMap<>();
  private final Map<String, Long> skippableDelaysByNode = new HashMap<>();
  private final Set<String> nodesToShutDown = new HashSet<>();
  private final Map<String, Set<String>> leftRunningByNode = new HashMap<>();
  private final Map<String, List<StartsAfterFencing>> startsAfterFencing = new HashMap<>();
  private final Map<String, List<StoppedByFencing>> stopsByFencing = new HashMap<>();
  private final Set<String> failCountsToClear = new HashSet<>();

  /** The stops of all resources by node, oldest first; null until a node shuts down. */
  private @Nullable Map<String, List<ActionDraft>> stopsByNode;

  FencingActions(
      ActionRegistry actions,
      OrderingInput orderingInput,
      CollectiveActions collectiveActions,
      RuleSession session) {
    this.actions = actions;
    this.orderingInput = orderingInput;
    this.collectiveActions = collectiveActions;
    this.shutdownOrders = new ArrayList<>(session.facts(ShutdownOrderBetweenNodes.class));
    shutdownOrders.sort(
        Comparator.comparing(ShutdownOrderBetweenNodes::first)
            .thenComparing(ShutdownOrderBetweenNodes::next));
    session
        .facts(Fence.class)
        .forEach(fact -> fencesByNode.merge(fact.node(), fact, AssessmentBuilder::firstReason));
    session
        .facts(FencingDelay.class)
        .forEach(fact -> delaysByNode.merge(fact.node(), fact.seconds(), Math::max));
    session
        .facts(SkippableFencingDelay.class)
        .forEach(fact -> skippableDelaysByNode.merge(fact.node(), fact.seconds(), Math::max));
    session.facts(ShutDownNode.class).forEach(fact -> nodesToShutDown.add(fact.node()));
    session
        .facts(LeftRunningAtShutdown.class)
        .forEach(
            fact ->
                leftRunningByNode
                    .computeIfAbsent(fact.node(), n -> new TreeSet<>())
                    .add(fact.resource()));
    for (StartsAfterFencing fact : session.facts(StartsAfterFencing.class)) {
      startsAfterFencing
          .computeIfAbsent(fact.resource() + "@" + fact.node(), n -> new ArrayList<>(1))
          .add(fact);
    }
    for (StoppedByFencing fact : session.facts(StoppedByFencing.class)) {
      stopsByFencing
          .computeIfAbsent(fact.resource() + "@" + fact.node(), n -> new ArrayList<>(1))
          .add(fact);
    }
    session
        .facts(ClearFailCountAfterFencing.class)
        .forEach(fact -> failCountsToClear.add(fact.resource() + "@" + fact.node()));
  }

  /** Creates the fencing of nodes for reasons that were already found in the reports of nodes. */
  void createFencingForReportedReasons() {
    fencesByNode.values().stream()
        .filter(Fence::isReasonReported)
        .sorted(
            Comparator.comparingInt(Fence::reasonRank)
                .thenComparingInt(Fence::historyPosition)
                .thenComparing(fence -> orderingInput.nodeName(fence.node())))
        .forEach(
            fence -> actions.fencingAction(fence.node(), fence.action(), true, fence.reason()));
  }

  void createFencingAndShutdowns() {
    Map<String, ActionDraft> downActions = new HashMap<>();
    for (String node : orderingInput.nodes().keySet()) {
      Fence fence = fencesByNode.get(node);
      NodeAvailability availability = orderingInput.nodes().get(node);
      if (fence != null && availability != null && availability.isGuest()) {
        createGuestFencing(availability, fence);
      } else if (fence != null) {
        ActionDraft fencing = actions.fencingAction(node, fence.action(), true, fence.reason());
        putDelay(fencing, node);
        orderingInput
            .roots()
            .forEach(
                root ->
                    root.primitives()
                        .forEach(primitive -> orderAfterFencing(primitive, node, fencing)));
        downActions.put(node, fencing);
      } else if (nodesToShutDown.contains(node)) {
        downActions.put(node, createShutdown(node));
      }
    }
    for (ShutdownOrderBetweenNodes fact : shutdownOrders) {
      ActionDraft first = downActions.get(fact.first());
      ActionDraft next = downActions.get(fact.next());
      if (first != null && next != null) {
        first.addDependent(next, EnumSet.of(DependencyType.ORDERED));
      }
    }
  }

  /** Sets the longest delay. Only the part beyond all other delays can be skipped. */
  private void putDelay(ActionDraft fencing, String node) {
    long required = Math.max(0, delaysByNode.getOrDefault(node, 0L));
    long skippable = skippableDelaysByNode.getOrDefault(node, 0L);
    if (skippable > required) {
      fencing.putParameter(Action.FENCING_DELAY, Long.toString(skippable));
      fencing.putParameter(Action.SKIPPABLE_FENCING_DELAY, Long.toString(skippable - required));
    } else if (delaysByNode.containsKey(node)) {
      fencing.putParameter(Action.FENCING_DELAY, Long.toString(required));
    }
  }

  /**
   * Creates the fencing of a guest node. It is a pseudo action, because stopping the node's
   * container fences the node. It follows that stop, or the fencing of the host that implies the
   * stop.
   */
  private void createGuestFencing(NodeAvailability guest, Fence fence) {
    ScheduledResource container = orderingInput.resource(guest.container());
    // If there are several stops, the newest one represents all of them.
    ActionDraft stop = container == null ? null : actions.find(container, Task.STOP, null);
    boolean restarts = container != null && !actions.of(container, Task.START).isEmpty();
    ActionDraft fencing =
        actions.fencingAction(
            guest.id(), restarts ? "reboot" : fence.action(), true, fence.reason());
    fencing.pseudo = true;
    fencing.runnable = true;
    Fence hostFence = stop == null || stop.node == null ? null : fencesByNode.get(stop.node);
    if (stop != null && stop.pseudo && stop.node != null && hostFence != null) {
      actions
          .fencingAction(stop.node, hostFence.action(), false, null)
          .addDependent(fencing, REQUIRES_AND_MUST_RUN);
    } else if (stop != null) {
      stop.addDependent(fencing, REQUIRES_AND_MUST_RUN);
    } else {
      ScheduledResource connection = orderingInput.resource(guest.name());
      if (connection != null) {
        actions.of(connection, Task.STOP).stream()
            .findFirst()
            .ifPresent(
                connectionStop ->
                    connectionStop.addDependent(fencing, EnumSet.of(DependencyType.ORDERED)));
      }
    }
    orderingInput
        .roots()
        .forEach(
            root ->
                root.primitives()
                    .forEach(primitive -> orderAfterFencing(primitive, guest.id(), fencing)));
  }

  /**
   * Creates the shutdown of a node, which waits until all resources there have stopped. A removed
   * resource that does not stop is left running, because nobody would clean it up.
   */
  private ActionDraft createShutdown(String node) {
    ActionDraft shutdown = actions.clusterAction(Task.SHUT_DOWN, node, true);
    Set<String> leftRunning = leftRunningByNode.getOrDefault(node, Set.of());
    for (ActionDraft stop : stopsOn(node)) {
      ScheduledResource scheduledResource = Objects.requireNonNull(stop.scheduledResource);
      if (scheduledResource.isRemoved() && leftRunning.contains(scheduledResource.id())) {
        continue;
      }
      PrimitiveState primitiveState = orderingInput.stateOf(scheduledResource);
      if (!primitiveState.maintenance() && (primitiveState.managed() || primitiveState.blocked())) {
        stop.required = true;
        stop.addDependent(
            shutdown, EnumSet.of(DependencyType.ORDERED, DependencyType.FIRST_MUST_RUN));
      }
    }
    if (!leftRunning.isEmpty()) {
      shutdown.putParameter(Action.LEFT_RUNNING, String.join(" ", leftRunning));
    }
    return shutdown;
  }

  private List<ActionDraft> stopsOn(String node) {
    if (stopsByNode == null) {
      stopsByNode = new HashMap<>();
      for (ActionDraft actionDraft : actions.all()) {
        if (actionDraft.scheduledResource != null
            && actionDraft.node != null
            && actionDraft.task == Task.STOP) {
          stopsByNode.computeIfAbsent(actionDraft.node, n -> new ArrayList<>()).add(actionDraft);
        }
      }
    }
    return stopsByNode.getOrDefault(node, List.of());
  }

  private void orderAfterFencing(
      ScheduledResource scheduledResource, String node, ActionDraft fencing) {
    for (StartsAfterFencing fact :
        startsAfterFencing.getOrDefault(scheduledResource.id() + "@" + node, List.of())) {
      for (ActionDraft start : actions.of(scheduledResource, Task.START)) {
        fencing.addDependent(
            start,
            EnumSet.of(
                DependencyType.ORDERED,
                fact.mustSucceed() ? DependencyType.FIRST_MUST_RUN : DependencyType.ORDERED));
      }
      if (!fact.mustSucceed()) {
        for (TaskName task : START_EQUIVALENTS) {
          actions
              .of(scheduledResource, task)
              .forEach(
                  actionDraft ->
                      fencing.addDependent(actionDraft, EnumSet.of(DependencyType.ORDERED)));
        }
      }
    }
    for (StoppedByFencing fact :
        stopsByFencing.getOrDefault(scheduledResource.id() + "@" + node, List.of())) {
      markImpliedStops(scheduledResource, node, fencing, fact.confirmed());
      markImpliedDemotions(scheduledResource, node, fencing, fact.confirmed());
    }
    if (failCountsToClear.contains(scheduledResource.id() + "@" + node)) {
      actions
          .of(scheduledResource, Task.CLEAR_FAIL_COUNT)
          .forEach(clear -> fencing.addDependent(clear, EnumSet.of(DependencyType.ORDERED)));
    }
  }

  private void markImpliedStops(
      ScheduledResource scheduledResource, String node, ActionDraft fencing, boolean confirmed) {
    for (ActionDraft stop : actions.of(scheduledResource, Task.STOP)) {
      if (!node.equals(stop.node)) {
        continue;
      }
      stop.pseudo = true;
      stop.runnable = true;
      if (confirmed) {
        if (!isBundled(scheduledResource)) {
          fencing.addDependent(stop, EnumSet.of(DependencyType.GUEST_ALLOWED));
        }
        ActionDraft outermostStop =
            actions.find(scheduledResource.outermostBelowBundle(), Task.STOP, null);
        if (outermostStop != null) {
          fencing.addDependent(outermostStop, EnumSet.of(DependencyType.GUEST_ALLOWED));
        }
      }
      collectiveActions.notifyOfFencing(scheduledResource, fencing);
    }
  }

  /**
   * Returns whether a resource belongs to a bundle. It waits for the bundle's stop; if it also
   * waited for the fencing, the dependencies would form a cycle.
   */
  private static boolean isBundled(ScheduledResource scheduledResource) {
    return scheduledResource.outermost().kind() == ResourceKind.BUNDLE;
  }

  private void markImpliedDemotions(
      ScheduledResource scheduledResource, String node, ActionDraft fencing, boolean confirmed) {
    for (ActionDraft demote : actions.of(scheduledResource, Task.DEMOTE)) {
      if (!node.equals(demote.node)) {
        continue;
      }
      demote.pseudo = true;
      demote.runnable = true;
      if (confirmed && !isBundled(scheduledResource)) {
        fencing.addDependent(
            demote, EnumSet.of(DependencyType.GUEST_ALLOWED, DependencyType.ORDERED));
      }
    }
  }
}
