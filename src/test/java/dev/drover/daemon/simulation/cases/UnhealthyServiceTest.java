package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedRequests;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a service whose checks have failed is a problem until they pass. */
@Tag(TestLevel.SWEEPS)
class UnhealthyServiceTest {
  private static final String CHECK =
      "checks: {up: {http: \"http://192.0.2.1/\", interval: 2s, startup: 20s, failures: 2%s}}";
  private static final String MOVES_AT_ONCE = "migration-threshold: 1, resource-stickiness: 100";

  private static ScriptedCluster pair() {
    return new ScriptedCluster(Setup.of(2, 0, Setup.Feature.CHECKS));
  }

  private static String withWeb(ScriptedCluster cluster, String options) {
    return cluster
        .configuration()
        .replace(SimulatedRequests.CHECKS, ", " + CHECK.formatted(""))
        .replace("priority: 10", options);
  }

  private static void refuseChecks(ScriptedCluster cluster, boolean isRefusing, String... nodes) {
    for (String node : nodes) {
      cluster.machine(node).services.requests.isRefusing = isRefusing;
    }
  }

  private static String problems(ScriptedCluster cluster) {
    return cluster.send("status", Map.of("check", "")).text().replaceAll("\\s+", " ");
  }

  /** Requires an error at each moment, so that an alert does not end in between. */
  private static void assertUnhealthyFor(ScriptedCluster cluster, String service, int seconds) {
    Duration end = cluster.now().plusSeconds(seconds);
    while (cluster.now().compareTo(end) < 0) {
      CommandResponse response = cluster.send("status", Map.of("check", "", "as", "json"));
      assertThat(response.exitCode()).as(cluster::log).isEqualTo(CommandResponse.REJECTED);
      assertThat(response.text().replaceAll("\\s+", " "))
          .as(cluster::log)
          .containsPattern(
              "\"error\", \"subject\" : \"%s\", \"sentence\" : \"[^\"]*have not passed since"
                  .formatted(service));
      cluster.runFor(Duration.ofMillis(700));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {MOVES_AT_ONCE, "failure-timeout: 5s"})
  void serviceIsAProblemUntilItPassesAlthoughItsFailCountsAreCleared(String options) {
    try (ScriptedCluster cluster = pair()) {
      cluster.start(withWeb(cluster, options));
      refuseChecks(cluster, true, "n1", "n2");
      cluster.awaitLog("monitor failed");

      assertUnhealthyFor(cluster, "web", 60);
      cluster.assertLogged("fail count cleared");

      refuseChecks(cluster, false, "n1", "n2");
      cluster.runFor(Duration.ofSeconds(8));
      assertThat(problems(cluster)).doesNotContain("have not passed");
    }
  }

  @Test
  void neitherACleanupNorARestartOfTheDaemonMakesAServiceHealthy() {
    try (ScriptedCluster cluster = pair()) {
      cluster.start(withWeb(cluster, "priority: 10"));
      refuseChecks(cluster, true, "n1");
      cluster.awaitLog("web on n1: start succeeded", 2);
      assertThat(problems(cluster)).contains("$ drover resource check web");

      cluster.succeed("cleanup", Map.of("resource", "web"));
      assertUnhealthyFor(cluster, "web", 5);
      cluster.restart("n1");
      cluster.awaitIdle();
      cluster.awaitStatus("Leader: n");
      assertThat(problems(cluster))
          .contains(
              "web is not healthy: its health checks failed on n1", "$ ssh 10.0.0.1 journalctl");

      refuseChecks(cluster, false, "n1");
      cluster.awaitStatus("Nothing is wrong.");
    }
  }

  @Test
  void startsWithinTheStartupTimeAreNoProblemEvenAfterAFailureThatIsOver() {
    try (ScriptedCluster cluster = pair()) {
      refuseChecks(cluster, true, "n1");
      cluster.start(withWeb(cluster, "migration-threshold: 1"));
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(problems(cluster)).startsWith("Nothing is wrong.");

      // The failure on n1 then seems to be later than the pass on n2.
      cluster.begin(Step.Kind.JUMP_CLOCK, "n1", "3600");
      cluster.awaitRunning("web", "n2");
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(problems(cluster)).contains("web failed on n1").doesNotContain("have not passed");

      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.awaitRunning("web", "n1");
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(problems(cluster)).doesNotContain("web");
    }
  }

  @Test
  void serviceWhoseChecksDoNotRunIsNotUnhealthy() {
    try (ScriptedCluster cluster = pair()) {
      String configuration = withWeb(cluster, "priority: 10");
      cluster.start(configuration);
      refuseChecks(cluster, true, "n1");
      cluster.awaitLog("web on n1: start succeeded", 2);

      cluster.succeed("amend", Operator.nodeAttribute("n1", "maintenance", "true"));
      assertThat(problems(cluster)).doesNotContain("have not passed");
      cluster.succeed("amend", Operator.nodeAttribute("n1", "maintenance", "false"));
      assertUnhealthyFor(cluster, "web", 2);

      cluster.apply(configuration.replace(", " + CHECK.formatted(""), ""));
      assertThat(problems(cluster)).doesNotContain("have not passed");
      cluster.apply(withWeb(cluster, "target-role: Stopped"));
      assertThat(problems(cluster)).doesNotContain("have not passed");
    }
  }

  private static ScriptedCluster withCheckedClone(String settings) {
    ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(2, 0, Setup.Feature.CHECKS, Setup.Feature.PROMOTABLE));
    return cluster.start(
        cluster
            .configuration()
            .replace(SimulatedRequests.CHECKS, "")
            .replace(
                "primitive: db,",
                "primitive: db, options: {failure-timeout: 5s}, "
                    + CHECK.formatted(settings)
                    + ","));
  }

  @Test
  void instanceOfACloneIsAProblemWhileAnotherOnePasses() {
    try (ScriptedCluster cluster = withCheckedClone("")) {
      cluster.runFor(Duration.ofSeconds(10));
      refuseChecks(cluster, true, "n2");
      cluster.awaitLog("monitor failed");
      assertUnhealthyFor(cluster, "db", 40);

      refuseChecks(cluster, false, "n2");
      cluster.awaitStatus("Nothing is wrong.");
    }
  }

  @Test
  void checkOfThePromotedRoleThatFailsEverywhereIsAProblem() {
    try (ScriptedCluster cluster = withCheckedClone(", role: Promoted")) {
      cluster.runFor(Duration.ofSeconds(10));
      refuseChecks(cluster, true, "n1", "n2");
      cluster.awaitLog("monitor failed");
      assertUnhealthyFor(cluster, "db", 60);

      refuseChecks(cluster, false, "n1", "n2");
      cluster.awaitStatus("Nothing is wrong.");
    }
  }
}
