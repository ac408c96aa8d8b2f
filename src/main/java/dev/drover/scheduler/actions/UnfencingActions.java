package dev.drover.scheduler.actions;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.fact.NeverUnfenced;
import dev.drover.model.fact.StartsAfterUnfencing;
import dev.drover.model.fact.StopsBeforeUnfencing;
import dev.drover.model.fact.StoredDeviceDigest;
import dev.drover.model.fact.Unfence;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates the unfencing actions of nodes, and orders what depends on them.
 *
 * <p>Most unfencing is optional. Otherwise every new start on a node would unfence the node, and so
 * stop its other resources.
 */
final class UnfencingActions {
  private final ActionRegistry actions;
  private final OrderingInput orderingInput;
  private final List<TaskDependency> taskDependencies;
  private final Set<String> startingAfterUnfencing = new HashSet<>();
  private final Set<String> stoppingBeforeUnfencing = new HashSet<>();
  private final Set<String> neverUnfencedNodes = new HashSet<>();
  private final List<Unfence> unfenceRequests;
  private final List<StoredDeviceDigest> deviceDigests;

  UnfencingActions(
      ActionRegistry actions,
      OrderingInput orderingInput,
      List<TaskDependency> taskDependencies,
      RuleSession session) {
    this.actions = actions;
    this.orderingInput = orderingInput;
    this.taskDependencies = taskDependencies;
    session
        .facts(StartsAfterUnfencing.class)
        .forEach(fact -> startingAfterUnfencing.add(fact.resource()));
    session
        .facts(StopsBeforeUnfencing.class)
        .forEach(fact -> stoppingBeforeUnfencing.add(fact.resource()));
    session.facts(NeverUnfenced.class).forEach(fact -> neverUnfencedNodes.add(fact.node()));
    this.unfenceRequests = new ArrayList<>(session.facts(Unfence.class));
    this.deviceDigests = new ArrayList<>(session.facts(StoredDeviceDigest.class));
    deviceDigests.sort(
        Comparator.comparing(StoredDeviceDigest::node).thenComparing(StoredDeviceDigest::device));
    unfenceRequests.sort(Comparator.comparing(Unfence::node).thenComparing(Unfence::reason));
  }

  /** Creates the unfencing actions. This must happen before any other action is created. */
  void createUnfencingActions() {
    for (ScheduledResource root : orderingInput.roots()) {
      root.primitives()
          .filter(scheduledResource -> stoppingBeforeUnfencing.contains(scheduledResource.id()))
          .forEach(this::orderRestartAroundUnfencing);
    }
    for (Unfence fact : unfenceRequests) {
      actions.fencingAction(
          fact.node(), "on", true, fact.reason().isEmpty() ? null : fact.reason());
    }
  }

  private void orderRestartAroundUnfencing(ScheduledResource scheduledResource) {
    for (NodeAvailability node : orderingInput.nodes().values()) {
      if (!node.isGuest()) {
        ActionDraft unfencing = unfencingOf(node.id());
        taskDependencies.add(
            TaskDependency.of(
                scheduledResource,
                Task.STOP,
                unfencing,
                EnumSet.of(DependencyType.ORDERED, DependencyType.SAME_NODE)));
        taskDependencies.add(
            TaskDependency.of(
                unfencing,
                scheduledResource,
                Task.START,
                EnumSet.of(
                    DependencyType.FIRST_REQUIRES_THEN_ON_SAME_NODE, DependencyType.SAME_NODE)));
      }
    }
  }

  /**
   * Orders resource actions relative to unfencing, and stores device digests. All resource actions
   * must have been created before.
   */
  void orderAndStoreDigests() {
    if (!startingAfterUnfencing.isEmpty() || !stoppingBeforeUnfencing.isEmpty()) {
      orderResourceActions();
    }
    storeDeviceDigests();
  }

  private void orderResourceActions() {
    for (ActionDraft actionDraft : List.copyOf(actions.all())) {
      ScheduledResource scheduledResource = actionDraft.scheduledResource;
      if (scheduledResource == null || actionDraft.node == null) {
        continue;
      }
      if (startingAfterUnfencing.contains(scheduledResource.id())) {
        if (actionDraft.task == Task.START) {
          orderAfterUnfencing(actionDraft, scheduledResource, DependencyType.FIRST_REQUIRES_THEN);
        } else if (actionDraft.task == Task.MONITOR && actionDraft.intervalMs == 0) {
          orderAfterUnfencing(actionDraft, scheduledResource, DependencyType.ORDERED);
        }
      }
      if (stoppingBeforeUnfencing.contains(scheduledResource.id())
          && actionDraft.task == Task.STOP) {
        actionDraft.addDependent(
            unfencingOf(actionDraft.node), EnumSet.of(DependencyType.THEN_REQUIRES_FIRST));
      }
    }
  }

  private void orderAfterUnfencing(
      ActionDraft actionDraft, ScheduledResource scheduledResource, DependencyType dependencyType) {
    String node = actionDraft.node;
    if (node == null) {
      return;
    }
    ActionDraft unfencing = unfencingOf(node);
    unfencing.addDependent(actionDraft, EnumSet.of(dependencyType));
    if (neverUnfencedNodes.contains(node)) {
      unfencing.required = true;
      unfencing.addReason("required by " + scheduledResource.id() + " " + actionDraft.task);
    }
  }

  private ActionDraft unfencingOf(String node) {
    return actions.fencingAction(node, "on", false, null);
  }

  /**
   * Adds the digests of fencing devices to the unfencing actions, so that they are stored with the
   * results.
   */
  private void storeDeviceDigests() {
    Map<String, StringBuilder> allDigests = new LinkedHashMap<>();
    Map<String, StringBuilder> publicDigests = new LinkedHashMap<>();
    for (StoredDeviceDigest fact : deviceDigests) {
      allDigests
          .computeIfAbsent(fact.node(), n -> new StringBuilder())
          .append(fact.allDigest())
          .append(',');
      publicDigests
          .computeIfAbsent(fact.node(), n -> new StringBuilder())
          .append(fact.publicDigest())
          .append(',');
    }
    allDigests.forEach(
        (node, digests) -> unfencingOf(node).putParameter("digests-all", digests.toString()));
    publicDigests.forEach(
        (node, digests) -> unfencingOf(node).putParameter("digests-secure", digests.toString()));
  }
}
