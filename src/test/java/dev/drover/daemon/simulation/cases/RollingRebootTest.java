package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Step;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shuts down the active member of a pair while its backup is returning. */
class RollingRebootTest {
  private static ScriptedCluster withBackupShutDown() {
    ScriptedCluster cluster = ScriptedCluster.started(2);
    cluster.shutDown("n2");
    cluster.awaitIdle();
    return cluster;
  }

  /** Boots the backup, and returns what lets it receive the log, and so its vote. */
  private static Runnable bootBackupWithoutVote(ScriptedCluster cluster) {
    Runnable catchUp = cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
    cluster.boot("n2");
    cluster.awaitLog("n2: joined the cluster", 2);
    return catchUp;
  }

  private static Duration timeToShutDown(ScriptedCluster cluster, String... nodes) {
    Duration begin = cluster.now();
    cluster.shutDown(nodes);
    return cluster.now().minus(begin);
  }

  private static void assertBackupTakesOver(ScriptedCluster cluster) {
    cluster.await("n1 has stopped", () -> cluster.machine("n1").process() == null);
    cluster.machine("n1").powerOff();
    cluster.awaitRunning("web", "n2");
    assertThat(cluster.awaitLeader()).isEqualTo("n2");
  }

  @ParameterizedTest
  @CsvSource({"SHUT_DOWN, 200", "POWER_LOSS, 0", "POWER_LOSS, 200"})
  void backupThatConnectsAsTheShutdownBeginsTakesOver(Step.Kind absence, int millis) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable comeBack = cluster.begin(absence, "n2");
      cluster.runFor(Duration.ofSeconds(40));
      comeBack.run();
      cluster.await("n2 has a daemon", cluster.machine("n2")::isRunning);
      cluster.runFor(Duration.ofMillis(millis));

      cluster.machine("n1").shutDown();

      assertBackupTakesOver(cluster);
      assertThat(cluster.simulation.powerSwitch.fencedNodes).doesNotContain("n1");
    }
  }

  @Test
  void serviceKeepsRunningUntilTheBackupHasItsVote() {
    try (ScriptedCluster cluster = withBackupShutDown()) {
      Runnable catchUp = bootBackupWithoutVote(cluster);

      cluster.machine("n1").shutDown();
      cluster.runFor(Duration.ofSeconds(10));

      assertThat(cluster.isRunning("web", "n1")).as(cluster::log).isTrue();
      cluster.assertLogged("n1 postpones its shutdown", "until n2 can take over");
      catchUp.run();
      assertBackupTakesOver(cluster);
      cluster.assertFenced();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 15})
  void backupThatReturnsDuringASlowStopTakesOver(int secondsWithoutVote) {
    try (ScriptedCluster cluster = withBackupShutDown()) {
      cluster.machine("n1").services.callTimes.put("stop web", Duration.ofSeconds(9));
      cluster.machine("n1").shutDown();

      Runnable catchUp = bootBackupWithoutVote(cluster);
      cluster.runFor(Duration.ofSeconds(secondsWithoutVote));
      catchUp.run();

      assertBackupTakesOver(cluster);
      cluster.assertFenced();
    }
  }

  @ParameterizedTest
  @CsvSource({"1200, 30", "20, 5"})
  void waitForABackupThatNeverGetsItsVoteIsLimited(int stopWithin, long seconds) {
    try (ScriptedCluster cluster = withBackupShutDown()) {
      bootBackupWithoutVote(cluster);
      cluster.machine("n1").stopWithin = Duration.ofSeconds(stopWithin);

      assertThat(timeToShutDown(cluster, "n1").toSeconds()).isBetween(seconds, seconds + 3);

      cluster.assertLogged("n1 shuts down although n2 cannot take over");
    }
  }

  @Test
  void leadershipIsNotOfferedWhileTheVoteIsBeingCommitted() {
    try (ScriptedCluster cluster = withBackupShutDown()) {
      cluster.machine("n1").services.callTimes.put("stop web", Duration.ofSeconds(9));
      cluster.machine("n1").shutDown();
      Runnable catchUp = bootBackupWithoutVote(cluster);

      cluster.begin(Step.Kind.SLOW_SYNCS, "n2", "150");
      catchUp.run();

      assertBackupTakesOver(cluster);
      cluster.assertFenced();
    }
  }

  @Test
  void backupThatReturnsLateDoesNotUseUpTheTimeForStops() {
    try (ScriptedCluster cluster = withBackupShutDown()) {
      cluster.machine("n1").stopWithin = Duration.ofSeconds(12);
      cluster.machine("n1").services.callTimes.put("stop web", Duration.ofSeconds(9));
      cluster.machine("n1").shutDown();

      bootBackupWithoutVote(cluster);
      cluster.awaitLog("n1: shutdown allowed");

      assertThat(cluster.isLogged("postpones its shutdown")).as(cluster::log).isFalse();
    }
  }

  @Test
  void absentBackupDoesNotDelayTheShutdown() {
    try (ScriptedCluster cluster = withBackupShutDown()) {
      assertThat(timeToShutDown(cluster, "n1").toSeconds()).isLessThan(5);
    }
  }

  @Test
  void backupThatShutsDownTooDoesNotDelayTheShutdown() {
    try (ScriptedCluster cluster = withBackupShutDown()) {
      bootBackupWithoutVote(cluster);

      assertThat(timeToShutDown(cluster, "n1", "n2").toSeconds()).isLessThan(5);
    }
  }
}
