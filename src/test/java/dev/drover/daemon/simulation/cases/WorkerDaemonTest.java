package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs worker nodes, which have no vote and no copy of the cluster's state. */
@Tag(TestLevel.SWEEPS)
class WorkerDaemonTest {
  private static final Duration REBOOT_AFTER = Duration.ofSeconds(30);

  /** Returns a configuration in which web prefers {@code w1}, and then {@code w2}. */
  private static String configuration(ScriptedCluster cluster) {
    return cluster.configuration().replace("on: n1", "on: w1")
        + "  - {locate: web, on: w2, score: 40}\n";
  }

  private static ScriptedCluster start(Setup.Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 2, features));
    cluster.start(configuration(cluster)).awaitRunning("web", "w1");
    return cluster;
  }

  @Test
  void newLeaderLearnsOfFailuresDuringElection() {
    try (ScriptedCluster cluster = start(Setup.Feature.WITNESS)) {
      cluster.apply(configuration(cluster).replace("monitor: 10s", "monitor: 300ms"));
      cluster.awaitIdle();
      String first = cluster.awaitLeader();
      String second = cluster.awaitFollower();

      cluster.cutPower(first);
      cluster.machine("w1").services.kill("web");

      cluster.awaitRunning("web", "w1");
      assertEquals(second, cluster.awaitLeader());
      cluster.assertFenced(first);
      String status = cluster.send("status", Map.of("full", "")).text();
      assertTrue(status.contains("fail-count=1"), status);
    }
  }

  @Test
  void workerNodeWithoutPowerIsFencedAndItsServiceMoves() {
    try (ScriptedCluster cluster = start()) {
      cluster.cutPower("w1");

      cluster.awaitRunning("web", "w2");

      cluster.assertLogged("w1: is fenced", "w2: agent: start web");
      cluster.assertFenced("w1");
    }
  }

  @Test
  void restartedWorkerDaemonIsNotFenced() {
    try (ScriptedCluster cluster = start()) {
      long joins = cluster.countLogLines("w1: joined the cluster");

      cluster.machine("w1").killDaemonAndStartWithin(Duration.ofSeconds(1));

      cluster.awaitLog("w1: the machine answers, its daemon has exited");
      cluster.awaitLog("w1: joined the cluster", joins + 1);
      cluster.assertFenced();
      assertTrue(cluster.isRunning("web", "w1"), cluster::log);
      assertEquals(0, cluster.countCalls("stop web"), cluster::log);
    }
  }

  @Test
  void lateWorkerNodeIsAwaitedAndNotFenced() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 2))) {
      cluster.boot("n1", "n2", "w2");
      cluster.apply(configuration(cluster));

      cluster.boot("w1");

      cluster.awaitRunning("web", "w1");
      cluster.assertFenced();
      assertEquals(1, cluster.countCalls("start web"), cluster::log);
    }
  }

  @Test
  void workerNodeThatShutsDownIsNotFenced() {
    try (ScriptedCluster cluster = start()) {
      cluster.stopByCommand("w1");

      cluster.awaitRunning("web", "w2");
      cluster.awaitLog("w1 is unreachable");
      cluster.assertFenced();
    }
  }

  /** Starts a worker node that reboots without members, and cuts the power of the only member. */
  private static ScriptedCluster cutOffRebootingWorker() {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 1));
    cluster.machine("w1").rebootAfter = REBOOT_AFTER;
    cluster.start(cluster.simulation.setup.configuration());
    cluster.runFor(REBOOT_AFTER.multipliedBy(2));
    assertFalse(cluster.isLogged("w1: power off"), cluster::log);

    cluster.cutPower("n1");
    cluster.awaitLog("resources on this node keep running");
    cluster.runFor(REBOOT_AFTER.dividedBy(2));
    assertTrue(cluster.isRunning("web", "w1"), cluster::log);
    return cluster;
  }

  @Test
  void machineRebootsAfterTimeWithoutMembers() {
    try (ScriptedCluster cluster = cutOffRebootingWorker()) {
      cluster.runFor(REBOOT_AFTER.dividedBy(2).plusSeconds(1));

      cluster.assertLogged("this machine reboots", "w1: power off");
    }
  }

  @Test
  void restartOfDaemonDoesNotPostponeReboot() {
    try (ScriptedCluster cluster = cutOffRebootingWorker()) {
      cluster.machine("w1").killDaemonAndStartWithin(Duration.ofSeconds(1));

      cluster.runFor(REBOOT_AFTER.dividedBy(2).plusSeconds(1));

      cluster.assertLogged("w1: the daemon ends", "this machine reboots", "w1: power off");
    }
  }

  @Test
  void watchdogIsFedWhileLeaderRenewsLease() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 1, Setup.Feature.WATCHDOGS))) {
      cluster.start(cluster.configuration());
      cluster.awaitLog("w1 resets itself within 50000 ms");
      assertTrue(cluster.isLogged(" w1: ", "this machine is reset within 50000 ms"), cluster::log);
      cluster.runFor(Duration.ofMinutes(2));
      assertFalse(cluster.isLogged("the watchdog resets this machine"), cluster::log);

      List.of("n1", "n2", "n3").forEach(cluster::cutPower);

      cluster.awaitLog("w1: the watchdog resets this machine");
      assertTrue(cluster.isLogged(" w1: ", "watchdog lease: expired"), cluster::log);
    }
  }
}
