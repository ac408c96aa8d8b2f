package dev.drover.scheduler.ordering;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.DependencyExpander.ResolvedDependency;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionDraft.DependencyDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.ordering.propagation.CloneInterleaving;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Orders probes before the actions that depend on their results: starts, the restarts that these
 * starts cause, and whatever waits for the resource's stop.
 */
final class ProbeOrderer {
  private static final int ORDERED_AND_MUST_RUN =
      DependencyTypeBits.ORDERED | DependencyTypeBits.FIRST_MUST_RUN;

  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;
  private final CloneInterleaving interleaving;
  private final List<ResolvedDependency> remainingDependencies = new ArrayList<>();

  ProbeOrderer(
      ActionRegistry actions, ResourceLookup resourceLookup, CloneInterleaving interleaving) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
    this.interleaving = interleaving;
  }

  /**
   * Orders probes if their dependencies may have other effects than waiting.
   *
   * @param afterStop the dependencies whose first task is a stop
   */
  void order(List<ResolvedDependency> afterStop) {
    if (!actions.hasProbe()) {
      return;
    }
    if (actions.hasStopOrDemotion() || !areAllProbesRunnable()) {
      for (ScheduledResource root : resourceLookup.orderingInput.roots()) {
        root.primitives().forEach(this::orderBeforeStartsAndRestarts);
      }
    }
    Set<ScheduledResource> withMoreThanOrder = new HashSet<>();
    for (ResolvedDependency dependency : afterStop) {
      if (appliesToProbes(dependency) && !isOnlyOrdering(dependency)) {
        withMoreThanOrder.add(dependency.first());
      }
    }
    for (ResolvedDependency dependency : afterStop) {
      if (appliesToProbes(dependency)) {
        if (withMoreThanOrder.contains(dependency.first())) {
          orderBeforeStopDependents(dependency);
        } else {
          remainingDependencies.add(dependency);
        }
      }
    }
  }

  /**
   * Orders the remaining probes. This happens after propagation, because there may be a million
   * dependencies and most of them belong to actions that are not executed.
   */
  void orderRemaining() {
    for (ResolvedDependency dependency : remainingDependencies) {
      if (dependency.thenActions().stream()
          .anyMatch(actionDraft -> actionDraft.required || actionDraft.alwaysInGraph)) {
        orderBeforeStopDependents(dependency);
      }
    }
  }

  /**
   * Returns whether all probes can run. If nothing restarts either, their dependents need not be
   * searched.
   */
  private boolean areAllProbesRunnable() {
    for (ActionDraft actionDraft : actions.inCreationOrder()) {
      if (!actionDraft.runnable
          && actionDraft.intervalMs == 0
          && actionDraft.isTask(Task.MONITOR)) {
        return false;
      }
    }
    return true;
  }

  private List<ActionDraft> probesOf(ScheduledResource primitive) {
    return actions.of(primitive, Task.MONITOR, 0);
  }

  private void orderBeforeStartsAndRestarts(ScheduledResource primitive) {
    // The restarts that a start causes are the same for all probes before it.
    Map<ActionDraft, List<ActionDraft>> restarts = new HashMap<>();
    for (ActionDraft probe : probesOf(primitive)) {
      if (probe.runnable && !actions.hasStopOrDemotion()) {
        continue;
      }
      List<DependencyDraft> dependencyDrafts = probe.dependents();
      for (int i = dependencyDrafts.size() - 1; i >= 0; i--) {
        DependencyDraft dependencyDraft = dependencyDrafts.get(i);
        if (!probe.runnable) {
          orderBeforeInactiveInstances(probe, primitive, dependencyDraft);
        }
        restarts
            .computeIfAbsent(dependencyDraft.then, start -> findRestarts(primitive, start))
            .forEach(restart -> probe.addDependent(restart, DependencyTypeBits.ORDERED));
      }
    }
  }

  /**
   * Blocks the starts of inactive instances if a probe cannot run, because the number of active
   * instances is unknown. Active instances keep running.
   */
  private void orderBeforeInactiveInstances(
      ActionDraft probe, ScheduledResource primitive, DependencyDraft dependencyDraft) {
    ActionDraft start = dependencyDraft.then;
    ScheduledResource outermost = primitive.outermostBelowBundle();
    if (start.scheduledResource != outermost
        || !ResourceLookup.hasInstances(outermost)
        || !start.isTask(Task.START)
        || DependencyTypeBits.hasAny(
            dependencyDraft.originalTypes, DependencyTypeBits.FIRST_MUST_RUN)) {
      return;
    }
    List<DependencyDraft> dependencyDrafts = start.dependents();
    for (int i = dependencyDrafts.size() - 1; i >= 0; i--) {
      ActionDraft instanceStart = dependencyDrafts.get(i).then;
      if (instanceStart.scheduledResource != null
          && instanceStart.isTask(Task.START)
          && instanceStart.scheduledResource.outermostBelowBundle() == outermost
          && !isActive(instanceStart.scheduledResource)) {
        probe.addDependent(instanceStart, ORDERED_AND_MUST_RUN);
      }
    }
  }

  private boolean isActive(ScheduledResource scheduledResource) {
    return scheduledResource
        .primitives()
        .anyMatch(primitive -> resourceLookup.orderingInput.stateOf(primitive).isActive());
  }

  /**
   * Follows the starts and promotions that a start requires, and returns the stops and demotions of
   * their restarts.
   */
  private List<ActionDraft> findRestarts(ScheduledResource primitive, ActionDraft from) {
    List<ActionDraft> restarts = new ArrayList<>();
    Set<ActionDraft> visited = new HashSet<>();
    ArrayDeque<ActionDraft> pending = new ArrayDeque<>();
    pending.push(from);
    while (!pending.isEmpty()) {
      ActionDraft upAction = pending.pop();
      if (!visited.add(upAction)) {
        continue;
      }
      addRestartOf(primitive, upAction, restarts);
      List<DependencyDraft> dependencyDrafts = upAction.dependents();
      ScheduledResource scheduledResource = upAction.scheduledResource;
      boolean interleaved =
          scheduledResource != null
              && ResourceLookup.hasInstances(scheduledResource)
              && ResourceLookup.interleaves(scheduledResource);
      ScheduledResource partner =
          interleaved && scheduledResource != null
              ? interleaving.instanceOnSameNode(primitive, scheduledResource, false)
              : null;
      for (DependencyDraft dependencyDraft : dependencyDrafts) {
        if (DependencyTypeBits.hasAny(
                dependencyDraft.originalTypes, DependencyTypeBits.FIRST_REQUIRES_THEN)
            || continuesToMember(primitive, upAction, dependencyDraft.then, interleaved, partner)) {
          pending.push(dependencyDraft.then);
        }
      }
    }
    return restarts;
  }

  private void addRestartOf(
      ScheduledResource primitive, ActionDraft upAction, List<ActionDraft> restarts) {
    ScheduledResource scheduledResource = upAction.scheduledResource;
    if (scheduledResource == null
        || !scheduledResource.isPrimitive()
        || scheduledResource == primitive) {
      return;
    }
    TaskName reverseTask =
        upAction.isTask(Task.START)
            ? Task.STOP
            : upAction.isTask(Task.PROMOTE) ? Task.DEMOTE : null;
    if (reverseTask == null) {
      return;
    }
    for (ActionDraft actionDraft : actions.of(scheduledResource, reverseTask, 0)) {
      if (!actionDraft.pseudo) {
        restarts.add(actionDraft);
      }
    }
  }

  private static boolean continuesToMember(
      ScheduledResource primitive,
      ActionDraft upAction,
      ActionDraft next,
      boolean interleaved,
      @Nullable ScheduledResource partner) {
    ScheduledResource collective = upAction.scheduledResource;
    ScheduledResource member = next.scheduledResource;
    return collective != null
        && member != null
        && !collective.isPrimitive()
        && primitive.parent() != collective
        && member.parent() == collective
        && !ResourceLookup.hasInstances(member)
        && (!interleaved || partner == member);
  }

  private static boolean appliesToProbes(ResolvedDependency dependency) {
    return dependency.types() != DependencyTypeBits.NONE
        && !DependencyTypeBits.hasAny(dependency.types(), DependencyTypeBits.NOT_FOR_PROBES)
        && dependency.first() != null
        && dependency.first() != dependency.then()
        && !dependency.thenActions().isEmpty();
  }

  /**
   * Returns whether the dependencies only make actions wait; see {@link
   * DependencyDraft#isOnlyOrdering}.
   */
  private static boolean isOnlyOrdering(ResolvedDependency dependency) {
    return probeTypes(dependency) == DependencyTypeBits.ORDERED
        && !ResourceLookup.hasInstances(dependency.then());
  }

  private static int probeTypes(ResolvedDependency dependency) {
    int types = dependency.types();
    return types == DependencyTypeBits.REQUIRED_ON_SAME_NODE
            || types == DependencyTypeBits.SAME_NODE_OR_TARGET
        ? types
        : DependencyTypeBits.ORDERED
            | (types & (DependencyTypeBits.UNLESS_FIRST_MIGRATES | DependencyTypeBits.SAME_NODE));
  }

  /**
   * Makes the actions that wait for a resource's stop also wait for its probes. Before a probe has
   * finished, it is unknown whether there is anything to stop.
   */
  private void orderBeforeStopDependents(ResolvedDependency dependency) {
    List<ActionDraft> thenActions = dependency.thenActions();
    List<ActionDraft> probes =
        dependency.first() == null ? List.of() : probesOf(dependency.first());
    int types = probeTypes(dependency);
    boolean affectsNoNodeAction = thenActions.stream().noneMatch(ProbeOrderer::isNodeAction);
    // no iterators here: there may be a million probes
    for (int i = 0; i < probes.size(); i++) {
      for (int j = 0; j < thenActions.size(); j++) {
        if (affectsNoNodeAction || mustWait(probes.get(i), thenActions.get(j))) {
          probes.get(i).addDependent(thenActions.get(j), types);
        }
      }
    }
  }

  /**
   * Returns whether an action fences or shuts down a node. Such an action does not wait for every
   * probe.
   */
  private static boolean isNodeAction(ActionDraft then) {
    return then.isTask(Task.FENCE) || then.isTask(Task.SHUT_DOWN);
  }

  private static boolean mustWait(ActionDraft probe, ActionDraft then) {
    boolean sameNode = probe.node != null && probe.node.equals(then.node);
    if (then.isTask(Task.FENCE)
        && sameNode
        && "on".equals(then.parameters().get("stonith_action"))) {
      return false;
    }
    return !then.isTask(Task.SHUT_DOWN) || probe.node == null || then.node == null || sameNode;
  }
}
