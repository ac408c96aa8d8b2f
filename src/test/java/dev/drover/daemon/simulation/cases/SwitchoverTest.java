package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.SetAttribute;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.protocol.SwitchoverReport;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Switches services over in simulated clusters. No client takes part after the first request. */
@Tag(TestLevel.SWEEPS)
class SwitchoverTest {
  private static final String VALIDATOR_PAIR = "scenarios/validator-pair/cluster.yaml";
  private static final String LAGGING_BACKUP = "docs/policies/no-lagging-backup/cluster.yaml";
  private static final String ROLE_COMMANDS = "scenarios/role-commands/cluster.yaml";
  private static final String UNPROTECTED = "src/test/simulation/validators/unprotected/";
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

  /** Sends a request whose simulation takes so long that something else happens meanwhile. */
  private static CommandResponse sendDuring(
      ScriptedCluster cluster, String resource, String node, Runnable event) {
    String leader = cluster.awaitLeader();
    cluster.machine(leader).pause("outages", Duration.ofSeconds(3));
    var request = new BeginSwitchover(resource, node, TIMEOUT, false, false).encode();
    CompletableFuture<CommandResponse> response = new CompletableFuture<>();
    cluster.simulation.operator.send(
        leader, request.verb(), request.arguments().values(), response::complete);
    cluster.runFor(Duration.ofMillis(500));
    event.run();
    assertThat(response).isNotDone();
    cluster.await("the switchover is answered", response::isDone);
    return response.join();
  }

  /** Sets the promotion score of {@code db} at once, or deletes it. */
  private static void setScoreNow(ScriptedCluster cluster, String node, @Nullable String score) {
    cluster.machine(node).services.fixedPromotionScore = score;
    var request = new SetAttribute(node, "master-db", score, Duration.ZERO);
    assertThat(send(cluster, request).succeeded()).isTrue();
  }

  /** Begins a start of {@code other} on {@code n3}, which outlasts the test. */
  private static void beginUnrelatedWork(ScriptedCluster cluster, String configuration) {
    cluster.machine("n3").services.callTimes.put("start other", Duration.ofMinutes(5));
    cluster.apply(
        configuration
            .replace(
                "\nresources:\n",
                "\nresources:\n  - {primitive: other, agent: \"ocf:test:web\", operations: {start: {timeout: 9min}}}\n")
            .replace(
                "\nconstraints:\n",
                "\nconstraints:\n  - {locate: other, on: n3, score: INFINITY}\n"));
    cluster.awaitCall("start other n3");
  }

  private static boolean isActive(ScriptedCluster cluster, String service, String node) {
    return service.equals("validator")
        ? cluster.machine(node).services.state(service) == State.PROMOTED
        : cluster.isRunning(service, node);
  }

