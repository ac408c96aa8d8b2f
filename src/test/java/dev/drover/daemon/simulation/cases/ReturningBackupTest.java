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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the time in which the backup of a pair is online again, but has no vote yet. */
@Tag(TestLevel.SWEEPS)
class ReturningBackupTest {
  private static ScriptedCluster withBackupOff() {
    ScriptedCluster cluster = ScriptedCluster.started(2);
    Runnable powerSupply = cluster.cutPower("n2");
    cluster.awaitLog("n1 continues alone");
    cluster.awaitRunning("web", "n1");
    cluster.awaitIdle();
    powerSupply.run();
    return cluster;
  }

  private static String statusOn(ScriptedCluster cluster, String member) {
    return cluster.sendTo(member, "status", Map.of()).text().replaceAll("\\s+", " ");
  }

  @Test
  void backupCanTakeOverHalfASecondAfterItIsOnline() {
    try (ScriptedCluster cluster = withBackupOff()) {
      cluster.awaitLog("n2: joined the cluster", 2);
      cluster.runFor(Duration.ofMillis(500));

      cluster.cutPower("n1");

      cluster.awaitLog("n2 continues alone");
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void backupThatOnlyBelievesThatItHasAVoteIsAddedAgain() {
    try (ScriptedCluster cluster = withBackupOff()) {
      Runnable unblock = cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.awaitLog("n2 is being added");
      cluster.simulation.raft.sendUncommittedVoters("n1", "n2");
      cluster.awaitLog("n2 is not a member yet");
      unblock.run();

      cluster.await("n2 has its vote", () -> cluster.simulation.raft.hasVote("n2"));
      cluster.runFor(Duration.ofSeconds(5));
      cluster.cutPower("n1");

      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void memberThatLeadsAloneSaysWhatItsRebootCosts() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      assertThat(statusOn(cluster, "n1")).doesNotContain("leads alone");
      cluster.cutPower("n2");
      cluster.awaitProblem(
          "n1 leads alone: if it reboots, all services stay down until n2 is back, or you confirm");

      cluster.shutDown("n1");
      cluster.boot("n1");

      cluster.awaitProblem("n1 led alone before it went down, and waits for n2");
      assertThat(statusOn(cluster, "n1"))
          .contains("its services stay down", "Nothing is lost, unless someone has confirmed")
          .doesNotContain("will never return");
    }
  }

  @Test
  void daemonIsStartingUntilItLeadsOrFollows() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.boot("n1");
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(cluster.machine("n1").member().orElseThrow().isStarting()).isTrue();

      cluster.boot("n2");
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(cluster.simulation.machines())
          .noneMatch(machine -> machine.member().orElseThrow().isStarting());
    }
  }

  @Test
  void memberThatHadAPartnerIsNotToldThatNothingIsLost() {
    try (ScriptedCluster cluster = withBackupOff()) {
      cluster.awaitLog("n2 is a member");
      cluster.cutPower("n1").run();
      cluster.cutPower("n2");

      cluster.awaitProblem("n1 waits for n2, which may have continued");
      assertThat(statusOn(cluster, "n1")).doesNotContain("led alone", "Nothing is lost");
    }
  }

  @Test
  void statusSaysThatNoFailoverIsPossibleAndAdvisesNoRestart() {
    try (ScriptedCluster cluster = withBackupOff()) {
      cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.awaitLog("n2: joined the cluster", 2);
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(statusOn(cluster, "n1"))
          .contains("n2 currently has no vote, so no failover is possible", "is catching up")
          .doesNotContain("systemctl restart", "firewall");
      assertThat(cluster.isLogged("firewall")).as(cluster::log).isFalse();

      cluster.runFor(Duration.ofSeconds(30));

      assertThat(statusOn(cluster, "n1"))
          .contains("so no failover is possible", "firewall", "$ nc -zv 10.0.0.2 7801")
          .doesNotContain("systemctl restart");
      cluster.awaitLog("check whether a firewall blocks port 7801");
    }
  }

  @ParameterizedTest
  @CsvSource({"WIPE_DISK, 0", "FILL_DISK, 15", "POWER_LOSS, 15"})
  void returnBringsNoAdviceAboutARestartOrAFirewall(Step.Kind fault, int seconds) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable repair = cluster.begin(fault, "n2");
      cluster.runFor(Duration.ofSeconds(seconds));
      repair.run();

      Duration end = cluster.now().plusSeconds(25);
      while (cluster.now().compareTo(end) < 0) {
        assertThat(statusOn(cluster, "n1")).doesNotContain("systemctl restart", "firewall");
        cluster.runFor(Duration.ofMillis(300));
      }
      cluster.runFor(Duration.ofSeconds(40));
      assertThat(cluster.status()).contains("2 of 2 votes");
      assertThat(cluster.isLogged("firewall")).as(cluster::log).isFalse();
    }
  }

  @Test
  void backupWithoutAVoteWaitsAndSaysWhy() {
    try (ScriptedCluster cluster = withBackupOff()) {
      cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.awaitLog("n2: joined the cluster", 2);

      cluster.cutPower("n1");
      cluster.runFor(Duration.ofSeconds(60));

      assertThat(cluster.isRunning("web", "n2")).isFalse();
      assertThat(statusOn(cluster, "n2"))
          .contains(
              "n2 waits for n1, which was lost before n2 had regained its vote",
              "$ drover stonith confirm --it-is-off --accept-data-loss n1");
    }
  }
}
