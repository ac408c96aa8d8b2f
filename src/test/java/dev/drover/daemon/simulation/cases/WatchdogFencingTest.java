package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs members that have watchdogs instead of a fencing device. */
@Tag(TestLevel.SWEEPS)
class WatchdogFencingTest {
  /** How long the leader waits for a watchdog that resets its node within 50 s. */
  private static final Duration LEADER_WAIT = Duration.ofSeconds(53);

  private static ScriptedCluster startThreeMembers() {
    ScriptedCluster cluster = ScriptedCluster.started(3, Setup.Feature.WATCHDOGS);
    for (String node : List.of("n1", "n2", "n3")) {
      cluster.awaitLog(node + " resets itself within 50000 ms");
    }
    return cluster;
  }

  @Test
  void resourceStartsElsewhereAfterWatchdogReset() {
    try (ScriptedCluster cluster = startThreeMembers()) {
      cluster.begin(Step.Kind.ISOLATE, "n1");
      cluster.machine("n1").pause(null, Duration.ofMinutes(1));
      Duration lost = cluster.now();

      cluster.awaitLog("n1: the watchdog resets this machine");
      assertEquals(1, cluster.countCalls("start web"), cluster::log);

      cluster.await("web starts elsewhere", () -> cluster.countCalls("start web") == 2);
      assertTrue(cluster.now().minus(lost).compareTo(LEADER_WAIT) >= 0, cluster::log);
      cluster.awaitRunningElsewhere("web", "n1");
      cluster.assertLogged(
          "no fencing device for n1: its lease is not renewed for "
              + LEADER_WAIT.toMillis()
              + " ms",
          "n1: fencing succeeded (reboot, its watchdog has reset it",
          ": start requested");
    }
  }

  @Test
  void watchdogOfMemberWithoutQuorumExpires() {
    try (ScriptedCluster cluster = startThreeMembers()) {
      cluster.cutPower("n2");
      cluster.cutPower("n3");

      cluster.awaitLog("n1: the watchdog resets this machine");

      cluster.assertLogged("watchdog lease: expired", "n1: the watchdog resets this machine");
    }
  }

  @Test
  void memberThatShutsDownAloneIsResetIfAServiceKeepsRunning() {
    try (ScriptedCluster cluster = startThreeMembers()) {
      cluster.apply(cluster.configuration().replace("{priority: 10}", "{is-managed: false}"));
      cluster.awaitIdle();
      cluster.begin(Step.Kind.ISOLATE, "n1");
      cluster.machine("n1").shutDown();

      cluster.awaitLog("n1: the watchdog resets this machine");
      cluster.assertLogged("web left running", "watchdog: stays armed");
    }
  }

  @Test
  void memberThatShutsDownAloneIsResetIfAServiceMayHaveBeenStartedByHand() {
    try (ScriptedCluster cluster = startThreeMembers()) {
      cluster.apply(cluster.configuration().replace("{priority: 10}", "{is-managed: false}"));
      cluster.awaitIdle();
      cluster.begin(Step.Kind.ISOLATE, "n3");
      cluster.machine("n3").shutDown();

      cluster.awaitLog("n3: the daemon ends");
      cluster.assertLogged("n3: watchdog: stays armed");
    }
  }

  @Test
  void memberThatRegainsQuorumInTimeIsNotReset() {
    try (ScriptedCluster cluster = startThreeMembers()) {
      cluster.cutPower("n3");
      Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, "n2");
      cluster.awaitLog("watchdog lease: expired", 2);
      reconnect.run();

      cluster.awaitLog("watchdog lease: renewed", 2);
      cluster.awaitLog("n3: fencing succeeded");
      assertFalse(cluster.isLogged("the watchdog resets this machine"), cluster::log);
    }
  }

  @Test
  void fencingFailsIfItsNodeIsReleasedMeanwhile() {
    try (ScriptedCluster cluster = startThreeMembers()) {
      String node = cluster.awaitFollower();
      cluster.succeed("amend", Operator.nodeAttribute(node, "terminate", "true"));
      cluster.awaitLog("no fencing device for " + node);
      cluster.apply(cluster.configuration().replace("watchdog-timeout: -1", "watchdog-timeout: 0"));

      cluster.awaitLog(node + ": fencing failed");
      cluster.simulation.time.runFor(LEADER_WAIT);
      assertFalse(cluster.isLogged("fencing succeeded"), cluster::log);
    }
  }

  @Test
  void disabledOptionReleasesAllNodes() {
    try (ScriptedCluster cluster = startThreeMembers()) {
      cluster.apply(cluster.configuration().replace("watchdog-timeout: -1", "watchdog-timeout: 0"));

      cluster.awaitLog("watchdog lease: no longer required", 3);

      cluster.assertLogged(
          "fencing no longer relies on the watchdog of", "watchdog lease: no longer required");
    }
  }

  @Test
  void twoMembersDoNotRelyOnWatchdogs() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.WATCHDOGS)) {
      String reason = "`fencing-watchdog-timeout` has no effect with 2 votes";
      cluster.awaitLog(reason);

      cluster.breakFencing();
      cluster.cutPower("n1");

      cluster.awaitLog("fencing n1 failed");
      cluster.awaitLog("broken; " + reason);
      cluster.assertFenced();
      assertFalse(cluster.isLogged("watchdog lease: required"), cluster::log);
      assertEquals(0, cluster.countCalls("start web n2"), cluster::log);
    }
  }
}
