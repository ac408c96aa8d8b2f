package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedRequests;
import dev.drover.executor.check.CheckTrial;
import dev.drover.levels.TestLevel;
import dev.drover.policy.RecipePolicies;
import dev.drover.protocol.JsonResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs health checks and role commands on real daemons in virtual time. */
@Tag(TestLevel.SWEEPS)
class HealthChecksTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static ScriptedCluster pair() {
    return new ScriptedCluster(Setup.of(2, 0, Setup.Feature.CHECKS));
  }

  /**
   * Starts the validator with the policies of the manual. Peer and citizen report their heights.
   */
  private static ScriptedCluster validator(String options) {
    ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(2, 0, Setup.Feature.CHECKS, Setup.Feature.VALIDATOR));
    cluster.simulation.scheduler = RecipePolicies.scheduler();
    return cluster.start(
        cluster
            .configuration()
            .replaceFirst("(locate: peer, on:) \\w+", "$1 n1")
            .replace("primitive: spare", "primitive: spare" + SimulatedRequests.CHECKS)
            .replace("primitive: web", "primitive: web, options: {" + options + "}"));
  }

  private static SimulatedRequests requests(ScriptedCluster cluster, String node) {
    return cluster.machine(node).services.requests;
  }

  private static void assertCalls(ScriptedCluster cluster, String call, int count) {
    assertThat(cluster.countCalls(call)).as(cluster::log).isEqualTo(count);
  }

  @Test
  void checksSurviveChangesAndRestartsOfTheDaemon() {
    try (ScriptedCluster cluster = pair()) {
      cluster.start(cluster.configuration().replace(SimulatedRequests.CHECKS, ""));
      cluster.apply(cluster.configuration());
      cluster.runFor(MINUTE);
      cluster.restart("n1");
      cluster.runFor(MINUTE);
      cluster.apply(cluster.configuration().replace("height: {", "renamed: {"));
      cluster.runFor(MINUTE);
      assertCalls(cluster, "start web", 1);
      assertThat(cluster.events()).doesNotContain("block-height");

      cluster.machine("n1").services.kill("web");
      cluster.runFor(Duration.ofSeconds(9));
      assertCalls(cluster, "start web", 2);
      cluster.awaitProblem("check `renamed` failed: Connection refused");
    }
  }

  @Test
  void haltedChainChangesNothingButAStalledPeerFailsOver() {
    try (ScriptedCluster cluster = validator("x-max-lag: 30")) {
      var chain = requests(cluster, "n2").height;
      long last = chain.getAsLong();
      requests(cluster, "n1").height = () -> last;
      requests(cluster, "n2").height = () -> last;
      cluster.runFor(MINUTE.multipliedBy(3));
      assertCalls(cluster, "stop", 0);

      requests(cluster, "n2").height = chain;
      cluster.awaitRunning("web", "n2");
      assertCalls(cluster, "start web", 4);
    }
  }

  @Test
  void haltedChainChangesNothingIfTheCitizenIsAheadOrDown() {
    try (ScriptedCluster cluster = validator("x-max-lag: 30")) {
      long last = requests(cluster, "n2").height.getAsLong();
      requests(cluster, "n1").height = () -> last;
      requests(cluster, "n2").height = () -> last + 1;
      cluster.runFor(MINUTE.multipliedBy(3));
      cluster.succeed("amend", Operator.nodeAttribute("n2", "standby", "true"));
      cluster.runFor(MINUTE.multipliedBy(3));
      assertCalls(cluster, "stop web", 0);
    }
  }

  @Test
  void stalledValueThatNothingElseReportsRestartsTheService() {
    try (ScriptedCluster cluster = pair()) {
      cluster.start(cluster.configuration());
      requests(cluster, "n1").height = () -> 5000;
      cluster.awaitProblem("the value has stopped at 5000");
    }
  }

  @Test
  void heightOfAStoppedCitizenOutlastsAWaitAfterFencing() {
    try (ScriptedCluster cluster = validator("x-max-lag: 30, x-wait-after-fencing: 3min")) {
      cluster.runFor(MINUTE);
      cluster.cutPower("n1");
      cluster.runFor(MINUTE.multipliedBy(3));
      assertCalls(cluster, "start web", 1);
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void sharedFailureMovesTheServiceOnce() {
    try (ScriptedCluster cluster = pair()) {
      cluster.start(
          cluster
              .configuration()
              .replace(
                  "priority: 10",
                  "migration-threshold: 1, failure-timeout: 20s, resource-stickiness: 100"));
      Stream.of("n1", "n2").forEach(node -> requests(cluster, node).isRefusing = true);
      cluster.runFor(MINUTE.multipliedBy(2));
      Stream.of("n1", "n2").forEach(node -> requests(cluster, node).isRefusing = false);
      cluster.runFor(MINUTE);
      assertThat(cluster.simulation.agentCalls)
          .filteredOn(call -> call.startsWith("start web"))
          .hasSizeGreaterThan(3)
          .filteredOn(call -> call.contains("n1"))
          .hasSize(1);
      assertThat(cluster.isRunning("web", "n2")).isTrue();
    }
  }

  @Test
  void serviceThatKeepsFailingIsReportedWithItsCount() {
    try (ScriptedCluster cluster = pair()) {
      cluster.start(cluster.configuration());
      requests(cluster, "n1").isRefusing = true;
      cluster.awaitLog("check `height` failed");
      assertThat(cluster.status()).doesNotContain("keeps failing");
      cluster.awaitStatus("web keeps failing: at least 6 times in 15 minutes");
      assertThat(cluster.status())
          .containsIgnoringWhitespaces("set `migration-threshold`", "Its fail count is 6.");
    }
  }

  @Test
  void attributeEndsWithItsCheckOrItsService() {
    try (ScriptedCluster cluster = pair()) {
      Supplier<Map<String, String>> attributes =
          () ->
              cluster.simulation.activeLeader().orElseThrow().state().status().nodes().stream()
                  .filter(node -> node.name().equals("n1"))
                  .findFirst()
                  .orElseThrow()
                  .attributes();
      cluster.start(cluster.configuration());
      cluster.await("a height", () -> attributes.get().containsKey("block-height"));
      cluster.apply(cluster.configuration().replace("block-height", "slot"));
      cluster.runFor(MINUTE);
      assertThat(attributes.get()).containsKey("slot").doesNotContainKey("block-height");

      cluster.succeed("amend", Operator.nodeAttribute("n1", "standby", "true"));
      cluster.awaitRunning("web", "n2");
      assertThat(attributes.get()).doesNotContainKey("slot");
    }
  }

  @Test
  void checkOfANodeCountsUntilItIsRemoved() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      String plain =
          cluster
              .configuration()
              .replaceFirst("options: \\{", "$0node-health-strategy: migrate-on-red, ");
      cluster.start(plain + "checks: {uplink: {tcp: \"192.0.2.1:22\"}}\n");
      requests(cluster, "n1").isRefusing = true;
      cluster.awaitRunning("web", "n2");
      cluster.restart("n1");
      cluster.runFor(MINUTE);
      assertCalls(cluster, "start web", 2);
      cluster.apply(plain);
      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void statusShowsEachStateAndTheJournalTheCauseOnce() {
    try (ScriptedCluster cluster = pair()) {
      cluster.start(cluster.configuration().replace("failures: 2", "failures: 9"));
      cluster.awaitStatus("web on n1: `height` passing, value 50");
      assertThat(cluster.succeed("status", Map.of("as", "json")))
          .containsIgnoringWhitespaces(
              "\"resource\": \"web\", \"check\": \"height\", \"node\": \"n1\", \"state\": \"passing\"");
      requests(cluster, "n1").isRefusing = true;
      cluster.awaitStatus("`height` failing");
      cluster.runFor(Duration.ofSeconds(8));
      requests(cluster, "n1").isRefusing = false;
      cluster.awaitStatus("`height` passing");
      assertThat(cluster.countLogLines("web: check `height` does not pass: Connection refused"))
          .isOne();
      cluster.assertLogged("does not pass", "web: check `height` passes");
      assertThat(cluster.events()).doesNotContain("#check-");

      cluster.succeed("amend", Operator.nodeAttribute("n1", "maintenance", "true"));
      cluster.await("the check pauses", () -> !cluster.status().contains("Health Checks"));
    }
  }

  @Test
  void flappingNodeStaysRedUntilItsCheckPassesSeveralTimesInARow() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.start(
          cluster
                  .configuration()
                  .replaceFirst("options: \\{", "$0node-health-strategy: migrate-on-red, ")
              + "checks: {uplink: {tcp: \"192.0.2.1:22\", interval: 1s, failures: 2, passes: 5, startup: 0}}\n");
      for (int i = 0; i < 6; i++) {
        requests(cluster, "n1").isRefusing = true;
        cluster.runFor(Duration.ofSeconds(4));
        requests(cluster, "n1").isRefusing = false;
        cluster.runFor(Duration.ofSeconds(3));
      }
      assertCalls(cluster, "start web", 2);
      assertThat(cluster.isRunning("web", "n2")).isTrue();
      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void exampleOfTheManualMovesASickServiceWithinThirtySeconds() throws IOException {
    String example =
        Files.readAllLines(Path.of("docs/health-checks.md")).stream()
            .filter(line -> line.strip().startsWith("up: {http:"))
            .findFirst()
            .orElseThrow();
    try (ScriptedCluster cluster = pair()) {
      cluster.start(
          cluster
              .configuration()
              .replace(SimulatedRequests.CHECKS, ", checks: {" + example + "}")
              .replace("priority: 10", "migration-threshold: 2"));
      cluster.runFor(MINUTE);
      Duration start = cluster.now();
      requests(cluster, "n1").isRefusing = true;
      cluster.awaitRunning("web", "n2");
      assertThat(cluster.now().minus(start)).isLessThan(Duration.ofSeconds(30));
    }
  }

  @Test
  void checksAreTriedOnWorkerNodesBeforeTheyExist() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 1))) {
      cluster.start(cluster.configuration());
      cluster.awaitAllOnline();
      List<String> nodes = cluster.simulation.setup.nodeNames();
      String worker = nodes.get(nodes.size() - 1);
      requests(cluster, worker).isRefusing = true;
      String text = cluster.configuration() + "checks: {uplink: {tcp: \"192.0.2.1:22\"}}\n";
      var response = cluster.send("checks-try", Map.of("name", "cluster.yaml", "text", text));
      assertThat(JsonResponse.read(response, CheckTrial.Batch.class).orElseThrow().trials())
          .extracting(trial -> trial.node() + " " + trial.result().label())
          .containsExactlyInAnyOrder("n1 passed", "n2 passed", worker + " failed");
    }
  }

  /** The simulation itself fails if two instances may be promoted. */
  @Test
  void roleSurvivesARestartAndMovesAfterADemotionThatHangs() {
    try (ScriptedCluster cluster =
        ScriptedCluster.started(2, Setup.Feature.CHECKS, Setup.Feature.PROMOTABLE)) {
      cluster.runFor(MINUTE);
      String promoted = cluster.machine("n1").services.mayBePromoted("db") ? "n1" : "n2";
      cluster.restart(promoted);
      cluster.runFor(MINUTE);
      assertCalls(cluster, "promote db", 1);
      cluster.machine(promoted).services.hangingTasks.add("demote");
      cluster.succeed("amend", Operator.nodeAttribute(promoted, "standby", "true"));
      cluster.runFor(MINUTE);
      cluster.assertLogged(
          "the demote command failed: timed out", "stop succeeded", "promote succeeded");
      assertCalls(cluster, "promote db", 2);
    }
  }
}
