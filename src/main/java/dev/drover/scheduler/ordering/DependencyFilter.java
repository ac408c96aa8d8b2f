package dev.drover.scheduler.ordering;

import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionDraft.DependencyDraft;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides whether an action is executed, and whether an action waits for a dependency. */
final class DependencyFilter {
  private static final int WITHOUT_EFFECT_IF_UNRUNNABLE =
      DependencyTypeBits.ORDERED
          | DependencyTypeBits.THEN_INCLUDES_FIRST
          | DependencyTypeBits.FIRST_INCLUDES_THEN
          | DependencyTypeBits.UNLESS_CYCLE
          | DependencyTypeBits.NOT_FOR_PROBES
          | DependencyTypeBits.REQUIRED_FIRST_MUST_RUN
          | DependencyTypeBits.NOT_LIVE_IN_LOOP;

  private final ResourceLookup resourceLookup;
  private final boolean hasGuestNodes;

  DependencyFilter(ResourceLookup resourceLookup) {
    this.resourceLookup = resourceLookup;
    this.hasGuestNodes =
        resourceLookup.orderingInput.nodes().values().stream()
            .anyMatch(node -> node.container() != null);
  }

  boolean isExecuted(ActionDraft actionDraft) {
    if (!actionDraft.runnable || (!actionDraft.required && !actionDraft.alwaysInGraph)) {
      return false;
    }
    if (actionDraft.intervalMs == 0 && !actionDraft.isTask(Task.MONITOR) && !actionDraft.managed) {
      return false;
    }
    if (actionDraft.pseudo
        || actionDraft.isTask(Task.FENCE)
        || actionDraft.isTask(Task.SHUT_DOWN)) {
      return true;
    }
    NodeAvailability node = resourceLookup.orderingInput.node(actionDraft.node);
    if (node == null) {
      return false;
    }
    return actionDraft.runsWithoutNode
        || (node.isGuest() && !node.mustReset())
        || (node.online() && !node.unclean());
  }

  /**
   * Returns whether an action has to wait for the first action of a dependency. Disables the
   * dependency if it does not apply.
   */
  boolean isWaitedFor(ActionDraft actionDraft, DependencyDraft dependencyDraft) {
    ActionDraft first = dependencyDraft.first;
    int types = dependencyDraft.types;
    if (types == DependencyTypeBits.NONE || isIgnoredUnrunnable(first, types)) {
      return false;
    }
    if (DependencyTypeBits.hasAny(types, DependencyTypeBits.UNLESS_FIRST_MIGRATES)
        && first.migratable) {
      return false;
    }
    boolean isStop = first.isTask(Task.STOP);
    if (types == DependencyTypeBits.ORDERED && first.migratable && isStop) {
      return false;
    }
    if (types == DependencyTypeBits.SAME_NODE_OR_TARGET) {
      return keepOrDisable(dependencyDraft, isOnNodeOrTarget(actionDraft, first));
    }
    if (types == DependencyTypeBits.REQUIRED_ON_SAME_NODE) {
      boolean onOtherNode =
          first.node != null && actionDraft.node != null && !first.node.equals(actionDraft.node);
      return keepOrDisable(dependencyDraft, !onOtherNode && first.required);
    }
    if (isStop
        && first.scheduledResource != null
        && first.scheduledResource != actionDraft.scheduledResource
        && actionDraft.scheduledResource != null
        && isFailedAndUnmanaged(first.scheduledResource, actionDraft.scheduledResource)) {
      return false;
    }
    return first.required || first.alwaysInGraph || isExecuted(first);
  }

  private static boolean isIgnoredUnrunnable(ActionDraft first, int types) {
    if (first.runnable) {
      return false;
    }
    return (types & ~WITHOUT_EFFECT_IF_UNRUNNABLE) == 0
        || DependencyTypeBits.hasAny(
            types,
            DependencyTypeBits.ANY_N_OF
                | DependencyTypeBits.UNMIGRATABLE_THEN_BLOCKS_FIRST
                | DependencyTypeBits.UNLESS_FIRST_BLOCKED);
  }

