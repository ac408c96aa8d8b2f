package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what operators see of the safety gate, and that the commands in its problems work. */
@Tag(TestLevel.SWEEPS)
class GateRefusalTest {
  private static final String CONFIRMATION = "drover stonith confirm --it-is-off n1";

  private static String edited(ScriptedCluster cluster, String edits) {
    return new ClusterFile(cluster.simulation.setup).edit("prefer=n1+" + edits).text();
  }

  private static void stopDaemon(ScriptedCluster cluster) {
    cluster.awaitIdle();
    cluster.machine("n1").shutDown();
    cluster.await("the daemon has exited", () -> cluster.machine("n1").process() == null);
    cluster.runFor(Duration.ofSeconds(10));
  }

  @Test
  void renamedResourceWaitsForTheNodeThatLeftWithItsService() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.succeed("amend", Operator.nodeAttribute("n1", "maintenance", "true"));
      stopDaemon(cluster);

      cluster.apply(edited(cluster, "rename+agent=other"));

      cluster.awaitLog("start refused by the safety gate (it may be active on n1)");
      assertThat(cluster.status())
          .containsIgnoringWhitespaces("the safety gate refuses that", "The machine of n1 is on");
      assertThat(cluster.status())
          .containsIgnoringWhitespaces("does not run yet: the safety gate refuses to start it");
      assertThat(cluster.events()).contains("start refused by the safety gate");
      cluster.assertFenced();

      cluster.cutPower("n1");
      assertThat(cluster.status()).contains(CONFIRMATION);
      cluster.succeed("fence-confirm", Map.of("node", "n1"));
      cluster.awaitRunningElsewhere("web", "n1");
      assertThat(cluster.status()).doesNotContain("safety gate");
    }
  }

  @Test
  void renamedResourceWhoseStopHasBlockedIsCleanedUpByItsFormerName() {
    String file =
        """
        cluster: ring
        nodes: [n1, n2, n3]
        resources:
          - {primitive: web, agent: "ocf:test:web", operations: {monitor: 10s, stop: {on-fail: block}}}
          - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: n1 n2 n3}}
        constraints:
          - {locate: web, on: n1, score: 50}
        """;
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0)).start(file)) {
      Runnable repair = cluster.begin(Step.Kind.AGENT_FAILS, "n1", "stop");

      cluster.apply(file.replace("web", "site"));

      cluster.awaitLog("start refused by the safety gate");
      assertThat(cluster.status())
          .containsIgnoringWhitespaces(
              "it may be active on n1 under the former name web",
              "Make sure that web has stopped on every node")
          .contains("drover resource cleanup web")
          .doesNotContain("drover resource cleanup site");

      repair.run();
      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.awaitRunning("site", "n1");
      cluster.assertFenced();
    }
  }

  @Test
  void renamedPrimaryWhoseDemotionAndStopKeepFailingGetsNoSuccessor() {
    String file =
        """
        cluster: ring
        defaults: {operation: {on-fail: block}}
        nodes: {n1: {attributes: {master-db: 100}}, n2: {}, n3: {}}
        resources:
          - {primitive: web, agent: "ocf:test:web", operations: {monitor: 10s}}
          - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: n1 n2 n3}}
          - %s
        constraints: [{locate: web, on: n3, score: 50}]
        """;
    String former =
        "{clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: 'ocf:test:db'}}";
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(3, 0, Setup.Feature.PROMOTABLE))
            .start(file.formatted(former))) {
      cluster.awaitLog("db on n1: promote succeeded");
      Runnable repairDemotion = cluster.begin(Step.Kind.AGENT_FAILS, "n1", "demote");
      Runnable repairStop = cluster.begin(Step.Kind.AGENT_FAILS, "n1", "stop");

      cluster.apply(file.formatted("{primitive: site, agent: 'ocf:test:site'}"));
      cluster.runFor(Duration.ofSeconds(200));

      assertThat(cluster.countCalls("start site")).isZero();
      assertThat(cluster.countCalls("demote db")).isBetween(1L, 12L);
      assertThat(cluster.status()).contains("drover resource cleanup db");

      repairDemotion.run();
      repairStop.run();
      cluster.succeed("cleanup", Map.of("resource", "db"));
      cluster.awaitCall("start site");
      cluster.assertFenced();
    }
  }

  @Test
  void nodeThatLeftDuringMaintenanceIsReportedUntilItReturns() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.apply(edited(cluster, "ban=n1"));
      cluster.awaitRunningElsewhere("web", "n1");
      cluster.apply(edited(cluster, "ban=n1+maintenance-mode=true"));
      stopDaemon(cluster);
      long stops = cluster.countCalls("stop web");

      cluster.apply(edited(cluster, "ban=n1"));

      cluster.awaitStatus("n1 was shut down while services were not managed");
      assertThat(cluster.status()).containsIgnoringWhitespaces("The machine of n1 is on");
      Runnable powerSupply = cluster.cutPower("n1");
      assertThat(cluster.status()).contains(CONFIRMATION);
      assertThat(cluster.send("status", Map.of("as", "json")).text())
          .contains("\"command\" : \"drover fence confirm --it-is-off n1\"");
      cluster.assertFenced();
      assertThat(cluster.countCalls("stop web")).isEqualTo(stops);

      powerSupply.run();
      cluster.machine("n1").start();
      cluster.awaitAllOnline();
      assertThat(cluster.status()).doesNotContain("were not managed");
    }
  }

  @Test
  void stopThatKeepsFailingIsRepeatedLessAndLessOften() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.NO_FENCING_RULES)) {
      Runnable repair =
          cluster.simulation.faults.begin(
              Step.parse("0s agent-fails n1 stop"), cluster.machine("n1"));
      cluster.apply(edited(cluster, "ban=n1"));
      cluster.runFor(Duration.ofSeconds(200));
      assertThat(cluster.countCalls("stop web")).isBetween(8L, 12L);

      repair.run();
      Duration repaired = cluster.now();
      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.awaitRunningElsewhere("web", "n1");
      assertThat(cluster.now().minus(repaired)).isLessThan(Duration.ofSeconds(10));
    }
  }
}
