package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.JsonResponse;
import dev.drover.controller.protocol.MessageCodec;
import dev.drover.controller.protocol.OperatorRequest;
import dev.drover.controller.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.controller.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.controller.protocol.SwitchoverId;
import dev.drover.controller.protocol.SwitchoverProgress;
import dev.drover.controller.protocol.SwitchoverProgress.Stage;
import dev.drover.controller.protocol.SwitchoverReport;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.daemon.simulation.Step.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Switches services over in simulated clusters. No client takes part after the first request. */
class SwitchoverTest {
  private static final String VALIDATOR_PAIR = "scenarios/validator-pair/cluster.yaml";
  private static final String LAGGING_BACKUP = "docs/policies/no-lagging-backup/cluster.yaml";
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String WEB =
      """
      cluster: ring
      defaults: {resource: {resource-stickiness: STICKINESS}}
      nodes: [n1, n2, n3]
      resources:
        - {primitive: web, agent: "ocf:test:web", operations: {monitor: 10s, start: {timeout: 3min}}}
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: "n1 n2 n3"}}
      constraints:
        - {locate: web, on: n1, score: 50}
        - {locate: web, on: n3, score: 20}
      """;

  private static ScriptedCluster start(Setup setup, String configuration) {
    ScriptedCluster cluster = new ScriptedCluster(setup);
    cluster.boot(setup.machineNames().toArray(String[]::new));
    cluster.awaitLeader();
    // The simulated fence agent lacks the parameters of a real one.
    cluster.succeed(
        "config-apply", Map.of("name", "cluster.yaml", "text", configuration, "force", "yes"));
    cluster.runFor(Duration.ofSeconds(25));
    return cluster;
  }

  private static ScriptedCluster startWeb(String stickiness) {
    return start(Setup.of(3, 0), WEB.replace("STICKINESS", stickiness));
  }

  private static ScriptedCluster startShipped(String path) throws IOException {
    return start(Setup.of(1, GivenFile.at(path), Set.of()), Files.readString(Path.of(path)));
  }

  /** Starts a database whose agents have set the promotion scores 1001, 1000 and 990 for good. */
  private static ScriptedCluster startDatabase() {
    Setup setup = Setup.of(3, 0, Feature.PROMOTABLE);
    ScriptedCluster cluster = new ScriptedCluster(setup);
    setScores(cluster, "1001", "1000", "990");
    cluster.start(cluster.configuration());
    cluster.runFor(Duration.ofSeconds(25));
    assertPromoted(cluster, "n1");
    return cluster;
  }

  /** Each agent reports its score with its next call. */
  private static void setScores(ScriptedCluster cluster, String... scores) {
    for (int i = 0; i < scores.length; i++) {
      cluster.machine("n" + (i + 1)).services.fixedPromotionScore = scores[i];
    }
  }

  private static void assertPromoted(ScriptedCluster cluster, String node) {
    assertThat(cluster.machine(node).services.state("db"))
        .as(cluster::log)
        .isEqualTo(State.PROMOTED);
  }

  private static CommandResponse send(ScriptedCluster cluster, OperatorRequest request) {
    OperatorRequest.Encoded encoded = request.encode();
    return cluster.send(encoded.verb(), encoded.arguments().values());
  }

  private static SwitchoverReport begin(ScriptedCluster cluster, BeginSwitchover request) {
    CommandResponse response = send(cluster, request);
    return JsonResponse.read(response, SwitchoverReport.class)
        .orElseThrow(() -> new AssertionError(response.text()));
  }

  private static SwitchoverId begin(
      ScriptedCluster cluster, String resource, @Nullable String node) {
    return begin(cluster, new BeginSwitchover(resource, node, TIMEOUT, false, false)).id();
  }

  /** Returns the reason for a rejection, which must not have stopped or stored anything. */
  private static String reject(ScriptedCluster cluster, String resource, @Nullable String node) {
    long disturbances = cluster.countCalls("stop") + cluster.countCalls("demote");
    String before = overrides(cluster);
    CommandResponse response =
        send(cluster, new BeginSwitchover(resource, node, TIMEOUT, false, false));
    assertThat(response.exitCode()).as(response.text()).isEqualTo(CommandResponse.REJECTED);
    cluster.runFor(Duration.ofSeconds(2));
    assertThat(overrides(cluster)).isEqualTo(before);
    assertThat(cluster.countCalls("stop") + cluster.countCalls("demote")).isEqualTo(disturbances);
    return response.text();
  }

  private static Optional<SwitchoverProgress> progress(ScriptedCluster cluster, SwitchoverId id) {
    return JsonResponse.read(send(cluster, new ShowSwitchover(id)), SwitchoverProgress.class);
  }

