package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.SimulatedNetwork;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs three voters: the majority continues, and a member without quorum follows the no-quorum
 * policy.
 */
@Tag(TestLevel.SWEEPS)
class QuorumTest {
  private static final String ELECTED = " leads, epoch";

  /** Longer than a member waits for a leader before it acts if the rules grant no grace period. */
  private static final Duration SWITCH_OUTAGE = Duration.ofSeconds(5);

  private static final SimulatedNetwork.Filter ALL_PACKETS = (from, to, link) -> true;

  @Test
  void slowStartContinuesWhenLeaderIsLost() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String leader = cluster.awaitLeader();
      String elsewhere = cluster.awaitFollower();
      cluster.machine(elsewhere).services.callTimes.put("start slow", Duration.ofSeconds(15));
      cluster.apply(
          cluster
                  .configuration()
                  .replace(
                      "constraints:",
                      "  - {primitive: slow, agent: \"ocf:simulated:slow\"}\nconstraints:")
              + "  - {locate: slow, on: %s, score: 50}\n".formatted(elsewhere));
      cluster.awaitCall("start slow " + elsewhere);

      cluster.cutPower(leader);

      cluster.awaitRunning("slow", elsewhere);
      cluster.awaitStatus("(ocf:simulated:slow):\t Started " + elsewhere);
      cluster.assertFenced(leader);
      assertEquals(
          1, cluster.countLogLines("slow on " + elsewhere + ": start requested"), cluster::log);
      assertEquals(1, cluster.countCalls("start slow"), cluster::log);
    }
  }

  @Test
  void memberOfAMinorityIsNotResetByItsUnfencing() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(5, 0, Setup.Feature.WATCHDOGS))) {
      cluster.start(
          cluster
              .configuration()
              .replace(
                  "constraints:",
                  "  - {primitive: fabric, agent: \"stonith:fence_simulated\", options: {provides: unfencing}}\nconstraints:"));
      cluster.shutDown("n1", "n2");
      cluster.shutDown("n3", "n4", "n5");
      cluster.boot("n1", "n2");
      cluster.awaitLog("the rules decide what n1 does without quorum");
      cluster.runFor(Duration.ofMinutes(2));
      assertEquals(2, cluster.countLogLines("n1: power on"), cluster::log);
    }
  }

  @Test
  void memberWithoutQuorumStopsItsResources() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      List<Runnable> powerSupplies = List.of(cluster.cutPower("n2"), cluster.cutPower("n3"));

      cluster.awaitLog("web on n1: stop succeeded");
      cluster.assertLogged("the majority is unreachable", "web on n1: stop requested");
      cluster.assertFenced();
      assertFalse(cluster.isRunning("web", "n1"), cluster::log);
      assertFalse(cluster.status().contains("with quorum"), cluster::status);

      powerSupplies.forEach(Runnable::run);

      cluster.awaitRunning("web", "n1");
      cluster.awaitAllOnline();
      assertTrue(cluster.events().contains("n1: joined the cluster"), cluster::events);
      cluster.assertFenced();
    }
  }

  @Test
  void shortNetworkOutageStopsNothing() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      long leaderless = cluster.countLogLines("the cluster has no leader");
      long elections = cluster.countLogLines(ELECTED);

      cluster.simulation.network.cuts.add(ALL_PACKETS);
      cluster.runFor(SWITCH_OUTAGE);
      assertEquals(
          leaderless + 3, cluster.countLogLines("the cluster has no leader"), cluster::log);
      cluster.simulation.network.cuts.clear();

      cluster.awaitLog(ELECTED, elections + 1);
      cluster.awaitAllOnline();
      cluster.assertFenced();
      assertEquals(0, cluster.countCalls("stop web"), cluster::log);
      assertTrue(cluster.isRunning("web", "n1"), cluster::log);
    }
  }

  @Test
  void newLeaderWaitsForReportsOfVoters() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      SimulatedNetwork network = cluster.simulation.network;
      network.cuts.add(ALL_PACKETS);
      cluster.awaitLog("the majority is unreachable", 3);
      cluster.awaitLog("web on n1: stop succeeded");
      long elections = cluster.countLogLines(ELECTED);

      network.isReplicationSpared = true;
      cluster.awaitLog(ELECTED, elections + 1);
      network.cuts.clear();

      cluster.awaitRunning("web", "n1");
      cluster.awaitAllOnline();
      cluster.assertFenced();
    }
  }

  @Test
  void slowlyRestartingDaemonIsNotFenced() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      SimulatedMachine follower = cluster.machine(cluster.awaitFollower());

      follower.killDaemonAndStartWithin(
          SiteConfiguration.Timeouts.DEFAULT.restart().multipliedBy(2));

      cluster.await("the daemon has started", follower::isRunning);
      cluster.awaitAllOnline();
      cluster.assertFenced();
    }
  }

  @Test
  void witnessCompletesMajorityAndRunsNothing() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.WITNESS)) {
      cluster.cutPower("n1");

      cluster.awaitRunning("web", "n2");

      cluster.assertFenced("n1");
      assertTrue(cluster.status().contains("with quorum (2 of 3 votes)"), cluster::status);
      assertFalse(cluster.isLogged(" on q: "), cluster::log);
      assertFalse(cluster.isLogged("q: agent: "), cluster::log);
      assertEquals(1, cluster.countLogLines("n1: lost ("), cluster::log);
      assertFalse(cluster.isLogged("epoch 2"), cluster::log);
    }
  }
}
