package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the crash of a service with role commands is one failure. */
@Tag(TestLevel.SWEEPS)
class CrashedSignerTest {
  private static ScriptedCluster started(String onFail) {
    ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(2, 0, Setup.Feature.CHECKS, Setup.Feature.PROMOTABLE));
    assertThat(cluster.configuration()).contains("role: Promoted");
    cluster.start(cluster.configuration().replaceFirst("role: Promoted", "$0, on-fail: " + onFail));
    cluster.runFor(Duration.ofSeconds(20));
    return cluster;
  }

  private static String nodeOf(ScriptedCluster cluster, boolean isPromoted) {
    return cluster.machine("n1").services.mayBePromoted("db") == isPromoted ? "n1" : "n2";
  }

  private static void assertOneFailure(ScriptedCluster cluster, String node) {
    cluster.runFor(Duration.ofSeconds(40));
    assertThat(cluster.status().replaceAll("\\s+", " "))
        .as(cluster::log)
        .startsWith("One problem: * db failed")
        .containsOnlyOnce("it exited")
        .doesNotContain("demote", "fail count", "Failed Resource Actions");
    assertThat(cluster.send("status", Map.of("full", "")).text())
        .contains("db: fail-count=1 ", "Failed Resource Actions");
    assertThat(cluster.events()).containsOnlyOnce(" failed (");
    assertThat(cluster.machine(node).services.runs("db")).isTrue();
    assertThat(cluster.machine(nodeOf(cluster, true)).services.mayBePromoted("db")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"restart", "demote"})
  void crashOfTheSignerIsOneFailure(String onFail) {
    try (ScriptedCluster cluster = started(onFail)) {
      String signer = nodeOf(cluster, true);
      cluster.machine(signer).services.kill("db");

      assertOneFailure(cluster, signer);
      cluster.assertLogged("db dies", "db on " + signer + ": stop succeeded", "promote requested");
    }
  }

  @Test
  void crashOfTheSpareJustBeforeItsPromotionIsOneFailure() {
    try (ScriptedCluster cluster = started("restart")) {
      String signer = nodeOf(cluster, true);
      String spare = nodeOf(cluster, false);
      cluster.succeed("amend", Operator.nodeAttribute(signer, "standby", "true"));
      cluster.awaitCall("demote db");
      cluster.machine(spare).services.kill("db");
      cluster.awaitLog("promote failed");
      cluster.succeed("amend", Operator.nodeAttribute(signer, "standby", "false"));

      assertOneFailure(cluster, spare);
    }
  }
}
