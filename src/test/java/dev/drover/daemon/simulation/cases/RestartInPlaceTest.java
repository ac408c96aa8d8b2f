package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.NodeState;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets services die on one member of a pair while it cannot fence the other one. */
@Tag(TestLevel.SWEEPS)
class RestartInPlaceTest {
  private static final Duration SEVERAL_MONITORS = Duration.ofSeconds(45);

  /** Starts a pair with {@code web} on {@code n1}. */
  private static ScriptedCluster start(String edits, Feature... features) {
    Setup setup = Setup.of(2, 0, features);
    return new ScriptedCluster(setup).start(file(setup, "prefer=n1+" + edits));
  }

  private static String file(Setup setup, String edits) {
    return new ClusterFile(setup).edit(edits).text();
  }

  /** Breaks the device, and turns a member off. Returns what repairs the device. */
  private static Runnable lose(ScriptedCluster cluster, String member) {
    Runnable repair = cluster.breakFencing();
    cluster.cutPower(member);
    cluster.awaitLog("fencing " + member + " failed");
    return repair;
  }

  /** Breaks the device, and separates the members. Returns what connects them again. */
  private static Runnable split(ScriptedCluster cluster) {
    cluster.breakFencing();
    Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n2");
    cluster.awaitLog("fencing n1 failed");
    cluster.awaitLog("fencing n2 failed");
    return reconnect;
  }

  private static void killAndAwaitRestart(ScriptedCluster cluster, String service, String node) {
    cluster.machine(node).services.kill(service);
    cluster.awaitRunning(service, node);
    cluster.runFor(Duration.ofSeconds(2));
  }

  private static void killAndAssertNoStart(ScriptedCluster cluster, String node) {
    long starts = cluster.countCalls("start web");
    cluster.machine(node).services.kill("web");
    cluster.runFor(SEVERAL_MONITORS);
    assertEquals(starts, cluster.countCalls("start web"), cluster::log);
  }

  /** Returns what the leader knows of n1, once it is idle. */
  private static NodeState firstNode(ScriptedCluster cluster) {
    cluster.awaitIdle();
    return cluster
        .simulation
        .activeLeader()
        .orElseThrow()
        .state()
        .status()
        .findNode("n1")
        .orElseThrow();
  }

  private static String failCount(ScriptedCluster cluster) {
    return firstNode(cluster).attributes().getOrDefault("fail-count-web#monitor_10000", "0");
  }

  @ParameterizedTest
  @EnumSource(names = {"POWER_CHECK", "CHECKS"})
  void serviceRestartsAndItsFailuresCountAfterFencing(Feature feature) {
    try (ScriptedCluster cluster = start("base", feature)) {
      Runnable repair = lose(cluster, "n2");

      killAndAwaitRestart(cluster, "web", "n1");
      killAndAwaitRestart(cluster, "web", "n1");
      assertTrue(cluster.status().contains("at most restarted in place"), cluster::status);

      repair.run();
      cluster.assertFenced("n2");
      assertEquals("2", failCount(cluster), cluster::log);
      assertEquals(3, cluster.countCalls("start web"), cluster::log);
      assertTrue(cluster.isRunning("web", "n1"), cluster::log);
    }
  }

  @Test
  void failureCountsAfterContactReturnsAndServiceStaysMonitored() {
    try (ScriptedCluster cluster = start("base")) {
      Runnable reconnect = split(cluster);
      killAndAwaitRestart(cluster, "web", "n1");

      reconnect.run();

      cluster.assertFenced();
      assertEquals("1", failCount(cluster), cluster::log);
      assertEquals(2, cluster.countCalls("start web"), cluster::log);
      killAndAwaitRestart(cluster, "web", "n1");
    }
  }

  @Test
  void serviceRestartsWhileNoAddressOfTheNetworkAnswers() {
    try (ScriptedCluster cluster = start("base", Feature.NETWORK_CHECK)) {
      Runnable reachSwitch = cluster.begin(Step.Kind.LOSE_POWER_SWITCH, "n1");
      cluster.cutPower("n2");
      cluster.awaitLog("this node has no network");

      killAndAwaitRestart(cluster, "web", "n1");

      reachSwitch.run();
      cluster.assertFenced("n2");
      assertEquals("1", failCount(cluster), cluster::log);
    }
  }

  @Test
  void groupRestartsInItsOrder() {
    try (ScriptedCluster cluster = start("base", Feature.GROUP)) {
      String host = cluster.isRunning("disk", "n1") ? "n1" : "n2";
      lose(cluster, host.equals("n1") ? "n2" : "n1");

      killAndAwaitRestart(cluster, "disk", host);

      cluster.awaitRunning("app", host);
      cluster.assertLogged("disk dies", "agent: stop app", "agent: start disk", "agent: start app");
    }
  }

