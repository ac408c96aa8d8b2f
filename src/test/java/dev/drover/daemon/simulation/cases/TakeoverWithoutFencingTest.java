package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a pair whose services are safe to run twice, with real daemons in virtual time. */
@Tag(TestLevel.SWEEPS)
class TakeoverWithoutFencingTest {
  private static ScriptedCluster markedPair(Feature... more) {
    return pair("base", more);
  }

  private static ScriptedCluster pair(String edits, Feature... more) {
    Set<Feature> features = EnumSet.of(Feature.SAFE_TWICE, Feature.NETWORK_CHECK);
    features.addAll(List.of(more));
    ScriptedCluster cluster = new ScriptedCluster(new Setup(1, 2, 0, features));
    return cluster.start(file(cluster, edits));
  }

  private static String file(ScriptedCluster cluster, String edits) {
    return new ClusterFile(cluster.simulation.setup)
        .edit("prefer=n1+resource-stickiness=100+" + edits)
        .text();
  }

  private static CommandResponse apply(ScriptedCluster cluster, String member, String text) {
    return cluster.sendTo(member, "config-apply", Map.of("name", "cluster.yaml", "text", text));
  }

  private static CommandResponse mark(
      ScriptedCluster cluster, String member, String resource, String value) {
    return setOption(cluster, member, resource, SafeToRunTwice.OPTION, value);
  }

  private static CommandResponse setOption(
      ScriptedCluster cluster, String member, String resource, String name, String value) {
    return cluster.sendTo(
        member,
        "amend",
        Map.of("kind", "RESOURCE_OPTION", "subject", resource, "name", name, "value", value));
  }

  private static Runnable split(ScriptedCluster cluster) {
    Runnable heal = cluster.begin(Kind.SEPARATE, "n1", "n2");
    cluster.awaitRunning("web", "n2");
    cluster.runFor(Duration.ofSeconds(10));
    return heal;
  }

  /** Lets n2 lose a split, and regain its vote while a slow stop keeps n1 from ending the split. */
  private static void splitUntilTheLoserVotes(ScriptedCluster cluster) {
    split(cluster).run();
    cluster.awaitLog("drops its log");
    cluster.machine("n1").services.callTimes.put("stop proxy", Duration.ofSeconds(19));
    setOption(cluster, "n1", "proxy", "target-role", "Stopped");
    cluster.awaitLog("n2 is a member");
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(cluster.isLogged("the split is over")).as(cluster::log).isFalse();
  }

  private static void assertWaits(ScriptedCluster cluster) {
    cluster.runFor(Duration.ofSeconds(90));
    assertThat(cluster.countCalls("start web n2")).as(cluster::log).isZero();
  }

  @Test
  void serviceMovesAfterAPowerLossAndThePairIsWholeAgainAfterTheBoot() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable restore = cluster.cutPower("n1");
      Duration lost = cluster.now();
      cluster.awaitCall("start web n2");

      assertThat(cluster.now().minus(lost)).isLessThan(Duration.ofSeconds(2));
      cluster.awaitProblem("n1 was lost and not fenced");
      assertThat(cluster.status()).doesNotContain("was shut down");
      assertThat(cluster.events()).contains("n1: lost and not fenced; n2 continues alone");

