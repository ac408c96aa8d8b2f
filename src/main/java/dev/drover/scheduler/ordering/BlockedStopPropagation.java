package dev.drover.scheduler.ordering;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.scheduler.ordering.draft.ActionDraft;
import dev.drover.scheduler.ordering.draft.ActionDraft.DependencyDraft;
import dev.drover.scheduler.ordering.draft.ActionRegistry;
import dev.drover.scheduler.ordering.draft.DependencyTypeBits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Blocks every action that waits, directly or through others, for a stop or demotion that the
 * cluster may not perform.
 *
 * <p>Pacemaker keeps such actions in its graph, where they never become ready ("invalid
 * transition"). Drover's controller waits only for executed actions, so they must leave the graph.
 */
final class BlockedStopPropagation {
  private BlockedStopPropagation() {}

  /** Blocks the waiting actions, and returns whether there were any. Fencing is never blocked. */
  static boolean blockWaitingActions(ActionRegistry actions, DependencyFilter filter) {
    Deque<ActionDraft> pending = new ArrayDeque<>();
    for (ActionDraft action : actions.inCreationOrder()) {
      if (!action.managed
          && (action.required || !action.runnable)
          && action.task.isStopOrDemote()) {
        pending.add(action);
      }
    }
    Set<ActionDraft> reached = new HashSet<>(pending);
    Map<ActionDraft, ActionDraft> causes = new LinkedHashMap<>();
    while (!pending.isEmpty()) {
      ActionDraft first = pending.remove();
      for (DependencyDraft dependency : first.dependents()) {
        ActionDraft then = dependency.then;
        boolean isExecuted = filter.isExecuted(then);
        boolean isAffected =
            isExecuted
                ? then.kind != ExecutorKind.FENCE && filter.isWaitedFor(then, dependency)
                : dependency.types != DependencyTypeBits.NONE;
        if (isAffected && reached.add(then)) {
          pending.add(then);
          if (isExecuted) {
            causes.put(then, first);
          }
        }
      }
    }
    // The flags change only now, because no action waits for an unrunnable one that is only
    // ordered.
    causes.forEach(BlockedStopPropagation::block);
    return !causes.isEmpty();
  }

  private static void block(ActionDraft action, ActionDraft cause) {
    action.runnable = false;
    if (cause.scheduledResource != null && cause.scheduledResource != action.scheduledResource) {
      action.reason = "unrunnable " + cause.scheduledResource.id() + " " + cause.task;
    }
  }
}
