package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the status while a daemon sends heartbeats, but no report. */
@Tag(TestLevel.SWEEPS)
class SilentDaemonTest {
  /** The node may still run its services, so they must not start elsewhere. */
  @Test
  void nodeIsNotGivenUpWithoutFencing() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 1))) {
      cluster.start(
          cluster
              .configuration()
              .replace("locate: web, on: n1", "locate: web, on: w1")
              .replace("fencing-action: reboot", "fencing-enabled: false"));
      cluster.awaitRunning("web", "w1");
      cluster.begin(Step.Kind.HANG_DISK, "w1", "all");
      Runnable endStandby = cluster.begin(Step.Kind.STANDBY, "w1");
      cluster.runFor(Duration.ofSeconds(4));
      endStandby.run();
      cluster.runFor(Duration.ofSeconds(4));
      cluster.beginFor(Step.Kind.KILL_DAEMON, cluster.awaitLeader(), Duration.ofSeconds(2));
      cluster.awaitLog("deciding without a report of w1");

      cluster.runFor(Duration.ofMinutes(2));

      assertThat(cluster.log()).doesNotContain("w1 counts as lost", "w1: lost");
    }
  }

  @Test
  void nodeIsAProblemUntilItReports() {
    try (ScriptedCluster cluster = ScriptedCluster.started(5)) {
      String leader = cluster.awaitLeader();
      String silent = cluster.awaitFollower();
      cluster.beginFor(Step.Kind.PAUSE_EVENT_LOOP, silent, Duration.ofSeconds(28));
      cluster.begin(Step.Kind.KILL_DAEMON, leader);
      cluster.awaitLog("deciding without a report of " + silent);

      String problems = cluster.sendTo(cluster.awaitLeader(), "status", Map.of("check", "")).text();
      assertThat(problems.replaceAll("\\s+", " "))
          .contains(silent + " is reachable, but its daemon does not report to the leader");

      cluster.awaitStatus("Nothing is wrong.");
    }
  }
}
