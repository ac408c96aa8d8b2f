package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs daemons whose only follower gets no block that ends the signer's wait. */
@Tag(TestLevel.SWEEPS)
class OverdueHandoverTest {
  private static void rebootSigner(ScriptedCluster cluster) {
    Runnable powerOn = cluster.cutPower("node1");
    cluster.runFor(Duration.ofSeconds(20));
    powerOn.run();
  }

  @Test
  void signerResumesOnTheRebootedMachineIfTheBackupGetsNoBlocks() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      cluster.begin(Kind.LAG, "node2", "100000");
      cluster.runFor(Duration.ofSeconds(15));

      rebootSigner(cluster);
      cluster.runFor(Duration.ofSeconds(80));

      assertThat(cluster.isRunning("peer", "node1")).as(cluster::log).isTrue();
    }
  }

  @Test
  void haltMovesTheFollowerOnceEvenIfTheLeaderChanges() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      Runnable resume = cluster.begin(Kind.HALT_CHAIN, "node1");
      cluster.runFor(Duration.ofSeconds(5));
      long starts = cluster.countCalls("start citizen");

      rebootSigner(cluster);
      cluster.runFor(Duration.ofMinutes(20));

      assertThat(cluster.countCalls("start citizen")).as(cluster::log).isEqualTo(starts + 1);
      assertThat(cluster.countCalls("start peer")).isOne();
      assertThat(PeerCluster.status(cluster)).contains("No such block arrived on node2");

      cluster.machine("node2").killDaemon();
      cluster.runFor(Duration.ofMinutes(5));
      assertThat(cluster.countCalls("start citizen")).as(cluster::log).isEqualTo(starts + 1);
      resume.run();
      cluster.awaitRunning("peer", "node1");
    }
  }

  @Test
  void readinessFailsWhileTheFollowerIsBehindTheSigner() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      assertThat(PeerCluster.status(cluster)).contains(PeerCluster.READY);

      Runnable catchUp = cluster.begin(Kind.LAG, "node2", "10");
      for (int check = 0; check < 5; check++) {
        cluster.runFor(Duration.ofSeconds(21));
        assertThat(PeerCluster.status(cluster))
            .contains("Peer cannot fail over", "the blocks of node2 have fallen behind");
      }

      catchUp.run();
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(PeerCluster.status(cluster)).contains(PeerCluster.READY);
    }
  }

  @Test
  void firstBlockAfterAPauseOfTheChainIsNoLag() {
    try (ScriptedCluster cluster = PeerCluster.start()) {
      for (int pause = 0; pause < 5; pause++) {
        Runnable resume = cluster.begin(Kind.HALT_CHAIN, "node1");
        cluster.runFor(Duration.ofSeconds(15));
        resume.run();
        cluster.runFor(Duration.ofSeconds(7));
      }

      assertThat(cluster.events()).doesNotContain("cannot fail over");
    }
  }
}
