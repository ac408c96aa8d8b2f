package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.DaemonProcess;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LeaderToken;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lets the members of a two-member cluster lose power. */
@Tag(TestLevel.SWEEPS)
class TwoMemberFailoverTest {
  private static final int BAD_DATA = 65;
  private static final int UNAVAILABLE = 69;
  private static final Map<String, String> FIRST = Map.of("node", "n1");
  private static final Map<String, String> SECOND = Map.of("node", "n2");

  @Test
  void eitherMemberLosesPowerAndReturns() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String first = cluster.awaitLeader();
      String second = cluster.awaitFollower();

      Runnable powerSupply = cluster.cutPower(first);
      cluster.awaitLog("because it did not answer; " + second + " continues alone");
      cluster.awaitRunning("web", second);
      cluster.assertFenced(first);

      powerSupply.run();
      cluster.awaitLog(first + " is a member");
      cluster.awaitAllOnline();

      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();
      cluster.cutPower(follower);
      cluster.awaitLog(leader + " leads, epoch 3");
      cluster.awaitRunning("web", leader);
      cluster.assertFenced(first, follower);
    }
  }

  @Test
  void memberThatHadNoNetworkGivesTheOtherOneItsTimeAgain() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.NETWORK_CHECK)) {
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      Runnable reachSwitch = cluster.begin(Step.Kind.LOSE_POWER_SWITCH, "n1");
      cluster.machine("n2").killDaemonAndStartWithin(Duration.ofSeconds(12));
      cluster.awaitLog("this node has no network");

      reconnect.run();
      reachSwitch.run();

      cluster.assertFenced();
      cluster.awaitAllOnline();
    }
  }

  /** Boots n2 again, which does not receive the entry that makes it a voter. */
  private static ScriptedCluster startWithStalledAddition() {
    ScriptedCluster cluster = ScriptedCluster.started(2);
    cluster.shutDown("n2");
    cluster.simulation.raft.stalledVoters.add("n2");
    cluster.boot("n2");
    cluster.awaitLog("n2 is being added to the members");
    return cluster;
  }

  @Test
  void memberThatIsAddedSlowlyIsNotFenced() {
    try (ScriptedCluster cluster = startWithStalledAddition()) {
      cluster.runFor(Duration.ofSeconds(20));
      assertFalse(cluster.isLogged("n2 is a member"), cluster::log);
      cluster.simulation.raft.stalledVoters.clear();
      cluster.awaitLog("n2 is a member");
      cluster.assertFenced();
    }
  }

  @Test
  void memberWhoseAdditionNeverEndsGivesUpItsVote() {
    try (ScriptedCluster cluster = startWithStalledAddition()) {
      cluster.awaitLog("n1 continues without the vote of n2: nothing was committed for 15 s");
      cluster.simulation.raft.stalledVoters.clear();
      cluster.awaitLog("n2 is a member");
      cluster.assertFenced();
    }
  }

  private static ScriptedCluster startWithConflictingResources() {
    ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.ANTI_COLOCATION);
    cluster.awaitLog("spare on n2: monitor succeeded");
    return cluster;
  }

  @Test
  void conflictingResourceRunsUntilFencingSucceeds() {
    try (ScriptedCluster cluster = startWithConflictingResources()) {
      Runnable repair = cluster.breakFencing();
      cluster.cutPower("n1");
      cluster.awaitLog("fencing n1 failed", 3);
      assertEquals(0, cluster.countCalls("stop spare n2"), cluster::log);
      assertEquals(0, cluster.countCalls("start web n2"), cluster::log);

      repair.run();

      cluster.awaitRunning("web", "n2");
      cluster.assertFenced("n1");
      assertEquals(1, cluster.countCalls("stop spare n2"), cluster::log);
      String events = cluster.events();
      assertTrue(events.contains("spare on n2: stop requested ("), events);
      assertEquals(
          List.of(
              "n2 continues alone", "spare on n2: stop requested", "spare on n2: stop succeeded"),
          events
              .lines()
              .filter(line -> line.matches(".*(spare on n2: stop|n2 continues alone).*"))
              .map(line ->
                  line.replaceFirst(".*(spare on n2: stop \\w+|n2 continues alone).*", "$1"))
              .toList(),
          events);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POWER_LOSS", "ISOLATE"})
  void conflictingResourceIsLeftAloneIfMemberReturns(Step.Kind fault) {
    try (ScriptedCluster cluster = startWithConflictingResources()) {
      cluster.breakFencing();
      Runnable endFault = cluster.begin(fault, "n1");
      cluster.awaitLog("n2: fencing n1 failed");

      endFault.run();

      cluster.assertFenced();
      assertEquals(0, cluster.countCalls("stop spare"), cluster::log);
      assertTrue(cluster.isRunning("web", "n1"), cluster::log);
    }
  }

  @Test
  void memberThatReturnsDuringFencingDelayIsNotFenced() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.DEVICE_DELAY)) {
      cluster.runFor(Duration.ofSeconds(2));
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      cluster.awaitLog("fence n1: ");
      cluster.runFor(Duration.ofSeconds(15));

      reconnect.run();

      cluster.awaitLog("fencing n1 failed: it is reachable again");
      cluster.awaitAllOnline();
      cluster.assertFenced();

      long requests = cluster.countLogLines("fence n2: ");
      Runnable repair = cluster.breakFencing();
      Runnable powerSupply = cluster.cutPower("n2");
      cluster.awaitLog("fence n2: ", requests + 1);
      cluster.succeed("fence-confirm", SECOND);
      repair.run();
      powerSupply.run();
      cluster.awaitLog(" confirms that n2 is down; n1 continues alone");
      cluster.assertFenced();
    }
  }

  @Test
  void nothingStartsBeforeFencingSucceeds() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable repair = cluster.breakFencing();
      cluster.cutPower("n1");
      cluster.awaitLog("fencing n1 failed", 2);

      assertEquals(0, cluster.countCalls("start web n2"), cluster::log);
      String status = cluster.status();
      assertTrue(status.contains("quorum") && !status.contains("with quorum"), status);

      repair.run();
      cluster.awaitRunning("web", "n2");
      cluster.assertFenced("n1");
    }
  }

  @Test
  void operatorConfirmationReplacesFencing() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.breakFencing();
      cluster.cutPower("n1");
      cluster.awaitLog("fencing n1 failed");

      cluster.succeed("fence-confirm", FIRST);

      cluster.awaitRunning("web", "n2");
      cluster.assertFenced();
      assertTrue(
          cluster.events().matches("(?s).*op\\d+x confirms that n1 is down.*"), cluster::events);
      CommandResponse rejected = cluster.send("fence-confirm", SECOND);
      assertEquals(BAD_DATA, rejected.exitCode());
      assertTrue(rejected.text().contains("`n2` is reachable, so it is not down"), rejected::text);
    }
  }

  @Test
  void storageFencingNeedsConfirmationOfPowerOff() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.simulation.powerSwitch.isStorageOnly = true;
      cluster.start(cluster.configuration());

      cluster.begin(Step.Kind.ISOLATE, "n1");

      cluster.awaitLog("this member does not continue alone: `n1` still has power");
      cluster.assertFenced("n1");
      assertFalse(cluster.isLogged("n2 continues alone"), cluster::log);

      cluster.cutPower("n1");
      cluster.succeed("fence-confirm", FIRST);
      cluster.awaitRunning("web", "n2");
      cluster.assertLogged(" confirms that n1 is down; n2 continues alone");
    }
  }

  /** Turns both machines off, and boots only the second one. */
  private static void bootSecondAlone(ScriptedCluster cluster) {
    long waitingLines = cluster.countLogLines("waiting for one of [n1]");
    cluster.machine("n1").powerOff();
    cluster.machine("n2").powerOff();
    cluster.boot("n2");
    cluster.awaitLog("waiting for one of [n1]", waitingLines + 1);
  }

  private static LeaderToken latestToken(ScriptedCluster cluster) {
    return cluster.machine("n2").member().orElseThrow().nodeWorker().latestLeaderToken();
  }

  @Test
  void committedChangesSurvivePowerLossOfBoth() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String index = cluster.succeed("config-index", Map.of());
      String events = cluster.events();
      LeaderToken before = latestToken(cluster);

      bootSecondAlone(cluster);

      assertTrue(latestToken(cluster).isSameTerm(before), before + " is forgotten");
      assertEquals(UNAVAILABLE, cluster.send("fence-confirm", FIRST).exitCode());

      cluster.boot("n1");
      cluster.awaitRunning("web", "n1");
      assertEquals(index, cluster.succeed("config-index", Map.of()));
      assertTrue(
          cluster.events().startsWith(events), () -> cluster.events() + "\nexpected\n" + events);
      cluster.assertFenced();
    }
  }

  @Test
  void memberThatLosesPowerDuringShutdownIsFenced() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.machine("n1").services.callTimes.put("stop web", Duration.ofSeconds(5));
      cluster.machine("n1").shutDown();
      cluster.awaitCall("stop web n1");

      cluster.cutPower("n1");

      cluster.awaitRunning("web", "n2");
      cluster.assertLogged("n1: is fenced", "n2: agent: start web");
      cluster.assertFenced("n1");
      assertTrue(cluster.status().contains("Online: [ n2 ]"), cluster::status);
    }
  }

  @Test
  void killedDaemonContinuesAfterPeerIsConfirmedOff() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.breakFencing();
      cluster.machine("n2").killDaemon();
      cluster.cutPower("n1");

      cluster.await(
          "the confirmation is accepted",
          () -> cluster.send("fence-confirm", FIRST).exitCode() == CommandResponse.OK);

      cluster.awaitRunning("web", "n2");
      cluster.assertLogged("n2 leads, epoch 2");
    }
  }

  @Test
  void outdatedMemberContinuesOnlyIfLossIsAccepted() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Map<String, String> acceptingLoss = Map.of("node", "n1", "lose", "true");
      bootSecondAlone(cluster);
      CommandResponse refused = cluster.send("fence-confirm", FIRST);
      assertEquals(UNAVAILABLE, refused.exitCode());
      assertTrue(refused.text().contains("--accept-data-loss n1"), refused::text);

      cluster.succeed("fence-confirm", acceptingLoss);

      cluster.awaitRunning("web", "n2");
      // The epoch is the simulated time in milliseconds.
      cluster.assertLogged("n2 leads, epoch 1767600");
      cluster.boot("n1");
      cluster.awaitLog("n1 is a member");
      String rejection = cluster.send("fence-confirm", acceptingLoss).text();
      assertTrue(rejection.contains("`n1` is reachable, so it is not down"), rejection);
    }
  }

  @Test
  void outdatedMemberNamesTheCommandIfTheOtherOneHasLostItsLog() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      bootSecondAlone(cluster);
      cluster.machine("n1").wipeDisk();
      cluster.boot("n1");
      cluster.assertFenced();
      String status = cluster.sendTo("n2", "status", Map.of()).text();
      assertTrue(
          status.contains("drover stonith confirm --it-is-off --accept-data-loss n1"), status);

      cluster.cutPower("n1");
      cluster.runFor(Duration.ofSeconds(5));
      assertEquals(UNAVAILABLE, cluster.send("fence-confirm", FIRST).exitCode());
      cluster.succeed("fence-confirm", Map.of("node", "n1", "lose", "true"));

      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void pairStartsAfterBothWereStoppedByAReleaseThatDeletedTheLogOfTheFirst() throws Exception {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      for (String name : List.of("n2", "n1")) {
        cluster.machine(name).shutDown();
        cluster.await("the daemon has exited", () -> cluster.machine(name).process() == null);
        cluster.cutPower(name);
      }
      cluster.machine("n2").wipeDisk();
      Files.delete(cluster.machine("n1").site.dataFolder().resolve("log-opened"));

      cluster.boot("n2");
      cluster.boot("n1");

      cluster.awaitAllOnline();
      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
    }
  }

  /** Returns a pair in which n1 has two power supplies, so that its fencing is not interrupted. */
  private static ScriptedCluster startWithTwoOutlets(Setup.Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0, features));
    String outlet =
        "{primitive: outlet, agent: \"stonith:fence_simulated\", parameters: {pcmk_host_list: n1}}";
    return cluster.start(
        cluster.configuration().replaceFirst("resources:(\\s+- )", "resources:$1" + outlet + "$1")
            + "fencing: [{node: n1, level: 1, devices: [power, outlet]}]\n");
  }

  private static void awaitDeviceCall(ScriptedCluster cluster) {
    cluster.await(
        "the device is called", () -> cluster.simulation.powerSwitch.askedNodes.contains("n1"));
  }

  @Test
  void memberThatAnswersBeforeTheDeviceHasActedIsSpared() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.simulation.powerSwitch.actionDelay = Duration.ofSeconds(6);
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      awaitDeviceCall(cluster);

      reconnect.run();

      cluster.awaitLog("the agent was killed");
      cluster.awaitAllOnline();
      cluster.assertFenced();
      assertEquals(1, cluster.countCalls("start web"), cluster::log);
    }
  }

  @Test
  void serviceRecoversIfTheAgentIsKilledAfterTheDeviceHasActed() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.simulation.powerSwitch.resultDelay = Duration.ofSeconds(40);
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      cluster.awaitLog("n1: is fenced");

      reconnect.run();

      cluster.awaitLog("the device may have acted");
      cluster.awaitRunning("web", "n2");
      cluster.awaitAllOnline();
      cluster.assertLogged("the device may have acted", "because the power was off");
    }
  }

  @Test
  void memberThatAnswersWhileTwoDevicesWorkIsFencedOnce() {
    // The stated delay makes a slot long enough for both outlets.
    try (ScriptedCluster cluster = startWithTwoOutlets(Setup.Feature.DEVICE_DELAY)) {
      cluster.simulation.powerSwitch.actionDelay = Duration.ofMillis(2_400);
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      awaitDeviceCall(cluster);

      reconnect.run();

      cluster.awaitRunning("web", "n2");
      cluster.assertLogged("n2: fence n1", "n2: n1 is reachable", "n1: is fenced");
      assertEquals(1, cluster.countLogLines("n2: fence n1"), cluster::log);
      cluster.assertFenced("n1", "n1");
      assertEquals(
          List.of("reboot"),
          cluster
              .machine("n2")
              .member()
              .orElseThrow()
              .replicatedState()
              .applied()
              .fencingRecords()
              .stream()
              .map(FencingRecord::action)
              .toList());
    }
  }

  @Test
  void rebootedMemberWaitsForTheResultOfItsFencing() {
    try (ScriptedCluster cluster = startWithTwoOutlets()) {
      cluster.simulation.powerSwitch.resultDelay = Duration.ofSeconds(40);
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      // The first call overruns its slot. The next attempt sees that the power is off.
      cluster.awaitLog("n1: is fenced", 3);

      reconnect.run();
      cluster.boot("n1");

      cluster.awaitLog("n1 is a member");
      cluster.assertLogged(
          "n1: is fenced",
          "n1: waiting for one of [n2]",
          "n2: fencing n1 done",
          "n2 continues alone");
      cluster.assertFenced("n1", "n1", "n1");
    }
  }

  @Test
  void shortStallAtTheEndOfTheDelayLetsTheOtherMemberReturn() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.PRIORITY_DELAY)) {
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      Runnable repair = cluster.breakFencing();
      cluster.awaitLog("n2: fence n1");
      cluster.runFor(Duration.ofMillis(14_500));
      cluster.machine("n2").pause(DaemonProcess.EVENT_LOOP, Duration.ofMillis(2_800));
      cluster.runFor(Duration.ofMillis(600));

      reconnect.run();
      cluster.awaitLog("n1: n2 is reachable", 2);
      repair.run();

      cluster.assertFenced();
      assertTrue(cluster.isLogged("fencing n1 failed", "it is reachable again"), cluster::log);
    }
  }

  @Test
  void stallAfterAFailedCallDoesNotRepeatTheDelay() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.PRIORITY_DELAY)) {
      cluster.cutPower("n1");
      cluster.awaitLog("n2: fence n1");
      cluster.runFor(Duration.ofMillis(14_800));
      Runnable repair = cluster.breakFencing();
      awaitDeviceCall(cluster);
      cluster.runFor(Duration.ofMillis(200));
      cluster.machine("n2").pause(DaemonProcess.EVENT_LOOP, Duration.ofSeconds(6));

      repair.run();

      cluster.awaitRunning("web", "n2");
      assertEquals(1, cluster.countLogLines("n2: fence n1"), cluster::log);
    }
  }

  @Test
  void failedCommandDoesNotEndTheDaemon() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String leader = cluster.awaitLeader();
      cluster.simulation.failsNextDecision = true;

      CommandResponse response = cluster.sendTo(leader, "cleanup", Map.of("resource", "web"));

      assertEquals(UNAVAILABLE, response.exitCode(), cluster::log);
      cluster.machine("n1").services.kill("web");
      cluster.awaitRunning("web", "n1");
      assertFalse(cluster.isLogged("the daemon ends"), cluster::log);
    }
  }

  @Test
  void pairWithEveryResourceInMaintenanceWaitsForAConfirmation() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      for (String node : List.of("n1", "n2")) {
        cluster.succeed("amend", Operator.nodeAttribute(node, "maintenance", "true"));
      }
      cluster.awaitIdle();

      cluster.cutPower("n2");
      cluster.assertFenced();
      cluster.awaitStatus("drover stonith confirm --it-is-off n2");
      cluster.succeed("fence-confirm", SECOND);

      assertEquals("n1", cluster.awaitLeader());
    }
  }
}
