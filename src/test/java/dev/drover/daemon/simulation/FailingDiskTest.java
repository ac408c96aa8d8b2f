package dev.drover.daemon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members that send heartbeats but cannot write, or whose daemons keep restarting. */
class FailingDiskTest {
  @Test
  void statusNamesTheDiskAndTheMemberRegainsItsVote() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable repair = cluster.begin(Step.Kind.HANG_DISK, "n2");
      cluster.awaitLog("n1 leads, epoch 2");
      cluster.awaitStatus("n2 cannot write to /data: its disk hangs");

      repair.run();

      cluster.awaitLog("n2 is a member");
      assertFalse(cluster.status().contains("cannot write"), cluster::status);
      cluster.assertFenced();
    }
  }

  @Test
  void slowDiskCostsNoVote() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      for (int round = 0; round < 4; round++) {
        Runnable resume = cluster.begin(Step.Kind.HANG_DISK, "n2");
        cluster.begin(Step.Kind.SET_ATTRIBUTE, "n1");
        cluster.runFor(Duration.ofSeconds(8));
        resume.run();
        cluster.runFor(Duration.ofMillis(500));
      }
      assertFalse(cluster.isLogged("give up its vote"), cluster::log);
    }
  }

  /** The disk of n2 says all the time that it has contact with n1, and has the latest log. */
  @ParameterizedTest
  @ValueSource(strings = {"stays", "restarts", "reboots"})
  void memberWithoutVoteNeverContinuesAlone(String daemon) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable repair = cluster.begin(Step.Kind.READ_ONLY_DISK, "n2");
      cluster.awaitLog("n1 leads, epoch 2");
      Runnable powerSupply = cluster.cutPower("n1");
      if (daemon.equals("restarts")) {
        cluster.machine("n2").killDaemon();
      } else if (daemon.equals("reboots")) {
        cluster.machine("n2").reset();
      }
      repair.run();

      cluster.runFor(Duration.ofSeconds(45));

      assertFalse(cluster.isLogged("n2 leads, epoch 2"), cluster::log);
      cluster.assertFenced();
      powerSupply.run();
      cluster.awaitLog("n2 is a member");
    }
  }

  @Test
  void statusNamesRestartsThatAreTooRareForFencing() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      for (int round = 0; round < 3; round++) {
        assertFalse(cluster.status().contains("keeps restarting"), cluster::status);
        cluster.machine("n2").killDaemon();
        cluster.runFor(Duration.ofSeconds(15));
      }
      assertTrue(cluster.status().contains("The daemon of n2 keeps restarting"), cluster::status);
      cluster.assertFenced();
    }
  }

  @Test
  void orderlyRestartsAreNoLoop() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      for (int round = 0; round < 4; round++) {
        long before = cluster.countLogLines("n2 is reachable");
        cluster.machine("n2").restart();
        cluster.awaitLog("n2 is reachable", before + 1);
        cluster.runFor(Duration.ofSeconds(2));
      }
      assertEquals(0, cluster.countLogLines("keeps restarting"), cluster::log);
      cluster.assertFenced();
    }
  }
}
