package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.DaemonProcess;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests members that send heartbeats but cannot write, or whose daemons keep restarting. */
@Tag(TestLevel.SWEEPS)
class FailingDiskTest {
  @Test
  void statusNamesTheDiskAndTheMemberRegainsItsVote() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable repair = cluster.begin(Step.Kind.HANG_DISK, "n2");
      cluster.awaitLog("n1 leads, epoch 2");
      cluster.awaitStatus("n2 cannot write to /data: its disk hangs");
      cluster.awaitStatus("n2 currently has no vote");
      assertFalse(cluster.status().contains("systemctl restart"), cluster::status);

      repair.run();

      cluster.awaitLog("n2 is a member");
      assertFalse(cluster.status().contains("cannot write"), cluster::status);
      cluster.assertFenced();
    }
  }

  @Test
  void eventsShowTheDiskFaultAndTheLostVote() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      // Otherwise n1 may report the fault both before and after it has taken the vote.
      if (cluster.awaitLeader().equals("n1")) {
        var unused =
            cluster.machine("n1").member().orElseThrow().replica().transferLeadership(Set.of("n2"));
      }
      cluster.await("n2 leads", () -> cluster.awaitLeader().equals("n2"));
      cluster.runFor(Duration.ofSeconds(2));
      Runnable repair = cluster.begin(Step.Kind.READ_ONLY_DISK, "n2");
      cluster.runFor(Duration.ofSeconds(30));
      repair.run();
      cluster.awaitLog("n2: has a vote again");
      assertEquals(
          List.of(
              "n2: disk fault; it cannot write to /data: Read-only file system",
              "n2: has no vote",
              "n2: reports no disk fault",
              "n2: has a vote again"),
          cluster
              .events()
              .lines()
              .filter(line -> line.contains("disk") || line.contains("vote"))
              .map(line -> line.substring(line.indexOf("n2")))
              .toList());
    }
  }

  @Test
  void statusSaysThatTheLeaderCannotCommit() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      List<String> followers =
          Stream.of("n1", "n2", "n3")
              .filter(name -> cluster.machine(name).member().orElseThrow().activeLeader() == null)
              .toList();
      Runnable repair = cluster.begin(Step.Kind.HANG_DISK, followers.get(0));
      cluster.begin(Step.Kind.POWER_LOSS, followers.get(1));
      cluster.awaitStatus("Too few members can store the cluster state");

      repair.run();

      cluster.awaitLog("fencing succeeded");
      cluster.runFor(Duration.ofSeconds(2));
      assertFalse(cluster.status().contains("Too few members"), cluster::status);
    }
  }

  /** Between the two logs, n1 is neither one of a pair nor the leader. */
  @Test
  void memberThatTakesAVoteSlowlyStopsNothing() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.begin(Step.Kind.READ_ONLY_DISK, "n2");
      cluster.begin(Step.Kind.SET_ATTRIBUTE, "n1");
      cluster.awaitLog("n1 continues without the vote of n2");
      Runnable resume = cluster.begin(Step.Kind.HANG_DISK, "n1");
      cluster.runFor(Duration.ofSeconds(8));
      assertFalse(cluster.isLogged("n1 leads, epoch 2"), cluster::log);
      resume.run();
      cluster.awaitLog("n1 leads, epoch 2");
      assertFalse(cluster.isLogged("without quorum"), cluster::log);
      assertEquals(0, cluster.countCalls("stop web"), cluster::log);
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

  private static List<Path> promisesOf(SimulatedMachine machine) throws IOException {
    try (Stream<Path> files = Files.walk(machine.memory.getPath("/run"))) {
      return files.filter(file -> file.getFileName().toString().startsWith("vote-")).toList();
    }
  }

  /** An earlier release does not read the promise, as if it were deleted. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberWithoutVoteWaitsIfItsPromiseIsDeletedOrUnreadable(boolean isDeleted)
      throws IOException {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable repair = cluster.begin(Step.Kind.HANG_DISK, "n2");
      cluster.awaitLog("n1 leads, epoch 2");
      Runnable powerSupply = cluster.cutPower("n1");
      repair.run();
      Path promise = promisesOf(cluster.machine("n2")).get(0);
      if (isDeleted) {
        cluster.runFor(Duration.ofSeconds(20));
        Files.delete(promise);
      } else {
        Files.writeString(promise, "{");
      }
      cluster.machine("n2").killDaemon();

      cluster.runFor(Duration.ofSeconds(90));

      assertFalse(cluster.isLogged("n2: fence n1"), cluster::log);
      powerSupply.run();
      cluster.awaitLog("n2 is a member");
      cluster.await("no promise counts", () -> isDeleted || !Files.exists(promise));
      cluster.runFor(Duration.ofSeconds(3));
      cluster.cutPower("n1");
      cluster.awaitRunning("web", "n2");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void stallOfSharedStorageCostsNoVote(String firstToRecover) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable first = cluster.begin(Step.Kind.HANG_DISK, firstToRecover);
      Runnable second =
          cluster.begin(Step.Kind.HANG_DISK, firstToRecover.equals("n1") ? "n2" : "n1");
      cluster.begin(Step.Kind.SET_ATTRIBUTE, "n1");
      cluster.runFor(Duration.ofSeconds(22));

      first.run();
      cluster.runFor(Duration.ofSeconds(4));
      second.run();

      cluster.assertFenced();
      assertFalse(cluster.isLogged("give up its vote"), cluster::log);
    }
  }

  @Test
  void memberRejoinsOnlyWhenItsDiskIsFastAgain() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Runnable resume = cluster.begin(Step.Kind.HANG_DISK, "n2");
      cluster.awaitLog("n1 leads, epoch 2");
      for (int round = 0; round < 4; round++) {
        cluster.runFor(Duration.ofSeconds(15));
        resume.run();
        cluster.runFor(Duration.ofMillis(1500));
        resume = cluster.begin(Step.Kind.HANG_DISK, "n2");
      }
      assertFalse(cluster.isLogged("drops its log"), cluster::log);

      resume.run();

      cluster.awaitLog("n2 is a member");
      cluster.assertFenced();
    }
  }

  @Test
  void memberThatWasShutDownStartsOnADiskThatHangs() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      Runnable repair = cluster.begin(Step.Kind.HANG_DISK, "n2");
      cluster.boot("n2");

      cluster.runFor(Duration.ofSeconds(25));

      assertTrue(cluster.machine("n2").isRunning(), cluster::log);
      repair.run();
      cluster.awaitLog("n2 is a member");
      cluster.assertFenced();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void faultyNodeThatSendsHeartbeatsCannotBeConfirmedOff(int members) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members)) {
      cluster.breakFencing();
      cluster.begin(Step.Kind.HANG_DISK, "n2");
      cluster.runFor(Duration.ofSeconds(6));
      cluster.machine("n2").pause(DaemonProcess.EVENT_LOOP, Duration.ofSeconds(29));
      cluster.awaitLog("n2 counts as lost");
      cluster.runFor(Duration.ofSeconds(5));

      CommandResponse response = cluster.send("fence-confirm", Map.of("node", "n2"));

      assertTrue(response.text().contains("`n2` is reachable"), cluster::log);
      cluster.cutPower("n2");
      cluster.runFor(Duration.ofSeconds(5));
      cluster.succeed("fence-confirm", Map.of("node", "n2"));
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

  @Test
  void statusDoesNotCountTheVoteOfAMemberThatKeepsRestarting() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String node = cluster.awaitFollower();
      cluster.breakFencing();
      for (int round = 0; round < 4; round++) {
        cluster.machine(node).killDaemonAndStartWithin(Duration.ofSeconds(1));
        cluster.runFor(Duration.ofSeconds(5));
      }
      assertTrue(cluster.isLogged(node + " counts as lost"), cluster::log);
      assertTrue(cluster.status().contains("Only 2 of 3 votes"), cluster::status);
    }
  }
}
