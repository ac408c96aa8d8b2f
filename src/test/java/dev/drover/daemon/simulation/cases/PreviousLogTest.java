package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.raft.log.LogFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets one of two members continue from the log that it had before it left or was fenced. */
@Tag(TestLevel.SWEEPS)
class PreviousLogTest {
  private static final int UNAVAILABLE = 69;
  private static final String REMEDY = "drover stonith confirm --it-is-off --accept-data-loss n1";

  /** Destroys n1 with its fencing device, and follows the advice of n2. */
  private static void continueWithoutFirst(ScriptedCluster cluster) {
    cluster.breakFencing();
    cluster.cutPower("n1");
    cluster.runFor(Duration.ofSeconds(10));
    cluster.awaitStatus(REMEDY);
    assertEquals(UNAVAILABLE, cluster.send("fence-confirm", Map.of("node", "n1")).exitCode());

    cluster.succeed("fence-confirm", Map.of("node", "n1", "lose", "true"));

    cluster.awaitRunning("web", "n2");
  }

  private static boolean hasPreviousLog(ScriptedCluster cluster) {
    return new LogFolder(cluster.machine("n2").site.dataFolder().resolve("log"))
        .previous()
        .hasLog();
  }

  @Test
  void previousLogIsKeptUntilItsReplacementIsComplete() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      Runnable unblock = cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.boot("n2");
      cluster.runFor(Duration.ofSeconds(20));
      assertTrue(hasPreviousLog(cluster), cluster::log);

      unblock.run();

