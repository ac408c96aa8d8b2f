package dev.drover.scheduler.ordering.propagation;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionDraft.DependencyDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.ordering.propagation.CollectiveFlags.ActionFlags;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries required, unrunnable and unmigratable flags along dependencies until nothing changes.
 *
 * <p>Changes are followed depth first, because an action reports the first cause that reaches it.
 * Beyond a fixed depth, which only long chains reach, actions wait in a queue, so that no chain can
 * overflow the stack.
 */
public final class FlagPropagation {
  private static final int MAX_DEPTH = 150;

  /**
   * The number of dependencies above which a change of one first action applies only that
   * dependency, not all of them.
   */
  private static final int SINGLE_UPDATE_THRESHOLD = 64;

  /** The changed side of a dependency, as bits, because both sides may change. */
  static final int NO_CHANGE = 0;

  static final int FIRST_CHANGED = 1;
  static final int THEN_CHANGED = 2;

  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;
  private final CollectiveFlags collectiveFlags;
  private final DependencyApplier dependencyApplier;
  private final ColocationBlocker colocationBlocker;
  private final ArrayDeque<ActionDraft> updateQueue = new ArrayDeque<>();
  private final ArrayDeque<ActionDraft> blockQueue = new ArrayDeque<>();
  private final Set<ActionDraft> queued = new HashSet<>();
  private int depth;