  @ParameterizedTest
  @CsvSource({
    VALIDATOR_PAIR + ", peerservice",
    LAGGING_BACKUP + ", peerservice",
    ROLE_COMMANDS + ", validator"
  })
  void shippedValidatorGoesThereAndBack(String file, String service) throws IOException {
    try (ScriptedCluster cluster = startShipped(file)) {
      for (String node : List.of("pcmk2", "pcmk1")) {
        assertThat(awaitEnd(cluster, begin(cluster, service, node)).stage())
            .isEqualTo(Stage.COMPLETED);
        cluster.assertFenced();
        assertThat(isActive(cluster, service, node)).as(cluster::log).isTrue();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    VALIDATOR_PAIR + ", peerservice, stop, true",
    VALIDATOR_PAIR + ", peerservice, start, false",
    LAGGING_BACKUP + ", peerservice, start, true",
    LAGGING_BACKUP + ", peerservice, stop, false",
    ROLE_COMMANDS + ", validator, demote, true",
    ROLE_COMMANDS + ", validator, promote, false"
  })
  void shippedValidatorSurvivesThePowerLossOfTheLeader(
      String file, String service, String task, boolean isLeaderTheSource) throws IOException {
    try (ScriptedCluster cluster = startShipped(file)) {
      String leader = cluster.awaitLeader();
      String survivor = cluster.awaitFollower();
      awaitEnd(cluster, begin(cluster, service, isLeaderTheSource ? leader : survivor));
      cluster.runFor(Duration.ofSeconds(30));
      String call = task + " " + service;
      long calls = cluster.countCalls(call);
      cluster.machine(leader).services.callTimes.put(call, Duration.ofSeconds(5));
      cluster.machine(survivor).services.callTimes.put(call, Duration.ofSeconds(5));
      SwitchoverId id = begin(cluster, service, null);
      cluster.await(call, () -> cluster.countCalls(call) > calls);

      cluster.cutPower(leader);

      assertThat(awaitEnd(cluster, id).stage())
          .isEqualTo(isLeaderTheSource ? Stage.COMPLETED : Stage.FAILED);
      cluster.assertFenced(leader);
      assertThat(isActive(cluster, service, survivor)).as(cluster::log).isTrue();
    }
  }

  @Test
  void signerWithRoleCommandsIsNotSwitchedToALaggingInstance() throws Exception {
    String file =
        Files.readString(Path.of(UNPROTECTED + "role-commands.yaml"))
            .replace(
                "      roles:",
                """
                      options: {x-max-lag: 30}
                      checks:
                        height: {http: "http://127.0.0.1:8545", value: /result, attribute: block-height, interval: 5s, advances-within: 30s}
                      roles:\
                """);
    GivenFile withPolicy = GivenFile.at(LAGGING_BACKUP).withText(file);
    try (ScriptedCluster cluster = start(Setup.of(1, withPolicy, Set.of()), file)) {
      Runnable catchUp = cluster.begin(Kind.LAG, "pcmk2");
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(reject(cluster, "validators", "pcmk2")).contains("lags");

      catchUp.run();
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(awaitEnd(cluster, begin(cluster, "validators", null)).stage())
          .isEqualTo(Stage.COMPLETED);
    }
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
      assertThat(end.text()).contains("peerservice has failed on pcmk2");
      cluster.awaitRunning("peerservice", "pcmk1");
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(reject(cluster, "Peer", "pcmk2")).contains("drover resource cleanup");
    }
  }

