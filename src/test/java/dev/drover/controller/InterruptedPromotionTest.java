package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.plan.Notification;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.task.Task;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusPatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what becomes of a promotion that has begun when its leader or its node is lost. */
class InterruptedPromotionTest {
  private static final ReportedClusterStatus EMPTY =
      new ReportedClusterStatus(true, null, null, List.of(), List.of());

  private OperationAssignment promotion;
  private ControllerFixture predecessor;
  private ControllerFixture successor;

  @BeforeEach
  void beginPromotion() throws Exception {
    predecessor = new ControllerFixture("scenarios/interruptions/cluster.yaml");
    predecessor.startNodes("a", "b", "c");
    predecessor.controller.changeStatus(
        status -> status.node("a").attributes().put("master-db", "10"),
        "score",
        ControllerFixture.NOW);
    predecessor.finishOperationsExcept("promote db a");
    promotion = predecessor.lastAssignment("promote db a");
    ClusterState state = predecessor.replicatedState;
    successor =
        new ControllerFixture(
            new ClusterState(state.configuration(), replicate(EMPTY, state.status())),
            new LeaderToken(1, 2, 0));
  }

  private static ReportedClusterStatus replicate(
      ReportedClusterStatus before, ReportedClusterStatus after) throws IOException {
    byte[] entry =
        MessageCodec.encode(
            new LogEntry.StatusChange(StatusPatch.between(before, after), List.of(), 0));
    return ((LogEntry.StatusChange) MessageCodec.decodeEntry(entry)).patch().applyTo(before);
  }

  private void report(String node, OperationAssignment... running) {
    successor.controller.nodeReported(
        new NodeReport(node, node + "-1", List.of(running), List.of()), ControllerFixture.NOW);
  }

  /** Finishes all operations, and returns those that are no monitors. */
  private List<String> finish() {
    List<String> calls = new ArrayList<>();
    while (!successor.pendingOperations.isEmpty()) {
      long key = successor.pendingOperations.keySet().iterator().next();
      OperationAssignment next = successor.pendingOperations.get(key);
      Notification notification = Notification.of(next.call().meta());
      String task =
          notification == null ? next.operation().entry().task().text() : notification.label();
      if (task.endsWith("promote")) {
        assertEquals(variables(promotion), variables(next));
      }
      if (!task.equals("monitor")) {
        calls.add(task + " " + next.operation().entry().resource() + " " + next.operation().node());
      }
      successor.finishOperation(key);
    }
    return calls;
  }

  private static Map<String, String> variables(OperationAssignment assignment) {
    return Notification.variables(assignment.call().meta());
  }

  private void assertPromotionIsCompleted() {
    assertEquals(
        List.of(
            "promote db a",
            "post-promote db a",
            "post-promote db b",
            "post-promote db c",
            "start address a"),
        sortNotifications(finish()));
    assertEquals(List.of(), successor.replicatedState.status().notificationRounds());
  }

  private static List<String> sortNotifications(List<String> calls) {
    List<String> sorted = new ArrayList<>(calls);
    if (sorted.size() > 2) {
      sorted.subList(1, sorted.size() - 1).sort(null);
    }
    return sorted;
  }

  @Test
  void runningPromotionIsAwaitedAndAnnounced() {
    report("a", promotion);
    successor.continueOperation(promotion);
    report("b");
    report("c");
    successor.controller.start(ControllerFixture.NOW);
    assertPromotionIsCompleted();
  }

  @Test
  void promotionThatNeverArrivedIsSentWithoutNewPreNotifications() {
    successor.startNodes("a", "b", "c");
    assertPromotionIsCompleted();
  }

  @Test
  void nothingFollowsPromotionUntilItsNodeHasReported() {
    successor.startNodes("b", "c");
    assertEquals(List.of(), finish());
    report("a", promotion);
    successor.continueOperation(promotion);
    assertPromotionIsCompleted();
  }

  @Test
  void promotionLostWithConnectionIsSentAgainWhenNodeReturns() {
    predecessor.pendingOperations.clear();
    predecessor.controller.nodeLost("a", ControllerFixture.NOW);
    predecessor.controller.fencingFinished(
        predecessor.pendingFencings.values().iterator().next(),
        false,
        "broken",
        ControllerFixture.NOW);
    predecessor.finishOperations();
    predecessor.events.clear();
    predecessor.controller.nodeReported(
        new NodeReport("a", "a-1", List.of(), List.of()), ControllerFixture.NOW);
    predecessor.finishOperations();
    assertEquals(
        List.of("db on a: promote succeeded", "address on a: start succeeded"),
        predecessor.events.stream()
            .filter(line ->
                line.endsWith("promote succeeded") || line.equals("address on a: start succeeded"))
            .toList());
  }

  @Test
  void failedNotificationDoesNotStopTransition() {
    predecessor.plannedResults.put(
        "notify db b", new OperationResult(OperationResult.TIMEOUT, 1, ""));
    predecessor.finishOperations();
    assertTrue(
        predecessor.events.contains("address on a: start succeeded"), predecessor.events::toString);
  }

  @Test
  void survivorsAreNotifiedOfNodeThatIsConfirmedOff() {
    predecessor.finishOperations();
    predecessor.controller.nodeConfirmedOff(
        "c",
        status -> FencingEffects.markDown(status.node("c")),
        EventLine.info("off"),
        true,
        ControllerFixture.NOW);
    for (String node : List.of("a", "b")) {
      Map<String, String> meta = predecessor.lastAssignment("notify db " + node).call().meta();
      assertEquals(new Notification(true, Task.STOP), Notification.of(meta));
      assertEquals("c", meta.get("notify_stop_uname"));
    }
  }

  @Test
  void leaderOfOlderReleaseEndsRounds() {
    ReportedClusterStatus status = successor.controller.state().status();
    assertFalse(status.notificationRounds().isEmpty());
    StatusPatch withoutField = new StatusPatch(true, List.of(), List.of(), null, null, null);
    assertEquals(List.of(), withoutField.applyTo(status).notificationRounds());
  }

  @Test
  void patchRepeatsNoUnchangedRound() throws IOException {
    ReportedClusterStatus status = successor.controller.state().status();
    assertEquals(List.of(), StatusPatch.between(status, status).notifications().changed());
    assertEquals(status.notificationRounds(), replicate(status, status).notificationRounds());
  }
}
