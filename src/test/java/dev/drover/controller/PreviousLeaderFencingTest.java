package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a new leader records fencing that its predecessor could not record. */
class PreviousLeaderFencingTest {
  private static final FencingAssignment ASSIGNMENT =
      new FencingAssignment(new LeaderToken(1, 1, 7), 3, "pcmk1", "reboot", 0, 0, 60_000, null);

  private ControllerFixture successor;

  @BeforeEach
  void electSuccessor() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    successor = new ControllerFixture(fixture.replicatedState, new LeaderToken(1, 2, 0));
    successor.controller.nodeReported(
        new NodeReport("pcmk2", "pcmk2-1", List.of(), List.of()), ControllerFixture.NOW);
  }

  private boolean isUnrecorded(boolean succeeded, @Nullable String startId) {
    return PreviousLeaderFencing.isUnrecorded(
        successor.controller.state(),
        new ClusterMessage.FencingResultMessage(
            ASSIGNMENT, succeeded, "by fence-pcmk1", startId, null));
  }

  @Test
  void nodeFencedForPreviousLeaderIsNotFencedAgain() {
    assertTrue(isUnrecorded(true, "pcmk1-1"));
    ClusterMessage.FencingResultMessage result =
        new ClusterMessage.FencingResultMessage(
            ASSIGNMENT, true, "by fence-pcmk1", "pcmk1-1", null);
    successor.controller.changeStatus(
        status -> PreviousLeaderFencing.markFenced(status, result, Instant.EPOCH),
        PreviousLeaderFencing.eventText("pcmk2", result),
        ControllerFixture.NOW);
    successor.controller.start(ControllerFixture.NOW);
    successor.finishOperations();
    assertEquals(Map.of(), successor.pendingFencings);
    assertTrue(
        successor.events.contains("VIP1 on pcmk2: start requested"), successor.events::toString);
    assertFalse(isUnrecorded(true, "pcmk1-1"), "the result is recorded");
  }

  @Test
  void ignoresFailedAndOutdatedFencing() {
    assertFalse(isUnrecorded(false, "pcmk1-1"));
    assertFalse(isUnrecorded(true, "pcmk1-0"), "the node has been restarted since");
    assertFalse(isUnrecorded(true, null), "a member of the first release does not send the id");
  }
}
