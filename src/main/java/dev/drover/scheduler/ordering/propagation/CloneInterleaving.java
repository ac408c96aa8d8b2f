package dev.drover.scheduler.ordering.propagation;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.ordering.propagation.CollectiveFlags.ActionFlags;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies a dependency to a clone or bundle.
 *
 * <p>If both sides are interleaved, each instance depends on the other side's instance on the same
 * node. Otherwise the dependency applies to the clone as a whole and to all of its instances.
 */
public final class CloneInterleaving {
  private static final Set<TaskName> ROLE_CHANGES =
      Set.of(Task.PROMOTE, Task.PROMOTED, Task.DEMOTE, Task.DEMOTED);

  private static final Set<TaskName> COMPLETED_DOWN_TASKS = Set.of(Task.STOPPED, Task.DEMOTED);

  private record InstanceIndexKey(ScheduledResource collective, boolean current) {}

  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;
  private final CollectiveFlags collectiveFlags;
  private final FlagPropagation propagation;
  private final DependencyApplier dependencyApplier;
  private final Map<InstanceIndexKey, Map<String, ScheduledResource>> instancesByNode =
      new HashMap<>();

  CloneInterleaving(
      ActionRegistry actions,
      ResourceLookup resourceLookup,
      CollectiveFlags collectiveFlags,
      FlagPropagation propagation,
      DependencyApplier dependencyApplier) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
    this.collectiveFlags = collectiveFlags;
    this.propagation = propagation;
    this.dependencyApplier = dependencyApplier;
  }

  int apply(
      ActionDraft first,
      ActionDraft then,
      @Nullable String node,
      int flags,
      int affectedFlags,
      int type) {
    if (then.scheduledResource == null) {
      return FlagPropagation.NO_CHANGE;
    }
    if (first.scheduledResource != null
        && interleaves(first.scheduledResource, then, then.scheduledResource)) {
      return applyInterleaved(
          first, first.scheduledResource, then, then.scheduledResource, node, affectedFlags, type);
    }
    int changed = dependencyApplier.applyToActions(first, then, flags, affectedFlags, type);
    for (ScheduledResource instance : resourceLookup.instances(then.scheduledResource)) {
      changed |= applyToInstance(instance, first, then, node, flags, affectedFlags, type);
    }
    return changed;
  }

  private static boolean interleaves(
      ScheduledResource firstResource, ActionDraft then, ScheduledResource thenResource) {
    if (firstResource == thenResource
        || !ResourceLookup.hasInstances(firstResource)
        || !ResourceLookup.hasInstances(thenResource)) {
      return false;
    }
    boolean isDownTask = then.task.isStopOrDemote();
    return ResourceLookup.interleaves(isDownTask ? firstResource : thenResource);
  }

  private int applyToInstance(
      ScheduledResource instance,
      ActionDraft first,
      ActionDraft then,
      @Nullable String node,
      int flags,
      int affectedFlags,
      int type) {
    ActionDraft instanceAction = actions.find(instance, then.task, node);
    if (instanceAction == null
        || !ActionFlags.has(collectiveFlags.flags(instanceAction, node), ActionFlags.RUNNABLE)) {
      return FlagPropagation.NO_CHANGE;
    }
    int changed =
        dependencyApplier.applyToResource(
            instance, first, instanceAction, node, flags, affectedFlags, type);
    if (ActionFlags.has(changed, FlagPropagation.THEN_CHANGED)) {
      propagation.updateAfter(instanceAction);
    }
    return changed;
  }

  private int applyInterleaved(
      ActionDraft first,
      ScheduledResource firstClone,
      ActionDraft then,
      ScheduledResource thenClone,
      @Nullable String node,
      int affectedFlags,
      int type) {
    TaskName firstTask = CollectiveTaskNames.instanceTask(first, firstClone);
    boolean isDownTask = COMPLETED_DOWN_TASKS.contains(CollectiveTaskNames.notifiedTask(first));
    int changed = FlagPropagation.NO_CHANGE;
    for (ScheduledResource thenInstance : resourceLookup.instances(thenClone)) {
      ScheduledResource firstInstance = instanceOnSameNode(thenInstance, firstClone, isDownTask);
      if (firstInstance == null) {
        if (!isDownTask
            && DependencyTypeBits.hasAny(
                type, DependencyTypeBits.FIRST_MUST_RUN | DependencyTypeBits.FIRST_REQUIRES_THEN)
            && cancelPlacement(thenInstance)) {
          changed |= FlagPropagation.THEN_CHANGED;
        }
        continue;
      }
      ActionDraft firstAction =
          findInstanceAction(
              firstInstance,
              firstTask,
              node,
              !first.isTask(Task.STOP) && !first.isTask(Task.STOPPED));
      ActionDraft thenAction =
          findInstanceAction(thenInstance, then.task, node, ROLE_CHANGES.contains(then.task));
      if (firstAction == null || thenAction == null) {
        continue;
      }
      if (firstAction.addDependent(thenAction, type)) {
        changed |= FlagPropagation.FIRST_CHANGED | FlagPropagation.THEN_CHANGED;
      }
      changed |=
          dependencyApplier.applyToResource(
              thenInstance,
              firstAction,
              thenAction,
              node,
              collectiveFlags.flags(firstAction, node),
              affectedFlags,
              type);
    }
    return changed;
  }

  /**
   * Finds the action of an instance. For a bundle's container, this may be the action of the
   * service inside.
   */
  private @Nullable ActionDraft findInstanceAction(
      ScheduledResource instance, TaskName task, @Nullable String node, boolean ofService) {
    ScheduledResource service = ofService ? resourceLookup.serviceIn(instance) : null;
    return service == null ? actions.find(instance, task, node) : actions.find(service, task, null);
  }

  /**
   * Returns the instance of a clone or bundle on the same node as a resource, or null if there is
   * none.
   *
   * @param current true to compare current nodes, false to compare placements
   */
  public @Nullable ScheduledResource instanceOnSameNode(
      ScheduledResource scheduledResource, ScheduledResource collective, boolean current) {
    Map<String, ScheduledResource> byNode =
        instancesByNode.computeIfAbsent(
            new InstanceIndexKey(collective, current), this::indexByNode);
    String node =
        current
            ? resourceLookup.currentNode(scheduledResource)
            : resourceLookup.nextNode(scheduledResource);
    if (node != null) {
      return byNode.get(node);
    }
    for (String anyNode : resourceLookup.orderingInput.nodes().keySet()) {
      if (byNode.containsKey(anyNode)) {
        return byNode.get(anyNode);
      }
    }
    return null;
  }

  private Map<String, ScheduledResource> indexByNode(InstanceIndexKey key) {
    Map<String, ScheduledResource> byNode = new HashMap<>();
    for (ScheduledResource instance : resourceLookup.instances(key.collective())) {
      String node =
          key.current() ? resourceLookup.currentNode(instance) : resourceLookup.nextNode(instance);
      if (node != null && !resourceLookup.hasBlocked(instance)) {
        byNode.putIfAbsent(node, instance);
      }
    }
    return byNode;
  }

  /**
   * Removes the placement of an instance because the instance that it depends on is missing;
   * returns whether it had a placement.
   */
  private boolean cancelPlacement(ScheduledResource instance) {
    boolean changed = false;
    for (ScheduledResource primitive : instance.primitives().toList()) {
      changed |= resourceLookup.placementOf(primitive).node() != null;
      resourceLookup.cancelPlacement(primitive);
      for (ActionDraft actionDraft : actions.of(primitive)) {
        if (actionDraft.isTask(Task.STOP)) {
          actionDraft.required = true;
        } else if (actionDraft.isTask(Task.START)
            || (actionDraft.intervalMs > 0 && !isMonitorForStopped(actionDraft))) {
          actionDraft.runnable = false;
        }
      }
    }
    instancesByNode.clear();
    return changed;
  }

  private static boolean isMonitorForStopped(ActionDraft monitor) {
    return "7".equals(monitor.parameters().get("op_target_rc"));
  }
}
