package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shuts members down: their resources move elsewhere, and no node is fenced. */
@Tag(TestLevel.SWEEPS)
class ShutDownNodeTest {
  private static final String TRANSFER = " transfers leadership before it shuts down";
  private static final String STOPS_ALONE = "the cluster has no leader: n1 stops its own resources";

  @Test
  void reportThatCrossesTheConfirmationDoesNotUndoTheShutdown() {
    try (ScriptedCluster cluster =
        ScriptedCluster.started(2, Setup.Feature.TWO_LINKS, Setup.Feature.SLOW_DISKS)) {
      SimulatedMachine leaving = cluster.machine(cluster.awaitFollower());
      leaving.services.callTimes.put("monitor web", Duration.ofSeconds(5));
      leaving.shutDown();
      assertTrue(
          cluster.simulation.time.runUntil(
              () -> cluster.isLogged("shutdown allowed"), Duration.ofSeconds(30)));

      leaving.process().connections.iterator().next().close();

      cluster.assertFenced();
      cluster.awaitStatus("OFFLINE: [ " + leaving.name + " ]");
      assertFalse(cluster.isLogged("rejoined the cluster"), cluster::log);
    }
  }

  @Test
  void eitherOfTwoMembersShutsDownAndReturns() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String leader = cluster.awaitLeader();
      String stays = cluster.awaitFollower();

      cluster.shutDown(leader);

      cluster.awaitRunning("web", stays);
      cluster.assertLogged(leader + TRANSFER, stays + " leads", ": shutdown allowed");
      cluster.assertLogged(leader + " requests its shutdown");
      cluster.awaitStatus("OFFLINE: [ " + leader + " ]");
      assertTrue(cluster.status().contains("with quorum"), cluster::status);

      cluster.boot(leader);
      cluster.awaitAllOnline();
      cluster.awaitLog(leader + " is a member");

      String first = cluster.awaitFollower();
      String last = cluster.awaitLeader();
      cluster.shutDown(first);
      cluster.awaitRunning("web", last);
      long stops = cluster.countCalls("stop web " + last);
      cluster.shutDown(last);
      assertEquals(stops + 1, cluster.countCalls("stop web " + last), cluster::log);

      long waitingLines = cluster.countLogLines("waiting for one of");
      cluster.boot(last);
      cluster.awaitLog("waiting for one of", waitingLines + 1);
      cluster.boot(first);
      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
    }
  }

  @Test
  void memberThatAnOperatorMarkedAsShutDownExitsWhenItIsStopped() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String follower = cluster.awaitFollower();
      cluster.succeed("amend", Operator.nodeAttribute(follower, "shutdown", "1"));
      cluster.awaitStatus("OFFLINE: [ " + follower + " ]");

      cluster.shutDown(follower);

      cluster.assertFenced();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "2, false", "3, true", "3, false"})
  void memberShutsDownBeforeTheFirstConfiguration(int members, boolean isLeader) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0))) {
      cluster.boot(cluster.simulation.setup.machineNames().toArray(String[]::new));
      cluster.runFor(Duration.ofSeconds(30));
      String leaving = isLeader ? cluster.awaitLeader() : cluster.awaitFollower();

      cluster.shutDown(leaving);

      cluster.boot(leaving);
      cluster.runFor(Duration.ofSeconds(30));
      cluster.apply(cluster.configuration());
      cluster.awaitRunning("web", "n1");
      cluster.awaitAllOnline();
      cluster.assertFenced();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void allMembersShutDownTogetherBeforeTheFirstConfiguration(int members) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0))) {
      String[] names = cluster.simulation.setup.machineNames().toArray(String[]::new);
      cluster.boot(names);
      cluster.runFor(Duration.ofSeconds(30));

      cluster.shutDown(names);

      cluster.start(cluster.configuration()).assertFenced();
    }
  }

  @Test
  void firstConfigurationDoesNotFenceAMemberThatHasJustShutDown() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.boot("n1", "n2", "n3");
      cluster.runFor(Duration.ofSeconds(30));
      SimulatedMachine leaving = cluster.machine(cluster.awaitFollower());
      leaving.shutDown();
      cluster.await("its daemon has exited", () -> leaving.process() == null);

      cluster.apply(cluster.configuration());

      cluster.awaitRunningElsewhere("web", leaving.name);
      cluster.assertFenced();
    }
  }

  @Test
  void bothMembersShutDownTogether() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n1", "n2");

      assertTrue(cluster.countLogLines(TRANSFER) <= 1, cluster::log);
      assertEquals(1, cluster.countCalls("stop web n1"), cluster::log);

      cluster.boot("n1", "n2");
      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
    }
  }

  @Test
  void threeMembersShutDownTogether() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.shutDown("n1", "n2", "n3");

      assertTrue(cluster.countLogLines(TRANSFER) <= 2, cluster::log);
      assertEquals(cluster.countCalls("start web"), cluster.countCalls("stop web"), cluster::log);
      cluster.assertFenced();
    }
  }

  @Test
  void memberWithoutLeaderStopsItsOwnResources() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.breakFencing();
      cluster.cutPower("n2");
      cluster.awaitLog("fencing n2 failed");

      cluster.shutDown("n1");

      cluster.assertLogged(STOPS_ALONE, "web on n1: stop succeeded", "n1: the daemon ends");
    }
  }

  @Test
  void memberWithoutQuorumShutsDown() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.cutPower("n2");
      cluster.cutPower("n3");
      cluster.awaitLog("the majority is unreachable");

      cluster.shutDown("n1");

      cluster.assertLogged(STOPS_ALONE);
      cluster.assertLogged("web on n1: stop succeeded", "n1: the daemon ends");
    }
  }

  @Test
  void eitherOfThreeMembersShutsDownAndReturns() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String leader = cluster.awaitLeader();
      String other = cluster.awaitFollower();

      cluster.stopByCommand(leader);

      cluster.awaitRunningElsewhere("web", leader);
      cluster.awaitStatus("OFFLINE: [ " + leader + " ]");
      String rejection = cluster.send("node-stop", Map.of("nodes", other)).text();
      assertTrue(rejection.contains("would have no quorum without " + other), rejection);
      assertFalse(cluster.machine(other).process().daemon.stopRequested().isDone());

      cluster.boot(leader);
      cluster.awaitAllOnline();
      String follower = cluster.awaitFollower();
      cluster.shutDown(follower);
      cluster.awaitRunningElsewhere("web", follower);
      cluster.boot(follower);
      cluster.awaitAllOnline();
      cluster.assertFenced();
    }
  }
}