  @Test
  void laggingBackupIsRejectedUntilItHasCaughtUp() throws IOException {
    try (ScriptedCluster cluster = startShipped(LAGGING_BACKUP)) {
      Runnable catchUp = cluster.begin(Kind.LAG, "pcmk2");
      cluster.runFor(Duration.ofSeconds(90));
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
    try (ScriptedCluster cluster = startShipped(UNPROTECTED + "validator-pair.yaml")) {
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
          .contains("db has failed on n2");
      cluster.assertFenced();
      assertPromoted(cluster, "n1");
    }
  }

  @Test
  void addressThatCannotFollowTheRoleEndsTheSwitchover() {
    try (ScriptedCluster cluster = startDatabase()) {
      cluster.begin(Kind.AGENT_FAILS, "n2", "start:address");

      assertThat(awaitEnd(cluster, begin(cluster, "db-clone", "n2")).text())
          .contains("address has failed on n2");
      cluster.awaitRunning("address", "n1");
    }
  }

  @Test
  void targetThatBecomesUnfitDuringTheSimulationIsRejected() {
    try (ScriptedCluster cluster = startDatabase()) {
      CommandResponse response =
          sendDuring(cluster, "db-clone", "n2", () -> setScoreNow(cluster, "n2", "-1000"));

      assertThat(response.text()).contains("nothing was changed", "is not promoted on `n2`");
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(cluster.countCalls("demote")).isZero();
    }
  }

  @Test
  void standbyDuringTheSimulationStopsNothing() {
    try (ScriptedCluster cluster = startWeb("INFINITY")) {
      Runnable standby =
          () -> cluster.succeed("amend", Operator.nodeAttribute("n2", "standby", "true"));

      assertThat(sendDuring(cluster, "web", "n2", standby).text())
          .contains("nothing was changed", "standby");
      cluster.runFor(Duration.ofSeconds(5));
      assertThat(cluster.countCalls("stop web")).isZero();
    }
  }

  /** The promotion would begin before the leader judges the switchover again. */
  @ParameterizedTest
  @ValueSource(strings = {"-1000", "-INFINITY"})
  void targetThatBecomesUnfitDuringTheDemotionIsNotPromoted(String score) {
    try (ScriptedCluster cluster = startDatabase()) {
      cluster.machine("n1").services.callTimes.put("demote db", Duration.ofSeconds(1));
      cluster.machine(cluster.awaitLeader()).pause("switchovers", Duration.ofSeconds(5));
      SwitchoverId id = begin(cluster, "db-clone", "n2");
      cluster.awaitCall("demote db n1");

      setScoreNow(cluster, "n2", score);

      assertThat(awaitEnd(cluster, id).text()).contains("has failed", "is not promoted on `n2`");
      cluster.assertFenced();
      assertPromoted(cluster, "n1");
      assertThat(cluster.countCalls("promote db n2")).isZero();
    }
  }

  @Test
  void targetThatLosesItsScoreDuringTheDemotionIsNotPromoted() {
    try (ScriptedCluster cluster = startDatabase()) {
      cluster.machine("n1").services.callTimes.put("demote db", Duration.ofSeconds(3));
      SwitchoverId id = begin(cluster, "db-clone", "n2");
      cluster.awaitCall("demote db n1");

      setScoreNow(cluster, "n2", null);

      assertThat(awaitEnd(cluster, id).stage()).isEqualTo(Stage.FAILED);
      cluster.assertFenced();
      assertThat(cluster.countCalls("promote db n2")).isZero();
    }
  }

  @Test
  void unrelatedWorkDoesNotKeepAHopelessSwitchover() {
    try (ScriptedCluster cluster = startWeb("INFINITY")) {
      cluster.machine("n1").services.callTimes.put("stop web", Duration.ofSeconds(10));
      SwitchoverId id = begin(cluster, "web", "n2");
      beginUnrelatedWork(cluster, WEB.replace("STICKINESS", "INFINITY"));

      cluster.succeed("amend", Operator.nodeAttribute("n2", "standby", "true"));

      assertThat(awaitEnd(cluster, id).text()).contains("has failed", "standby");
      cluster.awaitRunningElsewhere("web", "n2");
    }
  }

  @Test
  void unrelatedWorkDoesNotKeepAnAddressDown() {
    try (ScriptedCluster cluster = startDatabase()) {
      beginUnrelatedWork(cluster, cluster.configuration());
      cluster.begin(Kind.AGENT_FAILS, "n2", "start:address");

      assertThat(awaitEnd(cluster, begin(cluster, "db-clone", "n2")).text())
          .contains("address has failed on n2");
      cluster.awaitRunning("address", "n1");
    }
  }

  @Test
  void unrelatedWorkDoesNotProlongTheWaitForScores() {
    try (ScriptedCluster cluster = startDatabase()) {
      beginUnrelatedWork(cluster, cluster.configuration());

      assertThat(awaitEnd(cluster, begin(cluster, "db-clone", "n2")).text())
          .endsWith("the scores move it back to n1");
    }
  }

  /** The move, the score of the target, and the score of the source that a ban would replace. */
  @ParameterizedTest
  @CsvSource({"100, n1, INFINITY", "100, n3, 5", "100, n2, 5", "INFINITY, n1, -5"})
  void earlierConstraintOfAnOperatorIsKept(String stickiness, String node, String score) {
    try (ScriptedCluster cluster = startWeb(stickiness)) {
      cluster.succeed("locate", Map.of("subject", "web", "name", node, "value", score));
      cluster.runFor(Duration.ofSeconds(5));

      assertThat(reject(cluster, "web", "n2"))
          .contains("a switchover would undo that", "`drover resource clear web " + node + "`");
    }
  }

  @Test
  void banOfAThirdNodeOutlastsAFailedSwitchover() {
    try (ScriptedCluster cluster = startWeb("INFINITY")) {
      cluster.succeed("locate", Map.of("subject", "web", "name", "n3", "value", "-INFINITY"));
      cluster.begin(Kind.AGENT_FAILS, "n2", "start:web");

      SwitchoverId id = begin(cluster, "web", "n2");

      cluster.await("it has ended", () -> progress(cluster, id).orElseThrow().hasEnded());
      assertThat(overrides(cluster)).contains("is banned from n3").doesNotContain("switchover");
      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void memberOfAnUnsupportedReleaseBlocksASwitchover() {
    try (ScriptedCluster cluster = startWeb("100")) {
      String older = cluster.awaitFollower();
      ClusterMember leader = cluster.machine(cluster.awaitLeader()).member().orElseThrow();
      RaftReplica log = leader.replica();
      ClusterMessage status =
          new ClusterMessage.LogStatus(
              older, log.epoch(), log.logIdentity().id().toString(), false, false, false, 4, true);
      leader
          .loop()
          .execute(() -> leader.messageReceived(cluster.machine(older).identity, null, status));

      assertThat(reject(cluster, "web", "n2")).contains(older + " runs a release before");
    }
  }
}
