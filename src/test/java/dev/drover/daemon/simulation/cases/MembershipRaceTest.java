package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.core.NodeListFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Holds a member in the state in which a change of the membership must reach it. */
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
}
