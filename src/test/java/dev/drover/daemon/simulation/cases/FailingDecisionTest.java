package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a lasting fault in the code that decides is reported, and harms nothing. */
@Tag(TestLevel.SWEEPS)
class FailingDecisionTest {
  @ParameterizedTest
  @CsvSource({"2, TWO_LINKS", "3, TWO_LINKS", "3, WATCHDOGS"})
  void healthyMachinesAreLeftAlone(int members, Setup.Feature feature) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members, feature)) {
      cluster.simulation.failsDecisionAbout = FailingDecisionTest::isComplete;
      cluster.restart(cluster.awaitLeader());

      cluster.assertFenced();
      assertUndisturbed(cluster);
      CommandResponse status = cluster.send("status", Map.of());
      assertEquals(CommandResponse.REJECTED, status.exitCode(), status::text);
      assertTrue(status.text().contains("Drover cannot decide"), status::text);
      assertEquals(1, cluster.countLogLines("internal error"), cluster::log);

      cluster.machine("n1").services.kill("web");
      cluster.runFor(Duration.ofSeconds(15));
      cluster.simulation.failsDecisionAbout = state -> false;
      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void operatorRevertsTheChangeThatCausesTheFault() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.ANTI_COLOCATION)) {
      String before = cluster.configuration();
      cluster.simulation.failsDecisionAbout =
          state -> state.configuration().allResources().anyMatch(each -> each.id().equals("odd"));
      cluster.apply(before.replace("spare", "odd"));
      cluster.awaitStatus("Drover cannot decide");

      cluster.apply(before);

      cluster.awaitAllOnline();
      cluster.assertFenced();
      assertUndisturbed(cluster);
    }
  }

  @Test
  void nodeThatReturnsIsNotFenced() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.DEVICE_DELAY)) {
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, cluster.awaitFollower());
      cluster.awaitLog("fencing requested");
      cluster.simulation.failsDecisionAbout = FailingDecisionTest::isComplete;

      reconnect.run();

      cluster.assertFenced();
      assertUndisturbed(cluster);
    }
  }

  @Test
  void survivorOfPairTakesOverWhenTheFaultEnds() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.simulation.failsDecisionAbout = state -> true;
      cluster.cutPower("n1");
      cluster.runFor(Duration.ofSeconds(20));
      cluster.succeed("fence-confirm", Map.of("node", "n1"));

      cluster.simulation.failsDecisionAbout = state -> false;

      cluster.awaitRunning("web", "n2");
      assertFalse(cluster.isLogged("the daemon ends"), cluster::log);
    }
  }

  /** A fault that needs all nodes online does not keep a member from fencing another one. */
  private static boolean isComplete(ClusterState state) {
    return state.status().nodes().stream().allMatch(NodeState::belongsToCluster);
  }

  private static void assertUndisturbed(ScriptedCluster cluster) {
    assertTrue(cluster.isRunning("web", "n1"), cluster::log);
    assertEquals(1, cluster.countCalls("start web"), cluster::log);
    assertFalse(cluster.isLogged("keeps restarting"), cluster::log);
  }
}
