package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.status.NoticeKind;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets the agent of a database report outages, obstacles and its progress to simulated daemons. */
@Tag(TestLevel.SWEEPS)
class AgentReportsTest {
  private static final Defect OBSTACLE =
      Defect.ofNotice(NoticeKind.SWITCHOVER_OBSTACLE, "hunter22 is rejected");
  private static final Defect OUTAGE = Defect.ofNotice(NoticeKind.OUTAGE, "commits wait");
  private static final String NOT_READY = "db on n1 is not ready for a switchover: *** is rejected";
  private static final String SWITCHOVER = "resource switchover db-clone";

  private DatabaseCluster cluster;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    cluster = new DatabaseCluster(folder, "n1, n2", 2);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void obstacleRefusesASwitchoverButNoFailover() throws Exception {
    cluster.report("n1", "Promoted", OBSTACLE);

    cluster.expect(1, SWITCHOVER, "nothing was changed: " + NOT_READY);
    cluster.expect(75, "cluster wait --ready 10s", NOT_READY);
    assertThat(cluster.run("status"))
        .contains(NOT_READY, "Every service can fail over")
        .doesNotContain("resource switchover");
    cluster.expect(0, "node standby n1 --dry-run", "db-clone may be down afterwards: " + NOT_READY);
    cluster.expect(1, "resource move db-clone n2 --promoted --safe", NOT_READY);
    assertThat(cluster.run("node standby n2 --dry-run")).doesNotContain(NOT_READY);
    assertThat(cluster.calls()).isEmpty();

    cluster.machine("n1").powerOff();
    cluster.commands.waitUntil("n2 is promoted", () -> cluster.state("n2") == State.PROMOTED);
  }

  @Test
  void reportsOfAStandbyDoNotCount() {
    cluster.report("n2", "Unpromoted", OBSTACLE, OUTAGE);

    cluster.expect(0, "cluster wait --ready 30s");
    cluster.expect(0, "status", "Nothing is wrong");
    cluster.expect(0, SWITCHOVER);
  }

  @Test
  void lastingOutageFailsTheSwitchoverAndLeavesTheStatusWhenItEnds() throws Exception {
    cluster.report("n2", "Promoted", OUTAGE);

    cluster.expect(
        1,
        SWITCHOVER,
        "the service has moved, and stays there, but db does not serve: commits wait");
    cluster.pause(20);
    assertThat(cluster.state("n2")).isEqualTo(State.PROMOTED);
    assertThat(cluster.run("status")).contains("db runs on n2, but does not serve: commits wait");
    assertThat(cluster.run("why db-clone"))
        .startsWith("0 db runs on n2, but does not serve: commits wait")
        .doesNotContain("$ drover why");

    cluster.report("n2", "Promoted");
    cluster.pause(6);
    cluster.expect(0, "status", "Nothing is wrong");
  }

  @Test
  void lastingOutageFailsARestart() {
    cluster.report("n1", "Promoted", OUTAGE);

    cluster.expect(
        1, "resource restart db-clone", "it runs again, but db does not serve: commits wait");
    assertThat(cluster.state("n1")).isEqualTo(State.PROMOTED);
  }

  @Test
  void shortOutageOnlyProlongsTheSwitchover() {
    cluster.report("n2", "Promoted", OUTAGE);
    cluster
        .commands
        .simulation()
        .time
        .after(Duration.ofSeconds(25), () -> cluster.report("n2", "Promoted"));

    cluster.expect(0, SWITCHOVER + " --watch-for 1s", "is complete");
    assertThat(cluster.run("status")).doesNotContain("commits wait");
  }

  @Test
  void progressReplacesTheAdviceWhileAnOperationRuns() throws Exception {
    String progress = "db on n1 recovers with ***";
    cluster.machine("n1").services.callTimes.put("demote db", Duration.ofSeconds(40));
    cluster.machine("n1").services.failingOnce.add("monitor db");
    cluster.pause(10);
    assertThat(cluster.run("status")).contains("Fix the cause");

    cluster.setProgress("n1", "recovers with hunter22");
    cluster.pause(1);
    assertThat(cluster.run("status")).contains(progress).doesNotContain("Fix the cause");
    assertThat(cluster.run("why db-clone")).contains(progress);
    assertThat(cluster.run("why n1")).contains(progress);
    assertThat(cluster.run("why n2")).doesNotContain(progress);

    cluster.pause(45);
    assertThat(cluster.run("status")).contains(progress, "Fix the cause");
  }
}
