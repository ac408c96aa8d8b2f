package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.FenceNode;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import dev.drover.protocol.OperatorRequest.StopNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads what a leader says about failovers while the cluster changes. */
@Tag(TestLevel.SWEEPS)
class ReadinessTest {
  private static final String READY = "Every service can fail over";
  private static final String LAGGING_BACKUP = "docs/policies/no-lagging-backup/cluster.yaml";
  private static final String VALIDATOR_PAIR = "scenarios/validator-pair/cluster.yaml";

  private static final String WEB =
      """
      cluster: ring
      defaults: {resource: {resource-stickiness: 100}}
      nodes: [NODES]
      resources:
        - {primitive: web, agent: "ocf:test:web", operations: {monitor: 10s}}
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: "HOSTS"}, operations: {monitor: 10s}}
      constraints:
        - {locate: web, on: n1, score: 50}
      """;

  private static ScriptedCluster start(Setup setup, String configuration) {
    ScriptedCluster cluster = new ScriptedCluster(setup);
    cluster.simulation.monitorsReadiness = true;
    cluster.boot(setup.machineNames().toArray(String[]::new));
    cluster.awaitLeader();
    // The simulated fence agent lacks the parameters of a real one.
    cluster.succeed(
        "config-apply", Map.of("name", "cluster.yaml", "text", configuration, "force", "yes"));
    cluster.runFor(Duration.ofSeconds(25));
    return cluster;
  }

  private static ScriptedCluster start(
      int members, UnaryOperator<String> edit, Feature... features) {
    Setup setup = Setup.of(members, 0, features);
    return start(
        setup,
        edit.apply(WEB)
            .replace("NODES", String.join(", ", setup.nodeNames()))
            .replace("HOSTS", String.join(" ", setup.nodeNames())));
  }

  private static ScriptedCluster startShipped(String path) throws IOException {
    return start(Setup.of(1, GivenFile.at(path), Set.of()), Files.readString(Path.of(path)));
  }

  /** Returns the status with all details, and without line breaks within sentences. */
  private static String status(ScriptedCluster cluster) {
    return cluster.succeed("status", Map.of("full", "yes")).replaceAll("\n {4}", " ");
  }

  private static void awaitStatus(ScriptedCluster cluster, String... texts) {
    for (int i = 0; i < 90 && !Stream.of(texts).allMatch(status(cluster)::contains); i++) {
      cluster.runFor(Duration.ofSeconds(1));
    }
    assertThat(status(cluster)).contains(texts);
  }

  private static String predict(ScriptedCluster cluster, OperatorRequest command) {
    OperatorRequest.Encoded request = new PredictOutages(command.encode()).encode();
    return cluster.succeed(request.verb(), request.arguments().values());
  }

  @Test
  void maintenanceIsNamedAsTheCause() throws IOException {
    try (ScriptedCluster cluster = startShipped(VALIDATOR_PAIR)) {
      Runnable end = cluster.begin(Kind.MAINTENANCE, "pcmk1");
      awaitStatus(cluster, "after a failure on pcmk1: pcmk1 is in maintenance");
      end.run();

      String file =
          Files.readString(Path.of(VALIDATOR_PAIR))
              .replace("\noptions:\n", "\noptions:\n  maintenance-mode: true\n");
      cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", file));
      awaitStatus(cluster, "the whole cluster is in maintenance");

      assertThat(status(cluster)).doesNotContain("can fence", "the failure is ignored");
    }
  }

  @Test
  void validatorPairIsReadyUntilItsBackupIsInStandby() throws IOException {
    try (ScriptedCluster cluster = startShipped(VALIDATOR_PAIR)) {
      assertThat(status(cluster))
          .startsWith(
              "Nothing is wrong.\n" + READY + ", except Ctz, for which no other node is intended.")
          .contains("Peer, after a failure on pcmk1: runs on pcmk1 after about 4 s")
          .containsPattern("Peer, if pcmk1 loses power: runs on pcmk2 after about 3\\d s");
      assertThat(predict(cluster, new StopNodes(List.of("pcmk1"), false, false)))
          .startsWith("Ctz would be down")
          .doesNotContain("\n");

      Runnable unstandby = cluster.begin(Kind.STANDBY, "pcmk2");
      awaitStatus(
          cluster,
          "Peer would stay down if pcmk1 loses power or its network",
          "pcmk2 is in standby",
          "$ drover node unstandby pcmk2");
      assertThat(cluster.send("readiness", Map.of()).exitCode())
          .isEqualTo(CommandResponse.REJECTED);
      assertThat(predict(cluster, new FenceNode("pcmk1", false))).startsWith("Peer would be down");

      unstandby.run();
      awaitStatus(cluster, READY);
      assertThat(cluster.events())
          .containsSubsequence(
              "readiness: " + READY, "readiness: Peer would stay down", "readiness: " + READY);
    }
  }

