package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ReportedVersions;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose fencing device is a hypervisor may pause for some seconds without any setting. */
@Tag(TestLevel.SWEEPS)
class VirtualMachineTest {
  private static final String REPORTED_OFF = "its hypervisor reports that the machine is off";

  /** The members, whether the paused one leads, and whether its clock jumps over the pause. */
  @ParameterizedTest
  @CsvSource({
    "2, true, true", "2, true, false", "2, false, true", "2, false, false",
    "3, true, true", "3, true, false", "3, false, true", "3, false, false"
  })
  void pauseChangesNothing(int members, boolean isLeader, boolean clockJumps) {
    try (ScriptedCluster cluster = startVirtual(members, Feature.VALIDATOR)) {
      assertPausesChangeNothing(cluster, isLeader, clockJumps);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void pauseResetsNoMachineWithAWatchdog(boolean isLeader, boolean clockJumps) {
    try (ScriptedCluster cluster = startVirtual(3, Feature.WATCHDOGS, Feature.WATCHDOG_LEVEL)) {
      cluster.awaitLog("resets itself within");
      assertPausesChangeNothing(cluster, isLeader, clockJumps);
      assertThat(cluster.log()).doesNotContain("the watchdog resets this machine");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pauseOfANeededVoterStopsNothing(boolean clockJumps) {
    try (ScriptedCluster cluster = startVirtual(3)) {
      cluster.shutDown("n3");
      cluster.runFor(Duration.ofSeconds(30));
      long stops = cluster.countCalls("stop");
      pause(cluster, "n2", 8_000, clockJumps);
      pause(cluster, "n1", 8_000, clockJumps);
      cluster.assertFenced();
      assertThat(cluster.countCalls("stop")).as(cluster::log).isEqualTo(stops);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, true", "2, false", "3, true", "3, false"})
  void waitEndsWhenTheHypervisorReportsOff(int members, boolean isLeader) {
    try (ScriptedCluster cluster = startVirtual(members)) {
      String node = isLeader ? cluster.awaitLeader() : cluster.awaitFollower();
      cluster.cutPower(node);
      assertThat(secondsUntilFencing(cluster, node)).as(cluster::log).isLessThan(7);
      cluster.assertLogged(REPORTED_OFF);
    }
  }

  @Test
  void machineThatIsTurnedOffDuringItsPauseIsNotAwaitedEither() {
    try (ScriptedCluster cluster = startVirtual(3)) {
      setTimeout(cluster, "5min");
      String node = cluster.awaitFollower();
      cluster.begin(Step.Kind.ISOLATE, node);
      cluster.runFor(Duration.ofSeconds(30));
      cluster.assertFenced();
      cluster.cutPower(node);
      assertThat(secondsUntilFencing(cluster, node)).isLessThan(7);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void machineThatStaysOnIsFencedAfterTenSeconds(int members) {
    try (ScriptedCluster cluster = startVirtual(members)) {
      assertThat(secondsUntilFencingOfIsolated(cluster, cluster.awaitFollower()))
          .isBetween(9L, 13L);
    }
  }

  @Test
  void optionShortensTheWait() {
    try (ScriptedCluster cluster = startVirtual(3)) {
      setTimeout(cluster, "2s");
      assertThat(secondsUntilFencingOfIsolated(cluster, cluster.awaitFollower())).isLessThan(4);
    }
  }

  @Test
  void disabledDeviceIsNotAsked() {
    try (ScriptedCluster cluster = startVirtual(3)) {
      cluster.apply(
          virtual(cluster)
              .replace("fence_virsh\",", "fence_virsh\", options: {target-role: Stopped},"));
      cluster.awaitIdle();
      cluster.cutPower(cluster.awaitFollower());
      cluster.runFor(Duration.ofSeconds(15));
      assertThat(cluster.log()).doesNotContain(REPORTED_OFF);
    }
  }

  /** Only {@code n1} is virtual. In a pair, its timeout also applies to the other member. */
  @ParameterizedTest
  @CsvSource({"2, n1, 9, 13", "2, n2, 9, 13", "3, n1, 9, 13", "3, n2, 0, 4"})
  void physicalMachineKeepsItsTimeoutExceptInAPair(int members, String node, long min, long max) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0, Feature.VALIDATOR))) {
      cluster.start(
          cluster
              .configuration()
              .replaceFirst("fence_simulated(.{1,40}pcmk_host_list: \"n1\")", "fence_virsh$1"));
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(secondsUntilFencingOfIsolated(cluster, node)).as(cluster::log).isBetween(min, max);
    }
  }

  @Test
  void pairKeepsTheShortTimeoutWithAPartnerOfTheLastRelease() {
    try (ScriptedCluster cluster = startVirtual(2)) {
      ReportedVersions.reportLastRelease(cluster.machine("n2"), cluster.machine("n1"));
      assertThat(secondsUntilFencingOfIsolated(cluster, "n2")).isLessThan(5);
    }
  }

  private static ScriptedCluster startVirtual(int members, Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0, features));
    cluster.start(virtual(cluster)).runFor(Duration.ofSeconds(10));
    return cluster;
  }

  private static String virtual(ScriptedCluster cluster) {
    return cluster.configuration().replace("fence_simulated", "fence_virsh");
  }

  private static void setTimeout(ScriptedCluster cluster, String timeout) {
    cluster.apply(
        virtual(cluster).replaceFirst("(?m)^options: \\{", "$0node-timeout: " + timeout + ", "));
    cluster.runFor(Duration.ofSeconds(2));
  }

  private static void assertPausesChangeNothing(
      ScriptedCluster cluster, boolean isLeader, boolean clockJumps) {
    long stops = cluster.countCalls("stop");
    for (int millis : List.of(1_200, 2_500, 4_100, 6_300, 8_000)) {
      pause(
          cluster, isLeader ? cluster.awaitLeader() : cluster.awaitFollower(), millis, clockJumps);
    }
    cluster.assertFenced();
    assertThat(cluster.countCalls("stop")).as(cluster::log).isEqualTo(stops);
    assertThat(cluster.log()).doesNotContain("fencing requested", "majority is unreachable");
  }

  private static void pause(ScriptedCluster cluster, String node, int millis, boolean clockJumps) {
    Duration duration = Duration.ofMillis(millis);
    Runnable reconnect = cluster.begin(Step.Kind.ISOLATE, node);
    cluster.machine(node).pause(null, duration);
    if (!clockJumps) {
      cluster.machine(node).stopClock(duration);
    }
    cluster.runFor(duration);
    reconnect.run();
    cluster.runFor(Duration.ofSeconds(30));
  }

  private static long secondsUntilFencingOfIsolated(ScriptedCluster cluster, String node) {
    cluster.begin(Step.Kind.ISOLATE, node);
    return secondsUntilFencing(cluster, node);
  }

  private static long secondsUntilFencing(ScriptedCluster cluster, String node) {
    Duration begun = cluster.now();
    cluster.await(
        "the fencing begins",
        () ->
            cluster.isLogged(node + ": fencing requested")
                || cluster.isLogged("fence " + node + ": "));
    return cluster.now().minus(begun).toSeconds();
  }
}
