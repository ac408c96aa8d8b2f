package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A machine may stand still for less than the node timeout. */
@Tag(TestLevel.SWEEPS)
class NodeTimeoutTest {
  @ParameterizedTest
  @CsvSource({"2, true", "2, false", "3, true", "3, false"})
  void shorterPauseChangesNothing(int members, boolean isLeader) {
    try (ScriptedCluster cluster =
        ScriptedCluster.started(members, Feature.NODE_TIMEOUT, Feature.VALIDATOR)) {
      String node = isLeader ? cluster.awaitLeader() : cluster.awaitFollower();
      long stops = cluster.countCalls("stop");

      freeze(cluster, node, 15);

      cluster.assertFenced();
      assertThat(cluster.countCalls("stop")).isEqualTo(stops);
    }
  }

  @Test
  void optionTakesEffectWithoutARestart() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      setTimeout(cluster, "20s");
      long stops = cluster.countCalls("stop");
      freeze(cluster, cluster.awaitLeader(), 15);
      for (String node : new String[] {"n1", "n2", "n3"}) {
        Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, node);
        cluster.runFor(Duration.ofSeconds(15));
        reconnect.run();
        cluster.runFor(Duration.ofSeconds(20));
      }
      cluster.assertFenced();
      assertThat(cluster.countCalls("stop")).isEqualTo(stops);

      String lost = cluster.awaitFollower();
      Duration begun = cluster.now();
      cluster.cutPower(lost);
      cluster.awaitLog(lost + ": fencing requested");
      assertThat(cluster.now().minus(begun).toSeconds()).isBetween(19L, 22L);
    }
  }

  @ParameterizedTest
  @CsvSource({"3000", "3300", "3600", "3900"})
  void nodeIsLostWhenTheTimeoutEnds(int millis) {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      setTimeout(cluster, millis + "ms");
      String lost = cluster.awaitFollower();
      cluster.runFor(Duration.ofSeconds(10));
      Duration begun = cluster.now();
      cluster.cutPower(lost);
      cluster.awaitLog(lost + ": fencing requested");
      // The timeout counts from the last heartbeat.
      assertThat(cluster.now().minus(begun).toMillis())
          .as(cluster::log)
          .isBetween(millis - 300L, millis + 500L);
    }
  }

  @Test
  void statusAdvisesALongerTimeoutUntilItIsSet() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Feature.NODE_TIMEOUT)) {
      String node = cluster.awaitFollower();
      for (int seconds : new int[] {14, 4, 14}) {
        freeze(cluster, node, seconds);
      }
      assertThat(cluster.status()).doesNotContain("almost lost");

      freeze(cluster, node, 14);
      assertThat(cluster.status())
          .contains("almost lost 3 times", "drover property set node-timeout=");

      setTimeout(cluster, "45s");
      assertThat(cluster.status()).doesNotContain("almost lost");
    }
  }

  @ParameterizedTest
  @CsvSource({"2, true", "2, false", "3, true", "3, false"})
  void confirmationEndsTheWait(int members, boolean isLeader) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members)) {
      setTimeout(cluster, "5min");
      String node = isLeader ? cluster.awaitLeader() : cluster.awaitFollower();
      moveWeb(cluster, node);
      cluster.awaitRunning("web", node);
      cluster.awaitIdle();
      long starts = cluster.countCalls("start web");
      cluster.cutPower(node);
      cluster.runFor(Duration.ofSeconds(10));
      cluster.succeed("fence-confirm", Map.of("node", node));
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(cluster.countCalls("start web")).as(cluster::log).isEqualTo(starts + 1);
    }
  }

  @Test
  void stopWaitsForAPausedNode() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      setTimeout(cluster, "2min");
      String node = cluster.awaitFollower();
      moveWeb(cluster, node);
      cluster.awaitRunning("web", node);
      cluster.awaitIdle();
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, node);
      moveWeb(cluster, cluster.awaitLeader());
      cluster.runFor(Duration.ofSeconds(90));
      reconnect.run();
      cluster.awaitRunning("web", cluster.awaitLeader());
      cluster.assertFenced();
    }
  }

  private static void moveWeb(ScriptedCluster cluster, String node) {
    cluster.succeed(
        "amend", Map.of("kind", "PLACE", "subject", "web", "name", node, "value", "INFINITY"));
  }

  private static void setTimeout(ScriptedCluster cluster, String timeout) {
    cluster.apply(
        cluster
            .configuration()
            .replaceFirst("(?m)^options: \\{", "$0node-timeout: " + timeout + ", "));
    cluster.runFor(Duration.ofSeconds(2));
  }

  private static void freeze(ScriptedCluster cluster, String node, int seconds) {
    Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, node);
    cluster.machine(node).pause(null, Duration.ofSeconds(seconds));
    cluster.runFor(Duration.ofSeconds(seconds));
    reconnect.run();
    cluster.runFor(Duration.ofSeconds(30));
  }
}
