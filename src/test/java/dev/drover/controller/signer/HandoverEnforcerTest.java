package dev.drover.controller.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.ControllerFixture;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.transition.ResourceCleanup;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.Configuration;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.KeyEndpoint;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.NodeReport;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.scheduler.Scheduler;
import dev.drover.state.MemoryPatch;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import dev.drover.state.StatusPatch;
import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which reports and ends count for a handover. The margin is 5 s, and node1 signs at first.
 */
class HandoverEnforcerTest {
  private static final String START = "start peer node2";
  private static final String MAKE_ROOM = "stop citizen node2";

  private ControllerFixture fixture;

  @BeforeEach
  void startSigner() throws Exception {
    fixture = new ControllerFixture("scenarios/handover/cluster.yaml");
    startDaemon("node1", "node1-1", "boot-1");
    fixture.startNodes("node2");
    fixture.finishOperations();
    reportAt(6, "node1", 6);
    fixture.finishOperations();
    assertThat(record().hasSignedLast("node1")).isTrue();
    fixture.now = at(100);
  }

  private void startDaemon(String node, String daemon, String boot) {
    fixture.controller.nodeReported(
        new NodeReport(node, daemon, List.of(), List.of()).with(boot, List.of()), fixture.now);
  }

  private static Instant at(int second) {
    return ControllerFixture.NOW.plusSeconds(second);
  }

  private SignerRecord record() {
    return fixture.replicatedState.status().memory().signerRecords().get("peer");
  }

  private void change(Consumer<StatusDraft> edit) {
    fixture.controller.changeStatus(edit, "", fixture.now);
  }

  private void reportAt(int second, String node, int blockSecond) {
    fixture.now = at(second);
    change(status ->
        status.node(node).attributes().put("block-time", "" + at(blockSecond).toEpochMilli()));
  }

  private void setStandby(String node, boolean isOn) {
    change(status -> status.node(node).attributes().put("standby", "" + isOn));
    fixture.finishOperations();
  }

  private void lead(ClusterState state, Scheduler scheduler) {
    Instant now = fixture.now;
    fixture = new ControllerFixture(state, new LeaderToken(1, 2, 0), scheduler);
    fixture.now = now;
    fixture.controller.start(now);
  }

  private void assertStarts(boolean isExpected) {
    fixture.finishOperationsExcept(START);
    assertThat(fixture.pendingOperationNames().contains(START))
        .as("%s", fixture.events)
        .isEqualTo(isExpected);
  }

  @Test
  void blockMustBeLaterThanEndPlusMargin() {
    setStandby("node1", true);
    reportAt(200, "node2", 105);
    assertStarts(false);
    reportAt(200, "node2", 106);
    assertStarts(true);
  }

  @Test
  void endIsNotBeforeTheLastBlockOfAFencedNode() {
    reportAt(100, "node1", 104);
    fixture.controller.nodeLost("node1", fixture.now);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    fixture.controller.fencingFinished(fencing, true, "", at(101));
    assertThat(record().endBesides("node2")).isEqualTo(at(105).toEpochMilli());
  }

  @Test
  void futureBlockDoesNotBecomeValidAsTimePasses() {
    setStandby("node1", true);
    reportAt(100, "node2", 160);
    assertThat(record().endBesides("node2")).isEqualTo(at(100).toEpochMilli());
    reportAt(200, "node2", 160);
    assertStarts(false);
  }

  @Test
  void knownFutureBlockRaisesTheEnd() {
    reportAt(90, "node2", 160);
    fixture.now = at(100);
    setStandby("node1", true);
    assertThat(record().endBesides("node2")).isEqualTo(at(170).toEpochMilli());
  }

  @Test
  void futureBlockOfAChangedCheckDoesNotRaiseTheEnd() throws Exception {
    reportAt(100, "node2", 160);
    fixture.controller.configurationChanged(
        edited(file -> file.replace("9000", "9001")), fixture.now);
    fixture.finishOperations();
    setStandby("node1", true);
    assertThat(record().endBesides("node2")).isEqualTo(at(100).toEpochMilli());
  }

  @Test
  void permissionSurvivesTheFollowersStopAndAnElection() {
    setStandby("node1", true);
    reportAt(110, "node2", 110);
    change(status -> status.node("node2").attributes().remove("block-time"));
    fixture.controller.pausePlanning();
    fixture.finishOperations();
    lead(fixture.replicatedState, ControllerFixture.SCHEDULER);
    assertStarts(true);
  }

