package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.core.NodeListFile;
import dev.drover.daemon.simulation.DaemonProcess;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.protocol.ClusterMessage;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.NodeList;
import dev.drover.virtual.VirtualProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Holds a member in the state in which a message or a fault must reach it. */
class MembershipRaceTest {
  @Test
  void listOfNodesIsStoredOnlyAfterTheDiskHasRecovered() throws IOException {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.SPARE_MACHINES)) {
      String member = cluster.awaitFollower();
      NodeListFile file = NodeListFile.in(cluster.machine(member).site.dataFolder());
      Runnable recover = cluster.begin(Step.Kind.HANG_DISK, member);
      cluster.runFor(Duration.ofSeconds(20));

      cluster.begin(Step.Kind.CHANGE_NODES, "m1", "add");
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(file.read()).as(cluster::log).isEmpty();

      recover.run();
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(file.read().orElseThrow().names()).contains("m1");
    }
  }

  @Test
  void lostRequestForAVoteIsRepeatedWhileNothingCanFence() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.SAFE_TWICE)) {
      cluster.simulation.network.messageFilter =
          message -> !(message instanceof ClusterMessage.VoteMessage);
      cluster.begin(Step.Kind.LOSE_LOG, "n2");
      cluster.awaitLog("`n2` has lost its log and cannot vote");

      cluster.simulation.network.messageFilter = null;

      cluster.awaitLog("n1 continues without the vote of n2");
    }
  }

  @Test
  void overdueOperationIsNotBlamedOnAReadOnlyDisk() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String member = cluster.awaitFollower();
      cluster.begin(Step.Kind.READ_ONLY_DISK, member);
      cluster.awaitLog(member + ": disk fault");

      VirtualProcess threads = cluster.machine(member).process().threads;
      threads.pauseThread(DaemonProcess.AGENTS);
      cluster.begin(Step.Kind.CLEANUP, "n1", "web");
      cluster.runFor(Duration.ofSeconds(55));
      threads.resume();

      cluster.assertFenced();
      assertThat(cluster.log()).doesNotContain("is blocked by its disk");
    }
  }

  @Test
  void memberWithoutAVoteStopsFollowingALeaderThatHasLostItsLog() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.simulation.raft.stalledVoters.add("n2");
      cluster.boot("n2");
      cluster.await(
          "n2 follows n1",
          () ->
              cluster
                  .machine("n2")
                  .member()
                  .map(ClusterMember::replica)
                  .map(RaftReplica::leader)
                  .isPresent());

      cluster.begin(Step.Kind.LOSE_LOG, "n1");
      cluster.runFor(Duration.ofSeconds(20));

      assertThat(cluster.machine("n2").member().orElseThrow().leader()).as(cluster::log).isNull();
    }
  }

  @Test
  void halfAddedMemberDoesNotContinueAlone() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.SLOW_DISKS)) {
      cluster.shutDown("n2");
      cluster.boot("n2");
      awaitLogOf(cluster, "n2", log -> log.isChangingVoters() && log.hasVote("n2"));
      cluster.begin(Step.Kind.HANG_DISK, "n1");
      cluster.runFor(Duration.ofSeconds(2));

      cluster.cutPower("n1");

      cluster.assertFenced();
      cluster.assertLogged("`n2` was still being added");
    }
  }

  @Test
  void fencedRemoteNodeThatReturnsInMaintenanceLosesItsFailure() {
    Setup setup = Setup.of(1, 1, Setup.Feature.REMOTE_NODE, Setup.Feature.RECONNECT_INTERVAL);
    try (ScriptedCluster cluster = new ScriptedCluster(setup).start(setup.configuration())) {
      Runnable restorePower = cluster.cutPower("w1");
      cluster.awaitLog("w1: fencing succeeded");
      cluster.begin(Step.Kind.CONFIGURE, "n1", "maintenance-mode=true");
      assertThat(cluster.succeed("status", Map.of("full", ""))).contains("fail-count");

      restorePower.run();
      cluster.awaitLog("w1: joined", 2);

      assertThat(cluster.succeed("status", Map.of("full", ""))).doesNotContain("fail-count");
    }
  }

  @Test
  void memberWhoseLogLacksItsVoteContinuesAfterAConfirmation() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.machine("n2").wipeDisk();
      cluster.boot("n2");
      awaitLogOf(cluster, "n2", log -> log.hasVote("n1") && !log.hasVote("n2"));
      cluster.cutPower("n1");
      cluster.runFor(Duration.ofSeconds(2));
      cluster.machine("n2").killDaemon();
      cluster.runFor(Duration.ofSeconds(30));

      cluster.succeed("fence-confirm", Map.of("node", "n1", "lose", ""));

      cluster.awaitRunning("web", "n2");
    }
  }

  /** Stops the time at the very event after which a member's log meets a condition. */
  private static void awaitLogOf(
      ScriptedCluster cluster, String member, Predicate<RaftReplica> condition) {
    BooleanSupplier holds =
        () ->
            cluster
                .machine(member)
                .member()
                .map(ClusterMember::replica)
                .filter(condition)
                .isPresent();
    assertThat(cluster.simulation.time.runUntil(holds, Duration.ofMinutes(1)))
        .as(cluster::log)
        .isTrue();
  }

  @Test
  void memberThatGetsItsVoteFromALostPartnerFencesIt() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      Runnable unblock = cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.boot("n2");
      cluster.await(
          "n2 awaits the log",
          () -> cluster.machine("n2").member().map(ClusterMember::replica).isPresent());
      cluster.runFor(Duration.ofSeconds(1));
      cluster.begin(Step.Kind.ISOLATE, "n1");
      cluster.awaitLog("`n1` is lost, and this member cannot continue alone: it has no vote");

      unblock.run();
      cluster.simulation.network.isReplicationSpared = true;
      cluster.await(
          "n2 has its vote",
          () -> cluster.machine("n2").member().orElseThrow().replica().isTwoMemberCluster());
      cluster.runFor(Duration.ofSeconds(1));
      cluster.cutPower("n1");

      cluster.awaitRunning("web", "n2");
      cluster.assertFenced("n1");
    }
  }

  @Test
  void memberWithoutAVoteStopsFollowingALostLeader() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.simulation.raft.stalledVoters.add("n2");
      cluster.boot("n2");
      awaitLogOf(cluster, "n2", log -> log.leader() != null);

      cluster.cutPower("n1");
      cluster.runFor(Duration.ofSeconds(20));

      assertThat(cluster.machine("n2").member().orElseThrow().leader()).as(cluster::log).isNull();
    }
  }

  @Test
  void successorThatIsConnectedBeforeItsListArrivesIsNotFenced() {
    Setup setup = Setup.of(1, 1);
    try (ScriptedCluster cluster =
        new ScriptedCluster(setup)
            .start(setup.configuration().replace("web, on: w1", "web, on: n1"))) {
      NodeList old = cluster.simulation.nodes.list();
      ClusterMember member = cluster.machine("n1").member().orElseThrow();

      // The connected node plays the successor, so it must not learn that it was replaced.
      cluster.simulation.network.messageFilter =
          message -> !(message instanceof ClusterMessage.NodeListMessage);
      cluster
          .machine("n1")
          .process()
          .nodeDirectory
          .adopt(new NodeList(1, old.members(), old.workerNodes(), Map.of("w1", 0L), null));
      member.stopDeciding();
      member.resumeDeciding();

      cluster.assertFenced();
    }
  }
}