  @Test
  void laggingBackupIsReportedWithinSecondsOfItsHeight() throws Exception {
    // Without the handover, only the policy notices the lag.
    GivenFile shipped = GivenFile.at(LAGGING_BACKUP);
    GivenFile file =
        shipped.withText(
            shipped
                .text()
                .replace(
                    "x-drover-handover-margin: 5s", "x-suppress-signer-without-handover: a test")
                .replaceAll(
                    "x-drover-(data-directory|validator-address|follower-key-file): .*", ""));
    try (ScriptedCluster cluster = start(Setup.of(1, file, Set.of()), file.text())) {
      awaitStatus(cluster, READY);
      Runnable catchUp = cluster.begin(Kind.LAG, "pcmk2");
      cluster.await(
          "the lower height is published",
          () ->
              cluster
                  .succeed("attribute-show", Map.of("node", "pcmk2"))
                  .contains("block-height=48"));
      cluster.runFor(Duration.ofSeconds(3));
      assertThat(status(cluster))
          .startsWith("Peer cannot fail over.")
          .contains("only to a node that has caught up")
          .doesNotContain("x-max-lag=", "was fenced");
      CommandResponse check = cluster.send("status", Map.of("check", "yes", "readiness", "yes"));
      assertThat(check.exitCode()).isEqualTo(CommandResponse.OK);
      assertThat(check.text()).startsWith("Peer cannot fail over.");

      catchUp.run();
      awaitStatus(cluster, READY);
    }
  }

  @Test
  void risingHeightsCauseNoNewPrediction() throws IOException {
    try (ScriptedCluster cluster = startShipped(LAGGING_BACKUP)) {
      cluster.runFor(Duration.ofSeconds(30));
      ClusterReadiness before = readiness(cluster);
      assertThat(before.verdict()).isEqualTo(ClusterReadiness.Verdict.READY);
      for (int i = 0; i < 180; i++) {
        cluster.runFor(Duration.ofSeconds(1));
        ClusterReadiness present = readiness(cluster);
        assertThat(present.services()).isSameAs(before.services());
        assertThat(present.limitation()).isNull();
      }
    }
  }

  private static String withLastingBans(String text) {
    return text.replace("100}", "100, migration-threshold: 1, x-drover-retry-after: 0}");
  }

  private static ClusterReadiness readiness(ScriptedCluster cluster) {
    return cluster.machine(cluster.awaitLeader()).member().orElseThrow().observe().readiness();
  }

  @Test
  void banAfterFailureIsReportedUntilCleanup() {
    try (ScriptedCluster cluster = start(2, ReadinessTest::withLastingBans)) {
      cluster.begin(Kind.KILL_INSTANCE, "n1", "web");
      awaitStatus(
          cluster, "web cannot fail over.\n", "if n2 loses power", "$ drover resource cleanup web");
      cluster.succeed("cleanup", Map.of("resource", "web"));
      awaitStatus(cluster, READY);
    }
  }

  @Test
  void obstacleAppearsBeforeTheAnswerIsCurrent() {
    try (ScriptedCluster cluster = start(2, ReadinessTest::withLastingBans)) {
      cluster.begin(Kind.KILL_INSTANCE, "n1", "web");
      cluster.awaitStatus("web cannot fail over.");
      assertThat(status(cluster))
          .contains("web cannot fail over. This answer may be outdated", "if n2 loses power:");
      awaitStatus(cluster, "web cannot fail over.\n", "if n2 loses power or its network");
    }
  }

  @Test
  void deadFencingDeviceIsReportedUntilCleanup() {
    try (ScriptedCluster cluster = start(3, text -> text)) {
      Runnable repair = cluster.breakFencing();
      awaitStatus(
          cluster, "n1 cannot be fenced, because power has failed", "$ drover stonith test power");
      cluster.runFor(Duration.ofSeconds(20));
      repair.run();
      cluster.succeed("cleanup", Map.of("resource", "power"));
      awaitStatus(cluster, READY);
    }
  }

  @Test
  void pairWithoutFencingCannotFailOver() {
    try (ScriptedCluster cluster = start(2, text -> text + "options: {fencing-enabled: false}\n")) {
      assertThat(status(cluster))
          .contains("web cannot fail over.", "only after it has cut the power")
          .doesNotContain("Nothing is wrong");
    }
  }

