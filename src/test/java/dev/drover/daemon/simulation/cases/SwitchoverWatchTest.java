package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.OcfExitCode;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.protocol.SwitchoverReport;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.LogEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Switches the services of shipped files over to backups that are broken. */
@Tag(TestLevel.SWEEPS)
class SwitchoverWatchTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** A shipped file, the resource that is switched, its program, and its address. */
  enum Shipped {
    VALIDATOR("validator-pair", "Peer", "peerservice", "VIP1"),
    HAPROXY("haproxy", "address", "haproxy", "address"),
    POSTGRESQL("postgresql", "db-clone", "db", "address"),
    POSTGRESQL_PAIR("postgresql-pair", "db-clone", "db", "address");

    final String path;
    final String resource;
    final String program;
    final String address;

    Shipped(String folder, String resource, String program, String address) {
      this.path = "scenarios/" + folder + "/cluster.yaml";
      this.resource = resource;
      this.program = program;
      this.address = address;
    }
  }

  /** What a client of release 0.5.0 reads. */
  record ReleasedProgress(ReleasedStage stage, String text) {}

  enum ReleasedStage {
    MOVING,
    AWAITING_SCORES,
    COMPLETED,
    FAILED,
    TIMED_OUT
  }

  private Shipped shipped;
  private ScriptedCluster cluster;
  private String source;
  private String target;
  private SwitchoverId id;

  private void start(Shipped file) throws Exception {
    start(file, UnaryOperator.identity());
  }

  private void start(Shipped file, UnaryOperator<String> edit) throws Exception {
    shipped = file;
    String text = edit.apply(Files.readString(Path.of(file.path)));
    Setup setup = Setup.of(1, GivenFile.at(file.path).withText(text), Set.of());
    cluster = new ScriptedCluster(setup);
    cluster.boot(setup.machineNames().toArray(String[]::new));
    cluster.awaitLeader();
    // The simulated fence agent lacks the parameters of a real one.
    cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", text, "force", "yes"));
    cluster.await("the service runs", () -> !hosts().isEmpty());
    pass(20);
    source = hosts().get(0);
    target =
        setup.nodeNames().stream().filter(node -> !node.equals(source)).findFirst().orElseThrow();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private List<String> hosts() {
    State serving = shipped.program.equals("db") ? State.PROMOTED : State.STARTED;
    return cluster.simulation.setup.nodeNames().stream()
        .filter(node ->
            cluster.isRunning(shipped.address, node)
                && services(node).state(shipped.program) == serving)
        .toList();
  }

  private SimulatedServices services(String node) {
    return cluster.machine(node).services;
  }

  private void pass(int seconds) {
    cluster.runFor(Duration.ofSeconds(seconds));
  }

  private CommandResponse send(OperatorRequest request) {
    return cluster.send(request.encode().verb(), request.encode().arguments().values());
  }

  private SwitchoverId begin(Duration timeout) {
    CommandResponse response =
        send(new BeginSwitchover(shipped.resource, target, timeout, false, false));
    id =
        JsonResponse.read(response, SwitchoverReport.class)
            .orElseThrow(() -> new AssertionError(response.text()))
            .id();
    return id;
  }

  private void beginWatch() {
    begin(TIMEOUT);
    await(progress -> progress.phase() == Phase.WATCHING);
    assertThat(hosts()).containsExactly(target);
  }

  /** Waits for a progress. A client of release 0.5.0 must understand each answer. */
  private SwitchoverProgress await(Predicate<SwitchoverProgress> isAwaited) {
    for (int seconds = 0; seconds < 200; seconds++) {
      CommandResponse response = send(new ShowSwitchover(id));
      assertThat(JsonResponse.read(response, ReleasedProgress.class).isPresent())
          .isEqualTo(response.succeeded());
      Optional<SwitchoverProgress> progress = JsonResponse.read(response, SwitchoverProgress.class);
      if (progress.filter(isAwaited.or(SwitchoverProgress::hasEnded)).isPresent()) {
        assertThat(progress.get()).matches(isAwaited);
        return progress.get();
      }
      pass(1);
    }
    throw new AssertionError("the switchover makes no progress\n" + cluster.log());
  }

  private String awaitEnd() {
    String text = await(SwitchoverProgress::hasEnded).text();
    assertThat(cluster.succeed("config-show", Map.of()))
        .doesNotContain("for a switchover", "is watched on");
    return text;
  }

  private void assertReturned(String cause) {
    assertThat(awaitEnd()).contains(cause, "has returned to " + source);
    cluster.assertFenced();
    assertThat(hosts()).containsExactly(source);
  }

  private long countActivationsOnSource() {
    return cluster.countCalls("start %s %s".formatted(shipped.address, source))
        + cluster.countCalls("promote db " + source);
  }

  private void breakAddressOnTarget() {
    services(target).failureCode = OcfExitCode.NOT_CONFIGURED;
    cluster.begin(Kind.AGENT_FAILS, target, "start:" + shipped.address);
  }

  /** Ends the program, or the address of a database. */
  private void crashOnTarget() {
    services(target).kill(shipped.program.equals("db") ? shipped.address : shipped.program);
  }

  @ParameterizedTest
  @EnumSource
  void healthyServiceIsWatchedWhileItServes(Shipped file) throws Exception {
    start(file);
    beginWatch();
    Duration arrival = cluster.now();
    long calls = cluster.countCalls("");
    assertThat(awaitEnd()).endsWith("is complete");
    assertThat(cluster.now().minus(arrival).toSeconds()).isBetween(10L, 16L);
    assertThat(cluster.countCalls("")).isEqualTo(calls);
  }

  @Test
  void nextSwitchoverWarnsOfTheFailureUntilACleanup() throws Exception {
    start(Shipped.HAPROXY);
    beginWatch();
    services(target).kill(shipped.address);
    assertReturned("address has failed on " + target);
    BeginSwitchover dryRun = new BeginSwitchover(shipped.resource, target, TIMEOUT, true, true);

    assertThat(send(dryRun).text())
        .contains("address has failed on " + target + " since its last cleanup");

    cluster.succeed("cleanup", Map.of("resource", shipped.address));
    pass(10);
    assertThat(send(dryRun).text()).contains("moves from").doesNotContain("has failed");
  }

  @ParameterizedTest
  @EnumSource
  void serviceReturnsFromABackupWithARenamedInterface(Shipped file) throws Exception {
    start(file);
    breakAddressOnTarget();
    begin(TIMEOUT);
    assertReturned("%s has failed on %s (start: not configured)".formatted(file.address, target));
  }

  @ParameterizedTest
  @EnumSource
  void serviceReturnsAfterOneCrashWithoutAClient(Shipped file) throws Exception {
    start(file);
    beginWatch();
    pass(2);
    crashOnTarget();
    pass(60);
    assertThat(hosts()).containsExactly(source);
    assertReturned("has failed on " + target);
  }

  @ParameterizedTest
  @CsvSource({"600, check `block` failed", "45, the checks of peerservice have not passed"})
  void signerReturnsIfItsChecksNeverPass(int timeout, String cause) throws Exception {
    start(Shipped.VALIDATOR);
    begin(Duration.ofSeconds(timeout));
    cluster.awaitRunning("peerservice", target);
    cluster.begin(Kind.HANG_SERVICE, target, "peerservice");
    assertReturned(cause);
    cluster.assertLogged(
        "returns to " + source, "peerservice on " + source + ": waits for a block", "has returned");
  }

  @Test
  void serviceWithInfiniteStickinessReturns() throws Exception {
    start(Shipped.HAPROXY, text -> text.replace("stickiness: 100", "stickiness: INFINITY"));
    beginWatch();
    crashOnTarget();
    assertReturned("haproxy has failed");
  }

  @ParameterizedTest
  @EnumSource
  void stoppedServiceDoesNotReturn(Shipped file) throws Exception {
    start(file);
    beginWatch();
    long before = countActivationsOnSource();
    crashOnTarget();
    cluster.succeed(
        "amend",
        Map.of(
            "kind",
            "RESOURCE_OPTION",
            "subject",
            file.resource,
            "name",
            "target-role",
            "value",
            "Stopped"));
    assertThat(awaitEnd()).contains("an operator has stopped");
    pass(40);
    assertThat(hosts()).isEmpty();
    assertThat(countActivationsOnSource()).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource
  void serviceDoesNotReturnAfterAnUnconfirmedStop(Shipped file) throws Exception {
    start(file);
    beginWatch();
    long before = countActivationsOnSource();
    cluster.begin(Kind.DEVICE_FAILS, target);
    cluster.begin(Kind.AGENT_FAILS, target, "stop");
    crashOnTarget();
    services(target).kill(file == Shipped.HAPROXY ? file.address : file.program);
    assertThat(awaitEnd()).contains("does not return");
    pass(40);
    assertThat(countActivationsOnSource()).isEqualTo(before);
  }

  @Test
  void signerDoesNotReturnAfterDetectingAnother() throws Exception {
    String margin = "x-drover-handover-margin: 5s";
    start(
        Shipped.VALIDATOR,
        text -> text.replace(margin, margin + "\n          x-drover-other-signer-exit-codes: 2"));
    beginWatch();
    long starts = cluster.countCalls("start peerservice");
    services(target).detectOtherSigner("peerservice");
    assertThat(awaitEnd())
        .contains("does not return", "because peerservice has detected another signer");
    pass(60);
    assertThat(cluster.countCalls("start peerservice")).isEqualTo(starts);
  }

  @Test
  void returnDoesNotUndoTheBanOfAnOperator() throws Exception {
    start(Shipped.HAPROXY);
    beginWatch();
    cluster.succeed("locate", Map.of("subject", "address", "name", source, "value", "-INFINITY"));
    crashOnTarget();
    assertThat(awaitEnd()).contains("because address is banned from " + source);
    pass(20);
    assertThat(hosts()).containsExactly(target);
  }

  /** As PostgreSQL's agent does, the new primary raises its score only in a later monitor. */
  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, true",
    "POSTGRESQL, false",
    "POSTGRESQL_PAIR, true",
    "POSTGRESQL_PAIR, false"
  })
  void crashedPrimaryDoesNotReturnToOlderData(Shipped file, boolean areScoresOutdated)
      throws Exception {
    start(file);
    setScores("1100", "1000");
    pass(20);
    long before = countActivationsOnSource();
    begin(TIMEOUT);
    await(progress -> progress.stage() == Stage.AWAITING_SCORES);
    if (!areScoresOutdated) {
      setScores("1000", "1100");
      await(progress -> progress.phase() == Phase.WATCHING);
    }
    services(target).kill("db");
    pass(70);
    setScores("1000", "1100");
    assertThat(awaitEnd()).contains("does not return", "may have newer data");
    pass(30);
    assertThat(hosts()).containsExactly(target);
    assertThat(countActivationsOnSource()).isEqualTo(before);
  }

  private void setScores(String ofSource, String ofTarget) {
    services(source).fixedPromotionScore = ofSource;
    services(target).fixedPromotionScore = ofTarget;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void databaseReturnsOnlyToAReplicaThatHasCaughtUp(boolean catchesUp) throws Exception {
    start(Shipped.POSTGRESQL_PAIR);
    beginWatch();
    long before = countActivationsOnSource();
    services(source).fixedPromotionScore = "-1000";
    crashOnTarget();
    await(progress -> progress.phase() == Phase.AWAITING_DATA);
    if (catchesUp) {
      services(source).fixedPromotionScore = null;
      assertReturned("address has failed");
    } else {
      assertThat(awaitEnd()).contains("does not return", "is not promoted on");
      pass(20);
      assertThat(countActivationsOnSource()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @CsvSource({"VALIDATOR, true", "VALIDATOR, false", "POSTGRESQL, true", "POSTGRESQL, false"})
  void nextLeaderContinuesTheWatchAndTheReturn(Shipped file, boolean isReturning) throws Exception {
    start(file);
    beginWatch();
    if (isReturning) {
      crashOnTarget();
      await(progress -> progress.phase() == Phase.RETURNING);
      SwitchoverId first = id;
      assertThat(begin(TIMEOUT)).isEqualTo(first);
    }
    cluster.restart(cluster.awaitLeader());
    if (!isReturning) {
      await(progress -> progress.phase() == Phase.WATCHING);
      crashOnTarget();
    }
    assertReturned("has failed on " + target);
  }

  @Test
  void restartOfTheTargetsDaemonIsNoFailure() throws Exception {
    start(Shipped.POSTGRESQL);
    beginWatch();
    cluster.restart(target);
    assertThat(awaitEnd()).endsWith("is complete");
  }

  @Test
  void moveInDataOfAnOlderReleaseIsWatched() throws Exception {
    start(Shipped.HAPROXY);
    Instant now = cluster.simulation.startTime.plus(cluster.now());
    var move =
        new ConfigurationOverride(
                ConfigurationOverride.Kind.LOCATION, "address", target, "INFINITY")
            .forSwitchover(now.plus(TIMEOUT));
    byte[] entry =
        MessageCodec.encode(new LogEntry.OverrideChange(List.of(move), "ann", now.toEpochMilli()));
    ClusterMember leader = cluster.machine(cluster.awaitLeader()).member().orElseThrow();
    leader
        .loop()
        .execute(() -> {
          var unused = leader.replica().append(entry);
        });
    id = SwitchoverId.of(move);
    pass(1);
    await(progress -> progress.phase() == Phase.WATCHING);
    crashOnTarget();
    assertReturned("haproxy has failed");
  }

  @ParameterizedTest
  @EnumSource(names = {"STANDBY", "POWER_LOSS"})
  void errorOnTheBackupDoesNotBanTheFormerNode(Kind departure) throws Exception {
    start(Shipped.VALIDATOR);
    breakAddressOnTarget();
    Runnable comeBack = cluster.begin(departure, source);
    cluster.awaitCall("start VIP1 " + target);
    pass(5);
    comeBack.run();
    cluster.awaitRunning("peerservice", source);
  }

  /**
   * The agent's scores follow the role, or prefer the former primary until the recovery is over.
   */
  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, true",
    "POSTGRESQL, false",
    "POSTGRESQL_PAIR, true",
    "POSTGRESQL_PAIR, false"
  })
  void primaryThatCrashesDuringTheReturnKeepsItsRole(Shipped file, boolean areScoresOutdated)
      throws Exception {
    start(file);
    if (areScoresOutdated) {
      arriveWithOutdatedScores();
    } else {
      beginWatch();
    }
    long before = countPromotionsElsewhere();
    services(target).callTimes.put("notify db", Duration.ofSeconds(4));
    crashOnTarget();
    await(progress -> progress.phase() == Phase.RETURNING);
    // The notification delays the demotion.
    assertThat(services(target).state("db")).isEqualTo(State.PROMOTED);
    services(target).callTimes.clear();
    services(target).kill("db");
    pass(40);
    setScores("1000", "1100");

    assertThat(awaitEnd()).contains("does not return", "may have newer data");
    pass(20);
    assertThat(countPromotionsElsewhere()).isEqualTo(before);
    assertThat(hosts()).containsExactly(target);
  }

  private void arriveWithOutdatedScores() {
    setScores("1100", "1000");
    pass(20);
    begin(TIMEOUT);
    await(progress -> progress.stage() == Stage.AWAITING_SCORES);
    cluster.awaitRunning("address", target);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void disabledDependentDoesNotLeaveThePrimaryToOutdatedScores(boolean hasCrashed)
      throws Exception {
    start(Shipped.POSTGRESQL_PAIR);
    arriveWithOutdatedScores();
    long before = countPromotionsElsewhere();
    if (hasCrashed) {
      services(target).kill("db");
      await(progress -> progress.phase() == Phase.AWAITING_DATA);
    }
    cluster.succeed(
        "amend",
        Map.of(
            "kind",
            "RESOURCE_OPTION",
            "subject",
            "address",
            "name",
            "target-role",
            "value",
            "Stopped"));
    pass(12);
    setScores("1000", "1200");

    assertThat(awaitEnd()).contains("an operator has stopped address");
    pass(10);
    assertThat(countPromotionsElsewhere()).isEqualTo(before);
  }

  @Test
  void refusedReturnDoesNotLeaveThePrimaryToOutdatedScores() throws Exception {
    start(Shipped.POSTGRESQL_PAIR);
    String refusal =
        """
        import dev.drover.model.fact.*;

        rule "No service returns"
        when
          ObservedReturn()
        then
          insertLogical(SwitchoverVerdict.refusal("returns are turned off"));
        end
        """;
    cluster.succeed(
        "policy-apply",
        StoredRules.ofFiles(Map.of("policy.yaml", "", "9-diagnose/own.drl", refusal)).entries());
    arriveWithOutdatedScores();
    long before = countPromotionsElsewhere();
    crashOnTarget();
    pass(18);
    setScores("1000", "1200");
    pass(10);

    assertThat(awaitEnd()).contains("does not return", "returns are turned off");
    assertThat(countPromotionsElsewhere()).isEqualTo(before);
  }

  private long countPromotionsElsewhere() {
    return cluster.countCalls("promote db") - cluster.countCalls("promote db " + target);
  }

  /** Adds a resource to the file of HAProxy, with a colocation. */
  private static UnaryOperator<String> adding(String resource, String colocation) {
    return text ->
        text.replace("\nresources:\n", "\nresources:\n  - " + resource + "\n")
            .replace("\nconstraints:\n", "\nconstraints:\n  - " + colocation + "\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void partThatLosesItsPlaceFailsTheWatch(boolean isDisabled) throws Exception {
    start(
        Shipped.HAPROXY,
        adding(
                    "{primitive: mail, agent: 'ocf:heartbeat:Dummy'}",
                    "{colocate: mail, with: address, score: INFINITY, influence: false}")
                .andThen(text -> text.replace("stickiness: 100", "stickiness: INFINITY"))
            ::apply);
    beginWatch();
    if (isDisabled) {
      cluster.succeed(
          "amend",
          Map.of(
              "kind",
              "RESOURCE_OPTION",
              "subject",
              "mail",
              "name",
              "target-role",
              "value",
              "Stopped"));
      assertThat(awaitEnd()).contains("does not return", "an operator has stopped mail");
    } else {
      cluster.succeed("locate", Map.of("subject", "mail", "name", target, "value", "-INFINITY"));
      assertReturned("mail can no longer run on " + target);
    }
  }

  /** Lets the address need any instance of a clone, which only the target may promote. */
  private void startWithPrimaryOnTarget() throws Exception {
    start(
        Shipped.HAPROXY,
        adding(
            "{clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: 'ocf:pacemaker:Stateful',"
                + " operations: [{operation: monitor, interval: 5s, role: Promoted}, {operation: monitor, interval: 6s, role: Unpromoted}],"
                + " checks: {up: {http: 'http://127.0.0.1:8405/up', interval: 1s, timeout: 1s}}}}",
            "{colocate: address, with: db-clone, score: INFINITY}"));
    services(source).fixedPromotionScore = "-1000";
    pass(25);
    assertThat(services(target).state("db")).isEqualTo(State.PROMOTED);
  }

  @Test
  void cloneWhoseRoleStaysDoesNotPreventTheReturn() throws Exception {
    startWithPrimaryOnTarget();
    beginWatch();
    crashOnTarget();

    assertReturned("haproxy has failed");
  }

  @Test
  void partThatIsPromotedAlreadyNeedsNoNewPassOfItsChecks() throws Exception {
    startWithPrimaryOnTarget();
    begin(Duration.ofSeconds(30));

    assertThat(awaitEnd()).endsWith("is complete");
  }

  @Test
  void databaseDoesNotReturnWithoutTheRuleThatProtectsIt() throws Exception {
    start(Shipped.POSTGRESQL_PAIR);
    cluster.succeed(
        "policy-apply",
        Map.of(
            "policy.yaml",
            "disable: [A database that fails after its promotion in a switchover is promoted on no other node]"));
    pass(5);
    beginWatch();
    crashOnTarget();

    assertThat(awaitEnd()).contains("does not return", "rules lack 3-score/switchover.drl");
  }

  @Test
  void returnDoesNotPassThroughAThirdNode() throws Exception {
    start(Shipped.HAPROXY, text -> text.replace("[node1, node2]", "[node1, node2, node3]"));
    cluster.succeed(
        "config-apply",
        Map.of(
            "name",
            "cluster.yaml",
            "force",
            "yes",
            "text",
            Files.readString(Path.of(shipped.path))
                .replace("[node1, node2]", "[node1, node2, node3]")
                // The address prefers node3 only while it runs nowhere.
                .replace(
                    "\nresources:\n",
                    "\ndefaults: {resource: {resource-stickiness: 100}}\nresources:\n")
                .replace(
                    "\nconstraints:\n",
                    "\nconstraints:\n  - {locate: address, on: node3, score: 50}\n")));
    pass(5);
    beginWatch();
    // The next start then begins before the leader judges the switchover again.
    services(target).callTimes.put("stop address", Duration.ofMillis(5));
    crashOnTarget();

    assertReturned("haproxy has failed");
    assertThat(cluster.countCalls("start address node3")).isZero();
  }

  @Test
  void returnIsNotExplainedAsAnOperatorsMove() throws Exception {
    start(Shipped.POSTGRESQL_PAIR);
    beginWatch();
    services(target).callTimes.put("demote db", Duration.ofSeconds(5));
    crashOnTarget();
    await(progress -> progress.phase() == Phase.RETURNING);
    pass(1);
    assertThat(why()).contains("because of a failed switchover").doesNotContain("command");

    assertReturned("address has failed");
    assertThat(why())
        .contains("moved from " + target)
        .doesNotContain("an operator moved it or a colocated resource from " + target);
  }

  private String why() {
    return cluster.succeed("why", Map.of("subject", shipped.resource));
  }

  @Test
  void failedPromotionIsNamedAlthoughTheDemotionFailsToo() throws Exception {
    start(Shipped.POSTGRESQL_PAIR);
    services(target).failingTasks.addAll(List.of("promote", "demote"));

    begin(TIMEOUT);

    assertThat(await(SwitchoverProgress::hasEnded).text()).contains("promote, and then demote");
  }
}