  private static String overrides(ScriptedCluster cluster) {
    return cluster.send("config-show", Map.of()).text();
  }

  /** Waits until the constraint is gone without any command, and returns the verdict. */
  private static SwitchoverProgress awaitEnd(ScriptedCluster cluster, SwitchoverId id) {
    cluster.await(
        "the constraint is gone",
        () -> {
          cluster.runFor(Duration.ofMillis(400));
          String shown = overrides(cluster);
          return shown.contains("resources:") && !shown.contains("switchover");
        });
    cluster.await("the leader answers", () -> progress(cluster, id).isPresent());
    assertThat(overrides(cluster)).doesNotContain("is moved", "is banned");
    return progress(cluster, id).orElseThrow();
  }

  @Test
  void validatorAndCitizenChangePlacesAndStayThere() throws IOException {
    try (ScriptedCluster cluster = startShipped(VALIDATOR_PAIR)) {
      SwitchoverId id = begin(cluster, "peerservice", null);

      assertThat(id.resource()).isEqualTo("Peer");
      assertThat(awaitEnd(cluster, id).stage()).isEqualTo(Stage.COMPLETED);
      cluster.assertFenced();
      assertThat(cluster.isRunning("peerservice", "pcmk2")).isTrue();
      assertThat(cluster.isRunning("ctzservice", "pcmk1")).isTrue();
      assertThat(cluster.countCalls("start peerservice")).isEqualTo(2);
      assertThat(cluster.events()).contains("the switchover of Peer to pcmk2 is complete");
    }
  }

  @Test
  void validatorReturnsIfItsStartFails() throws IOException {
    try (ScriptedCluster cluster = startShipped(VALIDATOR_PAIR)) {
      cluster.begin(Kind.AGENT_FAILS, "pcmk2", "start:peerservice");

      SwitchoverProgress end = awaitEnd(cluster, begin(cluster, "Peer", "pcmk2"));

      assertThat(end.stage()).isEqualTo(Stage.FAILED);
      assertThat(end.text()).endsWith("peerservice has failed on pcmk2");
      cluster.awaitRunning("peerservice", "pcmk1");
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(reject(cluster, "Peer", "pcmk2")).contains("drover resource cleanup");
    }
  }

  @Test
  void laggingBackupIsRejectedUntilItHasCaughtUp() throws IOException {
    try (ScriptedCluster cluster = startShipped(LAGGING_BACKUP)) {
      Runnable catchUp = cluster.begin(Kind.LAG, "pcmk2");
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(reject(cluster, "Peer", "pcmk2")).contains("caught up");
      assertThat(reject(cluster, "Peer", null)).contains("no other node can take Peer over");

      catchUp.run();
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(awaitEnd(cluster, begin(cluster, "Peer", null)).stage())
          .isEqualTo(Stage.COMPLETED);
    }
  }

  @Test
  void lossOfAnotherServiceIsAWarningUnlessTheRequestIsSafe() throws IOException {
    try (ScriptedCluster cluster = startShipped(VALIDATOR_PAIR)) {
      cluster.succeed(
          "attribute-set",
          Map.of("node", "pcmk1", "name", "#check-failed-ctzservice", "value", "99999999999999"));

      CommandResponse safe = send(cluster, new BeginSwitchover("Peer", null, TIMEOUT, true, false));
      assertThat(safe.text()).contains("nothing was changed: Ctz would be down", "`--safe`");

      SwitchoverReport simulated =
          begin(cluster, new BeginSwitchover("Peer", null, TIMEOUT, false, true));
      assertThat(simulated.outages()).singleElement().asString().startsWith("Ctz would be down");
      assertThat(overrides(cluster)).doesNotContain("is moved");
    }
  }

  @Test
  void switchoverThatLeavesAnotherServiceNoPlaceIsRejected() throws IOException {
    try (ScriptedCluster cluster = startShipped(VALIDATOR_PAIR)) {
      cluster.succeed("locate", Map.of("subject", "Ctz", "name", "pcmk1", "value", "-INFINITY"));
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(reject(cluster, "Peer", null)).contains("would leave VIP2 no place");
    }
  }

  @Test
  void nodeThatIsNotReadyIsRejectedWithTheCause() {
    try (ScriptedCluster cluster = startWeb("100")) {
      Runnable unstandby = cluster.begin(Kind.STANDBY, "n2");
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(reject(cluster, "web", "n2")).contains("standby", "drover node unstandby n2");
      unstandby.run();
      cluster.runFor(Duration.ofSeconds(10));

      cluster.succeed("locate", Map.of("subject", "web", "name", "n2", "value", "-INFINITY"));
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(reject(cluster, "web", "n2")).contains("drover resource clear web");

      cluster.shutDown("n3");
      cluster.runFor(Duration.ofSeconds(10));
      assertThat(reject(cluster, "web", "n3")).contains("does not move to `n3`");
      assertThat(reject(cluster, "web", null)).contains("no other node");
      assertThat(send(cluster, new BeginSwitchover("web", "n9", TIMEOUT, false, false)).text())
          .contains("`n9` is not a node");
    }
  }