      restore.run();
      cluster.awaitLog("n1: has its vote again");
      assertThat(cluster.events()).contains("it has not continued alone, so no change is lost");
      cluster.cutPower("n2");
      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
    }
  }

  @Test
  void copyOfAMemberWithoutNetworkStopsInOrderWhenItsCableIsBack() {
    try (ScriptedCluster cluster = markedPair(Feature.VALIDATOR)) {
      Runnable reconnect = cluster.begin(Kind.ISOLATE, "n1");
      cluster.awaitRunning("web", "n2");
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(cluster.isLogged("n1 continues alone")).isFalse();

      reconnect.run();
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(cluster.isRunning("web", "n1")).as(cluster::log).isFalse();
      cluster.awaitLog("n1: has its vote again");
      assertThat(cluster.countCalls("stop web n2") + cluster.countCalls("stop vip1 n2"))
          .as(cluster::log)
          .isZero();
    }
  }

  @Test
  void activeMemberWinsASplitAndAnEventNamesTheLostChange() {
    try (ScriptedCluster cluster = markedPair()) {
      apply(
          cluster,
          "n1",
          file(cluster, "base") + "  - {colocate: proxy, with: web, score: INFINITY}\n");
      cluster.runFor(Duration.ofSeconds(10));
      Runnable heal = split(cluster);
      cluster.sendTo("n2", "amend", Operator.nodeAttribute("n2", "rack", "7"));

      heal.run();
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(cluster.isRunning("web", "n2")).as(cluster::log).isFalse();
      cluster.awaitLog("n2: has its vote again");
      assertThat(cluster.countCalls("stop web n1")).as(cluster::log).isZero();
      assertThat(cluster.events())
          .containsPattern("the history of n1 is kept; lost are .* these changes: .*rack");
    }
  }

  @Test
  void nothingLosesItsMarkOrIsAddedWithoutOneUntilTheSplitIsOver() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable heal = split(cluster);

      for (String member : List.of("n1", "n2")) {
        assertThat(apply(cluster, member, file(cluster, "signer")).text())
            .contains("`signer` would lack", "was not fenced", "stonith confirm");
        assertThat(mark(cluster, member, "web", "false").text()).contains("`web` would lack");
      }

      heal.run();
      cluster.awaitLog("has its vote again");
      assertThat(apply(cluster, "n1", file(cluster, "signer")).succeeded()).isTrue();
    }
  }

  @Test
  void historyOfTheMemberThatHasConfirmedWins() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable heal = split(cluster);
      Runnable restore = cluster.cutPower("n1");
      heal.run();
      cluster.runFor(Duration.ofSeconds(5));

      CommandResponse confirmed = cluster.sendTo("n2", "fence-confirm", Map.of("node", "n1"));
      assertThat(confirmed.succeeded()).as(confirmed.text()).isTrue();
      assertThat(apply(cluster, "n2", file(cluster, "signer")).succeeded()).isTrue();
      cluster.awaitRunning("signer", "n2");
      restore.run();

      cluster.awaitLog("n1 is a member");
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(cluster.status()).contains("signer");
      assertThat(cluster.countCalls("stop web n2")).as(cluster::log).isZero();
    }
  }

  @Test
  void loserOfASplitWinsTheNextOneThatBeginsRightAfterItVotes() {
    try (ScriptedCluster cluster = markedPair()) {
      splitUntilTheLoserVotes(cluster);
      Runnable reconnect = cluster.begin(Kind.ISOLATE, "n1");
      cluster.awaitRunning("web", "n2");
      cluster.runFor(Duration.ofSeconds(20));
      long stops = cluster.countCalls("stop web n2");

      reconnect.run();

      cluster.awaitLog("n1: has its vote again");
      assertThat(cluster.countCalls("stop web n2")).as(cluster::log).isEqualTo(stops);
      assertThat(cluster.countCalls("stop web n1")).as(cluster::log).isOne();
    }
  }

  @Test
  void loserOfASplitEndsItIfItIsElectedRightAfterItVotes() {
    try (ScriptedCluster cluster = markedPair()) {
      splitUntilTheLoserVotes(cluster);
      cluster.restart("n1");
      assertThat(cluster.awaitLeader()).as(cluster::log).isEqualTo("n2");

      cluster.await("the split ends", () -> cluster.events().contains("n2: has its vote again"));
      assertThat(apply(cluster, "n2", file(cluster, "signer")).succeeded()).isTrue();
      cluster.awaitCall("start signer");
    }
  }

  @Test
  void loserOfASplitTakesOverIfTheWinnerIsLostBeforeTheSplitEnds() {
    try (ScriptedCluster cluster = markedPair()) {
      split(cluster).run();
      cluster.awaitCall("stop web n2");
      cluster.runFor(Duration.ofSeconds(1));
      Runnable restore = cluster.cutPower("n1");

      cluster.awaitLog("n1 was lost before the split had ended");
      cluster.awaitRunning("web", "n2");

      restore.run();
      cluster.awaitLog("n1: has its vote again");
      assertThat(cluster.events()).doesNotContain("no change is lost");
    }
  }

  @Test
  void loserOfASplitTakesOverIfTheDiskOfTheWinnerIsFull() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable heal = split(cluster);
      cluster.sendTo("n1", "amend", Operator.nodeAttribute("n1", "rack", "7"));
      Runnable repair = cluster.begin(Kind.FILL_DISK, "n1");
      cluster.runFor(Duration.ofSeconds(20));

      heal.run();
      cluster.awaitLog("n2 takes over without fencing: n1 cannot write");
      cluster.awaitCall("stop web n1");
      cluster.succeed("amend", Operator.nodeAttribute("n2", "room", "8"));

      repair.run();
      cluster.awaitLog("n1: has its vote again");
      assertThat(cluster.events())
          .containsPattern("the history of n2 is kept; lost are .* these changes: .*rack")
          .contains("room");
    }
  }

  @Test
  void memberTakesOverIfTheDiskOfTheOtherOneFailsInItsTakeover() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable reconnect = cluster.begin(Kind.ISOLATE, "n1");
      cluster.begin(Kind.HANG_DISK, "n2");
      cluster.awaitLog("n1 is lost and not fenced");
      cluster.runFor(Duration.ofSeconds(5));

      reconnect.run();

      cluster.awaitLog("n1 takes over without fencing: n2 cannot write");
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(cluster.sendTo("n1", "amend", Operator.nodeAttribute("n1", "a", "1")).succeeded())
          .isTrue();
      assertThat(cluster.countCalls("stop web n1") + cluster.countCalls("start web n2"))
          .as(cluster::log)
          .isZero();
    }
  }

  @Test
  void winnerOfASplitObeysTheLoserIfItsOwnLogIsDamaged() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable heal = split(cluster);
      cluster.begin(Kind.DAMAGE_SNAPSHOT, "n1");
      cluster.runFor(Duration.ofSeconds(1));

      heal.run();

      cluster.awaitLog("The log is moved");
      cluster.awaitLog("n1: has its vote again");
      cluster.await(
          "one copy is left",
          () -> cluster.isRunning("web", "n1") != cluster.isRunning("web", "n2"));
    }
  }

  @Test
  void memberWithAFlappingCableDoesNotReplaceTheHistoryOfTheOtherOne() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable reconnect = cluster.begin(Kind.ISOLATE, "n1");
      cluster.awaitRunning("web", "n2");
      cluster.sendTo("n2", "amend", Operator.nodeAttribute("n2", "rack", "7"));
      reconnect.run();
      cluster.awaitLog("this member stops deciding");
      for (int flap = 0; flap < 8; flap++) {
        reconnect = cluster.begin(Kind.ISOLATE, "n1");
        cluster.runFor(Duration.ofMillis(4_130));
        reconnect.run();
        cluster.runFor(Duration.ofSeconds(2));
      }

      cluster.awaitLog("n1: has its vote again");
      assertThat(cluster.isLogged("n1 takes over")).as(cluster::log).isFalse();
      assertThat(cluster.events()).contains("rack");
    }
  }

  @Test
  void loserThatMayNotTakeOverLeadsItsOwnLogAgainIfTheWinnerIsLost() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable heal = split(cluster);
      cluster.sendTo(
          "n2",
          "amend",
          Map.of("kind", "CLUSTER_OPTION", "name", "fencing-enabled", "value", "true"));
      heal.run();
      cluster.awaitCall("stop web n2");
      cluster.runFor(Duration.ofSeconds(1));

      cluster.cutPower("n1");

      cluster.awaitLog("this member keeps its log and restarts");
      cluster.runFor(Duration.ofSeconds(40));
      assertThat(cluster.sendTo("n2", "fence-confirm", Map.of("node", "n1")).succeeded()).isTrue();
      cluster.succeed(
          "amend", Map.of("kind", "CLUSTER_OPTION", "name", "fencing-enabled", "value", "false"));
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void eachOfTwoSplitsInARowHasItsEvent() {
    try (ScriptedCluster cluster = markedPair()) {
      splitUntilTheLoserVotes(cluster);
      Runnable restore = cluster.cutPower("n2");
      cluster.runFor(Duration.ofSeconds(10));
      restore.run();

      cluster.awaitLog("n2: has its vote again");
      assertThat(cluster.events().split("n2: back after a takeover", -1)).hasSize(3);
    }
  }

  @Test
  void markThatOnlyTheLeaderHasPermitsNoTakeover() {
    try (ScriptedCluster cluster = pair("unmark")) {
      String leader = cluster.awaitLeader();
      cluster.begin(Kind.SEPARATE, "n1", "n2");
      mark(cluster, leader, "web", "true");

      assertWaits(cluster);
      assertThat(cluster.isLogged("continues alone")).as(cluster::log).isFalse();
    }
  }

  @Test
  void confirmationWinsOnAMemberThatAloneHasTheRemovalOfAMark() {
    try (ScriptedCluster cluster = markedPair()) {
      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();
      Runnable heal = cluster.begin(Kind.SEPARATE, "n1", "n2");
      mark(cluster, leader, "web", "false");
      cluster.awaitLog(follower + " continues alone");
      Runnable restore = cluster.cutPower(follower);
      heal.run();
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(cluster.isLogged(leader + " continues alone")).as(cluster::log).isFalse();
      cluster.succeed("fence-confirm", Map.of("node", follower));
      cluster.succeed("amend", Operator.nodeAttribute(leader, "rack", "7"));

      restore.run();
      cluster.awaitLog(" is a member");

      assertThat(cluster.events()).contains("rack").doesNotContain("no change is lost");
    }
  }

  @Test
  void restartedDaemonTakesOverFromAMemberThatItHasNeverHeard() {
    try (ScriptedCluster cluster = markedPair()) {
      cluster.machine("n2").killDaemon();
      cluster.cutPower("n1");
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void restartedDaemonDoesNotTakeOverFromAnOlderRelease() {
    try (ScriptedCluster cluster = markedPair()) {
      SimulatedMachine leader = cluster.machine(cluster.awaitLeader());
      SimulatedMachine older = cluster.machine(cluster.awaitFollower());
      ClusterMessage report =
          new ClusterMessage.NodeReportMessage(
              older.member().orElseThrow().nodeWorker().createReport(),
              Capability.SUPPORTED_RELEASE.version() - 1);
      ClusterMember member = leader.member().orElseThrow();
      member.loop().execute(() -> member.messageReceived(older.identity, null, report));
      cluster.runFor(Duration.ofSeconds(2));

      leader.killDaemon();
      cluster.cutPower(older.name);

      cluster.runFor(Duration.ofSeconds(90));
      assertThat(cluster.isLogged("continues alone")).as(cluster::log).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"unmark", "signer"})
  void pairWaitsIfOneServiceLacksTheMark(String edit) {
    try (ScriptedCluster cluster = pair(edit)) {
      cluster.cutPower("n1");
      assertWaits(cluster);
    }
  }

  @Test
  void shippedExampleIsReadyWithAllMarksOnlyAndFailsOver() {
    GivenFile example = GivenFile.at("scenarios/haproxy/cluster.yaml");
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(1, example, Set.of(Feature.NETWORK_CHECK)))) {
      cluster.simulation.monitorsReadiness = true;
      cluster.boot("node1", "node2");
      cluster.awaitLeader();
      // The simulated agents lack the parameters of the real ones.
      cluster.succeed(
          "config-apply", Map.of("name", "cluster.yaml", "text", example.text(), "force", "yes"));
      cluster.awaitStatus("Every service can fail over");

      mark(cluster, "node1", "haproxy", "false");
      cluster.awaitStatus("address cannot fail over");
      mark(cluster, "node1", "haproxy", "true");
      cluster.awaitStatus("Every service can fail over");

      String active = cluster.isRunning("address", "node1") ? "node1" : "node2";
      cluster.cutPower(active);
      cluster.awaitRunningElsewhere("address", active);
    }
  }

  @Test
  void pairWaitsWithoutReach() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Feature.SAFE_TWICE)) {
      cluster.cutPower("n1");
      assertWaits(cluster);
    }
  }

  @Test
  void pairWithAWorkerNodeWaits() {
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(2, 1, Feature.SAFE_TWICE, Feature.NETWORK_CHECK))) {
      cluster.start(cluster.configuration());
      cluster.cutPower("n1");
      assertWaits(cluster);
      assertThat(cluster.isLogged("continues alone")).isFalse();
    }
  }

  @Test
  void onlyVoterTakesOverOnlyOnceItHasANetwork() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable reconnect = isolateOnlyVoter(cluster);
      cluster.cutPower("n1");

      assertWaits(cluster);
      assertThat(cluster.sendTo("n2", "status", Map.of()).text())
          .contains("n1 is lost, but the leader does not take over");

      reconnect.run();
      cluster.awaitRunning("web", "n2");
      assertThat(cluster.status()).doesNotContain("does not take over");
    }
  }

  @Test
  void pulledCableOfTheOnlyVoterLeavesTheServiceAlone() {
    try (ScriptedCluster cluster = markedPair()) {
      Runnable reconnect = isolateOnlyVoter(cluster);
      assertWaits(cluster);

      reconnect.run();

      assertWaits(cluster);
      assertThat(cluster.countCalls("stop web n1")).as(cluster::log).isZero();
      assertThat(cluster.events()).doesNotContain("counts as active again");
    }
  }

  @Test
  void onlyVoterWithoutANetworkTakesOverAfterAConfirmation() {
    try (ScriptedCluster cluster = markedPair()) {
      isolateOnlyVoter(cluster);
      cluster.cutPower("n1");
      assertWaits(cluster);

      assertThat(cluster.sendTo("n2", "fence-confirm", Map.of("node", "n1")).succeeded()).isTrue();

      cluster.awaitRunning("web", "n2");
    }
  }

  private static Runnable isolateOnlyVoter(ScriptedCluster cluster) {
    cluster.begin(Kind.FILL_DISK, "n1");
    cluster.awaitLog("n2 continues without the vote of n1");
    cluster.runFor(Duration.ofSeconds(10));
    return cluster.begin(Kind.ISOLATE, "n2");
  }

  @Test
  void unmarkedServiceOfAMemberWithoutAVoteIsNotStartedAgain() {
    try (ScriptedCluster cluster = pair("unmark")) {
      cluster.begin(Kind.FILL_DISK, "n1");
      cluster.awaitLog("n2 continues without the vote of n1");
      cluster.runFor(Duration.ofSeconds(10));
      cluster.begin(Kind.ISOLATE, "n1");

      assertWaits(cluster);
      assertThat(cluster.sendTo("n2", "status", Map.of()).text())
          .contains("stonith confirm --it-is-off n1");
    }
  }

  @Test
  void markIsRejectedForAFileSystemByFileAndByCommand() {
    try (ScriptedCluster cluster = markedPair()) {
      String withFileSystem =
          file(cluster, "signer")
              .replace(
                  "signer, agent: \"ocf:simulated:service",
                  "signer, agent: \"ocf:simulated:Filesystem");
      assertThat(apply(cluster, "n1", withFileSystem).succeeded()).isTrue();

      assertThat(mark(cluster, "n1", "signer", "true").text()).contains("a file system", "hint:");
      assertThat(apply(cluster, "n1", file(cluster, "agent=Filesystem")).text())
          .contains("in `web`", "a file system");
    }
  }
}
