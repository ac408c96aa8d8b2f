package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.OcfExitCode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a leader makes of the monitors of a timer. */
@Tag(TestLevel.SWEEPS)
class ScheduledJobsTest {
  private static String withTimer(ScriptedCluster cluster, String settings) {
    String timer = "  - {primitive: job, agent: \"systemd:job.timer\", %s}\n".formatted(settings);
    return cluster.configuration().replaceFirst("(?m)^resources:\n", "$0" + timer);
  }

  /** Returns the services of the node on which the cluster has found the timer. */
  private static SimulatedServices findTimer(ScriptedCluster cluster, String settings) {
    cluster.start(cluster.configuration());
    SimulatedServices host = cluster.machine("n2").services;
    host.adopt("job", State.STARTED);
    cluster.apply(withTimer(cluster, settings));
    cluster.runFor(Duration.ofSeconds(15));
    return host;
  }

  @Test
  void failedJobIsReportedAndRestartsNothing() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      SimulatedServices host =
          findTimer(cluster, "options: {migration-threshold: 1, failure-timeout: 30s}");

      host.failureCode = OcfExitCode.DEGRADED;
      host.failingTasks.add("monitor:job");
      cluster.runFor(Duration.ofSeconds(80));

      assertThat(cluster.status()).contains("the job of job failed on n2").doesNotContain("count");
      assertThat(cluster.events()).contains("job on n2: job failed");
      assertThat(cluster.countCalls("stop job")).as(cluster::log).isZero();
    }
  }

  @Test
  void timerOfWhichOnlyTheJobWasFoundIsStarted() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      SimulatedServices host =
          findTimer(cluster, "operations: {monitor: {interval: 10s, enabled: false}}");

      host.failingOnce.add("monitor job");
      cluster.apply(withTimer(cluster, "options: {}"));
      cluster.runFor(Duration.ofSeconds(15));

      assertThat(cluster.countCalls("start job")).as(cluster::log).isEqualTo(1);
    }
  }
}
