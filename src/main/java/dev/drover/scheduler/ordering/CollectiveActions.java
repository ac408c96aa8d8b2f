package dev.drover.scheduler.ordering;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.NotificationBoundaries;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the pseudo actions that begin and end a group's, clone's or bundle's tasks.
 *
 * <p>A clone's pseudo actions are required if its instances' actions are, so the latter must exist
 * first.
 */
public final class CollectiveActions {
  /**
   * The pseudo actions between which a collective starts or is promoted, and between which it stops
   * or is demoted.
   */
  private record TaskBoundaries(
      ActionDraft up, ActionDraft upDone, ActionDraft down, ActionDraft downDone) {}

  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;

  public CollectiveActions(ActionRegistry actions, OrderingInput orderingInput) {
    this.actions = actions;
    this.resourceLookup = new ResourceLookup(orderingInput);
  }

  /**
   * Creates the pseudo actions of a group or clone and of its members. A primitive has none; a
   * bundle has methods of its own.
   */
  public void create(ScheduledResource scheduledResource) {
    scheduledResource.members().forEach(this::create);
    if (scheduledResource.isGroup()) {
      createGroup(scheduledResource, isPromotable(scheduledResource.enclosingClone()));
    } else if (scheduledResource.isClone()) {
      createClone(scheduledResource);
    }
  }

  /** Creates the pseudo actions around the start and stop of a bundle's containers. */
  public void createContainerActions(ScheduledResource bundle) {
    createStartAndStop(bundle);
  }

  /**
   * Creates the pseudo actions around the promotion and demotion of the service in a bundle's
   * containers.
   */
  public void createServiceActions(ScheduledResource bundle) {
    if (bundle.members().stream().anyMatch(CollectiveActions::isPromotable)) {
      createPromoteAndDemote(bundle, false, false);
    }
  }

  private static boolean isPromotable(@Nullable ScheduledResource clone) {
    return clone != null && clone.cloneOptions() != null && clone.cloneOptions().promotable();
  }

  /** Notifies a clone's instances that fencing has stopped one of them. */
  public void notifyOfFencing(ScheduledResource instance, ActionDraft fencing) {
    ScheduledResource clone = instance.enclosingClone();
    if (clone != null
        && clone.cloneOptions() != null
        && clone.cloneOptions().sendsNotifications()) {
      NotificationBoundaries.create(actions, instance, Task.STOP, null, fencing);
    }
  }

  private void createGroup(ScheduledResource group, boolean promotable) {
    for (TaskName task : List.of(Task.START, Task.RUNNING, Task.STOP, Task.STOPPED)) {
      actions.pseudoAction(group, task, false, true);
    }
    if (promotable) {
      for (TaskName task : List.of(Task.DEMOTE, Task.DEMOTED, Task.PROMOTE, Task.PROMOTED)) {
        actions.pseudoAction(group, task, false, true);
      }
    }
  }

  private void createClone(ScheduledResource clone) {
    TaskBoundaries startAndStop = createStartAndStop(clone);
    NotificationBoundaries startNotifications =
        createNotifications(clone, Task.START, startAndStop.up, startAndStop.upDone);
    NotificationBoundaries stopNotifications =
        createNotifications(clone, Task.STOP, startAndStop.down, startAndStop.downDone);
    order(stopNotifications, startNotifications);
    if (!isPromotable(clone)) {
      return;
    }
    TaskBoundaries promoteAndDemote =
        createPromoteAndDemote(
            clone, hasRequiredAction(clone, Task.PROMOTE), hasRequiredAction(clone, Task.DEMOTE));
    NotificationBoundaries promoteNotifications =
        createNotifications(clone, Task.PROMOTE, promoteAndDemote.up, promoteAndDemote.upDone);
    NotificationBoundaries demoteNotifications =
        createNotifications(clone, Task.DEMOTE, promoteAndDemote.down, promoteAndDemote.downDone);
    order(stopNotifications, promoteNotifications);
    order(startNotifications, promoteNotifications);
    order(demoteNotifications, promoteNotifications);
    order(demoteNotifications, startNotifications);
    order(demoteNotifications, stopNotifications);
  }

  private TaskBoundaries createStartAndStop(ScheduledResource collective) {
    List<ScheduledResource> instances =
        resourceLookup.instances(collective).stream()
            .flatMap(ScheduledResource::primitives)
            .toList();
    boolean active =
        instances.stream()
            .anyMatch(instance -> resourceLookup.orderingInput.stateOf(instance).isActive());
    boolean starting = instances.stream().anyMatch(this::isStarting);
    boolean stopping = instances.stream().anyMatch(this::isStopping);
    boolean restarting =
        instances.stream().anyMatch(instance -> isStarting(instance) && isStopping(instance));
    ActionDraft start = actions.pseudoAction(collective, Task.START, starting, true);
    ActionDraft running =
        actions.pseudoAction(collective, Task.RUNNING, starting, active || starting);
    ActionDraft stop = actions.pseudoAction(collective, Task.STOP, stopping, true);
    ActionDraft stopped = actions.pseudoAction(collective, Task.STOPPED, stopping, true);
    stop.migratable |= !restarting;
    return new TaskBoundaries(start, running, stop, stopped);
  }

  private TaskBoundaries createPromoteAndDemote(
      ScheduledResource collective, boolean promoting, boolean demoting) {
    ActionDraft promote = actions.pseudoAction(collective, Task.PROMOTE, promoting, true);
    ActionDraft promoted = actions.pseudoAction(collective, Task.PROMOTED, promoting, true);
    ActionDraft demote = actions.pseudoAction(collective, Task.DEMOTE, demoting, true);
    ActionDraft demoted = actions.pseudoAction(collective, Task.DEMOTED, demoting, true);
    return new TaskBoundaries(promote, promoted, demote, demoted);
  }

  private boolean isStarting(ScheduledResource primitive) {
    return actions.of(primitive, Task.START).stream()
        .anyMatch(actionDraft -> actionDraft.required && actionDraft.runnable);
  }

  private boolean isStopping(ScheduledResource primitive) {
    return actions.of(primitive, Task.STOP).stream()
        .anyMatch(
            actionDraft -> actionDraft.required && (actionDraft.pseudo || actionDraft.runnable));
  }

  private boolean hasRequiredAction(ScheduledResource clone, TaskName task) {
    return clone
        .primitives()
        .flatMap(instance -> actions.of(instance, task).stream())
        .anyMatch(actionDraft -> actionDraft.required);
  }

  private @Nullable NotificationBoundaries createNotifications(
      ScheduledResource clone, TaskName task, ActionDraft action, ActionDraft completion) {
    boolean notifies = clone.cloneOptions() != null && clone.cloneOptions().sendsNotifications();
    return notifies
        ? NotificationBoundaries.create(actions, clone, task, action, completion)
        : null;
  }

  private static void order(
      @Nullable NotificationBoundaries first, @Nullable NotificationBoundaries then) {
    if (first != null && then != null && then.preBegin() != null) {
      first.postEnd().addDependent(then.preBegin(), DependencyTypeBits.ORDERED);
    }
  }
}
