package dev.drover.controller.transition;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.transition.ConcurrencyLimits.RunningOperation;
import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.DecisionBuilder;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConcurrencyLimitsTest {
  private static final List<RunningOperation> RUNNING =
      List.of(
          new RunningOperation(Task.START, "quay"), new RunningOperation(Task.MIGRATE_TO, "dock"));

  private static ConcurrencyLimits limits(Map<ExecutionLimitKind, Integer> maximums) {
    return new ConcurrencyLimits(
        new ExecutionPolicy(
            maximums,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            Set.of(),
            Set.of(),
            UnmanagedResources.NONE,
            Map.of(),
            Map.of(),
            Set.of(),
            FencingDeviceAccess.UNRESTRICTED,
            TimedWaits.NONE,
            null));
  }

  private static Action action(ExecutorKind kind, String task, String node) {
    return new DecisionBuilder()
        .action(kind, "web", task, 0, node, true, true, null)
        .build()
        .transition()
        .actions()
        .get(0);
  }

  private static Action start(String node) {
    return action(ExecutorKind.RESOURCE, "start", node);
  }

  @Test
  void allowsActionWithoutLimit() {
    assertTrue(limits(Map.of()).allows(start("quay"), RUNNING));
  }

  @Test
  void limitsActionsOfCluster() {
    assertFalse(limits(Map.of(ExecutionLimitKind.ACTIONS, 2)).allows(start("quay"), RUNNING));
    assertTrue(limits(Map.of(ExecutionLimitKind.ACTIONS, 3)).allows(start("quay"), RUNNING));
  }

  @Test
  void limitsActionsOfEachNode() {
    ConcurrencyLimits concurrencyLimits = limits(Map.of(ExecutionLimitKind.ACTIONS_ON_NODE, 1));
    assertFalse(concurrencyLimits.allows(start("quay"), RUNNING));
    assertTrue(concurrencyLimits.allows(start("pier"), RUNNING));
  }

  @Test
  void limitsMigrationsOfEachNode() {
    ConcurrencyLimits concurrencyLimits = limits(Map.of(ExecutionLimitKind.MIGRATIONS_ON_NODE, 1));
    assertFalse(
        concurrencyLimits.allows(action(ExecutorKind.RESOURCE, "migrate_from", "dock"), RUNNING));
    assertTrue(
        concurrencyLimits.allows(action(ExecutorKind.RESOURCE, "migrate_to", "quay"), RUNNING));
    assertTrue(concurrencyLimits.allows(start("dock"), RUNNING));
  }

  @Test
  void fencingIsNotLimited() {
    assertTrue(
        limits(Map.of(ExecutionLimitKind.ACTIONS, 1))
            .allows(action(ExecutorKind.FENCE, "stonith", "quay"), RUNNING));
  }
}
