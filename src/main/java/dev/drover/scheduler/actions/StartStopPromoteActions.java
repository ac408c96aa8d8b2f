package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;

/**
 * Creates the actions that bring one primitive from its current role to its next role, one role at
 * a time.
 *
 * <p>A restart is always created, but it stays optional until a dependency requires it.
 */
final class StartStopPromoteActions {
  private final ActionRegistry actions;
  private final ActionRequests actionRequests;
  private final ScheduledResource scheduledResource;
  private final PrimitiveState primitiveState;
  private final Placement placement;

  StartStopPromoteActions(
      ActionRegistry actions,
      ActionRequests actionRequests,
      ScheduledResource scheduledResource,
      PrimitiveState primitiveState,
      Placement placement) {
    this.actions = actions;
    this.actionRequests = actionRequests;
    this.scheduledResource = scheduledResource;
    this.primitiveState = primitiveState;
    this.placement = placement;
  }

  void create() {
    boolean mustStop = actionRequests.mustStop().contains(scheduledResource.id());
    if (primitiveState.startPending()) {
      createStart(false).alwaysInGraph = true;
    }
    if (!mustStop
        && !primitiveState.failed()
        && primitiveState.role().compareTo(Role.STARTED) > 0
        && primitiveState.isActive()
        && placement.node() != null) {
      mustStop = createStart(false).required;
    }
    createRestart(mustStop);
    createRoleChange();
    if (placement.node() != null
        && actionRequests.needingRecurringOperations().contains(scheduledResource.id())) {
      // a resource that stops on the way to a lower role has to start again
      createStart(false);
    }
  }

  private void createRestart(boolean required) {
    Role role = primitiveState.role();
    while (role != Role.STOPPED && role != Role.UNKNOWN) {
      Role next = role == Role.PROMOTED ? Role.UNPROMOTED : Role.STOPPED;
      if (next == Role.UNPROMOTED) {
        createDemotion(required, true);
      } else {
        createStop(required, true);
      }
      role = next;
    }
    boolean mustPromoteAgain = actionRequests.mustPromoteAgain().contains(scheduledResource.id());
    while (primitiveState.role().compareTo(placement.role()) <= 0
        && role != primitiveState.role()
        && !primitiveState.blocked()) {
      Role next = nextUp(role, primitiveState.role());
      if (!createChange(
          role, next, required || (next == Role.PROMOTED && mustPromoteAgain), true)) {
        break;
      }
      role = next;
    }
  }

  private void createRoleChange() {
    Role role = primitiveState.role();
    while (role != placement.role()) {
      Role next =
          role.compareTo(placement.role()) < 0
              ? nextUp(role, placement.role())
              : nextDown(role, placement.role());
      if (!createChange(role, next, true, false)) {
        break;
      }
      role = next;
    }
  }

  private static Role nextUp(Role from, Role to) {
    return from == Role.STOPPED && to == Role.PROMOTED ? Role.UNPROMOTED : to;
  }

  private static Role nextDown(Role from, Role to) {
    if (from == Role.PROMOTED) {
      return to == Role.UNKNOWN ? Role.STOPPED : Role.UNPROMOTED;
    }
    return Role.STOPPED;
  }

  /**
   * Creates the action for one change of role; returns false if no action leads from one role to
   * the other.
   */
  private boolean createChange(Role from, Role to, boolean required, boolean restarting) {
    if (from == Role.STOPPED && to.isActive()) {
      if (placement.node() == null) {
        return false;
      }
      ActionDraft start = createStart(required);
      if (isKeptRunning(placement.node(), restarting)) {
        start.pseudo = true;
      }
      return true;
    }
    if (from == Role.STARTED && to == Role.UNPROMOTED) {
      return false;
    }
    if (to == Role.PROMOTED) {
      createPromotion(required, restarting);
    } else if (from == Role.PROMOTED) {
      createDemotion(required, restarting);
    } else {
      createStop(required, restarting);
    }
    return true;
  }

  private ActionDraft createStart(boolean required) {
    ActionDraft start =
        actions.findOrCreate(scheduledResource, Task.START, 0, placement.node(), false);
    // This includes unmanaged resources: their start is not executed, but it makes the group's
    // start required.
    start.required |= required && start.runnable;
    return start;
  }

  private void createStop(boolean required, boolean restarting) {
    for (String node : primitiveState.activeNodes()) {
      if (isKeptRunning(node, restarting)) {
        continue;
      }
      if (node.equals(primitiveState.migrationTarget()) && node.equals(placement.node())) {
        continue;
      }
      ActionDraft stop = actions.findOrCreate(scheduledResource, Task.STOP, 0, node, required);
      if (placement.node() == null) {
        stop.reason = "node availability";
      } else if (restarting && actionRequests.stopUnexpected().contains(scheduledResource.id())) {
        stop.reason = "being multiply active";
      }
      if (!primitiveState.managed()) {
        stop.runnable = false;
      }
    }
  }

  private void createPromotion(boolean required, boolean restarting) {
    String node = placement.node();
    if (node == null) {
      return;
    }
    boolean runnable =
        actions.of(scheduledResource, Task.START).stream()
            .filter(actionDraft -> node.equals(actionDraft.node))
            .allMatch(actionDraft -> actionDraft.runnable);
    if (runnable) {
      ActionDraft promote =
          actions.findOrCreate(scheduledResource, Task.PROMOTE, 0, node, required);
      if (isKeptRunning(node, restarting)) {
        promote.pseudo = true;
      }
    } else {
      actions.of(scheduledResource, Task.PROMOTE).stream()
          .filter(actionDraft -> node.equals(actionDraft.node))
          .forEach(actionDraft -> actionDraft.runnable = false);
    }
  }

  private void createDemotion(boolean required, boolean restarting) {
    for (String node : primitiveState.activeNodes()) {
      if (!isKeptRunning(node, restarting)) {
        actions.findOrCreate(scheduledResource, Task.DEMOTE, 0, node, required);
      }
    }
  }

  /** Returns whether the resource is active on several nodes and stays active on this one. */
  private boolean isKeptRunning(String node, boolean restarting) {
    return restarting
        && actionRequests.stopUnexpected().contains(scheduledResource.id())
        && placement.role().isActive()
        && node.equals(placement.node());
  }
}
