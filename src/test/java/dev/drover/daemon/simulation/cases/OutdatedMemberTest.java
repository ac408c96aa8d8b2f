package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a member that was confirmed as off without a reboot, and whose partner loses its log. */
@Tag(TestLevel.SWEEPS)
class OutdatedMemberTest {
  private static final Duration ABSENCE = Duration.ofMinutes(2);

  /** Systemd would end a daemon that pauses for longer. */
  private static final Duration SUSPENSION = Duration.ofSeconds(28);

  /** How n1 is absent while its machine stays on. */
  enum Absence {
    DAEMON_DOWN,
    CUT_OFF,
    SUSPENDED
  }

  /** Lets n2 continue alone after a confirmation, and returns a cluster whose fencing is broken. */
  private static ScriptedCluster afterConfirmation(Absence absence) {
    ScriptedCluster cluster = ScriptedCluster.started(2);
    cluster.begin(Kind.STANDBY, "n1");
    cluster.awaitRunning("web", "n2");
    cluster.awaitIdle();
    cluster.runFor(Duration.ofSeconds(5));
    cluster.breakFencing();
    switch (absence) {
      case DAEMON_DOWN -> cluster.machine("n1").killDaemonAndStartWithin(ABSENCE);
      case CUT_OFF -> isolateFor(cluster, "n1", ABSENCE);
      case SUSPENDED -> {
        isolateFor(cluster, "n1", SUSPENSION);
        cluster.beginFor(Kind.PAUSE_DAEMON, "n1", SUSPENSION);
      }
    }
    cluster.runFor(Duration.ofSeconds(absence == Absence.SUSPENDED ? 5 : 60));
    cluster.sendTo("n2", "fence-confirm", Map.of("node", "n1", "force", "true"));
    cluster.awaitLog("n2 leads, epoch 2");
    cluster.runFor(Duration.ofSeconds(10));
    return cluster;
  }

  private static void isolateFor(ScriptedCluster cluster, String node, Duration time) {
    cluster.simulation.time.after(time, cluster.begin(Kind.ISOLATE, node));
  }

  private static void assertFirstWaits(ScriptedCluster cluster) {
    cluster.runFor(Duration.ofMinutes(3));
    assertThat(cluster.isLogged("n1 leads, epoch 2")).as(cluster::log).isFalse();
    assertThat(cluster.isRunning("web", "n2")).as(cluster::log).isTrue();
    assertThat(cluster.sendTo("n1", "status", Map.of()).text())
        .contains("n2 has lost its copy", "--it-is-off --accept-data-loss n2");
  }

  @ParameterizedTest
  @EnumSource
  void memberWaitsForAnOperatorBesideAnEmptiedSurvivor(Absence absence) {
    try (ScriptedCluster cluster = afterConfirmation(absence)) {
      cluster.machine("n2").wipeDisk();

      assertFirstWaits(cluster);

      cluster.cutPower("n2");
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(cluster.sendTo("n1", "fence-confirm", Map.of("node", "n2")).succeeded()).isFalse();
      cluster.succeed("fence-confirm", Map.of("node", "n2", "lose", "true"));
      assertThat(cluster.awaitLeader()).isEqualTo("n1");
    }
  }

  @Test
  void memberWaitsIfTheEpochOfADamagedLogIsUnreadable() throws IOException {
    try (ScriptedCluster cluster = afterConfirmation(Absence.DAEMON_DOWN)) {
      cluster.machine("n2").damageSnapshot();
      Files.writeString(cluster.machine("n2").site.dataFolder().resolve("log/lineage"), "");

      assertFirstWaits(cluster);
    }
  }

  @Test
  void doubtOutlastsTheDaemonAndTheOtherMember() {
    try (ScriptedCluster cluster = afterConfirmation(Absence.CUT_OFF)) {
      cluster.machine("n2").wipeDisk();
      cluster.awaitLog("may have continued alone before: this member does not continue alone");
      cluster.cutPower("n2");
      cluster.machine("n1").killDaemonAndStartWithin(Duration.ofSeconds(2));
      cluster.runFor(Duration.ofMinutes(1));

      assertThat(cluster.sendTo("n1", "fence-confirm", Map.of("node", "n2")).text())
          .contains("--accept-data-loss n2");
    }
  }

  @Test
  void overtakenMemberThatIsCutOffAdvisesOneConfirmation() {
    try (ScriptedCluster cluster = afterConfirmation(Absence.DAEMON_DOWN)) {
      cluster.machine("n2").damageSnapshot();
      cluster.awaitLog("has continued without this member, and its log is damaged");
      cluster.runFor(Duration.ofSeconds(20));
      cluster.cutPower("n2");
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(cluster.sendTo("n1", "status", Map.of("check", "")).text())
          .containsOnlyOnce("--it-is-off")
          .contains("--it-is-off --accept-data-loss n2")
          .doesNotContain("is reachable", "not fenced yet");
      cluster.succeed("fence-confirm", Map.of("node", "n2", "lose", "true"));
      assertThat(cluster.awaitLeader()).isEqualTo("n1");
    }
  }

  @Test
  void formerOnlyVoterDoesNotLeadBesideALaterLogThatIsDamaged() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Feature.FENCING_OFF)) {
      Runnable restoreFirst = cluster.cutPower("n1");
      cluster.awaitRunning("web", "n2");
      cluster.awaitIdle();
      Runnable restoreSecond = cluster.cutPower("n2");
      restoreFirst.run();
      cluster.boot("n1");
      cluster.runFor(Duration.ofSeconds(30));
      cluster.sendTo("n1", "fence-confirm", Map.of("node", "n2", "lose", "true"));
      cluster.awaitRunning("web", "n1");
      cluster.runFor(Duration.ofSeconds(10));
      cluster.machine("n1").damageSnapshot();
      cluster.runFor(Duration.ofSeconds(10));

      restoreSecond.run();
      cluster.boot("n2");
      cluster.runFor(Duration.ofMinutes(2));

      assertThat(cluster.isRunning("web", "n2")).as(cluster::log).isFalse();
      assertThat(cluster.sendTo("n2", "status", Map.of()).text()).contains("--accept-data-loss");
      cluster.cutPower("n2");
      cluster.runFor(Duration.ofSeconds(10));
      cluster.sendTo("n1", "fence-confirm", Map.of("node", "n2", "lose", "true"));
      assertThat(cluster.awaitLeader()).isEqualTo("n1");
    }
  }

  @Test
  void silenceThatHasEndedDoesNotDelayTheRepairOfALostLog() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.breakFencing();
      isolateFor(cluster, "n2", Duration.ofSeconds(30));
      cluster.runFor(Duration.ofMinutes(1));

      cluster.machine("n2").wipeDisk();

      cluster.awaitLog("n1 continues without the vote of n2");
      cluster.awaitLog("n2 is a member");
    }
  }
}