  @Test
  void pairCannotFailOverToMemberWithoutVote() {
    try (ScriptedCluster cluster = start(2, text -> text)) {
      Runnable freeSpace = cluster.begin(Kind.FILL_DISK, "n2");
      awaitStatus(cluster, "web cannot fail over.\n", "no majority would remain");
      freeSpace.run();
      awaitStatus(cluster, READY);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, FILL_DISK, n1", "5, POWER_LOSS, n5"})
  void clusterIsNotReadyWithoutEveryVote(int members, Kind fault, String node) {
    try (ScriptedCluster cluster = start(members, text -> text)) {
      cluster.awaitLog("readiness: " + READY);
      Runnable repair = cluster.begin(fault, node);
      awaitStatus(cluster, "The cluster is not ready for a failover.", "Not every member can vote");
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(status(cluster)).doesNotContain(READY);
      assertThat(cluster.send("readiness", Map.of()).succeeded()).isFalse();
      assertThat(cluster.events()).containsOnlyOnce("readiness: " + READY);

      repair.run();
      cluster.await("it is ready", () -> cluster.send("readiness", Map.of()).succeeded());
      assertThat(cluster.simulation.raft.hasVote(node)).isTrue();
    }
  }

  @Test
  void threeMembersCannotLoseASecondOne() {
    try (ScriptedCluster cluster = start(3, text -> text)) {
      assertThat(predict(cluster, new StopNodes(List.of("n1"), false, false))).isEmpty();
      cluster.cutPower("n3");
      awaitStatus(
          cluster, "web cannot fail over.\n", "n3 is unreachable, so no majority would remain");
      assertThat(predict(cluster, new StopNodes(List.of("n2"), false, true)))
          .startsWith("web would be down");
    }
  }

  @Test
  void witnessLetsWatchdogsReplaceTheDevice() {
    Setup setup = Setup.of(2, 0, Feature.WITNESS, Feature.WATCHDOGS);
    try (ScriptedCluster cluster = start(setup, setup.configuration())) {
      awaitStatus(cluster, READY);
      cluster.cutPower(Setup.WITNESS);
      awaitStatus(cluster, "q is unreachable, so no majority would remain");
    }
  }

  @Test
  void serviceForOneNodeIsNoProblemButBanByCommandIs() {
    try (ScriptedCluster cluster =
        start(2, text -> text + "  - {locate: web, on: n2, score: -INFINITY}\n")) {
      assertThat(status(cluster))
          .startsWith("Nothing is wrong.\nNo service is configured to fail over.");
    }
    try (ScriptedCluster cluster = start(2, text -> text)) {
      cluster.succeed(
          "amend", Map.of("kind", "PLACE", "subject", "web", "name", "n2", "value", "-INFINITY"));
      assertThat(status(cluster))
          .contains("Readiness for a failover is unknown: the cluster has just changed.");
      awaitStatus(cluster, "web cannot fail over.\n", "$ drover resource clear web");
      assertThat(status(cluster)).doesNotContain("was fenced");
    }
  }

  @Test
  void missingCapacityIsReported() {
    UnaryOperator<String> edit =
        text ->
            text.replace("[NODES]", "{n1: {utilization: {cpu: 4}}, n2: {utilization: {cpu: 1}}}")
                    .replace("web\", ", "web\", utilization: {cpu: 2}, ")
                + "options: {placement-strategy: utilization}\n";
    try (ScriptedCluster cluster = start(2, edit)) {
      assertThat(status(cluster)).startsWith("web cannot fail over.").contains("cpu");
    }
  }

  @Test
  void checkThatFailsEverywhereIsReported() {
    String check = "checks: {up: {tcp: \"127.0.0.1:80\", interval: 2s, startup: 10s}}, ";
    try (ScriptedCluster cluster =
        start(
            2,
            text ->
                text.replace("web\", ", "web\", " + check)
                    .replace("100}", "100, migration-threshold: 2}"))) {
      awaitStatus(cluster, READY);
      List<Runnable> repairs =
          List.of(cluster.begin(Kind.CHECKS_FAIL, "n1"), cluster.begin(Kind.CHECKS_FAIL, "n2"));
      awaitStatus(cluster, "where the checks of web have failed");
      repairs.forEach(Runnable::run);
      cluster.succeed("cleanup", Map.of("resource", "web"));
      awaitStatus(cluster, READY);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "block, '`on-fail: block`, the cluster would leave web'",
    "stop, change its `on-fail`"
  })
  void imaginedFailureIsASuppositionThatNamesItsSetting(String response, String setting) {
    String monitor = "monitor: {interval: 10s, on-fail: " + response + "}";
    try (ScriptedCluster cluster = start(3, file -> file.replaceFirst("monitor: 10s", monitor))) {
      awaitStatus(cluster, "the cluster would", setting, "$ drover resource config web");
      assertThat(status(cluster)).doesNotContain("web has failed", "Remove that cause", "cleanup");
      assertThat(cluster.succeed("status", Map.of("as", "json"))).contains("\"no-recovery\"");
      assertThat(cluster.events()).contains("`drover resource config web`");
    }
  }

  @Test
  void nodeWithoutDeviceIsNotFencedOnRequest() {
    try (ScriptedCluster cluster = start(3, file -> file.replace("HOSTS", "n1 n2"))) {
      CommandResponse response = cluster.send("fence-node", Map.of("node", "n3"));
      assertThat(response.exitCode()).isEqualTo(CommandResponse.REJECTED);
      assertThat(response.text()).contains("configure a device that can fence n3");
    }
  }
}
