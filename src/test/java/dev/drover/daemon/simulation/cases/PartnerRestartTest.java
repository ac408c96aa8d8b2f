package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the role checks of a pair while one member restarts its daemon. {@code n1} is active. */
@Tag(TestLevel.SWEEPS)
class PartnerRestartTest {
  /** The longest start that the grace period for a daemon that has exited allows. */
  private static final Duration SLOW_START = Duration.ofSeconds(3);

  private static final Duration STEP = Duration.ofMillis(10);

  private static ScriptedCluster pair(Setup.Feature... features) {
    return start(new ScriptedCluster(Setup.of(2, 0, features)));
  }

  private static ScriptedCluster start(ScriptedCluster cluster) {
    cluster.start(cluster.configuration());
    cluster.runFor(Duration.ofSeconds(30));
    assertThat(passes(cluster)).as(cluster::log).isTrue();
    return cluster;
  }

  private static Optional<Role> role(ScriptedCluster cluster, String node, String resource) {
    return cluster.machine(node).member().flatMap(member -> member.health().servedRole(resource));
  }

  private static boolean passes(ScriptedCluster cluster) {
    return role(cluster, "n1", "web").isPresent();
  }

  private static boolean hasLeader(ScriptedCluster cluster) {
    return cluster.machine("n1").member().map(ClusterMember::leader).isPresent();
  }

  private static void assertAnswerFor(ScriptedCluster cluster, boolean passes, Duration time) {
    Duration end = cluster.now().plus(time);
    while (cluster.now().compareTo(end) < 0) {
      assertThat(passes(cluster)).as(cluster::log).isEqualTo(passes);
      cluster.runFor(STEP);
    }
  }

  /** Kills the daemon of n2, and waits until n1 has no leader. */
  private static void killBackup(ScriptedCluster cluster, Duration startTime) {
    cluster.machine("n2").killDaemonAndStartWithin(startTime);
    cluster.await("n1 has no leader", () -> !hasLeader(cluster));
  }

  @ParameterizedTest
  @CsvSource({"n1, false", "n1, true", "n2, false", "n2, true"})
  void activeMemberPassesWithoutAGap(String leader, boolean isKilled) {
    try (ScriptedCluster cluster = pair(Setup.Feature.TWO_LINKS)) {
      for (int i = 0; i < 10 && !cluster.awaitLeader().equals(leader); i++) {
        cluster.restart(cluster.awaitLeader());
        cluster.runFor(Duration.ofSeconds(40));
      }
      assertThat(cluster.awaitLeader()).isEqualTo(leader);
      Runnable end = cluster.begin(Step.Kind.EXPECT_ROLE_CHECK, "n1", "web");

      if (isKilled) {
        cluster.machine("n2").killDaemonAndStartWithin(SLOW_START);
      } else {
        cluster.machine("n2").restart();
      }

      cluster.assertFenced();
      end.run();
      assertThat(hasLeader(cluster)).isTrue();
    }
  }

  @Test
  void passesUntilALateElection() {
    try (ScriptedCluster cluster = pair(Setup.Feature.PRIORITY_DELAY)) {
      Runnable end = cluster.begin(Step.Kind.EXPECT_ROLE_CHECK, "n1", "web");
      cluster.machine("n2").killDaemon();
      cluster.begin(Step.Kind.BLOCK_REPLICATION, "n2");

      cluster.awaitLog("n1 continues without the vote of n2");
      cluster.await("n1 leads", () -> hasLeader(cluster));
      end.run();
    }
  }