      cluster.awaitLog("n2 is a member");
      cluster.await("the previous log is deleted", () -> !hasPreviousLog(cluster));
    }
  }

  @Test
  void previousLogOutlastsRepeatedAttemptsToJoin() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      for (int attempt = 0; attempt < 2; attempt++) {
        cluster.machine("n2").powerOff();
        cluster.boot("n2");
        cluster.runFor(Duration.ofSeconds(10));
      }

      continueWithoutFirst(cluster);
    }
  }

  @Test
  void memberThatIsStillJoiningLogsWhyItDoesNotTakeOver() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");
      cluster.boot("n2");
      cluster.runFor(Duration.ofSeconds(10));
      assertEquals(0, cluster.countLogLines("cannot continue alone"), cluster::log);

      cluster.cutPower("n1");

      cluster.awaitLog("`n1` is lost, and this member cannot continue alone: it has no vote");
      cluster.awaitStatus(REMEDY);
    }
  }

  @Test
  void lastCopyIsNotReplacedByANewCluster() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.machine("n1").wipeDisk();
      cluster.boot("n2");
      cluster.runFor(Duration.ofSeconds(30));

      assertEquals(2, cluster.countLogLines("creating a new cluster"), cluster::log);
      String status = cluster.sendTo("n2", "status", Map.of()).text();
      assertTrue(status.contains("n1 has lost its copy of the cluster state"), status);
      continueWithoutFirst(cluster);
    }
  }

  @Test
  void formerActiveMemberJoinsTheRestoredLog() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.machine("n1").powerOff();
      cluster.boot("n2");
      cluster.awaitStatus(REMEDY);
      cluster.succeed("fence-confirm", Map.of("node", "n1", "lose", "true"));
      cluster.awaitRunning("web", "n2");

      cluster.restart("n2");
      cluster.awaitLeader();
      cluster.boot("n1");

      cluster.awaitLog("n1 is a member");
      cluster.awaitAllOnline();
      cluster.assertFenced();
      assertFalse(hasPreviousLog(cluster));
    }
  }

  @Test
  void survivorContinuesFromItsDamagedLog() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n1");
      cluster.awaitRunning("web", "n2");
      cluster.machine("n2").damageSnapshot();
      cluster.awaitStatus("The copy of the cluster state on n2 is damaged");
      assertTrue(cluster.send("log-salvage", Map.of()).text().contains("not the only member"));

      continueWithoutFirst(cluster);

      cluster.awaitLeader();
      assertEquals(2, cluster.countLogLines("creating a new cluster"), cluster::log);
    }
  }

  @Test
  void confirmationThatFindsDamageContinuesFromTheReadablePart() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.machine("n1").powerOff();
      cluster.machine("n2").damageSnapshot();
      cluster.machine("n2").powerOff();
      cluster.boot("n2");

      continueWithoutFirst(cluster);

      assertEquals(1, cluster.countLogLines("The log is moved to"), cluster::log);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyMemberLeavesItsServiceAloneAndSalvagesItsLog(boolean isOriginDamaged)
      throws IOException {
    try (ScriptedCluster cluster = ScriptedCluster.started(1)) {
      assertTrue(cluster.send("log-salvage", Map.of()).text().contains("no damaged log"));
      cluster.machine("n1").damageSnapshot();
      if (isOriginDamaged) {
        Files.writeString(cluster.machine("n1").site.dataFolder().resolve("log/lineage"), "");
      }
      cluster.awaitStatus("drover cluster salvage --accept-data-loss");
      cluster.runFor(Duration.ofMinutes(2));
      assertTrue(cluster.isRunning("web", "n1"), cluster::log);

      cluster.succeed("log-salvage", Map.of());

      cluster.awaitAllOnline();
      cluster.awaitIdle();
      assertFalse(cluster.status().contains("damaged"), cluster::status);
      assertEquals(1, cluster.countLogLines("web on n1: start succeeded"), cluster::log);
      assertEquals(1, cluster.countLogLines("creating a new cluster"), cluster::log);
      assertTrue(cluster.isRunning("web", "n1"), cluster::log);
    }
  }

  @Test
  void emptiedMemberCreatesNoClusterBesideADamagedLog() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n1");
      cluster.awaitRunning("web", "n2");
      cluster.machine("n2").damageSnapshot();
      cluster.awaitStatus("The copy of the cluster state on n2 is damaged");
      cluster.machine("n1").wipeDisk();

      cluster.boot("n1");
      cluster.runFor(Duration.ofSeconds(30));

      assertEquals(2, cluster.countLogLines("creating a new cluster"), cluster::log);
      continueWithoutFirst(cluster);
    }
  }

  /** The machine of n1 is not rebooted, so n1 has no sign of its own that n2 has continued. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void outdatedMemberDoesNotContinueBesideALaterDamagedLog(boolean keepsItsDaemon) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.begin(Step.Kind.STANDBY, "n1");
      cluster.awaitRunning("web", "n2");
      cluster.awaitIdle();
      Runnable repairFencing = cluster.breakFencing();
      Runnable reconnect = () -> {};
      if (keepsItsDaemon) {
        reconnect = cluster.begin(Step.Kind.ISOLATE, "n1");
      } else {
        cluster.machine("n1").killDaemonAndStartWithin(Duration.ofMinutes(2));
      }
      cluster.runFor(Duration.ofSeconds(60));
      cluster.sendTo("n2", "fence-confirm", Map.of("node", "n1", "force", "true"));
      cluster.awaitLog("n2 leads, epoch 2");
      cluster.runFor(Duration.ofSeconds(10));
      cluster.machine("n2").damageSnapshot();
      cluster.awaitLog("The log is moved to");
      reconnect.run();
      cluster.runFor(Duration.ofSeconds(5));
      repairFencing.run();

      cluster.runFor(Duration.ofMinutes(3));

      assertFalse(cluster.isLogged("n1 leads, epoch 2"), cluster::log);
      String status = cluster.sendTo("n1", "status", Map.of()).text();
      assertTrue(status.contains("n2 has continued without n1") && status.contains(REMEDY), status);
      assertTrue(cluster.isRunning("web", "n2"), cluster::log);
      cluster.assertFenced();
      continueWithoutFirst(cluster);
    }
  }

  @Test
  void statusNamesTheLostLogOfThePartnerBeforeThatIsGivenUp() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.machine("n2").powerOff();
      cluster.machine("n1").damageSnapshot();
      cluster.machine("n1").powerOff();
      cluster.boot("n1", "n2");
      cluster.awaitLog("The log is moved to");
      cluster.runFor(Duration.ofSeconds(2));

      String status = cluster.sendTo("n2", "status", Map.of()).text();

      assertTrue(status.contains(REMEDY), status);
      assertFalse(cluster.isLogged("has lost its log and cannot vote"), cluster::log);
    }
  }
}