  @Test
  void reportFromBeforeARestartOfTheFollowerDoesNotCount() {
    setStandby("node1", true);
    reportAt(110, "node2", 110);
    assertThat(fixture.pendingOperationNames()).containsExactly(MAKE_ROOM);
    // The node's request to remove its attribute is lost.
    setStandby("node2", true);
    setStandby("node2", false);
    assertThat(record().owner()).isEqualTo("node1");
    reportAt(120, "node2", 110);
    assertStarts(true);
  }

  @Test
  void permissionEndsWithARebootOfItsNode() {
    setStandby("node1", true);
    reportAt(110, "node2", 110);
    fixture.pendingOperations.clear();
    fixture.controller.nodeReported(
        new NodeReport("node2", "node2-2", List.of(), List.of()), fixture.now);
    assertStarts(false);
  }

  @Test
  void rebootedNodeNeedsABlockAfterItsRebootEvenAfterACleanStopAndAnElection() {
    setStandby("node2", true);
    setStandby("node1", true);
    fixture.now = at(200);
    startDaemon("node1", "node1-2", "boot-2");
    fixture.finishOperations();
    fixture.now = at(300);
    lead(fixture.replicatedState, ControllerFixture.SCHEDULER);

    reportAt(300, "node1", 205);
    assertThat(fixture.pendingOperationNames()).isEmpty();
    reportAt(300, "node1", 206);
    fixture.finishOperations();
    assertThat(record().hasSignedLast("node1")).isTrue();
  }

  @Test
  void rebootIsNotBeforeTheNewestBlockAndDelaysNoOtherNode() {
    setStandby("node1", true);
    reportAt(100, "node2", 104);

    startDaemon("node1", "node1-2", "boot-2");

    assertThat(record().unrecalledUntil("node1")).isEqualTo(at(104).toEpochMilli());
    assertThat(record().unrecalledUntil("node2")).isEqualTo(at(100).toEpochMilli());
  }

  @Test
  void exportedStateKeepsTheRebootsAndTrials() throws Exception {
    setStandby("node1", true);
    startDaemon("node1", "node1-2", "boot-2");
    StringWriter cib = new StringWriter();
    CibWriter.write(fixture.replicatedState, cib);

    ClusterState read =
        CibReader.read(
            new ByteArrayInputStream(cib.toString().getBytes(StandardCharsets.UTF_8)),
            "cib",
            warning -> {});

    assertThat(read.status().memory().signerRecords().get("peer").reboots())
        .containsOnlyKeys("node1");
    assertThat(read.status().memory().signerRecords().get("peer").trials())
        .isNotEmpty()
        .isEqualTo(record().trials());
  }

  @Test
  void restartOfTheDaemonAndRebootOfTheBackupKeepTheExemption() {
    setStandby("node1", true);

    startDaemon("node1", "node1-2", "boot-1");
    startDaemon("node2", "node2-2", "boot-2");

    assertThat(record().hasSignedLast("node1")).isTrue();
  }

