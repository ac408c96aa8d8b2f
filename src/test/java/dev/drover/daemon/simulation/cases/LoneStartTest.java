package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a member that boots alone, in a pair whose services are safe to run twice. */
@Tag(TestLevel.SWEEPS)
class LoneStartTest {
  private static final String STARTS_ALONE = "which does not answer";

  private static ScriptedCluster pair(String edits, Feature... more) {
    Set<Feature> features = EnumSet.of(Feature.SAFE_TWICE, Feature.NETWORK_CHECK);
    features.addAll(List.of(more));
    ScriptedCluster cluster = new ScriptedCluster(new Setup(1, 2, 0, features));
    cluster.start(
        new ClusterFile(cluster.simulation.setup)
            .edit("prefer=n1+resource-stickiness=100+" + edits)
            .text());
    cluster.runFor(Duration.ofSeconds(5));
    return cluster;
  }

  private static ScriptedCluster pairWithoutPower() {
    ScriptedCluster cluster = pair("base");
    cluster.machine("n1").powerOff();
    cluster.machine("n2").powerOff();
    return cluster;
  }

  private static String other(String member) {
    return member.equals("n1") ? "n2" : "n1";
  }

  private static CommandResponse setOption(
      ScriptedCluster cluster, String member, String name, String value) {
    return cluster.sendTo(
        member,
        "amend",
        Map.of("kind", "RESOURCE_OPTION", "subject", "web", "name", name, "value", value));
  }

  /** Makes a change that shows later whose history was kept. */
  private static void sign(ScriptedCluster cluster, String member) {
    CommandResponse response = setOption(cluster, member, "signed", "by-" + member);
    assertThat(response.succeeded()).as(response.text()).isTrue();
  }

  private static String configurationOf(ScriptedCluster cluster) {
    return cluster
        .machine(cluster.awaitLeader())
        .member()
        .map(ClusterMember::activeLeader)
        .map(leader -> leader.state().configuration().toString())
        .orElseThrow();
  }

