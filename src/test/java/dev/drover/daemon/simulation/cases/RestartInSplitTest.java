package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a pair whose active daemon, on {@code n1}, exits around the time of a split. */
@Tag(TestLevel.SWEEPS)
class RestartInSplitTest {
  private static ScriptedCluster pair(Feature... further) {
    Stream<Feature> usual =
        Stream.of(
            Feature.PRIORITY_DELAY,
            Feature.RETRYING_DEVICE,
            Feature.LATE_DEVICE,
            Feature.FENCING_OFF);
    ScriptedCluster cluster =
        ScriptedCluster.started(
            2, Stream.concat(usual, Stream.of(further)).toArray(Feature[]::new));
    cluster.runFor(Duration.ofSeconds(20));
    return cluster;
  }

  private static void assertOnlyFenced(ScriptedCluster cluster, String node) {
    cluster.runFor(Duration.ofMinutes(3));
    assertThat(cluster.simulation.powerSwitch.fencedNodes).as(cluster::log).containsExactly(node);
  }

  @Test
  void restartWaitsUntilTheFencingIsRecorded() {
    try (ScriptedCluster cluster = pair()) {
      cluster.begin(Kind.SEPARATE, "n1", "n2");
      cluster.machine("n1").restart();

      assertOnlyFenced(cluster, "n2");
    }
  }

  @Test
  void shutdownDoesNotLengthenTheWaitOfTheBackup() {
    try (ScriptedCluster cluster = pair()) {
      cluster.begin(Kind.AGENT_HANGS, "n1", "stop");
      cluster.begin(Kind.BLOCK_REPLICATION, "n1");
      cluster.machine("n1").shutDown();
      cluster.runFor(Duration.ofMillis(500));
      cluster.begin(Kind.ISOLATE, "n1");

      cluster.runFor(Duration.ofSeconds(30));

      assertThat(cluster.simulation.powerSwitch.fencedNodes).as(cluster::log).containsExactly("n1");
    }
  }

  @Test
  void restartThatHasWaitedForAnOperationStillWinsASplit() {
    try (ScriptedCluster cluster = pair()) {
      cluster.machine("n1").services.callTimes.put("start extra", Duration.ofSeconds(15));
      cluster.apply(
          cluster
              .configuration()
              .replace(
                  "resources:\n",
                  "resources:\n  - {primitive: extra, agent: \"ocf:heartbeat:Dummy\"}\n")
              .replace(
                  "constraints:\n", "constraints:\n  - {locate: extra, on: n1, score: 100}\n"));
      cluster.awaitCall("start extra n1");
      cluster.machine("n1").restart();
      cluster.runFor(Duration.ofMillis(14_800));
      cluster.begin(Kind.SEPARATE, "n1", "n2");

      assertOnlyFenced(cluster, "n2");
    }
  }

  /** In the turns of 0.7.0, a new daemon is too late. In slots, its member is still favoured. */
  @ParameterizedTest
  @CsvSource({"true, n1", "false, n2"})
  void devicesThatReturnWithoutTheLinkTurnOffOneMachine(boolean takesTurns, String fenced) {
    try (ScriptedCluster cluster = takesTurns ? pair(Feature.TURNS) : pair()) {
      cluster.begin(Kind.SEPARATE, "n1", "n2");
      Runnable repair = cluster.begin(Kind.SWITCH_OUTAGE, "n1");
      cluster.machine("n1").killDaemon();
      cluster.awaitLog("n1: fence n2");
      cluster.runFor(Duration.ofSeconds(2));

      repair.run();

      assertOnlyFenced(cluster, fenced);
    }
  }
}
