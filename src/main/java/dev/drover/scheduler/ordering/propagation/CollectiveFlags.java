package dev.drover.scheduler.ordering.propagation;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the flags of a group's, clone's or bundle's action from its members' actions. */
final class CollectiveFlags {
  private static final int NOTHING_TO_DO =
      ActionFlags.OPTIONAL | ActionFlags.RUNNABLE | ActionFlags.PSEUDO;

  private static final Set<TaskName> TASKS_OF_SERVICE =
      Set.of(Task.PROMOTE, Task.PROMOTED, Task.DEMOTE, Task.DEMOTED, Task.NOTIFY, Task.NOTIFIED);

  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;

  CollectiveFlags(ActionRegistry actions, ResourceLookup resourceLookup) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
  }

  /**
   * Returns the flags of an action, and updates the action of a group, clone or bundle from its
   * members.
   *
   * @param node the node whose member actions are included, or null for all nodes
   */
  int flags(ActionDraft actionDraft, @Nullable String node) {
    ScheduledResource scheduledResource = actionDraft.scheduledResource;
    if (scheduledResource == null || scheduledResource.isPrimitive()) {
      return ActionFlags.of(actionDraft);
    }
    return scheduledResource.isGroup()
        ? groupFlags(actionDraft, scheduledResource, node)
        : cloneOrBundleFlags(actionDraft, scheduledResource, node);
  }

  /**
   * Returns the flags of an action for a dependency on another node's action. For a clone, the
   * instance on that node decides whether the action is required, but any instance can make it
   * runnable.
   */
  int flagsForDependency(ActionDraft actionDraft, @Nullable String otherNode) {
    int anywhere = flags(actionDraft, null);
    if (otherNode == null
        || actionDraft.scheduledResource == null
        || !actionDraft.scheduledResource.isClone()) {
      return anywhere;
    }
    return flags(actionDraft, otherNode) | (anywhere & ActionFlags.RUNNABLE);
  }

  /**
   * Returns whether any instance has a required and runnable action for a task of its clone or
   * bundle.
   *
   * @param node the node whose actions are included, or null for all nodes
   */
  boolean anyRequiredAndRunnable(
      ActionDraft actionDraft, ScheduledResource collective, @Nullable String node) {
    return flagsOfInstances(actionDraft, collective, node)
        .anyMatch(
            flags ->
                ActionFlags.has(flags, ActionFlags.RUNNABLE)
                    && !ActionFlags.has(flags, ActionFlags.OPTIONAL));
  }

  /**
   * Returns whether any instance stops for a restart, but cannot start again. Unlike a start that
   * is merely impossible, this happens in one transition only.
   *
   * @param node the node whose actions are included, or null for all nodes
   */
  boolean anyStopsWithoutRestart(
      ActionDraft actionDraft, ScheduledResource collective, @Nullable String node) {
    if (CollectiveTaskNames.instanceTask(actionDraft, collective) != Task.START) {
      return false;
    }
    for (ScheduledResource instance : actingInstances(actionDraft, collective)) {
      for (ScheduledResource primitive : instance.primitives().toList()) {
        ActionDraft start = actions.find(primitive, Task.START, node);
        ActionDraft stop = actions.find(primitive, Task.STOP, node);
        if (start != null
            && start.required
            && !start.runnable
            && stop != null
            && stop.required
            && stop.runnable) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether any instance has an optional and runnable action for a task of its clone or
   * bundle.
   */
  boolean anyOptionalAndRunnable(ActionDraft actionDraft, ScheduledResource collective) {
    return flagsOfInstances(actionDraft, collective, null)
        .anyMatch(
            flags ->
                ActionFlags.has(flags, ActionFlags.RUNNABLE)
                    && ActionFlags.has(flags, ActionFlags.OPTIONAL));
  }

  private IntStream flagsOfInstances(
      ActionDraft actionDraft, ScheduledResource collective, @Nullable String node) {
    TaskName task = CollectiveTaskNames.instanceTask(actionDraft, collective);
    return actingInstances(actionDraft, collective).stream()
        .map(instance -> actions.find(instance, task, instance.isPrimitive() ? node : null))
        .filter(Objects::nonNull)
        .mapToInt(memberAction -> flags(memberAction, node));
  }

  private int groupFlags(ActionDraft actionDraft, ScheduledResource group, @Nullable String node) {
    int flags = NOTHING_TO_DO;
    for (ScheduledResource member : group.members()) {
      TaskName task =
          member.isPrimitive() ? CollectiveTaskNames.beginOf(actionDraft.task) : actionDraft.task;
      ActionDraft memberAction = actions.find(member, task, node);
      if (memberAction == null) {
        if (!task.isStopOrDemote()) {
          flags &= ~ActionFlags.RUNNABLE;
        }
        continue;
      }
      int memberFlags = flags(memberAction, node);
      if (!ActionFlags.has(memberFlags, ActionFlags.OPTIONAL)) {
        flags &= ~ActionFlags.OPTIONAL;
        actionDraft.required = true;
      }
      if (!task.equals(actionDraft.task)
          && ActionFlags.has(flags, ActionFlags.RUNNABLE)
          && !ActionFlags.has(memberFlags, ActionFlags.RUNNABLE)) {
        flags &= ~ActionFlags.RUNNABLE;
        actionDraft.runnable = false;
      }
    }
    return flags;
  }

  /**
   * Returns the resources that perform a task. A bundle's containers start and stop; the services
   * inside perform all other tasks.
   */
  private List<ScheduledResource> actingInstances(
      ActionDraft actionDraft, ScheduledResource collective) {
    return ResourceLookup.isBundle(collective) && TASKS_OF_SERVICE.contains(actionDraft.task)
        ? resourceLookup.servicesOf(collective)
        : resourceLookup.instances(collective);
  }

  private int cloneOrBundleFlags(
      ActionDraft actionDraft, ScheduledResource collective, @Nullable String node) {
    TaskName task = CollectiveTaskNames.instanceTask(actionDraft, collective);
    int flags = NOTHING_TO_DO;
    boolean anyRunnable = false;
    for (ScheduledResource instance : actingInstances(actionDraft, collective)) {
      ActionDraft memberAction = actions.find(instance, task, instance.isPrimitive() ? node : null);
      if (memberAction == null) {
        continue;
      }
      int memberFlags = flags(memberAction, node);
      if (!ActionFlags.has(memberFlags, ActionFlags.OPTIONAL)) {
        flags &= ~ActionFlags.OPTIONAL;
        actionDraft.required = true;
      }
      anyRunnable |= ActionFlags.has(memberFlags, ActionFlags.RUNNABLE);
    }
    if (!anyRunnable) {
      flags &= ~ActionFlags.RUNNABLE;
      if (node == null) {
        actionDraft.runnable = false;
      }
    }
    return flags;
  }

  /**
   * Encodes the state of an action as bits, so that the states of a collective's members can be
   * combined.
   */
  static final class ActionFlags {
    static final int OPTIONAL = 1;
    static final int RUNNABLE = 1 << 1;
    static final int MIGRATABLE = 1 << 2;
    static final int PSEUDO = 1 << 3;

    private ActionFlags() {}

    static int of(ActionDraft actionDraft) {
      return (actionDraft.required ? 0 : OPTIONAL)
          | (actionDraft.runnable ? RUNNABLE : 0)
          | (actionDraft.migratable ? MIGRATABLE : 0)
          | (actionDraft.pseudo ? PSEUDO : 0);
    }

    static boolean has(int flags, int flag) {
      return (flags & flag) != 0;
    }
  }
}
