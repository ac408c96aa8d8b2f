package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.scheduler.Scheduler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs one policy about joins, starts and checks in the simulator and on real daemons. */
@Tag(TestLevel.SWEEPS)
class RecentEventsTest {
  private static final String POLICY = "src/test/resources/policies/recent-events";
  private static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of(POLICY));

  private static ScriptedCluster start(String options) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0, Setup.Feature.SNAPSHOTS));
    cluster.simulation.scheduler = SCHEDULER;
    return cluster.start(cluster.configuration().replace("priority: 10", options));
  }

  private static void replaceLeader(ScriptedCluster cluster) {
    long elections = cluster.countLogLines(" leads, epoch");
    cluster.machine(cluster.awaitLeader()).killDaemon();
    cluster.awaitLog(" leads, epoch", elections + 1);
  }

  @Test
  void scenariosOfThePolicyPass() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    assertThat(Drover.run(out, out, "test", "--strict", POLICY)).as("%s", text).isZero();
  }

  @Test
  void serviceReturnsSomeTimeAfterItsNodeHasJoined() {
    try (ScriptedCluster cluster = start("resource-stickiness: 0, x-failback-delay: 1m30s")) {
      cluster.runFor(Duration.ofMinutes(2));
      cluster.awaitRunning("web", "n1");
      Runnable restorePower = cluster.cutPower("n1");
      cluster.awaitRunningElsewhere("web", "n1");
      restorePower.run();
      cluster.awaitAllOnline();

      cluster.runFor(Duration.ofSeconds(80));
      assertThat(cluster.isRunning("web", "n1")).withFailMessage(cluster::log).isFalse();
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(cluster.isRunning("web", "n1")).withFailMessage(cluster::log).isTrue();
    }
  }

  @Test
  void nextLeaderKnowsTheTimeOfARestartInPlace() {
    try (ScriptedCluster cluster = start("resource-stickiness: 100, x-start-gap: 2min")) {
      cluster.runFor(Duration.ofMinutes(3));
      long earlier = cluster.countCalls("start web");
      cluster.begin(Step.Kind.KILL_SERVICE, "n1", "web");
      cluster.await("web restarts", () -> cluster.countCalls("start web") > earlier);
      Duration restarted = cluster.now();
      cluster.awaitIdle();
      replaceLeader(cluster);
      cluster.awaitAllOnline();
      long starts = cluster.countCalls("start web");
      cluster.begin(Step.Kind.KILL_SERVICE, "n1", "web");

      cluster.runFor(restarted.plusSeconds(118).minus(cluster.now()));
      assertThat(cluster.countCalls("start web")).withFailMessage(cluster::log).isEqualTo(starts);
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(cluster.countCalls("start web"))
          .withFailMessage(cluster::log)
          .isEqualTo(starts + 1);
    }
  }
}
