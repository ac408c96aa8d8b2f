package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slow disks delay an election, but neither stop a service nor delay the stop of a cut-off one. */
@Tag(TestLevel.SWEEPS)
class SlowDiskTest {
  private static final String ELECTED = " leads, epoch";
  private static final Duration MEASURING_TIME = Duration.ofSeconds(20);

  /** Starts three members, with web on n1 and another leader. Without fencing, n1 has only 2 s. */
  private static ScriptedCluster threeMembers(boolean hasFencing) {
    ScriptedCluster cluster =
        hasFencing
            ? ScriptedCluster.started(3)
            : ScriptedCluster.started(3, Setup.Feature.SAFE_TWICE);
    if (cluster.awaitLeader().equals("n1")) {
      cluster.restart("n1");
    }
    cluster.runFor(Duration.ofSeconds(10));
    return cluster;
  }

  private static List<Runnable> slowDown(ScriptedCluster cluster, int millis) {
    return cluster.simulation.machines().stream()
        .map(machine -> cluster.begin(Kind.SLOW_SYNCS, machine.name, Integer.toString(millis)))
        .toList();
  }

  private static String statusOn(ScriptedCluster cluster, String member) {
    return cluster.sendTo(member, "status", Map.of()).text().replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @CsvSource({
    "300, true, 20",
    "600, true, 20",
    "2000, true, 20",
    "4000, true, 20",
    "600, false, 20",
    "4000, false, 20",
    "600, false, 0",
    "2000, false, 0",
    "4000, true, 0"
  })
  void lossOfTheLeaderStopsNoService(int millis, boolean hasFencing, int secondsBefore) {
    try (ScriptedCluster cluster = threeMembers(hasFencing)) {
      String leader = cluster.awaitLeader();
      slowDown(cluster, millis);
      cluster.runFor(Duration.ofSeconds(secondsBefore));
      long elections = cluster.countLogLines(ELECTED);

      cluster.cutPower(leader);

      cluster.awaitLog(ELECTED, elections + 1);
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(cluster.countLogLines(ELECTED)).as(cluster::log).isEqualTo(elections + 1);
      assertThat(cluster.log()).doesNotContain("the majority is unreachable", "its disk hangs");
      assertThat(cluster.countCalls("stop web")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"600, n1", "2000, n2", "4000, n1", "4000, n2"})
  void pairKeepsBothVotesThroughARestart(int millis, String member) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      slowDown(cluster, millis);
      cluster.runFor(MEASURING_TIME);

      cluster.restart(member);

      cluster.assertFenced();
      cluster.awaitLeader();
      assertThat(cluster.log()).doesNotContain("give up its vote");
      assertThat(cluster.countCalls("stop web")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ISOLATE, false",
    "SEPARATE, false",
    "DROP_SENT, true",
    "DROP_RECEIVED, false",
    "ISOLATE, true"
  })
  void memberThatIsCutOffStopsAfterTheUsualTime(Kind cut, boolean isDuringElection) {
    try (ScriptedCluster cluster = threeMembers(false)) {
      String leader = cluster.awaitLeader();
      slowDown(cluster, 4000);
      cluster.runFor(MEASURING_TIME);
      if (isDuringElection) {
        cluster.cutPower(leader);
        cluster.runFor(Duration.ofSeconds(5));
      }
      assertThat(cluster.countCalls("stop web")).isZero();

      cluster.begin(cut, "n1", cut == Kind.SEPARATE ? leader : "0");

      // One election timeout to miss the leader, and two to wait for another one.
      cluster.runFor(Duration.ofMillis(3200));
      cluster.assertLogged("the rules decide what n1 does without quorum");
    }
  }

  @Test
  void witnessElectsTheActiveMember() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.WITNESS)) {
      if (cluster.awaitLeader().equals("n1")) {
        cluster.restart("n1");
      }
      cluster.runFor(Duration.ofSeconds(10));
      slowDown(cluster, 3000);
      cluster.runFor(MEASURING_TIME);

      cluster.cutPower("n2");

      assertThat(cluster.awaitLeader()).isEqualTo("n1");
      cluster.assertFenced("n2");
      assertThat(cluster.countCalls("stop web")).isZero();
    }
  }

  @Test
  void majorityThatNeverElectsStopsAndEachStatusShowsIt() {
    try (ScriptedCluster cluster = threeMembers(true)) {
      slowDown(cluster, 600);
      cluster.begin(Kind.BLOCK_REPLICATION, "n1");
      cluster.begin(Kind.BLOCK_REPLICATION, "n2");

      cluster.awaitLog("web on n1: stop succeeded");

      assertThat(statusOn(cluster, "n1")).contains("web (ocf:simulated:service): Stopped");
      assertThat(statusOn(cluster, "n2")).contains("web (ocf:simulated:service): Stopped");
    }
  }

  @Test
  void statusNamesSlowDisksUntilTheyRecover() {
    try (ScriptedCluster cluster = threeMembers(true)) {
      List<Runnable> repairs = slowDown(cluster, 4000);
      cluster.awaitProblem("The disk of n1 is slow: a sync to /data takes 400");

      cluster.beginFor(Kind.PAUSE_DAEMON, cluster.awaitLeader(), Duration.ofSeconds(20));
      cluster.runFor(Duration.ofSeconds(3));
      assertThat(statusOn(cluster, "n1")).contains("delay the election").doesNotContain("firewall");

      repairs.forEach(Runnable::run);
      cluster.assertFenced();
      assertThat(cluster.status()).doesNotContain("slow");
    }
  }

  @Test
  void restartedDaemonWaitsForAnElectionThatOtherDisksDelay() {
    try (ScriptedCluster cluster = threeMembers(false)) {
      String leader = cluster.awaitLeader();
      cluster.begin(Kind.SLOW_SYNCS, "n2", "4000");
      cluster.begin(Kind.SLOW_SYNCS, "n3", "4000");
      cluster.runFor(MEASURING_TIME);
      long elections = cluster.countLogLines(ELECTED);

      cluster.machine("n1").killDaemon();
      cluster.cutPower(leader);
      cluster.awaitLog(ELECTED, elections + 1);

      assertThat(cluster.countCalls("stop web")).as(cluster::log).isZero();
    }
  }
}
