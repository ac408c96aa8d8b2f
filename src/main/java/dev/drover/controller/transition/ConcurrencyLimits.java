package dev.drover.controller.transition;

import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.task.TaskName;
import java.util.Collection;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether another action may start within the limits that the rules set. Fencing is not
 * limited.
 */
public final class ConcurrencyLimits {

  private final ExecutionPolicy executionPolicy;

  public ConcurrencyLimits(ExecutionPolicy executionPolicy) {
    this.executionPolicy = executionPolicy;
  }

  /** An operation that an agent is running, or is about to run. */
  public record RunningOperation(TaskName task, @Nullable String node) {
    public static RunningOperation of(Action action) {
      return new RunningOperation(action.task(), action.node());
    }
  }

  /** Whether any running operations could keep an action from starting. */
  public boolean applyTo(Action action) {
    return executionPolicy.lastTasks().contains(action.task())
        || isLimited(ExecutionLimitKind.ACTIONS)
        || isLimited(ExecutionLimitKind.ACTIONS_ON_NODE)
        || action.task().isMigration();
  }

  private boolean isLimited(ExecutionLimitKind limitKind) {
    return executionPolicy.limit(limitKind) != Integer.MAX_VALUE;
  }

  /** Whether an action may start in addition to the running operations. */
  public boolean allows(Action action, Collection<RunningOperation> runningOperations) {
    RunningOperation next = RunningOperation.of(action);
    if (executionPolicy.lastTasks().contains(action.task())) {
      return runningOperations.stream().noneMatch(running -> sharesNode(running, next));
    }
    if (action.kind() != ExecutorKind.RESOURCE) {
      return true;
    }
    return isBelowLimit(ExecutionLimitKind.ACTIONS, runningOperations, running -> true)
        && isBelowLimit(
            ExecutionLimitKind.ACTIONS_ON_NODE,
            runningOperations,
            running -> sharesNode(running, next))
        && (!isMigration(next)
            || isBelowLimit(
                ExecutionLimitKind.MIGRATIONS_ON_NODE,
                runningOperations,
                running -> isMigration(running) && sharesNode(running, next)));
  }

  private boolean isBelowLimit(
      ExecutionLimitKind limitKind,
      Collection<RunningOperation> runningOperations,
      Predicate<RunningOperation> isCounted) {
    return !isLimited(limitKind)
        || runningOperations.stream().filter(isCounted).count() < executionPolicy.limit(limitKind);
  }

  private static boolean isMigration(RunningOperation running) {
    return running.task().isMigration();
  }

  private static boolean sharesNode(RunningOperation one, RunningOperation other) {
    return one.node() != null && one.node().equals(other.node());
  }
}