  /**
   * Returns whether the first action happens on the node that the later action needs. For a live
   * migration this is the target node; in other cases the first action must also be required.
   */
  private boolean isOnNodeOrTarget(ActionDraft actionDraft, ActionDraft first) {
    if (actionDraft.scheduledResource != null && actionDraft.isTask(Task.MIGRATE_TO)) {
      return sameNode(first.node, resourceLookup.placementOf(actionDraft.scheduledResource).node());
    }
    return sameNode(first.node, actionDraft.node) && first.required;
  }

  private static boolean sameNode(@Nullable String one, @Nullable String other) {
    return one != null && Objects.equals(one, other);
  }

  private static boolean keepOrDisable(DependencyDraft dependencyDraft, boolean keep) {
    if (!keep) {
      dependencyDraft.types = DependencyTypeBits.NONE;
    }
    return keep;
  }

  /**
   * Returns whether an instance has failed and is unmanaged; the stop of a clone does not wait for
   * it.
   */
  private boolean isFailedAndUnmanaged(
      ScheduledResource first, ScheduledResource scheduledResource) {
    return scheduledResource.isClone()
        && resourceLookup.orderingInput.stateOf(first).failed()
        && !resourceLookup.isManaged(first);
  }

  /**
   * Returns whether an action would, through other actions, wait for itself if it waited for this
   * dependency.
   */
  boolean formsCycle(ActionDraft actionDraft, DependencyDraft dependencyDraft) {
    Set<ActionDraft> visited = new HashSet<>();
    ArrayDeque<ActionDraft> pending = new ArrayDeque<>();
    if (!isWaitedFor(actionDraft, dependencyDraft)) {
      return false;
    }
    pending.push(dependencyDraft.first);
    while (!pending.isEmpty()) {
      ActionDraft current = pending.pop();
      if (current == actionDraft) {
        return true;
      }
      if (visited.add(current)) {
        for (DependencyDraft first : current.dependencies()) {
          if (!visited.contains(first.first) && isWaitedFor(current, first)) {
            pending.push(first.first);
          }
        }
      }
    }
    return false;
  }

  /** Disables the dependencies that an action can never wait for. */
  void disableInvalid(ActionDraft actionDraft) {
    if (!hasGuestNodes && !actionDraft.mayFormCycle) {
      return;
    }
    for (int i = actionDraft.dependencies().size() - 1; i >= 0; i--) {
      DependencyDraft dependencyDraft = actionDraft.dependencies().get(i);
      if (isInsideContainerOf(actionDraft, dependencyDraft)
          || (dependencyDraft.types == DependencyTypeBits.SAME_NODE_OR_TARGET
              && formsMigrationCycle(actionDraft, dependencyDraft))
          || (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.UNLESS_CYCLE)
              && formsCycle(actionDraft, dependencyDraft))) {
        dependencyDraft.types = DependencyTypeBits.NONE;
      }
    }
  }

  /**
   * Returns whether the first action runs on a guest node that the later action's resource creates.
   * Such a resource cannot wait for it.
   */
  private boolean isInsideContainerOf(ActionDraft actionDraft, DependencyDraft dependencyDraft) {
    if (!hasGuestNodes
        || DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.GUEST_ALLOWED)
        || dependencyDraft.first.scheduledResource == null
        || dependencyDraft.first.node == null
        || actionDraft.scheduledResource == null) {
      return false;
    }
    NodeAvailability node = resourceLookup.orderingInput.node(dependencyDraft.first.node);
    return node != null && actionDraft.scheduledResource.id().equals(node.container());
  }

  private boolean formsMigrationCycle(ActionDraft actionDraft, DependencyDraft dependencyDraft) {
    return actionDraft.scheduledResource != null
        && actionDraft.isTask(Task.MIGRATE_TO)
        && formsCycle(actionDraft, dependencyDraft);
  }
}
