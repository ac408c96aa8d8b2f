package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs members whose watchdog is the fencing level after a dead device. */
@Tag(TestLevel.SWEEPS)
class WatchdogLevelTest {
  private static final String WAIT = "its lease is not renewed for 53000 ms";

  private static ScriptedCluster start() {
    ScriptedCluster cluster = ScriptedCluster.started(3, Feature.WATCHDOGS, Feature.WATCHDOG_LEVEL);
    cluster.awaitLog("resets itself within 50000 ms");
    cluster.runFor(Duration.ofSeconds(5));
    cluster.breakFencing();
    return cluster;
  }

  @Test
  void newLeaderWaitsTheWholeTimeAgain() {
    try (ScriptedCluster cluster = start()) {
      cluster.begin(Step.Kind.ISOLATE, "n1");
      cluster.awaitLog(WAIT);
      cluster.runFor(Duration.ofSeconds(30));
      cluster.begin(Step.Kind.KILL_DAEMON, cluster.awaitLeader());
      cluster.awaitLog(WAIT, 2);
      cluster.runFor(Duration.ofSeconds(52));
      assertThat(cluster.countCalls("start web")).isEqualTo(1);
      cluster.awaitRunningElsewhere("web", "n1");
      cluster.assertLogged(
          "n1: the watchdog resets this machine", "n1: fencing succeeded (reboot, its watchdog");
    }
  }

  @Test
  void reachableNodeWhoseStopFailedIsReset() {
    try (ScriptedCluster cluster = start()) {
      cluster.simulation.faults.begin(Step.parse("0s agent-fails n1 stop"), cluster.machine("n1"));
      cluster.succeed("amend", Operator.nodeAttribute("n1", "standby", "true"));
      cluster.awaitLog("n1: the watchdog resets this machine");
      assertThat(cluster.countCalls("start web")).isEqualTo(1);
      cluster.awaitRunningElsewhere("web", "n1");
    }
  }

  @Test
  void nodeThatReturnsInTimeIsSpared() {
    try (ScriptedCluster cluster = start()) {
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, cluster.awaitFollower());
      cluster.awaitLog(WAIT);
      reconnect.run();
      cluster.runFor(Duration.ofSeconds(60));
      assertThat(cluster.log())
          .doesNotContain("fencing succeeded", "the watchdog resets this machine");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2, -1, watchdog, no effect with 2 votes",
    "3, 0, watchdog, is 0",
    "3, -1, 'power, watchdog', alone in the last level"
  })
  void unsafeLevelIsRejected(int members, String timeout, String devices, String cause) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members)) {
      String text =
          cluster
                  .configuration()
                  .replaceFirst(
                      "(?m)^options: .*", "options: {fencing-watchdog-timeout: " + timeout + "}")
              + "fencing: [{node: n1, level: 2, devices: ["
              + devices
              + "]}]\n";
      var response = cluster.send("config-apply", Map.of("name", "cluster.yaml", "text", text));
      assertThat(response.succeeded()).isFalse();
      assertThat(response.text()).contains(cause);
    }
  }

  @Test
  void pairRestoresLevelWithWarningAndDoesNotRelyOnIt() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String text =
          cluster
                  .configuration()
                  .replaceFirst("(?m)^options: .*", "options: {fencing-watchdog-timeout: 60s}")
              + "fencing: [{node: n1, level: 1, devices: [power]}, {node: n1, level: 2, devices: [watchdog]}]\n";
      Map<String, String> backup = Map.of("name", "cluster.yaml", "text", text, "restored", "");
      assertThat(cluster.succeed("config-plan", backup))
          .containsPattern("warning: .* fencing level 2, .* no effect with 2 votes");
      cluster.succeed("config-apply", backup);
      Runnable repair = cluster.breakFencing();
      cluster.cutPower("n1");
      cluster.runFor(Duration.ofMinutes(3));
      assertThat(cluster.isRunning("web", "n2")).isFalse();
      repair.run();
      cluster.awaitRunning("web", "n2");
    }
  }
}
