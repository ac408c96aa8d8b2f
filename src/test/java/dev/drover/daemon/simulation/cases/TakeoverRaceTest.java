package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LeaderToken;
import dev.drover.raft.log.LogIdentity;
import dev.drover.virtual.VirtualProcess;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Holds a member in the states that a takeover passes only for a moment. */
class TakeoverRaceTest {
  private static ScriptedCluster pairWithoutFencing() {
    ScriptedCluster cluster = ScriptedCluster.started(2, Feature.SAFE_TWICE, Feature.NETWORK_CHECK);
    cluster.runFor(Duration.ofSeconds(10));
    return cluster;
  }

  @Test
  void takeoverThatEndsAfterTheSplitStartsNoSecondCopy() {
    try (ScriptedCluster cluster = pairWithoutFencing()) {
      VirtualProcess threads = cluster.machine("n2").process().threads;
      threads.pauseThread("replication");
      Runnable heal = cluster.begin(Kind.ISOLATE, "n1");
      cluster.awaitLog("n1 is lost and not fenced");
      heal.run();
      cluster.runFor(Duration.ofSeconds(3));

      threads.resume();
      cluster.awaitLog("n2 continues alone");
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(cluster.countCalls("start web n2")).as(cluster::log).isZero();
    }
  }

  @Test
  void takeoverOutranksTheLeaderForWhichTheMemberHasWorked() {
    try (ScriptedCluster cluster = pairWithoutFencing()) {
      ClusterMember member = cluster.machine("n2").member().orElseThrow();
      LogIdentity shared = member.replica().logIdentity();
      long obeyed = shared.afterTakeoverWithoutFencing("n1", "n2", true).epoch();
      cluster.cutPower("n1");

      member.nodeWorker().executor().acceptLeader(new LeaderToken(obeyed, 1, 0));
      cluster.await("n2 has taken over", () -> member.replica().epoch() > shared.epoch());

      assertThat(member.replica().epoch()).isGreaterThan(obeyed);
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void fencingIsCancelledAlthoughTheMemberHasALaterToken() {
    Setup setup = Setup.of(1, 1, Feature.DEVICE_DELAY);
    try (ScriptedCluster cluster = new ScriptedCluster(setup).start(setup.configuration())) {
      ClusterMember member = cluster.machine("n1").member().orElseThrow();
      ActiveLeader leader = member.activeLeader();
      cluster.cutPower("w1");
      cluster.awaitLog("w1: fencing starts here");
      leader.clusterController().pausePlanning();
      LeaderToken token = leader.token();
      member
          .nodeWorker()
          .executor()
          .acceptLeader(new LeaderToken(token.epoch(), token.term() + 1, 0));

      leader.cancelFencing(leader.runningFencing().keySet().iterator().next());

      cluster.assertFenced();
    }
  }

  @Test
  void onlyVoterWithdrawsTheRequestToFenceIt() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.runFor(Duration.ofSeconds(10));
      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();
      cluster.simulation.network.messageFilter =
          message -> !(message instanceof ClusterMessage.FencingAssignmentMessage);
      cluster.begin(Kind.FENCE, leader);
      cluster.awaitLog("requested the fencing of " + leader);

      cluster.begin(Kind.LOSE_LOG, follower);
      cluster.awaitLog(leader + " continues without the vote of " + follower);
      cluster.simulation.network.messageFilter = null;

      cluster.assertFenced();
      assertThat(cluster.countLogLines(leader + ": fencing requested")).as(cluster::log).isOne();
    }
  }

  @Test
  void confirmationIsRecordedAlthoughTheLogIsBeingSwitched() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      VirtualProcess threads = cluster.machine("n2").process().threads;
      threads.pauseThread("replication");
      cluster.cutPower("n1");
      cluster.awaitLog("fencing n1 done");
      cluster.runFor(Duration.ofSeconds(1));
      cluster.simulation.time.after(Duration.ofSeconds(4), threads::resume);

      CommandResponse response = cluster.sendTo("n2", "fence-confirm", Map.of("node", "n1"));

      assertThat(response.succeeded()).isTrue();
      assertThat(cluster.events()).contains("confirms that");
    }
  }

  @Test
  void delayedFencingEndsWithTheTermOfItsLeader() {
    Setup setup = Setup.of(1, 1, Feature.DEVICE_DELAY);
    try (ScriptedCluster cluster = new ScriptedCluster(setup).start(setup.configuration())) {
      ClusterMember member = cluster.machine("n1").member().orElseThrow();
      cluster.cutPower("w1");
      cluster.awaitLog("w1: fencing starts here");
      member.activeLeader().clusterController().pausePlanning();
      LeaderToken token = member.activeLeader().token();

      member.messageReceived(
          cluster.machine("n1").identity,
          null,
          new ClusterMessage.LeaderAnnouncement(
              new LeaderToken(token.epoch(), token.term() + 1, 0)));

      cluster.assertFenced();
    }
  }
}