  @Test
  void onlyThePromotedInstancePassesAsPromoted() {
    try (ScriptedCluster cluster = pair(Setup.Feature.PROMOTABLE)) {
      boolean isFirst = role(cluster, "n1", "db").orElseThrow() == Role.PROMOTED;
      String primary = isFirst ? "n1" : "n2";
      String replica = isFirst ? "n2" : "n1";
      for (String restarting : List.of(replica, primary)) {
        cluster.machine(restarting).killDaemonAndStartWithin(SLOW_START);
        for (int i = 0; i < 3000; i++) {
          cluster.runFor(STEP);
          assertThat(role(cluster, replica, "db")).isNotEqualTo(Optional.of(Role.PROMOTED));
          assertThat(role(cluster, restarting.equals(primary) ? replica : primary, "db"))
              .as(cluster::log)
              .isPresent();
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage", "disabled", "one-way"})
  void failsWithoutPowerFencing(String fencing) {
    ScriptedCluster created = new ScriptedCluster(Setup.of(2, 0));
    created.simulation.powerSwitch.isStorageOnly = fencing.equals("storage");
    try (ScriptedCluster cluster = start(created)) {
      if (fencing.equals("disabled")) {
        applyForced(cluster, "fencing-action:", "fencing-enabled: false, fencing-action:");
      } else if (fencing.equals("one-way")) {
        applyForced(cluster, "n1,n2", "n2");
      }
      killBackup(cluster, SLOW_START);
      assertAnswerFor(cluster, false, Duration.ofSeconds(1));
    }
  }

  private static void applyForced(ScriptedCluster cluster, String old, String replacement) {
    String text = cluster.configuration().replace(old, replacement);
    cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", text, "force", ""));
    cluster.runFor(Duration.ofSeconds(10));
  }

  @Test
  void failsOnAMemberWithoutAVote() {
    try (ScriptedCluster cluster = pair()) {
      cluster.begin(Step.Kind.HANG_DISK, "n1");
      cluster.awaitLog("this member gives up its vote");
      cluster.runFor(Duration.ofSeconds(10));
      killBackup(cluster, SLOW_START);
      assertAnswerFor(cluster, false, Duration.ofSeconds(2));
    }
  }

  @Test
  void failsAfterTheGracePeriod() {
    try (ScriptedCluster cluster = pair()) {
      cluster.breakFencing();
      killBackup(cluster, Duration.ofHours(1));
      assertAnswerFor(cluster, true, Duration.ofSeconds(3));
      cluster.awaitLog("fence n2: ");
      assertAnswerFor(cluster, false, Duration.ofSeconds(30));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failsIfTheMachineDoesNotAnswer(boolean hasExitedBefore) {
    try (ScriptedCluster cluster = pair(Setup.Feature.NODE_TIMEOUT)) {
      if (hasExitedBefore) {
        killBackup(cluster, Duration.ofHours(1));
        assertThat(passes(cluster)).isTrue();
      }
      cluster.cutPower("n2");
      cluster.awaitLog("n2: the machine does not answer");
      assertAnswerFor(cluster, false, Duration.ofSeconds(5));
    }
  }

  @Test
  void failsWhileTheOtherDaemonHangs() {
    try (ScriptedCluster cluster = pair()) {
      cluster.machine("n2").pause(null, Duration.ofSeconds(10));
      cluster.runFor(Duration.ofSeconds(2));
      assertAnswerFor(cluster, false, Duration.ofSeconds(7));
    }
  }

  @Test
  void failsInALargerCluster() {
    try (ScriptedCluster cluster = pair(Setup.Feature.WITNESS)) {
      cluster.cutPower("q");
      killBackup(cluster, SLOW_START);
      assertAnswerFor(cluster, false, Duration.ofSeconds(1));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failsAfterAFailedMonitorOrCheck(boolean isCheck) {
    ScriptedCluster created =
        new ScriptedCluster(isCheck ? Setup.of(2, 0, Setup.Feature.CHECKS) : Setup.of(2, 0));
    try (ScriptedCluster cluster = start(created)) {
      // The grace period then outlasts the interval of the monitor.
      cluster.succeed("config-apply", withNodeTimeout(cluster));
      cluster.runFor(Duration.ofSeconds(5));
      killBackup(cluster, Duration.ofSeconds(30));
      assertThat(passes(cluster)).isTrue();

      cluster.machine("n1").services.kill("web");
      cluster.runFor(Duration.ofSeconds(15));

      assertThat(hasLeader(cluster)).isFalse();
      assertThat(cluster.isLogged("fence n2: ")).isFalse();
      assertAnswerFor(cluster, false, Duration.ofSeconds(5));
    }
  }

  private static Map<String, String> withNodeTimeout(ScriptedCluster cluster) {
    String text =
        cluster.configuration().replace("fencing-action:", "node-timeout: 60s, fencing-action:");
    return Map.of("name", "cluster.yaml", "text", text);
  }

  @ParameterizedTest
  @CsvSource({"web, stop", "db, demote"})
  void failsOnceAStopOrDemotionIsAssigned(String service, String task) {
    try (ScriptedCluster cluster = pair(Setup.Feature.PROMOTABLE)) {
      boolean isOnFirst =
          service.equals("web") || role(cluster, "n1", "db").orElseThrow() == Role.PROMOTED;
      String active = isOnFirst ? "n1" : "n2";
      cluster.begin(Step.Kind.AGENT_HANGS, active, task);
      cluster.begin(Step.Kind.STANDBY, active);
      cluster.awaitCall(task + " " + service + " " + active);

      cluster.machine(isOnFirst ? "n2" : "n1").killDaemonAndStartWithin(SLOW_START);

      for (int i = 0; i < 400; i++) {
        cluster.runFor(STEP);
        assertThat(role(cluster, active, service)).isEmpty();
      }
    }
  }
}
