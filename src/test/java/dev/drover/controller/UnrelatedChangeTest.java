package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.status.OperationResult;
import dev.drover.protocol.OperationAssignment;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that unrelated changes do not affect a service, and that services are probed after
 * maintenance.
 */
class UnrelatedChangeTest {
  private static ControllerFixture startedCluster() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture("src/test/simulation/validators/unprotected/validator-pair.yaml");
    fixture.startNodes("pcmk1", "pcmk2");
    return fixture.finishOperations();
  }

  private static void setAttribute(ControllerFixture fixture, String name, String value) {
    fixture.controller.changeStatus(
        status -> status.node("pcmk1").attributes().put(name, value),
        "a change",
        ControllerFixture.NOW);
  }

  @Test
  void unrelatedChangesDoNotInterruptStart() throws Exception {
    ControllerFixture fixture = startedCluster();
    OperationAssignment monitor = fixture.lastAssignment("monitor peerservice pcmk1");
    fixture.sendResult(
        true, monitor, new OperationResult(OperationResult.TIMEOUT, 1, "took too long"));
    fixture.finishOperationsExcept("start peerservice pcmk1");
    fixture.events.clear();
    for (int change = 0; change < 3; change++) {
      setAttribute(fixture, "unrelated", Integer.toString(change));
      assertEquals(List.of("start peerservice pcmk1"), fixture.pendingOperationNames());
    }
    fixture.finishOperations();
    assertTrue(
        fixture.events.contains("peerservice on pcmk1: start succeeded"), fixture.events::toString);
    assertFalse(
        fixture.events.contains("peerservice on pcmk1: stop requested"), fixture.events::toString);
  }

  @Test
  void resourcesAreProbedAndKeepRunningAfterMaintenance() throws Exception {
    ControllerFixture fixture = startedCluster();
    setAttribute(fixture, "maintenance", "true");
    fixture.finishOperations();
    fixture.events.clear();
    setAttribute(fixture, "maintenance", "false");
    assertTrue(
        fixture.pendingOperationNames().contains("monitor peerservice pcmk2"),
        fixture.pendingOperationNames()::toString);
    fixture.finishOperations();
    assertFalse(fixture.events.toString().contains(": stop "), fixture.events::toString);
    fixture.events.clear();
    setAttribute(fixture, "unrelated", "1");
    assertFalse(fixture.controller.isBusy(), "the resource is probed only once");
  }

  @Test
  void resourceStartedByHandDuringMaintenanceIsFound() throws Exception {
    ControllerFixture fixture = startedCluster();
    setAttribute(fixture, "maintenance", "true");
    fixture.finishOperations();
    fixture.plannedResults.put("monitor peerservice pcmk2", OperationResult.exited(0));
    fixture.events.clear();
    setAttribute(fixture, "maintenance", "false");
    fixture.finishOperations();
    assertTrue(
        fixture.events.contains("peerservice on pcmk2: stop succeeded"), fixture.events::toString);
    assertFalse(
        fixture.events.contains("peerservice on pcmk1: stop requested"), fixture.events::toString);
  }
}
