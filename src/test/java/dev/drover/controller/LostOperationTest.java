package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the reports of a node with a start that was assigned to it. */
class LostOperationTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {primitive: web, agent: "ocf:test:service"}
        - {primitive: power, agent: "stonith:fence_test", parameters: {pcmk_host_list: "a,b"}}
      constraints:
        - {locate: web, on: a, score: 50}
      """;

  private static final String PROMOTABLE_CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:test:database"}}
        - {primitive: power, agent: "stonith:fence_test", parameters: {pcmk_host_list: "a,b"}}
      """;

  private ControllerFixture fixture;
  private OperationAssignment start;

  @BeforeEach
  void assignStart() throws InputException {
    fixture =
        new ControllerFixture(
            ClusterFileReader.read(CLUSTER, "cluster.yaml"), new LeaderToken(1, 1, 0));
    report("a-1", LeaderToken.NONE);
    fixture.startNodes("b");
    fixture.finishOperationsExcept("start web a");
    start = fixture.lastAssignment("start web a");
    fixture.pendingOperations.clear();
  }

  private void report(String daemonStartId, @Nullable LeaderToken latestToken) {
    fixture.controller.nodeReported(
        new NodeReport(
            "a", daemonStartId, List.of(), List.of(), "boot", latestToken, null, null, null),
        ControllerFixture.NOW);
  }

  private void moveToOtherNode() {
    fixture.controller.changeStatus(
        status -> status.node("a").attributes().put("standby", "true"),
        "standby",
        ControllerFixture.NOW);
    fixture.finishOperations();
  }

  @Test
  void startThatMayBeOnItsWayIsSentAgainUnchanged() {
    report("a-1", start.token());

    assertEquals(List.of(start), List.copyOf(fixture.pendingOperations.values()));
  }

  @Test
  void startIsNotSentAgainAfterTheNodeHasActedWithoutALeader() {
    OperationAssignment alone =
        fixture.lastAssignment("monitor power a").withToken(new LeaderToken(1, 2, 1));

    fixture.controller.nodeReported(
        new NodeReport(
            "a", "a-1", List.of(alone), List.of(), "boot", start.token(), null, null, null),
        ControllerFixture.NOW);

    assertThat(fixture.pendingOperationNames()).doesNotContain("start web a");
  }

  @Test
  void supersededStartIsNeverSentAgain() {
    moveToOtherNode();

    report("a-1", fixture.controller.token());

    assertEquals(List.of(), fixture.pendingOperationNames());
    assertFalse(fixture.controller.isBusy());
  }

  @Test
  void supersededStartIsNotSentToANodeWithoutATokenEither() {
    moveToOtherNode();

    report("a-1", null);

    assertEquals(List.of(), fixture.pendingOperationNames());
    assertFalse(fixture.controller.isBusy());
  }

  @Test
  void expiredStartIsStoppedAndExpiredStopIsFenced() {
    fixture.controller.operationUnanswered(start, "no answer", ControllerFixture.NOW);
    fixture.finishOperationsExcept("stop web a");
    assertEquals(List.of("stop web a"), fixture.pendingOperationNames());

    fixture.controller.operationUnanswered(
        fixture.lastAssignment("stop web a"), "no answer", ControllerFixture.NOW);

    assertEquals(
        List.of("a"),
        fixture.pendingFencings.values().stream().map(FencingAssignment::target).toList());
    assertThat(fixture.pendingOperationNames()).doesNotContain("start web b");
  }

  @Test
  void interruptedStartIsStoppedBeforeItIsRepeated() {
    report("a-2", fixture.controller.token());

    fixture.finishOperationsExcept("stop web a");
    assertEquals(List.of("stop web a"), fixture.pendingOperationNames());
    fixture.finishOperationsExcept("start web a");
    assertEquals(List.of("start web a"), fixture.pendingOperationNames());
  }

  @Test
  void interruptedStopIsRepeatedBeforeTheResourceStartsElsewhere() {
    report("a-1", start.token());
    fixture.finishOperations();
    fixture.controller.changeStatus(
        status -> status.node("a").attributes().put("standby", "true"),
        "standby",
        ControllerFixture.NOW);
    fixture.finishOperationsExcept("stop web a");
    fixture.pendingOperations.clear();

    report("a-2", fixture.controller.token());
    fixture.finishOperationsExcept("stop web a");

    assertEquals(List.of("stop web a"), fixture.pendingOperationNames());
    assertEquals(List.of(), List.copyOf(fixture.pendingFencings.values()));
  }

  @Test
  void operationOfAnEarlierLeaderIsNotSentToANodeWithoutAToken() {
    OperationAssignment earlier = start.withToken(new LeaderToken(1, 0, 7));
    fixture.controller.nodeReported(
        new NodeReport(
            "a", "a-1", List.of(start, earlier), List.of(), "boot", null, null, null, null),
        ControllerFixture.NOW);

    fixture.controller.nodeReported(
        new NodeReport("a", "a-1", List.of(start), List.of(), "boot", null, null, null, null),
        ControllerFixture.NOW);

    assertEquals(List.of(), fixture.pendingOperationNames());
  }

  @Test
  void interruptedDemotionIsFollowedByAStop() throws InputException {
    fixture =
        new ControllerFixture(
            ClusterFileReader.read(PROMOTABLE_CLUSTER, "cluster.yaml"), new LeaderToken(1, 1, 0));
    report("a-1", LeaderToken.NONE);
    fixture.startNodes("b");
    fixture.controller.changeStatus(
        status -> status.node("a").attributes().put("master-db", "10"),
        "score",
        ControllerFixture.NOW);
    fixture.finishOperations();
    fixture.controller.changeStatus(
        status -> status.node("b").attributes().put("master-db", "1000"),
        "score",
        ControllerFixture.NOW);
    fixture.finishOperationsExcept("demote db a");
    assertEquals(List.of("demote db a"), fixture.pendingOperationNames());
    fixture.pendingOperations.clear();

    report("a-2", fixture.controller.token());
    fixture.finishOperationsExcept("stop db a");

    assertTrue(fixture.pendingOperationNames().contains("stop db a"), fixture.events::toString);
  }
}
