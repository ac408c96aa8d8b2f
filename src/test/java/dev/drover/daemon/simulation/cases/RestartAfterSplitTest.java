package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each {@code worker} restarts once for a {@code queue} that was restarted during a split. */
@Tag(TestLevel.SWEEPS)
class RestartAfterSplitTest {
  @ParameterizedTest
  @CsvSource({"2, n1", "2, n2", "3, n1", "3, n3"})
  void otherSideRestartsOnce(int members, String node) {
    try (ScriptedCluster cluster = start(members)) {
      Runnable heal = restartQueueDuringSplit(cluster, node);
      long stops = cluster.countCalls("stop");
      heal.run();
      cluster.runFor(Duration.ofSeconds(90));

      assertEachWorkerRestartedOnce(cluster);
      assertThat(cluster.countCalls("stop") - stops).as(cluster::log).isEqualTo(members - 1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"queue on n2: start succeeded", "worker on n1: stop requested"})
  void newLeaderNeitherOmitsNorRepeatsTheRestart(String moment) {
    try (ScriptedCluster cluster = start(2)) {
      Runnable heal = restartQueueDuringSplit(cluster, "n2");
      long before = cluster.countLogLines(moment);
      heal.run();
      cluster.awaitLog(moment, before + 1);
      cluster.restart(cluster.awaitLeader());
      cluster.runFor(Duration.ofSeconds(90));

      assertEachWorkerRestartedOnce(cluster);
    }
  }

  @Test
  void restartOutlastsTheDaemonThatMadeIt() {
    try (ScriptedCluster cluster = start(2)) {
      Runnable heal = restartQueueDuringSplit(cluster, "n2");
      cluster.machine("n2").killDaemon();
      cluster.runFor(Duration.ofSeconds(15));
      heal.run();
      cluster.runFor(Duration.ofSeconds(90));

      assertEachWorkerRestartedOnce(cluster);
    }
  }

  @Test
  void laterOrderRestartsNothing() {
    try (ScriptedCluster cluster = start(2)) {
      String ordered = cluster.configuration();
      String unordered = ordered.replaceFirst("(?m)^.*order: \\[queues, workers].*\\n", "");
      assertThat(unordered).isNotEqualTo(ordered);
      cluster.apply(unordered);
      cluster.awaitIdle();
      restartQueueDuringSplit(cluster, "n2").run();
      cluster.runFor(Duration.ofSeconds(60));

      cluster.apply(ordered);
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(cluster.countCalls("stop worker")).as(cluster::log).isZero();
    }
  }

  private static ScriptedCluster start(int members) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0, Feature.ORDERED_CLONES));
    String file = cluster.configuration();
    return cluster.start(
        members == 2
            ? file
            : file.replaceFirst("(?m)^options: \\{", "$0no-quorum-policy: freeze, "));
  }

  /** Separates all members, and returns what ends that. */
  private static Runnable restartQueueDuringSplit(ScriptedCluster cluster, String node) {
    cluster.runFor(Duration.ofSeconds(20));
    cluster.breakFencing();
    List<Runnable> repairs =
        cluster.simulation.setup.memberNames().stream()
            .map(member -> cluster.begin(Step.Kind.ISOLATE, member))
            .toList();
    cluster.runFor(Duration.ofSeconds(30));
    long starts = cluster.countCalls("start queue");
    cluster.begin(Step.Kind.KILL_INSTANCE, node, "queue");
    cluster.runFor(Duration.ofSeconds(40));
    assertThat(cluster.countCalls("start queue")).as(cluster::log).isEqualTo(starts + 1);
    return () -> repairs.forEach(Runnable::run);
  }

  private static void assertEachWorkerRestartedOnce(ScriptedCluster cluster) {
    for (String member : cluster.simulation.setup.memberNames()) {
      assertThat(cluster.countLogLines(member + ": agent: stop worker")).as(cluster::log).isOne();
      assertThat(cluster.isRunning("worker", member)).isTrue();
    }
    cluster.assertFenced();
  }
}
