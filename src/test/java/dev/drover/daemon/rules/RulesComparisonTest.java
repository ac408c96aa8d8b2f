package dev.drover.daemon.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.plan.TransitionGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RulesComparisonTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {primitive: switch-1, agent: "stonith:fence_dummy"}
        - {primitive: switch-2, agent: "stonith:fence_dummy"}
      """;

  @Test
  void misspeltFencingDeviceOfNewRulesIsHarmful() throws Exception {
    RulesChanges changes = compare(List.of("switch-1"), List.of("switch-1", "swich-2", "x"));
    assertEquals(
        """
        These rules change what the cluster does:
          now: a fencing level of a names `swich-2`, which is not a fencing device (did you mean `switch-2`?)
          now: a fencing level of a names `x`, which is not a fencing device\
        """,
        changes.text());
    assertTrue(changes.isHarmful());
  }

  @Test
  void fencingDevicesThatExistOrWereMissingBeforeAreAccepted() throws Exception {
    assertFalse(compare(List.of("x"), List.of("x", "switch-1", "switch-2")).isHarmful());
  }

  /** Compares rules that fence node {@code a} by these devices. */
  private static RulesChanges compare(List<String> presentDevices, List<String> newDevices)
      throws Exception {
    return RulesComparison.compare(
        fencingBy(presentDevices),
        fencingBy(newDevices),
        ClusterFileReader.read(CLUSTER, "cluster.yaml"),
        new NodeLossRehearsal(List.of("a", "b"), List.of()),
        Instant.EPOCH);
  }

  private static TransitionPlanner fencingBy(List<String> devices) {
    ExecutionPolicy policy =
        new ExecutionPolicy(
            Map.of(),
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            Set.of(),
            Set.of(),
            UnmanagedResources.NONE,
            Map.of(),
            Map.of("a", List.of(devices)),
            Set.of(),
            FencingDeviceAccess.UNRESTRICTED,
            TimedWaits.NONE,
            null);
    Decision decision =
        new Decision(
            new ClusterAssessment(
                true,
                ClusterAssessment.ManagementMode.NORMAL,
                List.of(),
                List.of(),
                List.of(),
                List.of()),
            Map.of(),
            new TransitionGraph(List.of(), List.of(), List.of()),
            policy,
            List.of(),
            List.of(),
            DecisionExplanation.NONE,
            ConfigurationChecks.NONE);
    return (state, now) ->
        new ExecutableDecision(
            decision,
            Map.of(),
            ActionOrder.NONE,
            Map.of(),
            List.of(),
            List.of(),
            Set.of(),
            Set.of());
  }
}