  @Test
  void serviceInMaintenanceIsRejected() {
    try (ScriptedCluster cluster = startWeb("100")) {
      cluster.begin(Kind.MAINTENANCE, "n1");
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(reject(cluster, "web", "n2")).contains("maintenance");
    }
  }

  @Test
  void nodeWhereTheChecksHaveFailedIsRejected() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3, Feature.CHECKS)) {
      cluster.succeed(
          "attribute-set",
          Map.of("node", "n2", "name", "#check-failed-web", "value", "99999999999999"));
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(reject(cluster, "web", "n2")).contains("the checks of web have failed");
    }
  }

  @Test
  void serviceThatWouldMoveBackIsLeftAlone() {
    try (ScriptedCluster cluster = startWeb("10")) {
      assertThat(reject(cluster, "web", "n2")).contains("the scores would move it back to n1");
    }
  }

  @Test
  void serviceWithInfiniteStickinessMovesToTheNodeThatTheClusterPrefers() {
    try (ScriptedCluster cluster = startWeb("INFINITY")) {
      assertThat(awaitEnd(cluster, begin(cluster, "web", null)).stage()).isEqualTo(Stage.COMPLETED);
      cluster.assertFenced();
      assertThat(cluster.isRunning("web", "n3")).isTrue();

      cluster.begin(Kind.AGENT_FAILS, "n2", "start:web");
      assertThat(awaitEnd(cluster, begin(cluster, "web", "n2")).stage()).isEqualTo(Stage.FAILED);
      cluster.awaitRunningElsewhere("web", "n2");
    }
  }

  @Test
  void nextLeaderEndsTheSwitchover() {
    try (ScriptedCluster cluster = startWeb("100")) {
      String leader = cluster.awaitLeader();
      String target = leader.equals("n2") ? "n3" : "n2";
      cluster.machine(target).services.callTimes.put("start web", Duration.ofSeconds(30));
      SwitchoverId id = begin(cluster, "web", target);
      cluster.awaitCall("start web " + target);

      cluster.restart(leader);

      assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
      assertThat(awaitEnd(cluster, id).stage()).isEqualTo(Stage.COMPLETED);
      cluster.assertFenced();
      assertThat(cluster.isRunning("web", target)).isTrue();

      cluster.restart(cluster.awaitLeader());
      assertThat(awaitEnd(cluster, id).stage()).isEqualTo(Stage.COMPLETED);
    }
  }

  @Test
  void targetThatLosesPowerDoesNotAttractTheServiceLater() {
    try (ScriptedCluster cluster = startWeb("100")) {
      cluster.machine("n2").services.callTimes.put("start web", Duration.ofSeconds(30));
      SwitchoverId id = begin(cluster, "web", "n2");
      cluster.awaitCall("start web n2");

      Runnable restorePower = cluster.cutPower("n2");
      assertThat(awaitEnd(cluster, id).stage()).isEqualTo(Stage.FAILED);
      restorePower.run();

      cluster.assertFenced("n2");
      assertThat(cluster.isRunning("web", "n1")).isTrue();
    }
  }

  @Test
  void slowSwitchoverCanBeJoinedButNotRedirectedAndEndsAtItsTimeout() {
    try (ScriptedCluster cluster = startWeb("100")) {
      cluster.machine("n2").services.callTimes.put("start web", Duration.ofSeconds(60));
      var request = new BeginSwitchover("web", "n2", Duration.ofSeconds(20), false, false);
      SwitchoverId id = begin(cluster, request).id();
      cluster.awaitCall("start web n2");

      assertThat(begin(cluster, "web", null)).isEqualTo(id);
      assertThat(reject(cluster, "web", "n3")).contains("already being switched over to n2");
      assertThat(awaitEnd(cluster, id).stage()).isEqualTo(Stage.TIMED_OUT);
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void moveOfAnOperatorReplacesTheSwitchoverAndStays() {
    try (ScriptedCluster cluster = startWeb("100")) {
      cluster.machine("n2").services.callTimes.put("start web", Duration.ofSeconds(10));
      begin(cluster, "web", "n2");

      cluster.succeed("locate", Map.of("subject", "web", "name", "n2", "value", "INFINITY"));

      cluster.runFor(Duration.ofSeconds(30));
      assertThat(overrides(cluster)).contains("web is moved to n2").doesNotContain("switchover");
    }
  }

  @Test
  void banOfTheTargetFreesTheSourceToo() {
    try (ScriptedCluster cluster = startWeb("INFINITY")) {
      cluster.machine("n2").services.callTimes.put("start web", Duration.ofSeconds(10));
      begin(cluster, "web", "n2");
      assertThat(overrides(cluster)).contains("web is banned from n1");

      cluster.succeed("locate", Map.of("subject", "web", "name", "n2", "value", "-INFINITY"));

      cluster.runFor(Duration.ofSeconds(3));
      assertThat(overrides(cluster)).contains("web is banned from n2").doesNotContain("from n1");
    }
  }

  @Test
  void promotedRoleIsHeldUntilItsAgentHasRaisedItsScore() {
    try (ScriptedCluster cluster = startDatabase()) {
      SwitchoverId id = begin(cluster, "db-clone", "n3");
      cluster.await(
          "the scores are awaited",
          () -> progress(cluster, id).orElseThrow().stage() == Stage.AWAITING_SCORES);
      cluster.runFor(Duration.ofSeconds(5));
      setScores(cluster, "990", "1000", "1001");

      assertThat(awaitEnd(cluster, id).stage()).isEqualTo(Stage.COMPLETED);
      cluster.assertFenced();
      assertPromoted(cluster, "n3");
      assertThat(cluster.isRunning("address", "n3")).isTrue();
      assertThat(cluster.countCalls("promote db")).isEqualTo(2);
    }
  }

  @Test
  void promotedRoleMovesAlthoughItsAddressHasInfiniteStickiness() {
    try (ScriptedCluster cluster = startDatabase()) {
      cluster.succeed(
          "amend",
          Map.of(
              "kind",
              "RESOURCE_OPTION",
              "subject",
              "address",
              "name",
              "resource-stickiness",
              "value",
              "INFINITY"));

      assertThat(awaitEnd(cluster, begin(cluster, "db-clone", "n3")).stage())
          .isEqualTo(Stage.COMPLETED);
      cluster.assertFenced();
      assertPromoted(cluster, "n3");
      assertThat(cluster.countCalls("promote db")).isEqualTo(2);
    }
  }

  @Test
  void scoreThatNeverRisesIsReported() {
    try (ScriptedCluster cluster = startDatabase()) {
      SwitchoverId id = begin(cluster, "db-clone", null);

      assertThat(id.node()).isEqualTo("n2");
      assertThat(awaitEnd(cluster, id).text()).endsWith("the scores move it back to n1");
      cluster.assertFenced();
      assertPromoted(cluster, "n1");
    }
  }

  @Test
  void replicaThatItsAgentConsidersUnfitIsRejected() {
    try (ScriptedCluster cluster = startDatabase()) {
      setScores(cluster, "1001", "-1000", "990");
      cluster.runFor(Duration.ofSeconds(15));

      assertThat(reject(cluster, "db-clone", "n2")).contains("is not promoted on `n2`");
      assertThat(begin(cluster, "db-clone", null).node()).isEqualTo("n3");
    }
  }

  @Test
  void failedPromotionReleasesTheRole() {
    try (ScriptedCluster cluster = startDatabase()) {
      cluster.begin(Kind.AGENT_FAILS, "n2", "promote:db");

      assertThat(awaitEnd(cluster, begin(cluster, "db-clone", "n2")).text())
          .endsWith("db has failed on n2");
      cluster.assertFenced();
      assertPromoted(cluster, "n1");
    }
  }

  @Test
  void addressThatCannotFollowTheRoleEndsTheSwitchover() {
    try (ScriptedCluster cluster = startDatabase()) {
      cluster.begin(Kind.AGENT_FAILS, "n2", "start:address");

      assertThat(awaitEnd(cluster, begin(cluster, "db-clone", "n2")).text())
          .endsWith("address has failed on n2");
      cluster.awaitRunning("address", "n1");
    }
  }

  /** The fields that release 0.4.0 reads. */
  record ReleasedOverride(
      ConfigurationOverride.Kind kind,
      String subject,
      String name,
      @Nullable String value,
      @Nullable Long endsAt) {}

  @Test
  void olderMemberReadsAMoveThatExpires() throws IOException {
    var kind = ConfigurationOverride.Kind.LOCATION;
    ConfigurationOverride stored =
        new ConfigurationOverride(kind, "web", "n2", "INFINITY")
            .forSwitchover(Instant.ofEpochMilli(5000));

    assertThat(MessageCodec.fromJson(MessageCodec.toJson(stored), ReleasedOverride.class))
        .isEqualTo(new ReleasedOverride(kind, "web", "n2", "INFINITY", 5000L));
  }
}
