package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the status while a daemon sends heartbeats, but no report. */
@Tag(TestLevel.SWEEPS)
class SilentDaemonTest {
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
