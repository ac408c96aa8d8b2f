package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ChangingNodes;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.OperatorRequest;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the nodes of simulated clusters. */
@Tag(TestLevel.SWEEPS)
class NodeChangesTest {
  private static NodeList change(ScriptedCluster cluster, String verb, String node) {
    ChangingNodes nodes = cluster.simulation.nodes;
    long before = nodes.list().version();
    nodes.change(verb, node);
    cluster.await(
        verb + " ends", () -> nodes.list().version() > before && nodes.list().change() == null);
    return nodes.list();
  }

  @Test
  void pairGrowsShrinksAndFailsOver() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.SPARE_MACHINES)) {
      assertThat(change(cluster, "add", "m1").names()).containsExactly("n1", "n2", "m1");
      assertThat(change(cluster, "remove", "n2").names()).containsExactly("n1", "m1");
      cluster.assertFenced();
      assertThat(cluster.status()).doesNotContain("n2");
      cluster.cutPower("n1");
      cluster.awaitRunning("web", "m1");
    }
  }

  @Test
  void newAddressRevokesTheFormerCertificates() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.SPARE_MACHINES)) {
      NodeList list = change(cluster, "readdress", "n2");
      for (PeerIdentity peer :
          List.of(
              cluster.machine("n2").identity,
              new PeerIdentity("ring", PeerRole.OPERATOR, "operator-n2"))) {
        assertThat(list.revokes(peer, Instant.EPOCH)).isTrue();
        assertThat(list.revokes(peer, Instant.ofEpochMilli(cluster.now().toMillis()))).isFalse();
      }
      cluster.assertFenced();
    }
  }

  @Test
  void removalsThatLoseQuorumOrFencingAreRejected() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.WATCHDOGS)) {
      assertThat(cluster.send("nodes-change", Map.of("leaving", "n3")).text())
          .contains("no device could fence n1, n2");
      cluster.shutDown("n2");
      cluster.awaitStatus("n2 was shut down");
      assertThat(cluster.send("nodes-change", Map.of("leaving", "n3")).text())
          .contains("would lose its quorum without n3");
    }
  }

  @Test
  void noVoteIsRemovedWhileAnotherIsMissing() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.SPARE_MACHINES)) {
      String leader = cluster.awaitLeader();
      String wiped = cluster.awaitFollower();
      String third =
          Stream.of("n1", "n2", "n3")
              .filter(name -> !name.equals(leader) && !name.equals(wiped))
              .findFirst()
              .orElseThrow();
      Runnable unblock = cluster.begin(Step.Kind.BLOCK_REPLICATION, wiped);
      cluster.begin(Step.Kind.WIPE_DISK, wiped);
      cluster.awaitStatus(wiped + " currently has no vote");

      for (String leaving : List.of(leader, third)) {
        assertThat(cluster.send("nodes-change", Map.of("leaving", leaving)).text())
            .contains(wiped + " has no vote, so no other vote may be removed");
      }

      unblock.run();
      cluster.awaitStatus("Nothing is wrong.");
      assertThat(change(cluster, "remove", third).names()).containsOnly(leader, wiped);
    }
  }

  @Test
  void guestNeedsNoDevice() {
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(3, 1, Setup.Feature.WATCHDOGS, Setup.Feature.GUEST_NODE))) {
      cluster.start(cluster.configuration());
      assertThat(cluster.send("nodes-change", Map.of("leaving", "n3")).text())
          .contains("no device could fence n1, n2 after");
    }
  }

  @Test
  void nodeIsDroppedFromTheConfigurationOnlyWhileItRunsNothing() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.SPARE_MACHINES)) {
      String without = cluster.simulation.setup.configuration().replace("nodes: [n1, ", "nodes: [");
      assertThat(cluster.send("config-apply", Map.of("name", "c.yaml", "text", without)).text())
          .contains("`n1` is missing", "web", "drover cluster node remove n1");

      cluster.begin(Step.Kind.STANDBY, "n1");
      cluster.awaitRunningElsewhere("web", "n1");
      cluster.awaitIdle();
      cluster.apply(without);
      assertThat(change(cluster, "remove", "n1").names()).containsExactly("n2", "n3");
      cluster.assertFenced();
    }
  }

  @Test
  void nodeKeepsItsNameAndId() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String text = cluster.simulation.setup.configuration().replace("on: n2", "on: n1");
      Map.of(
              "{n1: {id: n2}, n2: {id: n1}}", "by which the cluster knows",
              "[n1, N2]", "`n2` is missing")
          .forEach((nodes, error) ->
              assertThat(
                      cluster
                          .send(
                              "config-apply",
                              Map.of("name", "c.yaml", "text", text.replace("[n1, n2]", nodes)))
                          .text())
                  .contains(error));
    }
  }

  @Test
  void leavingWorkerNodeDoesNotBecomeARemoteNode() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 1))) {
      cluster.start(cluster.simulation.setup.configuration());
      cluster.awaitRunning("web", "w1");
      cluster.machine("w1").services.callTimes.put("stop web", Duration.ofSeconds(10));
      cluster.succeed("nodes-change", Map.of("leaving", "w1"));
      String remote = Setup.of(1, 1, Setup.Feature.REMOTE_NODE).configuration();
      assertThat(cluster.send("config-apply", Map.of("name", "c.yaml", "text", remote)).text())
          .contains("is not a worker node");
    }
  }

  @Test
  void memberOfAnOlderReleaseBlocksChanges() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.SPARE_MACHINES)) {
      String older = cluster.awaitFollower();
      ClusterMember leader = cluster.machine(cluster.awaitLeader()).member().orElseThrow();
      RaftReplica log = leader.replica();
      ClusterMessage status =
          new ClusterMessage.LogStatus(
              older, log.epoch(), log.logIdentity().id().toString(), false, false, false, 1, true);
      leader
          .loop()
          .execute(() -> leader.messageReceived(cluster.machine(older).identity, null, status));
      Map<String, String> addition =
          new OperatorRequest.ChangeNodes(null, new NodeList.NewNode("v1", null, 1), false, true)
              .encode()
              .arguments()
              .values();

      assertThat(cluster.send("nodes-change", addition).text())
          .contains(older + " runs an older release");
      cluster.cutPower(older);
      cluster.awaitLog(older + ": fencing succeeded");
      assertThat(cluster.send("nodes-change", addition).text())
          .contains(older + " runs an older release");
      assertThat(change(cluster, "remove", older).names()).doesNotContain(older);
    }
  }

  @Test
  void removedMemberThatStartsAgainAdvisesNoConfirmation() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.SPARE_MACHINES)) {
      change(cluster, "remove", "n2");
      cluster.machine("n2").powerOff();
      cluster.boot("n2");
      cluster.await("n2 runs", cluster.machine("n2")::isRunning);
      assertThat(cluster.sendTo("n2", "status", Map.of()).text())
          .contains("n2 was being removed")
          .doesNotContain("stonith confirm");
    }
  }
}
