package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a pair without fencing does not take over from a member that has no vote. */
@Tag(TestLevel.SWEEPS)
class UnfencedPairTest {
  private static final GivenFile SHIPPED =
      GivenFile.at("src/test/simulation/validators/unprotected/validator-pair.yaml");
  private static final String UNFENCED =
      SHIPPED.text().replace("priority-fencing-delay: 15s", "fencing-enabled: false");
  private static final String WAITING = "pcmk1 is lost, and fencing is disabled";

  /** Starts the validator on pcmk1, which then gives up its vote. */
  private static ScriptedCluster start(String configuration) {
    return start(configuration, "pcmk1");
  }

  private static ScriptedCluster start(String configuration, String withoutVote) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, SHIPPED, Set.of()));
    cluster.boot("pcmk1", "pcmk2");
    cluster.awaitLeader();
    apply(cluster, configuration);
    cluster.awaitRunning("peerservice", "pcmk1");
    cluster.awaitRunning("ctzservice", "pcmk2");
    cluster.awaitIdle();
    cluster.begin(Kind.FILL_DISK, withoutVote);
    cluster.awaitLog("continues without the vote of " + withoutVote);
    cluster.runFor(Duration.ofSeconds(10));
    return cluster;
  }

  private static String send(ScriptedCluster cluster, String command, Map<String, String> values) {
    var response = cluster.sendTo("pcmk2", command, values);
    assertThat(response.succeeded()).as(response.text()).isTrue();
    return response.text();
  }

  private static void apply(ScriptedCluster cluster, String text) {
    send(cluster, "config-apply", Map.of("name", "cluster.yaml", "text", text, "force", "true"));
  }

  private static void assertNothingMoves(ScriptedCluster cluster) {
    cluster.runFor(Duration.ofSeconds(90));
    assertThat(cluster.countCalls("start peerservice")).as(cluster::log).isOne();
    assertThat(cluster.countCalls("stop peerservice")).as(cluster::log).isZero();
    assertThat(cluster.countCalls("stop ctzservice")).as(cluster::log).isZero();
  }

  private static void assertWaits(ScriptedCluster cluster) {
    assertNothingMoves(cluster);
    assertThat(send(cluster, "status", Map.of()))
        .contains(WAITING, "stonith confirm --it-is-off pcmk1")
        .doesNotContain("`reach` addresses", "shut down", "`is-managed`");
  }

  @Test
  void splitLeavesAllServicesAloneEvenIfTheLeaderRestarts() {
    try (ScriptedCluster cluster = start(UNFENCED)) {
      Runnable heal = cluster.begin(Kind.SEPARATE, "pcmk1", "pcmk2");
      assertWaits(cluster);
      cluster.restart("pcmk2");
      assertWaits(cluster);

      heal.run();

      assertNothingMoves(cluster);
      assertThat(send(cluster, "status", Map.of())).doesNotContain(WAITING);
    }
  }

  @Test
  void memberThatIsLostWhileTheLeaderRestartsIsAwaited() {
    try (ScriptedCluster cluster = start(UNFENCED)) {
      cluster.begin(Kind.KILL_DAEMON, "pcmk2");
      cluster.begin(Kind.SEPARATE, "pcmk1", "pcmk2");

      assertWaits(cluster);
    }
  }

  @Test
  void confirmationEndsTheWaitButACleanupDoesNot() {
    try (ScriptedCluster cluster = start(UNFENCED)) {
      cluster.cutPower("pcmk1");
      assertWaits(cluster);
      send(cluster, "cleanup", Map.of("resource", "Peer"));
      assertWaits(cluster);

      send(cluster, "fence-confirm", Map.of("node", "pcmk1"));

      cluster.awaitRunning("peerservice", "pcmk2");
      assertThat(cluster.status()).doesNotContain(WAITING);
    }
  }

  @Test
  void cleanupBeforeTheLossIsNoticedStopsNoHealthyService() {
    try (ScriptedCluster cluster = start(UNFENCED)) {
      cluster.begin(Kind.SEPARATE, "pcmk1", "pcmk2");
      send(cluster, "cleanup", Map.of("resource", "Peer"));

      assertWaits(cluster);
    }
  }

  @Test
  void leaderKeepsAndRestartsItsOwnValidator() {
    try (ScriptedCluster cluster = start(UNFENCED, "pcmk2")) {
      cluster.begin(Kind.SEPARATE, "pcmk1", "pcmk2");
      assertNothingMoves(cluster);

      cluster.begin(Kind.KILL_SERVICE, "pcmk1", "peerservice");

      cluster.await("the restart", () -> cluster.countCalls("start peerservice pcmk1") == 2);
    }
  }

  @Test
  void validatorStartsWhenTheMemberHasBooted() {
    try (ScriptedCluster cluster = start(UNFENCED)) {
      Runnable restore = cluster.cutPower("pcmk1");
      assertWaits(cluster);

      restore.run();

      cluster.await("the start", () -> cluster.countCalls("start peerservice") == 2);
    }
  }

  @Test
  void cleanShutdownMovesTheValidator() {
    try (ScriptedCluster cluster = start(UNFENCED)) {
      cluster.shutDown("pcmk1");

      cluster.awaitRunning("peerservice", "pcmk2");
      cluster.assertFenced();
      assertThat(cluster.status()).doesNotContain(WAITING);
    }
  }

  @Test
  void waitFollowsTheFencingOptionAfterTheLoss() {
    try (ScriptedCluster cluster = start(SHIPPED.text())) {
      Runnable repair = cluster.begin(Kind.DEVICE_FAILS, "pcmk1");
      cluster.begin(Kind.SEPARATE, "pcmk1", "pcmk2");
      assertNothingMoves(cluster);
      apply(cluster, UNFENCED);
      assertWaits(cluster);

      repair.run();
      apply(cluster, SHIPPED.text());

      cluster.awaitRunning("peerservice", "pcmk2");
    }
  }

  @Test
  void singleMemberStillTakesOverFromAWorkerNode() {
    Setup setup = Setup.of(1, 1);
    String worker = setup.nodeNames().get(1);
    try (ScriptedCluster cluster = new ScriptedCluster(setup)) {
      cluster.boot("n1", worker);
      cluster.apply(
          new ClusterFile(setup)
              .edit("prefer=" + worker)
              .text()
              .replace("fencing-action: reboot", "fencing-enabled: false"));
      cluster.awaitRunning("web", worker);

      cluster.cutPower(worker);

      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
    }
  }
}