  private static void assertReunitedWithHistoryOf(ScriptedCluster cluster, String winner) {
    cluster.awaitLog(other(winner) + ": has its vote again");
    cluster.runFor(Duration.ofSeconds(20));
    assertThat(configurationOf(cluster)).as(cluster::log).contains("by-" + winner);
    assertThat(cluster.isRunning("web", "n1"))
        .as(cluster::log)
        .isNotEqualTo(cluster.isRunning("web", "n2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void memberTakesOverAfterAnOutageAndTheOtherOneJoinsIt(String member) {
    try (ScriptedCluster cluster = pairWithoutPower()) {
      cluster.boot(member);
      cluster.awaitProblem("and then takes over alone");
      cluster.awaitRunning("web", member);
      sign(cluster, member);

      cluster.boot(other(member));

      assertReunitedWithHistoryOf(cluster, member);
    }
  }

  @Test
  void partnerThatBootsSomeSecondsLaterIsAwaited() {
    try (ScriptedCluster cluster = pairWithoutPower()) {
      cluster.boot("n2");
      cluster.runFor(Duration.ofSeconds(10));
      cluster.boot("n1");

      cluster.awaitRunning("web", "n1");
      cluster.runFor(Duration.ofMinutes(1));

      assertThat(cluster.isLogged(STARTS_ALONE)).as(cluster::log).isFalse();
    }
  }

  @Test
  void memberWaitsUntilItHasANetwork() {
    try (ScriptedCluster cluster = pairWithoutPower()) {
      Runnable reconnect = cluster.begin(Kind.ISOLATE, "n2");
      cluster.boot("n2");
      cluster.runFor(Duration.ofMinutes(2));
      assertThat(cluster.isLogged(STARTS_ALONE)).as(cluster::log).isFalse();
      cluster.awaitProblem("only once it has a network");

      reconnect.run();

      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void oneOfTwoMembersThatBootApartWins() {
    try (ScriptedCluster cluster = pairWithoutPower()) {
      Runnable heal = cluster.begin(Kind.SEPARATE, "n1", "n2");
      cluster.boot("n1", "n2");
      cluster.awaitRunning("web", "n1");
      cluster.awaitRunning("web", "n2");
      sign(cluster, "n1");
      sign(cluster, "n2");

      heal.run();

      assertReunitedWithHistoryOf(cluster, "n1");
    }
  }

  @ParameterizedTest
  @CsvSource({"n1, false", "n2, false", "n1, true", "n2, true"})
  void memberThatBootsBehindASplitLosesAndDisturbsNothing(String member, boolean isShutDown) {
    try (ScriptedCluster cluster = pair("base")) {
      String survivor = other(member);
      if (isShutDown) {
        cluster.shutDown(member);
      } else {
        cluster.machine(member).powerOff();
      }
      cluster.runFor(Duration.ofSeconds(20));
      cluster.awaitRunning("web", survivor);
      sign(cluster, survivor);
      Runnable heal = cluster.begin(Kind.SEPARATE, "n1", "n2");
      cluster.boot(member);
      cluster.awaitRunning("web", member);
      sign(cluster, member);

      heal.run();

      assertReunitedWithHistoryOf(cluster, survivor);
      assertThat(cluster.countCalls("stop web " + survivor)).as(cluster::log).isZero();
    }
  }

  @Test
  void memberLosesAgainstATakeoverEvenIfItBootsFirst() {
    try (ScriptedCluster cluster = pair("base")) {
      cluster.machine("n1").powerOff();
      cluster.awaitRunning("web", "n2");
      sign(cluster, "n2");
      cluster.machine("n2").powerOff();
      cluster.boot("n1");
      cluster.awaitRunning("web", "n1");

      cluster.boot("n2");

      assertReunitedWithHistoryOf(cluster, "n2");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void memberThatWasShutDownLastKeepsItsChangesWhicheverBootsFirst(String first) {
    try (ScriptedCluster cluster = pair("base")) {
      cluster.shutDown("n2");
      sign(cluster, "n1");
      cluster.shutDown("n1");
      cluster.boot(first);
      cluster.awaitRunning("web", first);
      long stops = cluster.countCalls("stop web");

      cluster.boot(other(first));

      cluster.awaitLog("n2 is a member");
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(configurationOf(cluster)).as(cluster::log).contains("by-n1");
      assertThat(cluster.isRunning("web", first)).as(cluster::log).isTrue();
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isEqualTo(stops);
    }
  }

  @ParameterizedTest
  @CsvSource({"n1, false", "n2, false", "n2, true"})
  void outdatedPermitStartsNoUnmarkedService(String member, boolean hasLedAlone)
      throws IOException {
    try (ScriptedCluster cluster = pair("unmark")) {
      if (hasLedAlone) {
        cluster.shutDown(other(member));
        cluster.awaitRunning("web", member);
      }
      cluster.machine("n1").powerOff();
      cluster.machine("n2").powerOff();
      Files.createFile(cluster.machine(member).site.dataFolder().resolve("may-start-alone"));
      long starts = cluster.countCalls("start");

      cluster.boot(member);
      cluster.runFor(Duration.ofMinutes(3));

      assertThat(cluster.countCalls("start")).as(cluster::log).isEqualTo(starts);
      assertThat(cluster.countLogLines("this member restarts, and waits")).isOne();
      assertThat(cluster.status()).contains("--accept-data-loss " + other(member));
    }
  }

  @Test
  void pairDoesNotGrowWhileAMemberIsAbsent() {
    try (ScriptedCluster cluster = pair("base", Feature.SPARE_MACHINES)) {
      cluster.shutDown("n2");
      cluster.runFor(Duration.ofSeconds(10));

      cluster.simulation.nodes.change("add", "m1");

      cluster.awaitLog("n2 is absent, and would take over if it booted alone");
    }
  }

  @Test
  void serviceKeepsItsMarkUntilAnAbsentMemberIsConfirmedOff() {
    try (ScriptedCluster cluster = pair("base")) {
      cluster.shutDown("n2");
      cluster.runFor(Duration.ofSeconds(10));

      assertThat(setOption(cluster, "n1", SafeToRunTwice.OPTION, "false").text())
          .contains("n2 is absent, and would start it if it booted alone");

      cluster.succeed("fence-confirm", Map.of("node", "n2"));
      CommandResponse response = setOption(cluster, "n1", SafeToRunTwice.OPTION, "false");
      assertThat(response.succeeded()).as(response.text()).isTrue();
    }
  }
}
