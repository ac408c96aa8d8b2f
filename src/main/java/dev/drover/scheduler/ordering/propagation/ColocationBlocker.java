package dev.drover.scheduler.ordering.propagation;

import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Blocks starts and promotions of resources that need a colocated one, if that cannot start or be
 * promoted.
 */
final class ColocationBlocker {
  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;
  private final FlagPropagation propagation;
  private final Map<String, List<Colocation>> byPrimary = new HashMap<>();
  private final List<ActionDraft> newlyBlocked = new ArrayList<>();

  ColocationBlocker(
      ActionRegistry actions, ResourceLookup resourceLookup, FlagPropagation propagation) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
    this.propagation = propagation;
    for (Colocation colocation : resourceLookup.orderingInput.colocations()) {
      if (colocation.dependentNeedsPrimary() && colocation.score().isPositive()) {
        byPrimary.computeIfAbsent(colocation.primary(), id -> new ArrayList<>()).add(colocation);
      }
    }
  }

  /**
   * Returns the actions blocked since the last call. Their dependents have not been updated yet.
   */
  List<ActionDraft> takeNewlyBlocked() {
    List<ActionDraft> taken = List.copyOf(newlyBlocked);
    newlyBlocked.clear();
    return taken;
  }

  void blockDependents(ActionDraft actionDraft) {
    boolean isStart = actionDraft.isTask(Task.START);
    if (actionDraft.runnable
        || actionDraft.scheduledResource == null
        || byPrimary.isEmpty()
        || !(isStart || actionDraft.isTask(Task.PROMOTE))) {
      return;
    }
    ScheduledResource primary = actionDraft.scheduledResource.outermost();
    for (ScheduledResource member : primary.members()) {
      ActionDraft memberAction = actions.find(member, actionDraft.task, null);
      if (memberAction == null || memberAction.runnable) {
        return;
      }
    }
    for (Colocation colocation : colocationsWithPrimary(primary)) {
      ScheduledResource dependent = resourceLookup.orderingInput.resource(colocation.dependent());
      if (dependent == null || (!isStart && colocation.primaryRole() != Role.PROMOTED)) {
        continue;
      }
      TaskName task = colocation.dependentRole() == Role.PROMOTED ? Task.PROMOTE : Task.START;
      block(dependent, task, "colocation with " + actionDraft.scheduledResource.id());
    }
  }

  private List<Colocation> colocationsWithPrimary(ScheduledResource primary) {
    if (!primary.isGroup()) {
      return colocationsNaming(primary);
    }
    List<Colocation> all = new ArrayList<>(colocationsNaming(primary));
    primary.members().forEach(member -> all.addAll(colocationsNaming(member)));
    return all;
  }

  private List<Colocation> colocationsNaming(ScheduledResource primary) {
    return byPrimary.getOrDefault(primary.id(), List.of());
  }

  private void block(ScheduledResource scheduledResource, TaskName task, String reason) {
    List<ActionDraft> actionDrafts = actions.of(scheduledResource, task);
    for (int i = actionDrafts.size() - 1; i >= 0; i--) {
      ActionDraft actionDraft = actionDrafts.get(i);
      if (actionDraft.runnable) {
        actionDraft.runnable = false;
        actionDraft.addReason(reason);
        propagation.block(actionDraft);
        propagation.update(actionDraft);
        newlyBlocked.add(actionDraft);
      }
    }
    for (ScheduledResource member : scheduledResource.members()) {
      block(member, task, reason);
    }
  }
}
