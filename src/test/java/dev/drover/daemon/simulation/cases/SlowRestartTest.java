package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A daemon that has announced its restart has as long as a hung one, while its machine answers. */
@Tag(TestLevel.SWEEPS)
class SlowRestartTest {
  private static ScriptedCluster withWorker(int members) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 1));
    cluster.start(cluster.configuration()).runFor(Duration.ofSeconds(10));
    return cluster;
  }

  private static void beginRestart(ScriptedCluster cluster, String node, int seconds) {
    cluster.begin(Kind.RESTART_SLOWLY, node, Integer.toString(seconds));
    cluster.await("the daemon has exited", () -> !cluster.machine(node).isRunning());
  }

  private static void restart(ScriptedCluster cluster, String node, int seconds) {
    beginRestart(cluster, node, seconds);
    cluster.await("the daemon is back", cluster.machine(node)::isRunning);
    cluster.runFor(Duration.ofSeconds(5));
  }

  private static Duration timeUntilOff(ScriptedCluster cluster, String node) {
    Duration start = cluster.now();
    cluster.await(node + " is off", () -> !cluster.machine(node).isOn());
    return cluster.now().minus(start);
  }

  @ParameterizedTest
  @CsvSource({"2, n1", "2, n2", "2, w1", "3, n1", "3, n2"})
  void slowRestartsWithTimeBetweenThemFenceNobody(int members, String node) {
    try (ScriptedCluster cluster = withWorker(members)) {
      restart(cluster, node, 35);
      cluster.runFor(Duration.ofSeconds(20));
      restart(cluster, node, 35);

      cluster.assertFenced();
      assertThat(cluster.countCalls("stop web")).isZero();
    }
  }

  /** The member of a pair then waits for its next slot. */
  @ParameterizedTest
  @CsvSource({"n2, 45", "w1, 38"})
  void repeatedRestartsShareTheirTime(String node, long latest) {
    try (ScriptedCluster cluster = withWorker(2)) {
      restart(cluster, node, 15);
      beginRestart(cluster, node, 40);

      assertThat(timeUntilOff(cluster, node).toSeconds()).isBetween(23L, latest);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", "w1"})
  void machineThatFallsSilentDuringARestartIsLostAtOnce(String node) {
    try (ScriptedCluster cluster = withWorker(3)) {
      beginRestart(cluster, node, 40);
      cluster.runFor(Duration.ofSeconds(8));

      cluster.begin(Kind.ISOLATE, node);

      assertThat(timeUntilOff(cluster, node).toSeconds()).isLessThan(6);
    }
  }

  @ParameterizedTest
  @CsvSource({"n2, 5", "w1, 20"})
  void laterCrashHasOnlyItsUsualTime(String node, long seconds) {
    try (ScriptedCluster cluster = withWorker(3)) {
      restart(cluster, node, 0);

      cluster.machine(node).killDaemon();
      cluster.machine(node).shutDown();

      assertThat(timeUntilOff(cluster, node).toSeconds()).isBetween(seconds, seconds + 6);
    }
  }

  @Test
  void nextLeaderKnowsOfTheRestartOfAWorker() {
    try (ScriptedCluster cluster = withWorker(3)) {
      beginRestart(cluster, "w1", 35);

      cluster.restart(cluster.awaitLeader());

      cluster.assertFenced();
    }
  }
}
