package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests how the controller reacts to events, with the built-in rules. */
class ClusterControllerTest {
  private static ControllerFixture startedCluster() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    fixture.events.clear();
    return fixture;
  }

  private static ControllerFixture clusterStartingCtz() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    return fixture.finishOperationsExcept("start ctzservice pcmk2");
  }

  /** Creates the next leader, which already has a report of pcmk1 without running operations. */
  private static ControllerFixture successorOf(ControllerFixture old) {
    ControllerFixture successor =
        new ControllerFixture(old.replicatedState, new LeaderToken(1, 2, 0));
    successor.controller.nodeReported(
        new NodeReport("pcmk1", "pcmk1-1", List.of(), List.of()), ControllerFixture.NOW);
    return successor;
  }

  private static int indexOfEvent(ControllerFixture fixture, String event) {
    int index = fixture.events.indexOf(event);
    assertTrue(index >= 0, () -> event + " is not among " + fixture.events);
    return index;
  }

  @Test
  void startsResourcesWhenNodesJoin() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    assertTrue(
        indexOfEvent(fixture, "VIP1 on pcmk1: start succeeded")
            < indexOfEvent(fixture, "peerservice on pcmk1: start requested"));
    assertTrue(
        indexOfEvent(fixture, "ctzservice on pcmk2: start requested")
            < indexOfEvent(fixture, "ctzservice on pcmk2: monitor requested"));
    assertFalse(fixture.controller.isBusy());
  }

  @Test
  void startsNothingBeforeLostNodeIsFenced() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    assertEquals(1, fixture.pendingFencings.size());
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    assertEquals("pcmk1", fencing.target());
    fixture.finishOperations();
    assertFalse(
        fixture.events.contains("VIP1 on pcmk2: start requested"), fixture.events::toString);
    fixture.controller.fencingFinished(fencing, true, "by fence-pcmk1", ControllerFixture.NOW);
    fixture.finishOperations();
    assertTrue(
        indexOfEvent(fixture, "pcmk1: fencing succeeded (reboot, by fence-pcmk1)")
            < indexOfEvent(fixture, "VIP1 on pcmk2: start requested"));
    assertTrue(
        indexOfEvent(fixture, "ctzservice on pcmk2: stop succeeded")
            < indexOfEvent(fixture, "VIP1 on pcmk2: start requested"));
  }

  private static List<String> logTexts(ControllerFixture fixture, String start) {
    return fixture.eventLines.stream()
        .map(EventLine::logText)
        .filter(line -> line.startsWith(start))
        .toList();
  }

  @Test
  void logNamesDecisionOfEachOperationAndFencing() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    String first = logTexts(fixture, "VIP1 on pcmk1: probe requested").get(0);
    String decision = first.substring(first.lastIndexOf(" ["));
    fixture.finishOperations();
    fixture.controller.replan(ControllerFixture.NOW);
    assertTrue(decision.matches(" \\[\\d+\\.\\d+\\.\\d+]"), decision);
    assertEquals(
        List.of("VIP1 on pcmk1: probe succeeded" + decision),
        logTexts(fixture, "VIP1 on pcmk1: probe succeeded"));
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    fixture.controller.fencingFinished(fencing, false, "no answer", ControllerFixture.NOW);
    assertEquals(
        List.of("pcmk1: fencing failed (reboot, no answer) " + fencing.token().logText()),
        logTexts(fixture, "pcmk1: fencing failed"));
    assertTrue(
        fixture.eventLines.stream()
            .filter(line -> line.text().startsWith("pcmk1: fencing"))
            .allMatch(EventLine::isProblem));
    assertTrue(fixture.events.stream().noneMatch(text -> text.endsWith("]")));
  }

  private static long selfFencingTimeMs(ControllerFixture fixture) {
    NodeState node = NodeStateUpdates.findNode(fixture.replicatedState, "pcmk1");
    return node == null ? -1 : node.selfFencingTimeMs();
  }

  @Test
  void fencedNodeGetsNoLeaseUntilFencingEnds() throws Exception {
    ControllerFixture fixture = startedCluster();
    assertTrue(fixture.controller.mayRenewLease("pcmk1"));
    assertFalse(fixture.controller.mayRenewLease("unknown"));
    fixture.controller.changeStatus(
        status -> status.node("pcmk1").flags().put(NodeFlag.SELF_FENCING_TIME.name(), "25000"),
        "it has promised",
        ControllerFixture.NOW);
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    assertFalse(fixture.controller.mayRenewLease("pcmk1"));
    assertEquals(25_000, selfFencingTimeMs(fixture));
    fixture.controller.nodeReported(
        new NodeReport("pcmk1", "pcmk1-2", List.of(), List.of()), ControllerFixture.NOW);
    assertFalse(
        fixture.controller.mayRenewLease("pcmk1"), "it is being fenced although it reports again");
    assertEquals(0, selfFencingTimeMs(fixture), "the daemon was restarted");
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    fixture.controller.fencingFinished(fencing, false, "no answer", ControllerFixture.NOW);
    assertTrue(fixture.controller.mayRenewLease("pcmk1"));
  }

  @Test
  void failedMonitorRestartsResource() throws Exception {
    ControllerFixture fixture = startedCluster();
    OperationAssignment monitor = fixture.lastAssignment("monitor peerservice pcmk1");
    fixture.sendResult(true, monitor, OperationResult.exited(7));
    assertEquals(List.of("stop peerservice pcmk1"), fixture.pendingOperationNames());
    fixture.finishOperations();
    assertTrue(
        indexOfEvent(fixture, "peerservice on pcmk1: stop succeeded")
            < indexOfEvent(fixture, "peerservice on pcmk1: start succeeded"));
    indexOfEvent(fixture, "peerservice on pcmk1: monitor failed (exit 7, not running)");
  }

  @Test
  void repeatedReportOfFailureCountsOnce() throws Exception {
    ControllerFixture fixture = startedCluster();
    OperationAssignment monitor = fixture.lastAssignment("monitor peerservice pcmk1");
    OperationReport failure = fixture.nextReport(true, monitor, OperationResult.exited(7));
    fixture.controller.resultReceived(failure, ControllerFixture.NOW);
    fixture.controller.resultReceived(failure, ControllerFixture.NOW);
    assertEquals("1", failCount(fixture));
    ControllerFixture successor = successorOf(fixture);
    successor.controller.nodeReported(
        new NodeReport("pcmk1", "pcmk1-1", List.of(), List.of(failure)), ControllerFixture.NOW);
    assertEquals("1", failCount(successor));
    successor.controller.resultReceived(
        successor.nextReport(true, monitor, OperationResult.exited(7)), ControllerFixture.NOW);
    assertEquals("2", failCount(successor));
  }

  private static String failCount(ControllerFixture fixture) {
    return fixture.controller.state().status().nodes().stream()
        .filter(node -> node.name().equals("pcmk1"))
        .map(node -> node.attributes().get("fail-count-peerservice#monitor_60000"))
        .map(String::valueOf)
        .collect(Collectors.joining());
  }

  @Test
  void detectsMissingResults() throws Exception {
    ControllerFixture fixture = startedCluster();
    OperationAssignment monitor = fixture.lastAssignment("monitor peerservice pcmk1");
    OperationReport first = fixture.nextReport(true, monitor, OperationResult.exited(7));
    OperationReport second =
        new OperationReport(first.serial() + 1, true, monitor, OperationResult.exited(0));
    assertTrue(fixture.controller.hasMissingResults(second));
    assertFalse(fixture.controller.hasMissingResults(first));
    fixture.controller.resultReceived(first, ControllerFixture.NOW);
    assertFalse(fixture.controller.hasMissingResults(second));
  }

  @Test
  void slowStartDoesNotDelayOtherRecovery() throws Exception {
    ControllerFixture fixture = clusterStartingCtz();
    OperationAssignment monitor = fixture.lastAssignment("monitor peerservice pcmk1");
    fixture.sendResult(true, monitor, OperationResult.exited(7));
    assertEquals(
        List.of("start ctzservice pcmk2", "stop peerservice pcmk1"),
        fixture.pendingOperationNames());
    fixture.finishOperationsExcept("start ctzservice pcmk2");
    indexOfEvent(fixture, "peerservice on pcmk1: start succeeded");
    assertEquals(
        1, fixture.events.stream().filter("ctzservice on pcmk2: start requested"::equals).count());
    fixture.finishOperations();
    indexOfEvent(fixture, "ctzservice on pcmk2: monitor succeeded");
  }

  @Test
  void resourceStartsElsewhereOnlyAfterItsStopEnded() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.controller.changeStatus(
        status -> status.node("pcmk1").attributes().put("shutdown", "1777888800"),
        "pcmk1 wants to leave",
        ControllerFixture.NOW);
    assertTrue(
        fixture.pendingOperationNames().contains("stop peerservice pcmk1"),
        fixture.pendingOperationNames()::toString);
    fixture.controller.replan(ControllerFixture.NOW);
    fixture.finishOperationsExcept("stop peerservice pcmk1");
    fixture.controller.replan(ControllerFixture.NOW);
    assertEquals(List.of("stop peerservice pcmk1"), fixture.pendingOperationNames());
    assertEquals(List.of(), fixture.confirmedShutdowns);
    assertFalse(
        fixture.events.contains("peerservice on pcmk2: start requested"), fixture.events::toString);
    fixture.finishOperations();
    indexOfEvent(fixture, "peerservice on pcmk2: start succeeded");
    assertEquals(List.of("pcmk1"), fixture.confirmedShutdowns);
  }

  @Test
  void unwantedStartIsStoppedBeforeResourceStartsElsewhere() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperationsExcept("start peerservice pcmk1");
    fixture.controller.changeStatus(
        status -> status.node("pcmk1").attributes().put("shutdown", "1777888800"),
        "pcmk1 wants to leave",
        ControllerFixture.NOW);
    assertTrue(
        fixture.pendingOperationNames().contains("stop peerservice pcmk1"),
        fixture.pendingOperationNames()::toString);
    assertFalse(
        fixture.pendingOperationNames().contains("start peerservice pcmk2"),
        fixture.pendingOperationNames()::toString);
    fixture.finishOperations();
    assertTrue(
        indexOfEvent(fixture, "peerservice on pcmk1: stop succeeded")
            < indexOfEvent(fixture, "peerservice on pcmk2: start requested"));
  }

  @Test
  void restartedDaemonIsProbedAgain() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.controller.nodeReported(
        new NodeReport("pcmk2", "another", List.of(), List.of()), ControllerFixture.NOW);
    assertThat(fixture.pendingOperationNames()).contains("monitor ctzservice pcmk2");
    indexOfEvent(fixture, "pcmk2: joined the cluster (daemon started)");
    fixture.finishOperations();
    indexOfEvent(fixture, "ctzservice on pcmk2: start succeeded");
  }

  @Test
  void monitorWithIgnoredFailureResumesAfterRestartOfDaemon() throws Exception {
    String cluster =
        """
        cluster: small
        options: {fencing-enabled: false}
        nodes: [a]
        resources:
          - primitive: web
            agent: ocf:test:web
            operations: {monitor: {interval: 10s, on-fail: ignore}}
        """;
    ControllerFixture fixture =
        new ControllerFixture(
            ClusterFileReader.read(cluster, "small.yaml"), new LeaderToken(1, 1, 0));
    reportDaemon(fixture, "first");
    fixture.controller.start(ControllerFixture.NOW);
    fixture.finishOperations();
    fixture.sendResult(true, fixture.lastAssignment("monitor web a"), OperationResult.exited(1));
    fixture.finishOperations();
    fixture.events.clear();

    reportDaemon(fixture, "second");
    fixture.finishOperations();

    assertThat(fixture.events)
        .contains("web on a: monitor succeeded")
        .doesNotContain("web on a: stop requested");
  }

  /** Reports a daemon of node a, whose machine keeps running. */
  private static void reportDaemon(ControllerFixture fixture, String daemonStartId) {
    NodeReport report = new NodeReport("a", daemonStartId, List.of(), List.of());
    fixture.controller.nodeReported(report.with("boot-1", List.of()), ControllerFixture.NOW);
  }

  @Test
  void nodeShutsDownAfterItsResourcesStopped() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.controller.changeStatus(
        status -> status.node("pcmk1").attributes().put("shutdown", "1777888800"),
        "pcmk1 wants to leave",
        ControllerFixture.NOW);
    assertEquals(List.of(), fixture.confirmedShutdowns);
    fixture.finishOperations();
    assertEquals(List.of("pcmk1"), fixture.confirmedShutdowns);
    indexOfEvent(fixture, "VIP1 on pcmk1: stop succeeded");
    indexOfEvent(fixture, "peerservice on pcmk2: start succeeded");
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    assertEquals(Map.of(), fixture.pendingFencings);
  }

  @Test
  void newLeaderTakesOverRunningOperations() throws Exception {
    ControllerFixture old = clusterStartingCtz();
    OperationAssignment start = old.lastAssignment("start ctzservice pcmk2");
    ControllerFixture successor = successorOf(old);
    successor.controller.nodeReported(
        new NodeReport("pcmk2", "pcmk2-1", List.of(start), List.of()), ControllerFixture.NOW);
    successor.controller.start(ControllerFixture.NOW);
    assertEquals(List.of(), successor.pendingOperationNames(), "the start is not sent again");
    successor.continueOperation(start);
    successor.finishOperations();
    indexOfEvent(successor, "ctzservice on pcmk2: monitor succeeded");
  }

  @Test
  void newLeaderRecordsResultsOfPreviousLeader() throws Exception {
    ControllerFixture old = clusterStartingCtz();
    OperationAssignment start = old.lastAssignment("start ctzservice pcmk2");
    ControllerFixture successor = successorOf(old);
    successor.controller.nodeReported(
        new NodeReport(
            "pcmk2",
            "pcmk2-1",
            List.of(),
            List.of(successor.nextReport(false, start, OperationResult.exited(0)))),
        ControllerFixture.NOW);
    assertEquals(List.of(), successor.pendingOperationNames());
    successor.controller.start(ControllerFixture.NOW);
    successor.finishOperations();
    assertFalse(
        successor.events.contains("ctzservice on pcmk2: start requested"),
        successor.events::toString);
    indexOfEvent(successor, "ctzservice on pcmk2: monitor succeeded");
  }

  @Test
  void resultsOfFencedNodeAreIgnored() throws Exception {
    ControllerFixture fixture = startedCluster();
    OperationAssignment monitor = fixture.lastAssignment("monitor peerservice pcmk1");
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    fixture.controller.fencingFinished(fencing, true, "by fence-pcmk1", ControllerFixture.NOW);
    fixture.sendResult(true, monitor, OperationResult.exited(7));
    assertFalse(
        fixture.events.contains("peerservice on pcmk1: monitor failed (exit 7, not running)"),
        fixture.events::toString);
    assertTrue(
        fixture.controller.state().status().nodes().stream()
            .filter(node -> node.name().equals("pcmk1"))
            .allMatch(node -> node.history().isEmpty()));
  }

  /** Creates the same leader after its process was restarted with the replicated state. */
  private static ControllerFixture restartedLeader(
      ControllerFixture old, OperationAssignment... runningOnPcmk2) {
    ControllerFixture restarted =
        new ControllerFixture(old.replicatedState, old.controller.token());
    restarted.controller.nodeReported(
        new NodeReport("pcmk1", "pcmk1-1", List.of(), List.of()), ControllerFixture.NOW);
    restarted.controller.nodeReported(
        new NodeReport("pcmk2", "pcmk2-1", List.of(runningOnPcmk2), List.of()),
        ControllerFixture.NOW);
    return restarted;
  }

  @Test
  void restartedLeaderDoesNotConfuseOperationsWithSameNumber() throws Exception {
    ControllerFixture old = clusterStartingCtz();
    OperationAssignment start = old.lastAssignment("start ctzservice pcmk2");
    ControllerFixture restarted = restartedLeader(old, start);
    restarted.continueOperation(start);
    restarted.controller.start(ControllerFixture.NOW);
    OperationAssignment probe = old.firstAssignment(1);
    restarted.sendResult(
        false,
        new OperationAssignment(start.token(), start.number(), probe.operation(), probe.call()),
        OperationResult.exited(7));
    assertEquals(
        List.of("start ctzservice pcmk2"),
        restarted.pendingOperationNames(),
        "nothing else starts yet");
    restarted.finishOperations();
    indexOfEvent(restarted, "ctzservice on pcmk2: start succeeded");
  }

  @Test
  void restartedLeaderRecordsEarlierResults() throws Exception {
    ControllerFixture old = clusterStartingCtz();
    ControllerFixture restarted = restartedLeader(old);
    restarted.sendResult(
        false, old.lastAssignment("start ctzservice pcmk2"), OperationResult.exited(0));
    restarted.controller.start(ControllerFixture.NOW);
    restarted.finishOperations();
    assertFalse(
        restarted.events.contains("ctzservice on pcmk2: start requested"),
        restarted.events::toString);
    indexOfEvent(restarted, "ctzservice on pcmk2: start succeeded");
  }

  @Test
  void undeliverableOperationFails() throws Exception {
    ControllerFixture fixture = clusterStartingCtz();
    OperationAssignment start = fixture.lastAssignment("start ctzservice pcmk2");
    fixture.pendingOperations.remove(start.number());
    fixture.controller.operationUnanswered(
        start, "nothing connects to pcmk2", ControllerFixture.NOW);
    indexOfEvent(fixture, "ctzservice on pcmk2: start failed (exit 1, nothing connects to pcmk2)");
    assertTrue(
        fixture.pendingOperationNames().contains("stop ctzservice pcmk2"),
        fixture.pendingOperationNames()::toString);
  }

  @Test
  void restartedLeaderDoesNotConfuseFencingsWithSameNumber() throws Exception {
    ControllerFixture old = startedCluster();
    old.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment fencing = old.pendingFencings.values().iterator().next();
    FencingAssignment other =
        new FencingAssignment(fencing.token(), fencing.number(), "pcmk2", "reboot", 0, 0, 0, null);
    old.controller.fencingFinished(other, true, "by fence-pcmk2", ControllerFixture.NOW);
    assertFalse(old.controller.mayRenewLease("pcmk1"), "the node is still being fenced");
    old.finishOperations();
    assertFalse(old.events.contains("VIP1 on pcmk2: start requested"), old.events::toString);
  }

  @Test
  void nodeThatSurvivedFencingIsRejected() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    fixture.controller.fencingFinished(fencing, true, "by fence-pcmk1", ControllerFixture.NOW);
    fixture.finishOperations();
    fixture.controller.nodeReported(
        new NodeReport("pcmk1", "pcmk1-1", List.of(), List.of()), ControllerFixture.NOW);
    indexOfEvent(
        fixture,
        "pcmk1: still running after it was fenced (its fencing device reported success, but did not stop it)");
    assertEquals(List.of("pcmk1"), fixture.notifiedFencedNodes);
    assertFalse(fixture.controller.mayRenewLease("pcmk1"));
    fixture.controller.nodeReported(
        new NodeReport("pcmk1", "pcmk1-2", List.of(), List.of()), ControllerFixture.NOW);
    indexOfEvent(fixture, "pcmk1: joined the cluster (daemon started)");
    assertTrue(fixture.controller.mayRenewLease("pcmk1"));
  }

  @Test
  void eachTransitionHasHigherToken() throws Exception {
    ControllerFixture fixture = startedCluster();
    LeaderToken before = fixture.controller.token();
    fixture.controller.replan(ControllerFixture.NOW);
    assertTrue(fixture.controller.token().compareTo(before) > 0);
    assertTrue(fixture.controller.token().isSameTerm(before));
  }
}
