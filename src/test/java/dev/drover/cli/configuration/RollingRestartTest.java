package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts a promotable clone of simulated daemons. */
@Tag(TestLevel.SWEEPS)
class RollingRestartTest {
  private static final String RESTART = "resource restart db-clone";
  private static final String UNTOUCHED =
      "the promoted instance on n1 was not restarted, and still runs";
  private static final List<String> STANDBY = List.of("stop db n2", "start db n2");
  private static final List<String> BOTH =
      List.of(
          "stop db n2",
          "start db n2",
          "stop address n1",
          "demote db n1",
          "stop db n1",
          "start db n1",
          "promote db n1",
          "start address n1");

  @TempDir Path folder;
  private DatabaseCluster cluster;

  private void startPair() throws Exception {
    cluster = new DatabaseCluster(folder, "n1, n2", 2);
  }

  @AfterEach
  void nothingIsLeftBehind() {
    try (DatabaseCluster closed = cluster) {
      assertThat(closed.run("status --full"))
          .doesNotContain("for its restart", "Stopped (disabled)");
    }
  }

  /** Begins a restart like a client that is killed at once. */
  private void beginAndLeave() throws Exception {
    try (var store = cluster.commands.client("ann").openStore(false)) {
      store.send(new BeginRestart("db", Duration.ofMinutes(10), false, false));
    }
  }

  @Test
  void standbyGoesFirstAndThePrimaryStaysOnItsNode() throws Exception {
    startPair();
    cluster.expect(0, "resource move db-clone n1 --promoted --wait=1min");
    cluster.expect(
        0,
        RESTART + " --dry-run",
        "Restart db-clone on n2, and wait until it could be promoted again 2. Restart db-clone on n1, and promote it there again; this interrupts address");
    cluster.expect(1, RESTART + " --safe", "`address` would stop or move");
    assertThat(cluster.calls()).isEmpty();

    cluster.expect(0, "resource restart db --no-outage", "is complete", "runs on n1 (Promoted)");
    assertThat(cluster.calls()).isEqualTo(BOTH);
    assertThat(cluster.run("status --full")).contains("db-clone (Promoted) is moved to n1");

    cluster.expect(0, "resource clear db-clone --wait=1min");
    cluster.calls().clear();
    assertThat(cluster.expect(0, RESTART + " --output-as json", "\"applied\" : true"))
        .startsWith("0 {");
    assertThat(cluster.calls()).isEqualTo(BOTH);
  }

  @Test
  void failedStartOfTheStandbySparesThePrimary() throws Exception {
    startPair();
    cluster.machine("n2").services.failingTasks.add("start:db");

    cluster.expect(1, RESTART, "db has failed on n2 (start: ", UNTOUCHED);
    cluster.pause(10);
    cluster.expect(1, RESTART, "nothing was changed", "has failed on n2 and does not run there");
    assertThat(cluster.calls()).noneMatch(call -> call.endsWith("n1"));
  }

  @Test
  void primaryWaitsForTheScoreOfTheStandby() throws Exception {
    startPair();
    cluster
        .commands
        .simulation()
        .time
        .after(
            Duration.ofSeconds(3),
            () -> cluster.machine("n2").services.fixedPromotionScore = "-1000");

    cluster.expect(75, RESTART + " --wait=40s", "could not be promoted there yet", UNTOUCHED);
    assertThat(cluster.calls()).isEqualTo(STANDBY);

    // Now it has no score that it could regain.
    cluster.calls().clear();
    cluster.expect(0, RESTART + " --wait=40s");
    assertThat(cluster.calls()).isEqualTo(BOTH);
  }

  @Test
  void primaryThatDoesNotStartIsReplaced() throws Exception {
    startPair();
    cluster.machine("n1").services.failingTasks.add("start:db");

    cluster.expect(1, RESTART, "db has failed on n1 (start: ", "if necessary on another node");
    cluster.pause(10);
    assertThat(cluster.state("n2")).isEqualTo(State.PROMOTED);
  }

  @Test
  void primaryThatCannotBePromotedIsReplaced() throws Exception {
    startPair();
    beginAndLeave();
    cluster.commands.waitUntil("the primary stops", () -> cluster.calls().contains("stop db n1"));
    cluster.machine("n1").services.fixedPromotionScore = "-1000";

    cluster.pause(35);
    assertThat(cluster.state("n2")).isEqualTo(State.PROMOTED);
  }

  @Test
  void powerLossOfThePrimaryInItsRestartCausesAFailover() throws Exception {
    startPair();
    beginAndLeave();
    cluster.commands.waitUntil("the primary stops", () -> cluster.calls().contains("stop db n1"));
    cluster.machine("n1").powerOff();

    cluster.commands.waitUntil("n2 is promoted", () -> cluster.state("n2") == State.PROMOTED);
  }

  @Test
  void failedExaminationRefusesTheRestartButNoRepair() throws Exception {
    startPair();
    cluster.report("n2", "Unpromoted", Defect.of("the certificate is missing"));
    cluster.expect(1, RESTART, "nothing was changed", "the certificate is missing", "`--force`");
    assertThat(cluster.calls()).isEmpty();
    cluster.expect(0, RESTART + " --force");
    assertThat(cluster.calls()).isEqualTo(BOTH);

    cluster.expect(0, "resource meta db-clone target-role=Unpromoted");
    cluster.pause(15);
    cluster.calls().clear();
    cluster.run(RESTART);
    assertThat(cluster.calls().subList(0, 2)).containsExactlyInAnyOrder("stop db n1", "stop db n2");
  }

  @Test
  void nextLeaderCompletesTheRestartWithoutAClientOrTheSpareNode() throws Exception {
    cluster = new DatabaseCluster(folder, "n1, n2, n3", 2);
    beginAndLeave();
    cluster.expect(1, RESTART, "is already being restarted");
    cluster.commands.waitUntil("the standby starts", () -> cluster.calls().contains("start db n2"));
    cluster.pause(5);
    cluster.commands.simulation().machines().stream()
        .filter(machine -> machine.member().map(member -> member.activeLeader()).isPresent())
        .findFirst()
        .orElseThrow()
        .restart();

    cluster.pause(60);
    assertThat(cluster.calls()).isEqualTo(BOTH);
    cluster.expect(0, "events", "the restart of db-clone is complete");
  }

  @Test
  void clearCancelsTheRestartAndUnmanagedCloneIsRefused() throws Exception {
    startPair();
    beginAndLeave();
    cluster.commands.waitUntil("the standby stops", () -> cluster.calls().contains("stop db n2"));
    cluster.expect(0, "resource clear db-clone");
    cluster.pause(40);
    assertThat(cluster.calls()).isEqualTo(STANDBY);

    cluster.expect(0, "resource unmanage db-clone");
    cluster.expect(1, RESTART, "nothing was changed", "stays active on n2");
  }
}
