package dev.drover.scheduler.ordering;

import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.task.Task;
import dev.drover.scheduler.ordering.DependencyExpander.ResolvedDependency;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.ordering.draft.TaskDependency;
import dev.drover.scheduler.ordering.propagation.FlagPropagation;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Orders the actions of a decision and builds the transition graph. */
public final class ActionOrderer {
  private ActionOrderer() {}

  /**
   * The transition graph and the final placements.
   *
   * @param placements the placement of each primitive. Ordering removes the placement of an
   *     interleaved instance if the instance that it depends on is missing.
   * @param order builds the order of all actions, which only an executed transition needs
   */
  public record OrderedActions(
      TransitionGraph transitionGraph,
      Map<String, Placement> placements,
      Supplier<ActionOrder> order) {}

  /**
   * Applies the task dependencies in the given order, and propagates their effects until nothing
   * changes.
   *
   * <p>This changes the given actions and creates more.
   *
   * @param timeouts returns the start delay and timeout of an action as parameters; they may not
   *     depend on the action's node
   */
  public static OrderedActions order(
      ActionRegistry actions,
      List<TaskDependency> taskDependencies,
      OrderingInput orderingInput,
      Function<ActionDraft, Map<String, String>> timeouts) {
    ResourceLookup resourceLookup = new ResourceLookup(orderingInput);
    NotificationActions notificationActions = new NotificationActions(actions, resourceLookup);
    notificationActions.createAfterFencing();
    List<ResolvedDependency> afterStop =
        new DependencyExpander(actions, resourceLookup).expand(taskDependencies);
    FlagPropagation propagation = new FlagPropagation(actions, resourceLookup);
    propagation.blockColocatedActions();
    ProbeOrderer probeOrderer =
        new ProbeOrderer(actions, resourceLookup, propagation.interleaving());
    probeOrderer.order(afterStop);
    propagation.propagate();
    DependencyFilter dependencyFilter = new DependencyFilter(resourceLookup);
    new MigrationCycleBreaker(actions, resourceLookup, dependencyFilter, propagation).breakCycles();
    probeOrderer.orderRemaining();
    List<ActionDraft> actionDrafts = actions.all();
    for (int i = actionDrafts.size() - 1; i >= 0; i--) {
      dependencyFilter.disableInvalid(actionDrafts.get(i));
    }
    propagation.updateCloneActions();
    boolean hasBlocked = BlockedStopPropagation.blockWaitingActions(actions, dependencyFilter);
    notificationActions.create();
    if (hasBlocked) {
      // Notifications have made further actions required.
      BlockedStopPropagation.blockWaitingActions(actions, dependencyFilter);
    }
    TransitionGraphBuilder builder =
        new TransitionGraphBuilder(actions, resourceLookup, dependencyFilter, timeouts);
    return new OrderedActions(
        builder.build(),
        Collections.unmodifiableMap(resourceLookup.placements()),
        builder::buildOrder);
  }

  /**
   * Breaks cycles of live migrations that would wait for each other. The resource of the cycle that
   * was placed last is stopped and started instead.
   */
  private static final class MigrationCycleBreaker {
    private final ActionRegistry actions;
    private final ResourceLookup resourceLookup;
    private final DependencyFilter dependencyFilter;
    private final FlagPropagation propagation;

    MigrationCycleBreaker(
        ActionRegistry actions,
        ResourceLookup resourceLookup,
        DependencyFilter dependencyFilter,
        FlagPropagation propagation) {
      this.actions = actions;
      this.resourceLookup = resourceLookup;
      this.dependencyFilter = dependencyFilter;
      this.propagation = propagation;
    }

    /** Replaces one live migration after the other, until no cycle is left. */
    void breakCycles() {
      for (ActionDraft start = findStartToConvert(); start != null; start = findStartToConvert()) {
        start.addReason("live migration would wait for itself");
        propagation.replaceMigrationByRestart(start);
      }
    }

    private @Nullable ActionDraft findStartToConvert() {
      List<ScheduledResource> migratable =
          resourceLookup.orderingInput.roots().stream()
              .flatMap(ScheduledResource::primitives)
              .filter(
                  scheduledResource ->
                      resourceLookup.orderingInput.migratable().contains(scheduledResource.id()))
              .toList();
      for (int i = migratable.size() - 1; i >= 0; i--) {
        ScheduledResource scheduledResource = migratable.get(i);
        ActionDraft start =
            actions.find(
                scheduledResource,
                Task.START,
                resourceLookup.placementOf(scheduledResource).node());
        ActionDraft migrateTo = actions.find(scheduledResource, Task.MIGRATE_TO, null);
        if (start != null && start.migratable && migrateTo != null && isInCycle(migrateTo)) {
          return start;
        }
      }
      return null;
    }

    private boolean isInCycle(ActionDraft migrateTo) {
      return migrateTo.dependencies().stream()
          .anyMatch(
              dependencyDraft ->
                  DependencyTypeBits.hasAny(
                          dependencyDraft.types, DependencyTypeBits.NOT_LIVE_IN_LOOP)
                      && dependencyFilter.isExecuted(migrateTo)
                      && dependencyFilter.formsCycle(migrateTo, dependencyDraft));
    }
  }
}
