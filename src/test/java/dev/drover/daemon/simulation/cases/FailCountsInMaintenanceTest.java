package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailCountsInMaintenanceTest {
  @ParameterizedTest
  @CsvSource({"true, n2", "false, n1"})
  void failedNodeStaysBannedOnlyIfItsDaemonStopsInMaintenance(
      boolean isInMaintenance, String host) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.machine("n1").services.failingOnce.add("start web");
      cluster.start(cluster.configuration());
      cluster.awaitRunning("web", "n2");

      stopAndStart(cluster, isInMaintenance);

      assertThat(cluster.isRunning("web", host)).as(cluster::log).isTrue();
      assertThat(cluster.status().contains("resource cleanup web"))
          .as(cluster::status)
          .isEqualTo(isInMaintenance);
      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void serviceThatHasRecoveredKeepsRunningAndIsMonitoredAgain() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.machine("n1").services.failingOnce.add("monitor web");
      cluster.await("web is restarted", () -> cluster.countCalls("start web n1") == 2);
      cluster.awaitIdle();

      stopAndStart(cluster, true);

      assertThat(cluster.countCalls("start web")).as(cluster::log).isEqualTo(2);
      assertThat(cluster.status()).contains("web failed on n1");
      cluster.machine("n1").services.failingOnce.add("monitor web");
      cluster.await("web is restarted again", () -> cluster.countCalls("start web") == 3);
    }
  }

  private static void stopAndStart(ScriptedCluster cluster, boolean isInMaintenance) {
    cluster.succeed(
        "amend", Operator.nodeAttribute("n1", "maintenance", Boolean.toString(isInMaintenance)));
    cluster.awaitIdle();
    cluster.succeed("node-stop", Map.of("nodes", "n1"));
    cluster.await("the daemon has stopped", () -> cluster.machine("n1").process() == null);
    cluster.machine("n1").start();
    cluster.runFor(Duration.ofSeconds(40));
    cluster.succeed("amend", Operator.nodeAttribute("n1", "maintenance", "false"));
    cluster.awaitAllOnline();
    cluster.runFor(Duration.ofSeconds(20));
  }
}
