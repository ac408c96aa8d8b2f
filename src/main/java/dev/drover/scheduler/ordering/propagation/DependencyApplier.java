package dev.drover.scheduler.ordering.propagation;

import dev.drover.model.Role;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionDraft.DependencyDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.ordering.propagation.CollectiveFlags.ActionFlags;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies the types of a dependency to its two actions. */
final class DependencyApplier {
  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;
  private final CollectiveFlags collectiveFlags;
  private final FlagPropagation propagation;
  private final CloneInterleaving interleaving;
  private final Set<ActionDraft> undecidedActions = new LinkedHashSet<>();
  private boolean runnableIsFinal;

  DependencyApplier(
      ActionRegistry actions,
      ResourceLookup resourceLookup,
      CollectiveFlags collectiveFlags,
      FlagPropagation propagation) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
    this.collectiveFlags = collectiveFlags;
    this.propagation = propagation;
    this.interleaving =
        new CloneInterleaving(actions, resourceLookup, collectiveFlags, propagation, this);
  }

  CloneInterleaving interleaving() {
    return interleaving;
  }

  /**
   * Marks the runnable flags as final. From now on, only runnable instances of a clone or bundle
   * can require later actions.
   *
   * @return the actions for which this decision was postponed; they must be updated
   */
  Set<ActionDraft> finalizeRunnable() {
    runnableIsFinal = true;
    return undecidedActions;
  }

  /**
   * Applies all types of a dependency.
   *
   * @return the changed sides, as bits of {@link FlagPropagation}
   */
  int apply(
      ActionDraft first,
      ActionDraft then,
      int firstFlags,
      int thenFlags,
      DependencyDraft dependencyDraft) {
    if (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.UNLESS_FIRST_BLOCKED)
        && !isFinallyRunnable(firstFlags, then)) {
      return FlagPropagation.NO_CHANGE;
    }
    String node = then.node;
    if (DependencyTypeBits.hasAny(
        dependencyDraft.types, DependencyTypeBits.FIRST_REQUIRES_THEN_ON_SAME_NODE)) {
      dependencyDraft.types =
          dependencyDraft.types & ~DependencyTypeBits.FIRST_REQUIRES_THEN_ON_SAME_NODE
              | DependencyTypeBits.FIRST_REQUIRES_THEN;
      node = first.node;
    }
    int changed = FlagPropagation.NO_CHANGE;
    if (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.FIRST_REQUIRES_THEN)) {
      int requiredFlag = requiresThen(first, then, firstFlags) ? 0 : ActionFlags.OPTIONAL;
      if (then.scheduledResource != null) {
        changed |=
            applyToResource(
                then.scheduledResource,
                first,
                then,
                node,
                requiredFlag,
                ActionFlags.OPTIONAL,
                DependencyTypeBits.FIRST_REQUIRES_THEN);
      } else if (requiredFlag == 0 && !then.required) {
        then.required = true;
        changed |= FlagPropagation.THEN_CHANGED;
      }
    }
    changed |=
        applyIfPresent(
            DependencyTypeBits.INTERMEDIATE_STOP,
            dependencyDraft,
            node,
            firstFlags,
            ActionFlags.OPTIONAL | ActionFlags.RUNNABLE);
    if (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.THEN_REQUIRES_FIRST)) {
      if (first.scheduledResource != null) {
        changed |=
            applyToResource(
                first.scheduledResource,
                first,
                then,
                node,
                firstFlags,
                ActionFlags.OPTIONAL,
                DependencyTypeBits.THEN_REQUIRES_FIRST);
      } else if (!ActionFlags.has(firstFlags, ActionFlags.OPTIONAL) && first.runnable) {
        first.runnable = false;
        changed |= FlagPropagation.FIRST_CHANGED;
      }
    }
    if (then.scheduledResource != null
        && DependencyTypeBits.hasAny(
            dependencyDraft.types, DependencyTypeBits.PROMOTED_THEN_REQUIRES_FIRST)) {
      int requiredFlag = firstFlags & ActionFlags.OPTIONAL;
      changed |=
          applyToResource(
              then.scheduledResource,
              first,
              then,
              node,
              requiredFlag,
              ActionFlags.OPTIONAL,
              DependencyTypeBits.PROMOTED_THEN_REQUIRES_FIRST);
    }
    if (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.ANY_N_OF)) {
      changed |= countRunnable(then, firstFlags);
    }
    changed |= applyRunnable(first, then, node, firstFlags, dependencyDraft);
    applyInclusion(first, then, firstFlags, thenFlags, dependencyDraft.types);
    return changed | applyBlockedStop(first, then, dependencyDraft.types);
  }

  /**
   * Returns whether an action is runnable for certain. Before that is final, the later action is
   * kept for another update, because it could not be reverted if it were required now.
   */
  private boolean isFinallyRunnable(int firstFlags, ActionDraft then) {
    if (!runnableIsFinal) {
      undecidedActions.add(then);
    }
    return runnableIsFinal && ActionFlags.has(firstFlags, ActionFlags.RUNNABLE);
  }

  /**
   * Returns whether the first action makes the later action required.
   *
   * <p>Instances that should act but cannot are ignored, unless they stop now: they would be
   * required in every later transition as well, and their dependents would restart each time. If no
   * runnable instance stays unchanged, the later action is required in any case. It then waits for
   * an instance that can act, or its resource cannot keep running.
   */
  private boolean requiresThen(ActionDraft first, ActionDraft then, int firstFlags) {
    boolean required = !ActionFlags.has(firstFlags, ActionFlags.OPTIONAL);
    ScheduledResource scheduledResource = first.scheduledResource;
    if (!required
        || scheduledResource == null
        || !ResourceLookup.hasInstances(scheduledResource)
        || then.scheduledResource == scheduledResource
        || (then.scheduledResource != null
            && ResourceLookup.contains(scheduledResource, then.scheduledResource))) {
      return required;
    }
    if (!runnableIsFinal && collectiveFlags.anyOptionalAndRunnable(first, scheduledResource)) {
      undecidedActions.add(then);
      return false;
    }
    String node = scheduledResource.isClone() ? then.node : null;
    return !runnableIsFinal
        || collectiveFlags.anyRequiredAndRunnable(first, scheduledResource, node)
        || collectiveFlags.anyStopsWithoutRestart(first, scheduledResource, node);
  }

  private int applyRunnable(
      ActionDraft first,
      ActionDraft then,
      @Nullable String node,
      int flags,
      DependencyDraft dependencyDraft) {
    ScheduledResource scheduledResource = then.scheduledResource;
    if (scheduledResource == null) {
      if (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.FIRST_MUST_RUN)
          && !ActionFlags.has(flags, ActionFlags.RUNNABLE)
          && then.runnable) {
        then.runnable = false;
        return FlagPropagation.THEN_CHANGED;
      }
      return FlagPropagation.NO_CHANGE;
    }
    int changed = FlagPropagation.NO_CHANGE;
    if (DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.NESTED_REMOTE_PROBE)) {
      if (!ActionFlags.has(flags, ActionFlags.RUNNABLE)
          && first.scheduledResource != null
          && resourceLookup.orderingInput.stateOf(first.scheduledResource).isActive()) {
        dependencyDraft.types = DependencyTypeBits.NONE;
      } else {
        changed |=
            applyToResource(
                scheduledResource,
                first,
                then,
                node,
                flags,
                ActionFlags.RUNNABLE,
                DependencyTypeBits.FIRST_MUST_RUN);
      }
    }
    boolean blocks =
        DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.REQUIRED_FIRST_MUST_RUN)
            && !ActionFlags.has(flags, ActionFlags.OPTIONAL);
    if (blocks
        || DependencyTypeBits.hasAny(dependencyDraft.types, DependencyTypeBits.FIRST_MUST_RUN)) {
      changed |=
          applyToResource(
              scheduledResource,
              first,
              then,
              node,
              flags,
              ActionFlags.RUNNABLE,
              DependencyTypeBits.FIRST_MUST_RUN);
    }
    changed |=
        applyIfPresent(
            DependencyTypeBits.UNMIGRATABLE_THEN_BLOCKS_FIRST,
            dependencyDraft,
            node,
            flags,
            ActionFlags.OPTIONAL);
    changed |=
        applyIfPresent(
            DependencyTypeBits.BLOCKED_FIRST_STARTS_THEN,
            dependencyDraft,
            node,
            flags,
            ActionFlags.OPTIONAL);
    if (ResourceLookup.hasInstances(scheduledResource)) {
      changed |=
          applyIfPresent(
              DependencyTypeBits.ORDERED, dependencyDraft, node, flags, ActionFlags.RUNNABLE);
    }
    changed |=
        applyIfPresent(
            DependencyTypeBits.FIRST_MUST_RUN_UNLESS_DONE,
            dependencyDraft,
            node,
            flags,
            ActionFlags.RUNNABLE);
    return changed;
  }

  /** Applies one type to the later action's resource if the dependency has this type. */
  private int applyIfPresent(
      int type,
      DependencyDraft dependencyDraft,
      @Nullable String node,
      int flags,
      int affectedFlags) {
    ActionDraft then = dependencyDraft.then;
    return then.scheduledResource != null && DependencyTypeBits.hasAny(dependencyDraft.types, type)
        ? applyToResource(
            then.scheduledResource, dependencyDraft.first, then, node, flags, affectedFlags, type)
        : FlagPropagation.NO_CHANGE;
  }

  private static int countRunnable(ActionDraft then, int firstFlags) {
    if (then.scheduledResource != null || !ActionFlags.has(firstFlags, ActionFlags.RUNNABLE)) {
      return FlagPropagation.NO_CHANGE;
    }
    then.runnableFound++;
    if (then.runnableFound < then.runnableNeeded || then.runnable) {
      return FlagPropagation.NO_CHANGE;
    }
    then.runnable = true;
    return FlagPropagation.THEN_CHANGED;
  }

  private static void applyInclusion(
      ActionDraft first, ActionDraft then, int firstFlags, int thenFlags, int types) {
    if (first.runnable
        && DependencyTypeBits.hasAny(types, DependencyTypeBits.FIRST_INCLUDES_THEN)
        && !ActionFlags.has(firstFlags, ActionFlags.OPTIONAL)) {
      then.alwaysInGraph = true;
    }
    if (DependencyTypeBits.hasAny(types, DependencyTypeBits.THEN_INCLUDES_FIRST)
        && !ActionFlags.has(thenFlags, ActionFlags.OPTIONAL)) {
      first.alwaysInGraph = true;
    }
  }

  private int applyBlockedStop(ActionDraft first, ActionDraft then, int types) {
    int stopTypes =
        DependencyTypeBits.FIRST_REQUIRES_THEN
            | DependencyTypeBits.THEN_REQUIRES_FIRST
            | DependencyTypeBits.INTERMEDIATE_STOP;
    if (!DependencyTypeBits.hasAny(types, stopTypes)
        || first.scheduledResource == null
        || first.managed
        || !resourceLookup.isBlocked(first.scheduledResource)
        || first.runnable
        || !first.isTask(Task.STOP)
        || !then.runnable) {
      return FlagPropagation.NO_CHANGE;
    }
    then.runnable = false;
    return FlagPropagation.THEN_CHANGED;
  }

  /**
   * Applies one dependency type to two actions, and to the actions of the resource's members if it
   * has any.
   */
  int applyToResource(
      ScheduledResource scheduledResource,
      ActionDraft first,
      ActionDraft then,
      @Nullable String node,
      int flags,
      int affectedFlags,
      int type) {
    if (ResourceLookup.hasInstances(scheduledResource)) {
      return interleaving.apply(first, then, node, flags, affectedFlags, type);
    }
    int changed = applyToActions(first, then, flags, affectedFlags, type);
    if (scheduledResource.isGroup() && then.scheduledResource != null) {
      changed |=
          applyToMembers(then.scheduledResource, first, then, node, flags, affectedFlags, type);
    }
    return changed;
  }

  /**
   * Applies one dependency type to a group's members. Their dependents are updated afterwards, when
   * every member has its reason.
   */
  private int applyToMembers(
      ScheduledResource group,
      ActionDraft first,
      ActionDraft then,
      @Nullable String node,
      int flags,
      int affectedFlags,
      int type) {
    int changed = FlagPropagation.NO_CHANGE;
    List<ActionDraft> changedActions = new ArrayList<>();
    for (ScheduledResource member : group.members()) {
      ActionDraft memberAction = actions.find(member, then.task, node);
      if (memberAction != null) {
        int memberChange =
            applyToResource(member, first, memberAction, node, flags, affectedFlags, type);
        changed |= memberChange;
        if (ActionFlags.has(memberChange, FlagPropagation.THEN_CHANGED)) {
          changedActions.add(memberAction);
        }
      }
    }
    changedActions.forEach(propagation::updateAfter);
    return changed;
  }

  /** Applies one dependency type to two actions only. */
  int applyToActions(ActionDraft first, ActionDraft then, int flags, int affectedFlags, int type) {
    int thenBefore = ActionFlags.of(then);
    int firstBefore = ActionFlags.of(first);
    boolean affectsRequired = ActionFlags.has(affectedFlags, ActionFlags.OPTIONAL);
    boolean affectsRunnable = ActionFlags.has(affectedFlags, ActionFlags.RUNNABLE);
    if (type == DependencyTypeBits.FIRST_MUST_RUN_UNLESS_DONE) {
      applyMustRunUnlessDone(first, then);
    } else if (type == DependencyTypeBits.THEN_REQUIRES_FIRST && then.required) {
      if (affectsRequired && !ActionFlags.has(flags, ActionFlags.OPTIONAL)) {
        ActionUpdates.require(first, then);
      }
      if (ActionFlags.has(flags, ActionFlags.MIGRATABLE) && !then.migratable) {
        ActionUpdates.markUnmigratable(first, then);
      }
    } else if (type == DependencyTypeBits.PROMOTED_THEN_REQUIRES_FIRST
        && affectsRequired
        && then.required
        && isPromoted(then)) {
      ActionUpdates.require(first, then);
      if (!then.migratable) {
        ActionUpdates.markUnmigratable(first, then);
      }
    } else if (type == DependencyTypeBits.UNMIGRATABLE_THEN_BLOCKS_FIRST && affectsRequired) {
      if (!then.migratable || !then.runnable) {
        ActionUpdates.markUnrunnable(first, then);
      }
      if (then.required) {
        ActionUpdates.require(first, then);
      }
    } else if (type == DependencyTypeBits.BLOCKED_FIRST_STARTS_THEN
        && affectsRequired
        && !first.runnable) {
      ActionUpdates.markUnmigratable(then, first);
      then.pseudo = false;
    } else if (type == DependencyTypeBits.FIRST_MUST_RUN
        && affectsRunnable
        && then.runnable
        && !ActionFlags.has(flags, ActionFlags.RUNNABLE)) {
      ActionUpdates.markUnrunnable(then, first);
      ActionUpdates.markUnmigratable(then, first);
    } else if (type == DependencyTypeBits.FIRST_REQUIRES_THEN
        && affectsRequired
        && !ActionFlags.has(flags, ActionFlags.OPTIONAL)
        && !first.migratable) {
      ActionUpdates.require(then, first);
    } else if (type == DependencyTypeBits.INTERMEDIATE_STOP) {
      applyIntermediateStop(first, then, affectsRequired, affectsRunnable);
    }
    int changed = FlagPropagation.NO_CHANGE;
    if (thenBefore != ActionFlags.of(then)) {
      changed |= FlagPropagation.THEN_CHANGED;
      if (then.scheduledResource != null && then.scheduledResource.parent() != null) {
        propagation.update(then);
      }
    }
    if (firstBefore != ActionFlags.of(first)) {
      changed |= FlagPropagation.FIRST_CHANGED;
    }
    return changed;
  }

  private boolean isPromoted(ActionDraft actionDraft) {
    return actionDraft.scheduledResource != null
        && resourceLookup.highestRole(actionDraft.scheduledResource) == Role.PROMOTED;
  }

  private void applyMustRunUnlessDone(ActionDraft first, ActionDraft then) {
    if (then.scheduledResource == null || first.runnable) {
      return;
    }
    if (!then.required) {
      Role role = resourceLookup.highestRole(then.scheduledResource);
      if (role == Role.STOPPED && then.isTask(Task.STOP)) {
        return;
      }
      if (role.isActive()
          && then.isTask(Task.START)
          && runsOnlyOn(then.scheduledResource, then.node)) {
        return;
      }
    }
    ActionUpdates.require(then, first);
    ActionUpdates.markUnrunnable(then, first);
  }

  private boolean runsOnlyOn(ScheduledResource scheduledResource, @Nullable String node) {
    PrimitiveState primitiveState = resourceLookup.orderingInput.stateOf(scheduledResource);
    return primitiveState.activeNodes().size() == 1 && primitiveState.isActiveOn(node);
  }

  private void applyIntermediateStop(
      ActionDraft first, ActionDraft then, boolean affectsRequired, boolean affectsRunnable) {
    if (first.scheduledResource == null || then.scheduledResource == null) {
      return;
    }
    boolean restarts = affectsRequired && then.required;
    boolean cannotComeBack =
        affectsRunnable
            && !then.runnable
            && then.managed
            && first.scheduledResource == then.scheduledResource;
    if (!restarts && !cannotComeBack) {
      return;
    }
    if (first.runnable || then.required) {
      ActionUpdates.require(first, then);
    }
    if (!then.migratable) {
      ActionUpdates.markUnmigratable(first, then);
    }
    if (first.required && !first.runnable) {
      ActionUpdates.markUnrunnable(then, first);
    }
  }
}