  @Test
  void backupRestartsItsOwnServiceAndNotThatOfTheLostMember() {
    try (ScriptedCluster cluster = start("requires=quorum", Feature.ANTI_COLOCATION)) {
      Runnable repair = lose(cluster, "n1");

      killAndAwaitRestart(cluster, "spare", "n2");

      assertEquals(0, cluster.countCalls("start web n2"), cluster::log);
      repair.run();
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void promotedInstanceRestartsUnpromoted() {
    try (ScriptedCluster cluster = start("base", Feature.PROMOTABLE)) {
      cluster.awaitCall("start address");
      cluster.awaitIdle();
      String host = cluster.machine("n1").services.mayBePromoted("db") ? "n1" : "n2";
      Runnable repair = lose(cluster, host.equals("n1") ? "n2" : "n1");

      killAndAwaitRestart(cluster, "db", host);
      cluster.runFor(SEVERAL_MONITORS);
      killAndAwaitRestart(cluster, "db", host);

      assertEquals(1, cluster.countCalls("promote db"), cluster::log);
      assertEquals(State.STOPPED, cluster.machine(host).services.state("address"), cluster::log);
      repair.run();
      cluster.awaitRunning("address", host);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop web", "start web"})
  void restartContinuesWhenFencingSucceeds(String slowCall) {
    try (ScriptedCluster cluster = start("base", Feature.CHECKS)) {
      lose(cluster, "n2");
      beginSlowRestart(cluster, slowCall);

      cluster.succeed("fence-confirm", Map.of("node", "n2"));

      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
      assertEquals(2, cluster.countCalls("start web"), cluster::log);
      assertEquals(1, cluster.countCalls("stop web"), cluster::log);
    }
  }

  /** The leader then wants the service on n2. The cluster checks that it never runs on both. */
  @ParameterizedTest
  @ValueSource(strings = {"stop web", "start web"})
  void serviceMovesSafelyIfContactReturnsDuringRestart(String slowCall) {
    try (ScriptedCluster cluster = start("base", Feature.CHECKS, Feature.ANTI_COLOCATION)) {
      Runnable reconnect = split(cluster);
      beginSlowRestart(cluster, slowCall);

      reconnect.run();
      cluster.awaitAllOnline();
      cluster.awaitStatus(slowCall.equals("start web") ? "Starting" : "FAILED");
      cluster.apply(file(cluster.simulation.setup, "prefer=n2"));

      cluster.awaitRunning("web", "n2");
      cluster.awaitRunning("spare", "n1");
      cluster.assertFenced();
    }
  }

  private static void beginSlowRestart(ScriptedCluster cluster, String slowCall) {
    long calls = cluster.countCalls(slowCall);
    cluster.machine("n1").services.callTimes.put(slowCall, Duration.ofSeconds(18));
    cluster.machine("n1").services.kill("web");
    cluster.await(slowCall, () -> cluster.countCalls(slowCall) > calls);
  }

  @Test
  void nothingStartsOnceALeaderMayKnowOfTheStop() {
    try (ScriptedCluster cluster = start("base", Feature.CHECKS)) {
      lose(cluster, "n2");
      beginSlowRestart(cluster, "stop web");

      cluster.machine("n1").member().orElseThrow().nodeWorker().reportTo("n2");

      cluster.runFor(SEVERAL_MONITORS);
      assertEquals(1, cluster.countCalls("start web"), cluster::log);
    }
  }

  @Test
  void newDaemonRestartsTheServiceAndCountsEachFailureOnce() {
    try (ScriptedCluster cluster = start("base")) {
      Runnable repair = lose(cluster, "n2");
      cluster.machine("n1").killDaemon();
      cluster.await("the new daemon monitors web", () -> isMonitoredAgain(cluster));

      for (int i = 0; i < 4; i++) {
        killAndAwaitRestart(cluster, "web", "n1");
      }

      repair.run();
      cluster.assertFenced("n2");
      assertEquals("4", failCount(cluster), cluster::log);
    }
  }

  private static boolean isMonitoredAgain(ScriptedCluster cluster) {
    return cluster.machine("n1").member().stream()
        .flatMap(member -> member.nodeWorker().createReport().unconfirmedResults().stream())
        .anyMatch(result -> result.assignment().operation().entry().intervalMs() > 0);
  }

  @Test
  void serviceThatDiesWithItsDaemonRestarts() {
    try (ScriptedCluster cluster = start("base")) {
      lose(cluster, "n2");
      cluster.machine("n1").killDaemon();

      killAndAwaitRestart(cluster, "web", "n1");
    }
  }

  @Test
  void migrationThresholdEndsRestartsUntilFailuresExpire() {
    try (ScriptedCluster cluster = start("migration-threshold=2+failure-timeout=100s")) {
      Runnable reconnect = split(cluster);
      killAndAwaitRestart(cluster, "web", "n1");

      killAndAssertNoStart(cluster, "n1");

      cluster.runFor(Duration.ofSeconds(60));
      cluster.awaitRunning("web", "n1");
      reconnect.run();
      cluster.assertFenced();
      assertEquals("0", failCount(cluster), cluster::log);
      assertEquals(3, cluster.countCalls("start web"), cluster::log);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"on-fail=stop", "on-fail=block", "on-fail=fence", "is-managed=false"})
  void configurationCanForbidTheRestart(String edit) {
    try (ScriptedCluster cluster = start("base")) {
      cluster.apply(file(cluster.simulation.setup, "prefer=n1+" + edit));
      cluster.awaitIdle();
      lose(cluster, "n2");

      killAndAssertNoStart(cluster, "n1");
    }
  }

  @Test
  void serviceDoesNotRestartAfterAStopThatNeverArrived() {
    try (ScriptedCluster cluster = start("base")) {
      String leader = cluster.awaitLeader();
      String host = cluster.awaitFollower();
      cluster.apply(file(cluster.simulation.setup, "prefer=" + host));
      cluster.awaitRunning("web", host);
      cluster.awaitIdle();
      cluster.breakFencing();
      String stop = "web on " + host + ": stop requested";
      cluster.simulation.network.cuts.add((from, to, link) -> cluster.isLogged(stop));

      cluster.send(
          "config-apply",
          Map.of(
              "name", "cluster.yaml", "text", file(cluster.simulation.setup, "prefer=" + leader)));
      cluster.awaitLog("fencing " + leader + " failed");

      assertTrue(cluster.isRunning("web", host), cluster::log);
      killAndAssertNoStart(cluster, host);
    }
  }

  @Test
  void serviceDoesNotRestartAfterAStopThatWasUnderWay() {
    try (ScriptedCluster cluster = start("base")) {
      cluster.machine("n1").services.callTimes.put("stop web", Duration.ofSeconds(15));
      cluster.apply(file(cluster.simulation.setup, "prefer=n2"));
      cluster.awaitCall("stop web n1");

      split(cluster);

      cluster.runFor(SEVERAL_MONITORS);
      assertEquals(1, cluster.countCalls("start web"), cluster::log);
    }
  }

  @Test
  void nothingRestartsWithStorageFencing() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.simulation.powerSwitch.isStorageOnly = true;
      cluster.start(cluster.configuration());
      lose(cluster, "n2");

      killAndAssertNoStart(cluster, "n1");
    }
  }

  @Test
  void nothingRestartsAfterAReboot() {
    try (ScriptedCluster cluster = start("base")) {
      lose(cluster, "n2");

      cluster.machine("n1").reset();

      cluster.runFor(Duration.ofMinutes(2));
      assertEquals(1, cluster.countCalls("start web"), cluster::log);
    }
  }

  @Test
  void nothingRestartsAfterTheVoteWasGivenUp() {
    try (ScriptedCluster cluster = start("base")) {
      cluster.breakFencing();
      Runnable repairDisk = cluster.begin(Step.Kind.HANG_DISK, "n1");
      cluster.awaitLog("n2 continues without the vote of n1");
      cluster.cutPower("n2");
      repairDisk.run();

      killAndAssertNoStart(cluster, "n1");
    }
  }

  @Test
  void nothingRestartsOnceTheDiskHasFailed() {
    try (ScriptedCluster cluster = start("base")) {
      lose(cluster, "n2");
      cluster.begin(Step.Kind.READ_ONLY_DISK, "n1");
      cluster.runFor(Duration.ofSeconds(20));

      killAndAssertNoStart(cluster, "n1");
    }
  }

  @Test
  void memberOfThreeStillStopsItsServicesWithoutQuorum() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.breakFencing();
      cluster.begin(Step.Kind.ISOLATE, "n1");

      cluster.awaitCall("stop web n1");

      cluster.runFor(SEVERAL_MONITORS);
      assertFalse(cluster.isRunning("web", "n1"), cluster::log);
    }
  }
}