  public FlagPropagation(ActionRegistry actions, ResourceLookup resourceLookup) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
    this.collectiveFlags = new CollectiveFlags(actions, resourceLookup);
    this.dependencyApplier = new DependencyApplier(actions, resourceLookup, collectiveFlags, this);
    this.colocationBlocker = new ColocationBlocker(actions, resourceLookup, this);
  }

  public CloneInterleaving interleaving() {
    return dependencyApplier.interleaving();
  }

  /** Blocks actions of resources that are colocated with an unrunnable action's resource. */
  public void blockColocatedActions() {
    List<ActionDraft> actionDrafts = actions.all();
    for (int i = actionDrafts.size() - 1; i >= 0; i--) {
      block(actionDrafts.get(i));
      processQueue();
    }
  }

  public void propagate() {
    List<ActionDraft> actionDrafts = actions.all();
    for (int i = actionDrafts.size() - 1; i >= 0; i--) {
      update(actionDrafts.get(i));
      processQueue();
    }
    updateAfterBlocked();
    for (ActionDraft actionDraft : dependencyApplier.finalizeRunnable()) {
      update(actionDraft);
      processQueue();
    }
    updateAfterBlocked();
  }

  /**
   * Replaces a live migration by a stop and a start, and propagates the effects.
   *
   * @param start the start of the resource, a pseudo action until now
   */
  public void replaceMigrationByRestart(ActionDraft start) {
    start.migratable = false;
    start.pseudo = false;
    start.required = true;
    update(start);
    updateAfter(start);
    processQueue();
    updateAfterBlocked();
  }

  /**
   * Updates the dependents of newly blocked actions. This happens last, so that actions with a
   * cause of their own report that cause.
   */
  private void updateAfterBlocked() {
    for (List<ActionDraft> blocked = colocationBlocker.takeNewlyBlocked();
        !blocked.isEmpty();
        blocked = colocationBlocker.takeNewlyBlocked()) {
      blocked.forEach(this::updateAfter);
      processQueue();
    }
  }

  /**
   * Updates the pseudo actions of all clones from their instances. Those of a bundle stay
   * unchanged, because they only surround those of the clone inside.
   */
  public void updateCloneActions() {
    if (resourceLookup.orderingInput.roots().stream()
        .flatMap(ScheduledResource::withDescendants)
        .noneMatch(ScheduledResource::isClone)) {
      return;
    }
    for (ActionDraft actionDraft : actions.all()) {
      if (actionDraft.scheduledResource != null && actionDraft.scheduledResource.isClone()) {
        collectiveFlags.flags(actionDraft, null);
      }
    }
  }

  /**
   * Blocks actions of resources colocated with an unrunnable action's resource. Beyond the maximum
   * depth, the action is queued.
   */
  void block(ActionDraft actionDraft) {
    if (depth >= MAX_DEPTH) {
      blockQueue.add(actionDraft);
      return;
    }
    depth++;
    colocationBlocker.blockDependents(actionDraft);
    depth--;
  }

  private void processQueue() {
    while (!updateQueue.isEmpty() || !blockQueue.isEmpty()) {
      if (!blockQueue.isEmpty()) {
        block(blockQueue.remove());
      } else {
        ActionDraft actionDraft = updateQueue.remove();
        queued.remove(actionDraft);
        update(actionDraft);
      }
    }
  }

  /** Applies all dependencies of an action. */
  void update(ActionDraft then) {
    update(then, null);
  }

  /** Applies all dependencies of an action, or only the given one. */
  private void update(ActionDraft then, @Nullable DependencyDraft onlyDependency) {
    if (depth >= MAX_DEPTH) {
      if (queued.add(then)) {
        updateQueue.add(then);
      }
      return;
    }
    depth++;
    int before = ActionFlags.of(then);
    if (then.runnableNeeded > 0) {
      then.runnableFound = 0;
      then.runnable = false;
    }
    boolean changed = false;
    if (onlyDependency != null) {
      changed = ActionFlags.has(applyDependency(onlyDependency, then), THEN_CHANGED);
    } else {
      List<DependencyDraft> dependencyDrafts = then.dependencies();
      for (int i = dependencyDrafts.size() - 1; i >= 0; i--) {
        changed |= ActionFlags.has(applyDependency(dependencyDrafts.get(i), then), THEN_CHANGED);
      }
    }
    if (then.runnableNeeded > 0) {
      changed = ActionFlags.of(then) != before;
    }
    if (changed) {
      if (ActionFlags.has(before, ActionFlags.RUNNABLE) && !then.runnable) {
        block(then);
      }
      update(then);
      updateAfter(then);
    }
    depth--;
  }

  /**
   * Updates all dependents of an action. A dependent with very many dependencies applies only this
   * one, because applying all of them for every change would take too long.
   */
  void updateAfter(ActionDraft actionDraft) {
    List<DependencyDraft> dependencyDrafts = actionDraft.dependents();
    for (int i = dependencyDrafts.size() - 1; i >= 0; i--) {
      ActionDraft then = dependencyDrafts.get(i).then;
      boolean waitsForMany =
          then.dependencies().size() > SINGLE_UPDATE_THRESHOLD && then.runnableNeeded == 0;
      update(then, waitsForMany ? dependencyDrafts.get(i) : null);
    }
  }

  private int applyDependency(DependencyDraft dependencyDraft, ActionDraft then) {
    if (dependencyDraft.isOnlyOrdering()) {
      return NO_CHANGE;
    }
    ActionDraft first = dependencyDraft.first;
    if (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.SAME_NODE)
        && isOnOtherNode(first, then)) {
      dependencyDraft.types = DependencyTypeBits.NONE;
      return NO_CHANGE;
    }
    if (first.scheduledResource != null
        && DependencyTypeBits.hasAny(
            dependencyDraft.types, DependencyTypeBits.REQUIRED_THEN_CANCELS_FIRST)
        && then.required) {
      first.required = false;
    }
    ActionDraft actionToWaitFor = actionToWaitFor(first, then);
    int changed = NO_CHANGE;
    if (actionToWaitFor == first) {
      int firstFlags =
          collectiveFlags.flagsForDependency(first, isOfClone(first) ? nodeOf(then) : null);
      int thenFlags =
          collectiveFlags.flagsForDependency(then, isOfClone(then) ? nodeOf(first) : null);
      changed = dependencyApplier.apply(first, then, firstFlags, thenFlags, dependencyDraft);
    } else if (actionToWaitFor.addDependent(then, dependencyDraft.types)) {
      changed = THEN_CHANGED;
      dependencyDraft.types = DependencyTypeBits.NONE;
    }
    if (ActionFlags.has(changed, FIRST_CHANGED)) {
      updateAfter(actionToWaitFor);
      update(actionToWaitFor);
    }
    return changed;
  }

  private boolean isOnOtherNode(ActionDraft first, ActionDraft then) {
    String firstNode = nodeOf(first);
    String thenNode = nodeOf(then);
    return firstNode != null && thenNode != null && !firstNode.equals(thenNode);
  }

  /** Returns whether an action belongs to a clone; its flags depend on the other action's node. */
  private static boolean isOfClone(ActionDraft actionDraft) {
    return actionDraft.scheduledResource != null && actionDraft.scheduledResource.isClone();
  }

  /** Returns the node of an action. A group's start has none, so the group's placement is used. */
  private @Nullable String nodeOf(ActionDraft actionDraft) {
    if (actionDraft.scheduledResource != null
        && actionDraft.scheduledResource.isGroup()
        && actionDraft.isTask(Task.START)) {
      return resourceLookup.nextNode(actionDraft.scheduledResource);
    }
    return actionDraft.node;
  }

  /**
   * Returns the action that a dependent really waits for: the end of a group's, clone's or bundle's
   * task, and the notifications after it. A bundle sends no notifications itself, so if it should,
   * its dependents wait for the first action.
   */
  private ActionDraft actionToWaitFor(ActionDraft first, ActionDraft then) {
    ScheduledResource scheduledResource = first.scheduledResource;
    if (scheduledResource == null
        || scheduledResource.isPrimitive()
        || then.scheduledResource == null
        || then.scheduledResource == scheduledResource
        || ResourceLookup.contains(scheduledResource, then.scheduledResource)
        || first.intervalMs > 0
        || first.isTask(Task.NOTIFY)
        || first.isTask(Task.NOTIFIED)
        || !CollectiveTaskNames.hasEnd(first.task)) {
      return first;
    }
    TaskName endTask = first.task.end();
    if (scheduledResource.cloneOptions() != null
        && scheduledResource.cloneOptions().sendsNotifications()) {
      ActionDraft notified =
          last(
              actions.withKey(
                  scheduledResource,
                  ActionRegistry.key(
                      scheduledResource.id(), TaskName.of("confirmed-post_notify_" + endTask), 0)));
      return notified == null ? first : notified;
    }
    ActionDraft actionToWaitFor = last(actions.of(scheduledResource, endTask, 0));
    return actionToWaitFor == null ? first : actionToWaitFor;
  }

  private static @Nullable ActionDraft last(List<ActionDraft> actionDrafts) {
    return actionDrafts.isEmpty() ? null : actionDrafts.get(actionDrafts.size() - 1);
  }
}