  @Test
  void rebootEndsASkippedWaitAndMakesTheEndOfAForeignCopyCountOnItsOwnNode() {
    SignerRecord ended = record().withEnd("node1", 10).withEnd("node2", 30).withSkippedOn("node2");

    SignerRecord rebooted = ended.withReboot("node2", 20);

    assertThat(rebooted.unrecalledUntil("node2")).isEqualTo(30);
    assertThat(rebooted.skippedOn()).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void recordWithoutRebootsKeepsTheExemptionOnlyIfItsSignerRuns(boolean isRunning)
      throws Exception {
    setStandby("node1", !isRunning);
    String stored =
        new String(MessageCodec.toJson(record()), StandardCharsets.UTF_8)
            .replace(",\"reboots\":{}", "");
    SignerRecord older =
        MessageCodec.fromJson(stored.getBytes(StandardCharsets.UTF_8), SignerRecord.class);
    assertThat(older.reboots()).isNull();

    replaceRecord(older);

    assertThat(record().hasSignedLast("node1")).isEqualTo(isRunning);
  }

  @Test
  void probeThatFindsNothingIsNoClaim() {
    change(status -> status.node("node2").removeHistory("peer"));
    assertThat(fixture.pendingOperationNames()).contains("monitor peer node2");
    fixture.finishOperations();
    assertThat(record().hasSignedLast("node1")).isTrue();
  }

  @Test
  void nodeThatCouldRestartTheSignerUnseenEndsItOnlyWithItsProbe() {
    fixture.sendResult(
        true,
        fixture.lastAssignment("monitor peer node1"),
        OperationResult.exited(OcfExitCode.NOT_RUNNING));
    fixture.pendingOperations.clear();
    fixture.controller.nodeLost("node1", fixture.now);
    fixture.now = at(200);
    change(status -> status.node("node1").markOnline());
    fixture.controller.pausePlanning();
    fixture.sendResult(
        true,
        fixture.lastAssignment("monitor peer node1"),
        OperationResult.exited(OcfExitCode.NOT_RUNNING));
    assertThat(record().endBesides("node2")).isEqualTo(at(200).toEpochMilli());
  }

  @Test
  void afterLostChangesTheSignerEndsWhenTheLastNodeIsAccountedFor() {
    lead(
        LostChanges.discardOutdatedNodes(fixture.replicatedState, 1, true, Set.of()),
        ControllerFixture.SCHEDULER);
    assertThat(record().owner()).isNull();
    fixture.controller.nodeReported(
        new NodeReport("node1", "node1-2", List.of(), List.of()), at(130));
    fixture.now = at(300);
    lead(
        LostChanges.discardOutdatedNodes(fixture.replicatedState, 1, false, Set.of()),
        ControllerFixture.SCHEDULER);
    assertThat(record().endBesides("node2")).isEqualTo(at(130).toEpochMilli());
  }

  @Test
  void changeByAnOlderLeaderErasesTheRecord() {
    ReportedClusterStatus status = fixture.replicatedState.status();
    MemoryPatch unchanged =
        new MemoryPatch(null, null, null, null, null, null, null, null, null, null, null);
    StatusPatch older = new StatusPatch(true, List.of(), List.of(), null, unchanged, null);
    assertThat(StatusPatch.between(status, status).applyTo(status).memory())
        .isEqualTo(status.memory());

    lead(
        new ClusterState(fixture.replicatedState.configuration(), older.applyTo(status)),
        ControllerFixture.SCHEDULER);
    assertThat(record().hasSignedLast("node1")).isFalse();
    assertThat(fixture.pendingOperationNames()).isEmpty();
  }

  @Test
  void nameOfARemovedNodeHasNotSignedLast() throws Exception {
    setStandby("node1", true);
    StatusDraft status = new StatusDraft(fixture.replicatedState);
    status.removeNode("node1");
    String file =
        Files.readString(Path.of("scenarios/handover/cluster.yaml")).replace("node1", "node3");
    lead(
        new ClusterState(
            ClusterFileReader.read(file, "c.yaml").configuration(), status.toState().status()),
        ControllerFixture.SCHEDULER);
    assertThat(record().hasSignedLast("node1")).isFalse();
    assertThat(record().endBesides("node1")).isEqualTo(at(100).toEpochMilli());
  }

  @Test
  void machineThatReplacesTheLastSignerUnderItsNameWaitsForABlock() {
    setStandby("node2", true);
    setStandby("node1", true);
    StatusDraft status = new StatusDraft(fixture.replicatedState);
    status.removeNode("node1");
    fixture = new ControllerFixture(status.toState(), new LeaderToken(1, 2, 0));
    fixture.now = at(200);

    startDaemon("node1", "new-daemon", "new-machine");
    fixture.controller.start(fixture.now);

    fixture.finishOperationsExcept("start peer node1");
    assertThat(fixture.pendingOperationNames()).isEmpty();
    reportAt(206, "node1", 206);
    fixture.finishOperationsExcept("start peer node1");
    assertThat(fixture.pendingOperationNames()).contains("start peer node1");
  }

  private static Configuration edited(UnaryOperator<String> edit) throws Exception {
    String file = Files.readString(Path.of("scenarios/handover/cluster.yaml"));
    return ClusterFileReader.read(edit.apply(file), "c.yaml").configuration();
  }

  @Test
  void renamedSignerEndsWithTheStopOfItsFormerName() throws Exception {
    fixture.controller.configurationChanged(
        edited(file -> file.replace("peer", "peer2")), fixture.now);
    fixture.finishOperationsExcept("stop peer node1");
    fixture.now = at(110);
    fixture.finishOperations();
    SignerRecord renamed = fixture.replicatedState.status().memory().signerRecords().get("peer2");
    assertThat(renamed.endBesides("node2")).isEqualTo(at(110).toEpochMilli());
  }

  private void detectOtherSigner(String name) {
    change(status ->
        status.updateMemory(new SignerConflict(name, "node1", fixture.now.toEpochMilli())::addTo));
  }

  private static PlannedOperation operation(Task task, String resource, String node) {
    HistoryEntry entry = new HistoryEntry(resource, resource, null, task, 0, 0, null, null, null);
    return new PlannedOperation(node, false, entry, false, null, false, Map.of());
  }

  @Test
  void gateRefusesASignerThatHasDetectedAnother() {
    detectOtherSigner("peer");
    HandoverEnforcer enforcer =
        new HandoverEnforcer(
            new WorkingState(fixture.replicatedState), () -> {}, ClockReadings::at);
    assertThat(enforcer.permits(operation(Task.START, "peer", "node1"), null, fixture.now))
        .isFalse();
    assertThat(enforcer.permits(operation(Task.STOP, "peer", "node1"), null, fixture.now)).isTrue();
    assertThat(enforcer.permits(operation(Task.START, "citizen", "node2"), null, fixture.now))
        .isTrue();
  }

  @Test
  void followerWithTheKeyThatTheRulesLeaveRunningCountsAsAnotherSigner() throws Exception {
    String address = "hx" + "a".repeat(40);
    Configuration named = edited(file -> file.replaceFirst("hx\\w{40}", address));
    RuleEngine rules =
        TestRuleEngines.withoutRule(
            RuleEngine.load(Path.of("rules")),
            "A signer that has detected another signer is neither started nor promoted until a cleanup");
    lead(
        new ClusterState(named, fixture.replicatedState.status()),
        DefaultScheduler.withRules(rules));
    fixture.finishOperations();
    KeyEndpoint endpoint = KeyEndpoint.in(named).get(0);
    KeyRespondent follower =
        KeyRespondent.find(endpoint, "node2", fixture.controller).orElseThrow();

    for (int second : List.of(100, 110, 111)) {
      new LoadedKeyRecorder(fixture.controller, endpoint, "node2", at(second))
          .record(follower, address);
    }

    assertThat(SignerConflict.allIn(fixture.replicatedState.status().memory()))
        .containsExactlyInAnyOrder(
            new SignerConflict(
                "citizen", "node2", at(100).toEpochMilli(), SignerConflict.Kind.FOLLOWER_KEY),
            new SignerConflict(
                "peer", "node2", at(111).toEpochMilli(), SignerConflict.Kind.STRAY_KEY));
    HandoverEnforcer gate =
        new HandoverEnforcer(
            new WorkingState(fixture.replicatedState), () -> {}, ClockReadings::at);
    assertThat(gate.permits(operation(Task.START, "citizen", "node1"), null, at(111))).isFalse();
  }

  @Test
  void detectionUnderAFormerNameLastsUntilACleanupOfTheNewOne() throws Exception {
    fixture.controller.configurationChanged(
        edited(file -> file.replace("refuse-foreign-starts: true", "other-signer-exit-codes: 2")),
        fixture.now);
    fixture.finishOperations();
    detectOtherSigner("former");
    assertThat(fixture.pendingOperationNames()).contains("stop peer node1");
    change(ResourceCleanup.of(fixture.replicatedState, Set.of("citizen"), null));
    assertThat(SignerConflict.allIn(fixture.replicatedState.status().memory())).hasSize(1);
    change(ResourceCleanup.of(fixture.replicatedState, Set.of("peer"), null));
    assertThat(SignerConflict.allIn(fixture.replicatedState.status().memory())).isEmpty();
  }

  @Test
  void signerIsNotPromotedWithoutQuorum() throws Exception {
    String file =
        """
        cluster: validator
        nodes: [node1, node2]
        resources:
          - clone: peers
            options: {promotable: true, x-drover-handover-margin: 5s}
            of: {primitive: peer, agent: "ocf:heartbeat:Stateful"}
        """;
    ClusterState state =
        new ClusterState(
            ClusterFileReader.read(file, "c.yaml").configuration(),
            fixture.replicatedState.status());
    HandoverEnforcer enforcer =
        new HandoverEnforcer(new WorkingState(state), () -> {}, ClockReadings::at);
    PlannedOperation promotion = operation(Task.PROMOTE, "peer", "node1");
    assertThat(enforcer.permits(promotion, null, fixture.now)).isTrue();
    assertThat(enforcer.permits(promotion, Set.of("peer"), fixture.now)).isFalse();
  }

  @Test
  void controllerPromotesNoSignerWithoutQuorumEvenIfFencingIsWaived() throws Exception {
    assertPromotesOnlyWithQuorum(true);
    assertPromotesOnlyWithQuorum(false);
  }

  private void assertPromotesOnlyWithQuorum(boolean hasQuorum) throws Exception {
    fixture =
        ControllerFixture.settled(
            """
            cluster: validator
            options: {fencing-enabled: false, no-quorum-policy: ignore}
            nodes: [node1]
            resources:
              - clone: peers
                options: {promotable: true, x-drover-handover-margin: 5s}
                of: {primitive: peer, agent: "ocf:test:peer"}
            """);
    replaceRecord(record().takenOverBy("node1"));
    if (!hasQuorum) {
      fixture.controller.quorumLost(ControllerFixture.reportOfStarts("node1", "peer"));
    }

    change(status -> status.node("node1").attributes().put("master-peer", "10"));

    fixture.finishOperationsExcept("promote peer node1");
    assertThat(fixture.pendingOperationNames().contains("promote peer node1"))
        .as("%s", fixture.events)
        .isEqualTo(hasQuorum);
  }

  private void skipWait() {
    HandoverWait wait =
        fixture.controller.executionPolicy().orElseThrow().timedWaits().handovers().get(0);
    change(status -> SignerRecords.skipWait(status, wait));
  }

  private void replaceRecord(SignerRecord record) {
    change(status -> status.updateMemory(memory -> memory.withSigners(Map.of("peer", record))));
  }

  @Test
  void skippedWaitBeginsAgainWhenAnUnobservedNodeEnds() {
    setStandby("node1", true);
    skipWait();
    assertThat(fixture.pendingOperationNames()).containsExactly(MAKE_ROOM);

    // The node has no claim, so this presence ends at once.
    replaceRecord(record().withPresence("node1", SignerRecord.Presence.UNOBSERVED));

    assertStarts(false);
  }

  @Test
  void permissionEndsWhenTheFollowerBeginsToStart() {
    setStandby("node1", true);
    reportAt(110, "node2", 110);
    HandoverEnforcer enforcer =
        new HandoverEnforcer(
            new WorkingState(fixture.replicatedState), () -> {}, ClockReadings::at);
    PlannedOperation start = operation(Task.START, "peer", "node2");
    assertThat(enforcer.permits(start, null, fixture.now)).isTrue();
    enforcer.operationStarted(operation(Task.START, "citizen", "node2"), fixture.now);
    assertThat(enforcer.permits(start, null, fixture.now)).isFalse();
  }

  @Test
  void reportEndsWithItsFollower() {
    reportAt(100, "node2", 100);
    setStandby("node2", true);
    assertThat(fixture.replicatedState.status().findNode("node2").orElseThrow().attributes())
        .doesNotContainKey("block-time");
  }

  @Test
  void reportOfAChangedCheckDoesNotCount() throws Exception {
    reportAt(100, "node2", 100);
    fixture.controller.configurationChanged(
        edited(file -> file.replace("9000", "9001")), fixture.now);
    assertThat(record().blockTimes()).isEmpty();
  }

  @Test
  void nodeThatIsAccountedForAfterATakeoverGetsAnEnd() {
    ClusterState state = fixture.replicatedState;
    SignerRecord taken =
        record().withPresence("node2", SignerRecord.Presence.UNACCOUNTED).takenOverBy("node1");
    SignerConfig signer = SignerConfig.in(state.configuration()).get(0);
    assertThat(
            SignerRecords.update(taken, signer, state, ClockReadings.at(at(200)))
                .endBesides("node1"))
        .isEqualTo(at(200).toEpochMilli());
  }

  @Test
  void gateRefusesWhatRulesWithoutTheHandoverPlan() {
    RuleEngine rules =
        TestRuleEngines.withoutRule(
            RuleEngine.load(Path.of("rules")),
            "A signer waits until its node holds a block that is newer than all it may have signed elsewhere");
    lead(fixture.replicatedState, DefaultScheduler.withRules(rules));
    setStandby("node1", true);
    assertThat(record().owner()).isEqualTo("node1");
    assertThat(fixture.events)
        .contains("peer on node2: start refused by the safety gate (its handover is not complete)");
  }
}
