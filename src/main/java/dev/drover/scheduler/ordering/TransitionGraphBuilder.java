package dev.drover.scheduler.ordering;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionDraft.DependencyDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import dev.drover.scheduler.ordering.draft.ResourceLookup;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.sorting.CountingSort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the transition graph: decides which actions and dependencies it contains. */
final class TransitionGraphBuilder {
  private final ActionRegistry actions;
  private final ResourceLookup resourceLookup;
  private final DependencyFilter dependencyFilter;
  private final ParametersWithTimeouts parametersWithTimeouts;

  TransitionGraphBuilder(
      ActionRegistry actions,
      ResourceLookup resourceLookup,
      DependencyFilter dependencyFilter,
      Function<ActionDraft, Map<String, String>> timeouts) {
    this.actions = actions;
    this.resourceLookup = resourceLookup;
    this.dependencyFilter = dependencyFilter;
    this.parametersWithTimeouts = new ParametersWithTimeouts(timeouts);
  }

  /**
   * Builds the graph in one pass, in the order in which the actions were created. There may be a
   * million actions, so related data should be close in memory.
   */
  TransitionGraph build() {
    int size = actions.all().size();
    Action[] graphActions = new Action[size];
    List<ActionDependency> actionDependencies = new ArrayList<>(size);
    for (ActionDraft actionDraft : actions.inCreationOrder()) {
      mergeDuplicates(actionDraft);
      graphActions[actionDraft.id - 1] = action(actionDraft);
      List<DependencyDraft> dependencyDrafts = actionDraft.dependencies();
      for (int i = 0; i < dependencyDrafts.size(); i++) {
        DependencyDraft dependencyDraft = dependencyDrafts.get(i);
        boolean isWaitedFor =
            isExecuted(actionDraft) && dependencyFilter.isWaitedFor(actionDraft, dependencyDraft);
        if (isWaitedFor || isShownUnexecuted(dependencyDraft, actionDraft)) {
          actionDependencies.add(
              new ActionDependency(dependencyDraft.first.id, actionDraft.id, isWaitedFor));
        }
      }
    }
    List<ActionDependency> sortedDependencies =
        CountingSort.sort(actionDependencies, ActionDependency::after, size + 1);
    return new TransitionGraph(
        List.of(graphActions), Collections.unmodifiableList(sortedDependencies), resourceOrder());
  }

  /**
   * Builds the order of all actions, after {@link #build}. Dependencies between actions that merely
   * share a node are left out unless an action waits for them.
   */
  ActionOrder buildOrder() {
    ActionOrder.Builder order = new ActionOrder.Builder();
    for (ActionDraft actionDraft : actions.inCreationOrder()) {
      for (DependencyDraft dependencyDraft : actionDraft.dependencies()) {
        int types = dependencyDraft.types;
        boolean isBySharedNode =
            types == DependencyTypeBits.SAME_NODE_OR_TARGET
                || types == DependencyTypeBits.REQUIRED_ON_SAME_NODE;
        if (types != DependencyTypeBits.NONE && (!isBySharedNode || isExecuted(actionDraft))) {
          order.add(dependencyDraft.first.id, actionDraft.id);
        }
      }
    }
    return order.build();
  }

  /**
   * Returns whether an action is executed. The result is cached, because the action no longer
   * changes.
   */
  private boolean isExecuted(ActionDraft actionDraft) {
    if (actionDraft.executed == null) {
      actionDraft.executed = dependencyFilter.isExecuted(actionDraft);
    }
    return actionDraft.executed;
  }

  private List<String> resourceOrder() {
    return resourceLookup.orderingInput.roots().stream()
        .flatMap(ScheduledResource::withDescendants)
        .map(ScheduledResource::id)
        .toList();
  }

  private static void mergeDuplicates(ActionDraft actionDraft) {
    if (isSortedWithoutDuplicates(actionDraft.dependencies())) {
      return;
    }
    List<DependencyDraft> sorted = new ArrayList<>(actionDraft.dependencies());
    sorted.sort(Comparator.comparingInt(dependencyDraft -> dependencyDraft.firstId));
    List<DependencyDraft> merged = new ArrayList<>(sorted.size());
    DependencyDraft last = null;
    for (DependencyDraft dependencyDraft : sorted) {
      if (last != null && last.firstId == dependencyDraft.firstId) {
        last.types |= dependencyDraft.types;
      } else {
        merged.add(dependencyDraft);
        last = dependencyDraft;
      }
    }
    actionDraft.replaceDependencies(merged);
  }

  /**
   * Returns whether the first actions have strictly increasing ids, and so contain no duplicates.
   */
  private static boolean isSortedWithoutDuplicates(List<DependencyDraft> dependencyDrafts) {
    for (int i = 1; i < dependencyDrafts.size(); i++) {
      if (dependencyDrafts.get(i - 1).firstId >= dependencyDrafts.get(i).firstId) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a dependency is shown although no action waits for it. It then explains why a
   * required action cannot run.
   */
  private boolean isShownUnexecuted(DependencyDraft dependencyDraft, ActionDraft actionDraft) {
    return dependencyDraft.types != DependencyTypeBits.NONE
        && dependencyDraft.types != DependencyTypeBits.SAME_NODE_OR_TARGET
        && isShown(dependencyDraft.first)
        && isShown(actionDraft);
  }

  private boolean isShown(ActionDraft actionDraft) {
    return isExecuted(actionDraft) || (actionDraft.required && actionDraft.managed);
  }

  private Action action(ActionDraft actionDraft) {
    ScheduledResource scheduledResource = actionDraft.scheduledResource;
    ExecutorKind kind =
        actionDraft.pseudo
            ? ExecutorKind.PSEUDO
            : actionDraft.kind == ExecutorKind.PSEUDO ? ExecutorKind.RESOURCE : actionDraft.kind;
    boolean isRunByAgent =
        kind == ExecutorKind.RESOURCE && isExecuted(actionDraft) && actionDraft.runnable;
    return new Action(
        actionDraft.id,
        kind,
        actionDraft.key,
        scheduledResource == null ? null : scheduledResource.id(),
        actionDraft.task,
        actionDraft.intervalMs,
        nodeName(actionDraft.node),
        actionDraft.required,
        actionDraft.runnable,
        isExecuted(actionDraft),
        actionDraft.migrationAbort,
        isRunByAgent ? parametersWithTimeouts.of(actionDraft) : actionDraft.finalParameters(),
        actionDraft.reason);
  }

  private @Nullable String nodeName(@Nullable String node) {
    return node == null ? null : resourceLookup.orderingInput.nodeName(node);
  }
}
