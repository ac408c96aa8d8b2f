package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when a node may shut down, and what happens to services that it leaves running. */
class NodeShutdownTest {
  private static final String CLUSTER_FILE =
      "src/test/simulation/validators/unprotected/validator-pair.yaml";

  private static void requestShutdown(ControllerFixture fixture) {
    fixture.controller.changeStatus(
        status -> status.node("pcmk1").attributes().put("shutdown", "1777888800"),
        "pcmk1 wants to leave",
        ControllerFixture.NOW);
  }

  private static void setMaintenance(ControllerFixture fixture, boolean isOn) {
    fixture.controller.changeStatus(
        status -> {
          status.node("pcmk1").attributes().remove("maintenance");
          if (isOn) {
            status.node("pcmk1").attributes().put("maintenance", "true");
          }
        },
        "maintenance",
        ControllerFixture.NOW);
  }

  /** Creates a cluster whose services keep running on pcmk1, which was shut down in maintenance. */
  private static ControllerFixture clusterAfterShutdownInMaintenance() throws Exception {
    ControllerFixture fixture = new ControllerFixture(CLUSTER_FILE);
    fixture.startNodes("pcmk1", "pcmk2");
    fixture.finishOperations();
    setMaintenance(fixture, true);
    fixture.controller.changeStatus(
        status -> status.node("pcmk1").flags().put(NodeFlag.SELF_FENCING_TIME.name(), "5000"),
        "it has a watchdog",
        ControllerFixture.NOW);
    fixture.finishOperations();
    fixture.events.clear();
    requestShutdown(fixture);
    fixture.finishOperations();
    assertEquals(List.of("pcmk1"), fixture.confirmedShutdowns);
    return fixture;
  }

  private static boolean hasStartedOnOtherNode(ControllerFixture fixture) {
    return fixture.events.contains("peerservice on pcmk2: start requested");
  }

  private static void reportAgain(ControllerFixture fixture, String startId) {
    fixture.controller.nodeReported(
        new NodeReport("pcmk1", startId, List.of(), List.of()), ControllerFixture.NOW);
  }

  @Test
  void nodeShutsDownOnlyAfterItsProbesEnded() throws Exception {
    ControllerFixture fixture = new ControllerFixture(CLUSTER_FILE);
    fixture.startNodes("pcmk1", "pcmk2");
    requestShutdown(fixture);
    fixture.plannedResults.put("monitor peerservice pcmk1", OperationResult.exited(0));
    fixture.finishOperationsExcept("monitor peerservice pcmk1");
    assertEquals(List.of(), fixture.confirmedShutdowns);
    fixture.finishOperationsExcept("stop peerservice pcmk1");
    assertEquals(List.of("stop peerservice pcmk1"), fixture.pendingOperationNames());
    assertEquals(List.of(), fixture.confirmedShutdowns);
    fixture.finishOperations();
    assertEquals(List.of("pcmk1"), fixture.confirmedShutdowns);
  }

  @Test
  void newLeaderProbesNodeBeforeItMayShutDown() throws Exception {
    ControllerFixture old = new ControllerFixture(CLUSTER_FILE);
    old.startNodes("pcmk1", "pcmk2");
    ControllerFixture successor =
        new ControllerFixture(old.replicatedState, new LeaderToken(1, 2, 0));
    successor.controller.start(ControllerFixture.NOW);
    requestShutdown(successor);
    assertThat(successor.pendingOperationNames()).contains("monitor peerservice pcmk1");
    successor.finishOperationsExcept("monitor peerservice pcmk1");
    assertEquals(List.of(), successor.confirmedShutdowns);
  }

  @Test
  void resourceLeftRunningStartsNowhereElse() throws Exception {
    ControllerFixture fixture = clusterAfterShutdownInMaintenance();
    fixture.controller.nodeLost("pcmk1", ControllerFixture.NOW);
    fixture.controller.replan(ControllerFixture.NOW);
    fixture.finishOperations();
    assertFalse(hasStartedOnOtherNode(fixture), fixture.events::toString);
    assertTrue(fixture.pendingFencings.isEmpty());
    NodeState node = NodeStateUpdates.findNode(fixture.replicatedState, "pcmk1");
    assertTrue(node.hasLeftWithRunningResources());
    assertEquals(0, node.selfFencingTimeMs(), "its watchdog has been stopped");
  }

  @Test
  void nodeIsFencedWithDelayWhenMaintenanceEnds() throws Exception {
    ControllerFixture fixture = clusterAfterShutdownInMaintenance();
    setMaintenance(fixture, false);
    fixture.finishOperations();
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    assertEquals("pcmk1", fencing.target());
    assertEquals(5000, fencing.delayMs());
    assertFalse(hasStartedOnOtherNode(fixture), fixture.events::toString);
    fixture.plannedResults.put("monitor peerservice pcmk1", OperationResult.exited(0));
    reportAgain(fixture, "pcmk1-2");
    assertEquals(List.of(fencing), fixture.cancelledFencings);
    fixture.finishOperations();
    assertFalse(hasStartedOnOtherNode(fixture), fixture.events::toString);
    NodeState node = NodeStateUpdates.findNode(fixture.replicatedState, "pcmk1");
    assertFalse(node.flags().containsKey(NodeFlag.LEFT_RUNNING.name()));
  }

  @Test
  void nodeThatReportsAfterShutdownIsProbed() throws Exception {
    ControllerFixture fixture = clusterAfterShutdownInMaintenance();
    reportAgain(fixture, "pcmk1-1");
    assertTrue(
        fixture.pendingOperationNames().contains("monitor peerservice pcmk1"),
        fixture.pendingOperationNames()::toString);
  }

  @Test
  void resourcesStartElsewhereWhenOperatorConfirmsNodeOff() throws Exception {
    ControllerFixture fixture = clusterAfterShutdownInMaintenance();
    fixture.controller.changeStatus(
        status -> FencingEffects.markDown(status.node("pcmk1")),
        "confirmed by an operator",
        ControllerFixture.NOW);
    fixture.finishOperations();
    assertTrue(hasStartedOnOtherNode(fixture), fixture.events::toString);
  }
}
