package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.NodeReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a node that reports again before a slow fencing device has answered. */
class NodeReturnsDuringFencingTest {
  private ControllerFixture fixture;
  private FencingAssignment fencing;

  @BeforeEach
  void fenceNode() throws Exception {
    fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    fencing = fixture.pendingFencings.values().iterator().next();
    fixture.finishOperations();
    fixture.events.clear();
  }

  private void reportFromNode(String startId) {
    fixture.controller.nodeReported(
        new NodeReport("pcmk1", startId, List.of(), List.of()), ControllerFixture.NOW);
  }

  private boolean hasStartedAnything() {
    return fixture.pendingOperationNames().stream()
            .anyMatch(operation -> operation.endsWith(" pcmk1"))
        || fixture.events.stream().anyMatch(line -> line.contains(": start "));
  }

  @Test
  void nothingStartsUntilFencingEnded() {
    reportFromNode("pcmk1-2");
    fixture.controller.replan(ControllerFixture.NOW);
    fixture.finishOperations();
    assertFalse(hasStartedAnything(), fixture.events::toString);
    fixture.controller.fencingFinished(fencing, true, "by fence-pcmk1", ControllerFixture.NOW);
    fixture.finishOperations();
    assertTrue(fixture.events.contains("VIP1 on pcmk2: start succeeded"), fixture.events::toString);
    assertFalse(
        fixture.controller.mayRenewLease("pcmk1"), "it may have been reset since it reported");
  }

  @Test
  void lostContactDuringFencingCausesNoSecondFencing() {
    reportFromNode("pcmk1-2");
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    fixture.controller.fencingFinished(fencing, true, "by fence-pcmk1", ControllerFixture.NOW);
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    fixture.finishOperations();
    assertEquals(Map.of(fencing.number(), fencing), fixture.pendingFencings, "fenced once");
    reportFromNode("pcmk1-3");
    assertTrue(fixture.controller.mayRenewLease("pcmk1"));
    assertTrue(
        fixture.pendingOperationNames().contains("monitor VIP1 pcmk1"),
        fixture.pendingOperationNames()::toString);
  }

  @Test
  void lostContactAfterFencingCausesNoSecondFencing() {
    reportFromNode("pcmk1-2");
    fixture.controller.fencingFinished(fencing, true, "by fence-pcmk1", ControllerFixture.NOW);
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    fixture.finishOperations();
    assertEquals(Map.of(fencing.number(), fencing), fixture.pendingFencings, "fenced once");
  }

  @Test
  void nodeThatStartedDuringFencingIsProbedAgain() {
    reportFromNode("pcmk1-2");
    fixture.controller.fencingFinished(fencing, true, "by fence-pcmk1", ControllerFixture.NOW);
    reportFromNode("pcmk1-2");
    assertEquals(
        List.of("pcmk1"),
        fixture.notifiedFencedNodes,
        "fencing may have ended what the node has started since");
    assertTrue(
        fixture.events.contains(
            "pcmk1: started while it was being fenced (its resources are probed again)"),
        fixture.events::toString);
    reportFromNode("pcmk1-3");
    assertTrue(fixture.controller.mayRenewLease("pcmk1"));
    assertTrue(
        fixture.pendingOperationNames().contains("monitor VIP1 pcmk1"),
        fixture.pendingOperationNames()::toString);
  }

  @Test
  void nodeGetsOperationsWhenFencingFailed() {
    reportFromNode("pcmk1-2");
    assertEquals(List.of(fencing), fixture.cancelledFencings);
    fixture.controller.fencingFinished(fencing, false, "no answer", ControllerFixture.NOW);
    assertTrue(
        fixture.pendingOperationNames().contains("monitor VIP1 pcmk1"),
        fixture.pendingOperationNames()::toString);
  }
}
