package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Takes the clients' network from members that have a second link. {@code web} prefers {@code n1},
 * and the power switch is the {@code reach} address.
 */
@Tag(TestLevel.SWEEPS)
class ClientNetworkTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String LOSS = "n1 has lost the clients' network";

  private static ScriptedCluster create(int members) {
    return new ScriptedCluster(Setup.of(members, 0, Feature.TWO_LINKS, Feature.NETWORK_CHECK));
  }

  private static ScriptedCluster start(ScriptedCluster cluster) {
    cluster.start(cluster.configuration()).runFor(Duration.ofSeconds(15));
    assertThat(cluster.isRunning("web", "n1")).isTrue();
    return cluster;
  }

  private static void assertNothingMoved(ScriptedCluster cluster) {
    cluster.assertFenced();
    assertThat(cluster.countCalls("stop web")).as(cluster::log).isZero();
  }

  private static void makeLeader(ScriptedCluster cluster, boolean isFirstMember) {
    for (int i = 0; i < 10 && cluster.awaitLeader().equals("n1") != isFirstMember; i++) {
      cluster.restart(cluster.awaitLeader());
      cluster.runFor(Duration.ofSeconds(20));
    }
    assertThat(cluster.awaitLeader().equals("n1")).isEqualTo(isFirstMember);
  }

  @ParameterizedTest
  @CsvSource({
    "2, PULL_CLIENT_CABLE, true",
    "2, PULL_CLIENT_CABLE, false",
    "3, PULL_CLIENT_CABLE, false",
    "2, LOSE_POWER_SWITCH, true",
    "3, LOSE_POWER_SWITCH, false"
  })
  void serviceStartsElsewhereWithinSecondsAndStays(int members, Kind fault, boolean hitsLeader) {
    try (ScriptedCluster cluster = start(create(members))) {
      makeLeader(cluster, hitsLeader);
      Duration begin = cluster.now();

      Runnable repair = cluster.begin(fault, "n1");
      // The simulated agent then takes a random time of its own.
      cluster.await("web starts again", () -> cluster.countCalls("start web") == 2);

      // The replication runs over the pulled cable here, so an election comes first.
      Duration limit = Duration.ofSeconds(fault == Kind.PULL_CLIENT_CABLE ? 6 : 5);
      assertThat(cluster.now().minus(begin)).as(cluster::log).isLessThan(limit);
      cluster.awaitRunningElsewhere("web", "n1");
      cluster.awaitProblem(LOSS);
      assertThat(cluster.events()).contains(LOSS);
      assertThat(cluster.succeed("why", Map.of("subject", "web"))).contains("clients' network");

      repair.run();
      cluster.assertFenced();
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isEqualTo(1);
      assertThat(cluster.status()).doesNotContain(LOSS);
    }
  }

  @Test
  void switchoverToAMemberWithoutTheNetworkIsRejected() {
    try (ScriptedCluster cluster = start(create(2))) {
      cluster.begin(Kind.PULL_CLIENT_CABLE, "n2");
      cluster.runFor(Duration.ofSeconds(8));

      CommandResponse response =
          cluster.send(
              BeginSwitchover.VERB, Map.of("resource", "web", "node", "n2", "timeout", "600000"));

      assertThat(response.succeeded()).as(response.text()).isFalse();
      assertThat(response.text()).contains("n2 has lost the clients' network");
      assertThat(cluster.events()).doesNotContain("no device or watchdog can fence");
      assertNothingMoved(cluster);
    }
  }

  @Test
  void shortInterruptionsMoveNothing() {
    try (ScriptedCluster cluster = start(create(2))) {
      for (int i = 0; i < 20; i++) {
        Runnable repair = cluster.begin(Kind.PULL_CLIENT_CABLE, "n1");
        cluster.runFor(Duration.ofMillis(300));
        repair.run();
        cluster.runFor(Duration.ofMillis(730));
      }
      assertNothingMoved(cluster);
    }
  }

  @Test
  void privateCableMovesNothing() {
    try (ScriptedCluster cluster = start(create(2))) {
      cluster.begin(Kind.CUT_LINK, "n1", "1");
      assertNothingMoved(cluster);
    }
  }

  @Test
  void failedRouterMovesNothingHoweverLongItFails() {
    try (ScriptedCluster cluster = start(create(2))) {
      for (int millis = 1000; millis < 5000; millis += 130) {
        Runnable repairFirst = cluster.begin(Kind.LOSE_POWER_SWITCH, "n1");
        Runnable repairSecond = cluster.begin(Kind.LOSE_POWER_SWITCH, "n2");
        cluster.runFor(Duration.ofMillis(millis));
        repairFirst.run();
        repairSecond.run();
        cluster.runFor(Duration.ofMillis(12_070));
      }
      assertThat(cluster.isLogged(LOSS)).isTrue();
      assertNothingMoved(cluster);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void switchThatReturnsPortByPortMovesNothing(boolean hasBothLinks) {
    try (ScriptedCluster cluster = start(create(2))) {
      Runnable activePort = cluster.begin(Kind.PULL_CLIENT_CABLE, "n1");
      Runnable idlePort = cluster.begin(Kind.PULL_CLIENT_CABLE, "n2");
      Runnable privatePorts = hasBothLinks ? cluster.begin(Kind.SWITCH_OUTAGE, "n1") : () -> {};
      cluster.runFor(Duration.ofSeconds(20));
      idlePort.run();
      privatePorts.run();
      cluster.runFor(MINUTE);
      cluster.awaitProblem(LOSS);
      assertThat(cluster.succeed("why", Map.of("subject", "web"))).contains(LOSS);
      activePort.run();
      assertNothingMoved(cluster);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void reachAddressThatNeverAnsweredMovesNothing(String member) {
    try (ScriptedCluster cluster = create(2)) {
      cluster.begin(Kind.LOSE_POWER_SWITCH, member);
      start(cluster).begin(Kind.PULL_CLIENT_CABLE, "n1");
      assertNothingMoved(cluster);
    }
  }

  @Test
  void maintenanceKeepsTheServiceUntilItEnds() {
    try (ScriptedCluster cluster = start(create(2))) {
      Runnable endMaintenance = cluster.begin(Kind.MAINTENANCE, "n1");
      cluster.runFor(Duration.ofSeconds(5));
      cluster.begin(Kind.PULL_CLIENT_CABLE, "n1");
      assertNothingMoved(cluster);

      endMaintenance.run();
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void serviceStaysAwayAfterBothDaemonsHaveRestarted() {
    try (ScriptedCluster cluster = start(create(2))) {
      Runnable repair = cluster.begin(Kind.PULL_CLIENT_CABLE, "n1");
      cluster.awaitRunning("web", "n2");
      for (String member : List.of("n1", "n2")) {
        cluster.restart(member);
        cluster.runFor(MINUTE);
      }
      repair.run();
      cluster.assertFenced();
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isEqualTo(1);
    }
  }
}
