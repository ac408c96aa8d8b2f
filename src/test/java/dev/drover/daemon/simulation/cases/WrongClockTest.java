package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the handover on daemons whose clocks or block times are wrong. */
@Tag(TestLevel.SWEEPS)
class WrongClockTest {
  private static final Duration PAUSE = Duration.ofSeconds(12);

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node2"})
  void differenceAboveTheMarginFailsReadinessAndSwitchoverUntilItIsCorrected(String slow) {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      Runnable correct = cluster.begin(Kind.WRONG_CLOCK, slow, "-7");
      cluster.runFor(PAUSE);

      String difference = "the clock of %s is 7 s behind".formatted(slow);
      assertThat(PeerCluster.status(cluster))
          .contains("Peer cannot fail over", difference)
          .doesNotContain("Nothing is wrong");
      OperatorRequest.Encoded request =
          new OperatorRequest.BeginSwitchover("Peer", null, Duration.ofMinutes(5), true, false)
              .encode();
      CommandResponse switchover = cluster.send(request.verb(), request.arguments().values());
      assertThat(switchover.succeeded()).isFalse();
      assertThat(switchover.text()).contains(difference);

      correct.run();
      cluster.runFor(PAUSE);
      assertThat(PeerCluster.status(cluster)).contains("Nothing is wrong", PeerCluster.READY);
    }
  }

  @Test
  void differenceWithinTheMarginIsNoProblem() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      cluster.begin(Kind.WRONG_CLOCK, "node2", "3");
      cluster.runFor(PAUSE);

      assertThat(PeerCluster.status(cluster)).contains("Nothing is wrong", PeerCluster.READY);
    }
  }

  @Test
  void clocksThatAreEquallyBehindFailReadiness() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      cluster.begin(Kind.WRONG_CLOCK, "node1", "-60");
      cluster.begin(Kind.WRONG_CLOCK, "node2", "-60");
      cluster.runFor(PAUSE);

      assertThat(PeerCluster.status(cluster))
          .contains("Peer cannot fail over", "has reported a block time in the future");
    }
  }

  @Test
  void backupWhoseClockIsBehindTakesOverOnAnAdvancingChain() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      cluster.begin(Kind.WRONG_CLOCK, "node2", "-3600");
      cluster.runFor(PAUSE);

      cluster.cutPower("node1");
      cluster.runFor(Duration.ofSeconds(45));

      assertThat(cluster.isRunning("peer", "node2")).as(cluster::log).isTrue();
    }
  }

  @Test
  void waitBecomesOverdueAlthoughTheNewLeadersClockIsBehind() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      cluster.begin(Kind.WRONG_CLOCK, "node2", "-3600");
      cluster.begin(Kind.LAG, "node2", "100000");
      cluster.runFor(PAUSE);

      cluster.cutPower("node1").run();
      cluster.runFor(Duration.ofMinutes(4));

      assertThat(cluster.isRunning("peer", "node1")).as(cluster::log).isTrue();
    }
  }

  @Test
  void membersOfTheLastReleaseAreNotComparedAndStillFailOver() {
    try (ScriptedCluster cluster = PeerCluster.start(Feature.TURNS)) {
      cluster.begin(Kind.WRONG_CLOCK, "node2", "7");
      cluster.runFor(PAUSE);
      assertThat(PeerCluster.status(cluster)).doesNotContain("the clock of");

      cluster.cutPower("node1");

      cluster.awaitRunning("peer", "node2");
    }
  }

  @Test
  void statusNamesTheClockThatLengthensAWait() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      cluster.begin(Kind.WRONG_CLOCK, "node1", "600");
      cluster.runFor(PAUSE);

      cluster.cutPower("node1").run();
      cluster.runFor(Duration.ofSeconds(45));

      assertThat(PeerCluster.status(cluster))
          .contains("the clock of node1 was ahead when the signer ended", "skip-wait");
    }
  }

  @ParameterizedTest
  @CsvSource({"4102444800000, 2100-01-01T00:00:00Z", "1767225600000000000, +56003"})
  void statusNamesTheBlockThatBlocksAHandoverUntilTheWaitIsSkipped(String millis, String date) {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      cluster.succeed(
          "attribute-set", Map.of("node", "node2", "name", "block-time", "value", millis));

      cluster.cutPower("node1");
      cluster.runFor(Duration.ofSeconds(45));

      assertThat(cluster.countCalls("start peer node2")).isZero();
      assertThat(PeerCluster.status(cluster))
          .contains("node2 had reported a block of " + date, "skip-wait");
      assertThat(skipWaitOn("node1", cluster).text()).contains("waits on node2, not on node1");
      assertThat(skipWaitOn("node2", cluster).succeeded()).isTrue();
      cluster.awaitRunning("peer", "node2");
    }
  }

  private static CommandResponse skipWaitOn(String node, ScriptedCluster cluster) {
    return cluster.send(
        "skip-wait", Map.of("resource", "peer", "accept-double-signing", "true", "node", node));
  }
}
