package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts daemons as an upgrade does: their services keep running, and no node is fenced. */
@Tag(TestLevel.SWEEPS)
class RestartedDaemonTest {
  @Test
  void eitherOfTwoMembersRestarts() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();

      cluster.restart(leader);
      cluster.awaitAllOnline();
      cluster.awaitIdle();
      cluster.assertLogged(
          leader + " transfers leadership before it restarts", follower + " leads");

      cluster.restart(cluster.awaitFollower());

      assertWebWasUndisturbed(cluster);
    }
  }

  @Test
  void operationInProgressEndsBeforeTheRestart() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.machine("n1").services.callTimes.put("start web", Duration.ofSeconds(8));
      cluster.boot("n1", "n2");
      cluster.apply(cluster.configuration());
      cluster.awaitCall("start web n1");

      cluster.restart("n1");

      assertTrue(cluster.isRunning("web", "n1"), cluster::log);
      cluster.assertLogged("web on n1: start succeeded", "n1: the daemon ends");
      assertWebWasUndisturbed(cluster);
    }
  }

  @Test
  void interruptedStopIsRepeatedAlthoughNoLeaderKnewOfIt() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.machine("n1").services.callTimes.put("stop web", Duration.ofSeconds(1));
      Runnable powerOn = cluster.cutPower("n2");
      cluster.cutPower("n3");
      cluster.awaitCall("stop web n1");

      cluster.machine("n1").killDaemon();
      powerOn.run();

      cluster.await("web starts again", () -> cluster.countCalls("start web") == 2);
      cluster.assertLogged("its stop was interrupted", "web on n1: stop succeeded");
      assertFalse(
          cluster.send("status", Map.of("full", "")).text().contains("fail-count"), cluster::log);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "enabled: false",
        "role: Stopped}, {operation: monitor, interval: 11s, enabled: false",
        "start-delay: 1h"
      })
  void serviceIsProbedIfNoMonitorChecksItAtOnce(String option) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 0))) {
      cluster.boot("n1");
      cluster.apply(
          cluster
              .configuration()
              .replace("{monitor: 10s}", "[{operation: monitor, interval: 10s, " + option + "}]"));
      cluster.awaitLog("web on n1: start succeeded");

      cluster.machine("n1").killDaemon();

      cluster.awaitLog("web on n1: probe requested", 2);
    }
  }

  @Test
  void failCountAndTransientAttributeSurviveKillingEachDaemon() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.machine("n1").services.kill("web");
      cluster.awaitRunning("web", "n1");
      cluster.succeed("attribute-set", Map.of("node", "n1", "name", "rack", "value", "4"));

      for (String node : List.of("n1", "n2", "n3")) {
        cluster.machine(node).killDaemon();
        cluster.runFor(Duration.ofSeconds(20));
        cluster.awaitAllOnline();
      }

      String attributes = cluster.succeed("attribute-show", Map.of("node", "n1"));
      assertTrue(attributes.contains("rack=4 (transient)"), attributes);
      assertThat(cluster.succeed("status", Map.of("full", ""))).contains("fail-count=1");
      cluster.assertFenced();
    }
  }

  private static void assertWebWasUndisturbed(ScriptedCluster cluster) {
    cluster.awaitAllOnline();
    cluster.awaitIdle();
    cluster.assertFenced();
    assertTrue(cluster.isRunning("web", "n1"), cluster::log);
    assertEquals(List.of("start web n1"), cluster.simulation.agentCalls, cluster::log);
  }
}
