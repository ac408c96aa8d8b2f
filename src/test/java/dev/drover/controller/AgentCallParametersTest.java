package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the parameters and options that resource agents get, with the built-in rules. */
class AgentCallParametersTest {
  private static final String CLUSTER =
      """
      cluster: calls
      options: {fencing-enabled: false}
      defaults: {operation: {timeout: 21s}}
      nodes: [a, b]
      resources:
        - primitive: web
          agent: ocf:test:service
          options: {resource-stickiness: 7}
          parameters: {port: 80, root: /srv}
          operations: {monitor: 10s, start: {timeout: 33s}}
        - clone: db
          options: {promotable: true, notify: true}
          of:
            primitive: replica
            agent: ocf:test:replica
            parameters: {size: 3}
            operations:
              - {operation: monitor, interval: 10s}
              - {operation: monitor, interval: 11s, role: Promoted}
      constraints:
        - {locate: web, on: a, score: 50}
        - {locate: db, on: a, score: 20, role: Promoted}
      """;

  private static ClusterState cluster(String text) throws Exception {
    return ClusterFileReader.read(text, "calls.yaml");
  }

  private static ControllerFixture startedCluster() throws Exception {
    ControllerFixture fixture = new ControllerFixture(cluster(CLUSTER), new LeaderToken(1, 1, 0));
    fixture.startNodes("a", "b");
    fixture.finishOperations();
    return fixture;
  }

  @Test
  void agentGetsParametersTimeoutAndOptions() throws Exception {
    ControllerFixture fixture = startedCluster();
    PlannedAgentCall start = fixture.lastAssignment("start web a").call();
    assertEquals("ocf:test:service", start.agent().toString());
    assertEquals(Map.of("port", "80", "root", "/srv"), start.parameters());
    assertEquals(33_000, start.timeoutMs());
    assertEquals("7", start.meta().get("resource-stickiness"));
    assertEquals(
        "a", start.meta().get("on_node_uuid"), "members have no other id than their names");
    PlannedAgentCall monitor = fixture.lastAssignment("monitor web a").call();
    assertEquals(21_000, monitor.timeoutMs());
    assertEquals("10000", monitor.meta().getOrDefault("interval", "10000"));
  }

  /** A node adds the options of the start to a stop that lacks them. */
  @Test
  void stopOfUnitDeniesWithdrawnWaiver() throws Exception {
    String waiver = "x-drover-allow-unconfirmed-stop";
    String units = CLUSTER.replace("ocf:test:service", "systemd:web");
    ControllerFixture fixture =
        new ControllerFixture(
            cluster(units.replace("resource-stickiness: 7", waiver + ": true")),
            new LeaderToken(1, 1, 0));
    fixture.startNodes("a", "b");
    fixture.finishOperations();
    assertEquals("true", fixture.lastAssignment("start web a").call().meta().get(waiver));
    fixture.controller.configurationChanged(
        cluster(units.replace("resource-stickiness: 7", "target-role: Stopped")).configuration(),
        ControllerFixture.NOW);
    fixture.finishOperations();
    assertEquals("false", fixture.lastAssignment("stop web a").call().meta().get(waiver));
  }

  @Test
  void cloneInstanceGetsOptionsOfClone() throws Exception {
    Map<String, String> meta = startedCluster().lastAssignment("start replica a").call().meta();
    assertEquals("2", meta.get("clone-max"));
    assertEquals("1", meta.get("clone-node-max"));
    assertEquals("1", meta.get("promoted-max"));
    assertEquals("false", meta.get("globally-unique"));
  }

  /** {@code conntrackd}, {@code sg_persist} and others check the names of Pacemaker 1.1. */
  @Test
  void promotableInstanceGetsFormerNamesToo() throws Exception {
    ControllerFixture fixture = startedCluster();
    Map<String, String> start = fixture.lastAssignment("start replica a").call().meta();
    assertEquals("1", start.get("master-max"));
    assertEquals("1", start.get("master-node-max"));
    assertEquals("Master", fixture.lastAssignment("monitor replica a").call().meta().get("role"));
    assertEquals("Slave", fixture.lastAssignment("monitor replica b").call().meta().get("role"));
  }

  @Test
  void notificationNamesTheNotifiedOperation() throws Exception {
    Map<String, String> meta = startedCluster().lastAssignment("notify replica b").call().meta();
    assertEquals("post", meta.get("notify_type"), meta::toString);
    assertEquals("promote", meta.get("notify_operation"), meta::toString);
    assertEquals("a", meta.get("notify_promote_uname").strip(), meta::toString);
    assertEquals("a b", meta.get("notify_available_uname"), meta::toString);
  }

  @Test
  void changedParameterRestartsResourceOnce() throws Exception {
    ControllerFixture fixture = startedCluster();
    String oldDigest = fixture.lastAssignment("start web a").call().digest();
    fixture.events.clear();
    ClusterState changed = cluster(CLUSTER.replace("port: 80", "port: 81"));
    fixture.controller.configurationChanged(changed.configuration(), ControllerFixture.NOW);
    assertEquals(List.of("stop web a"), fixture.pendingOperationNames());
    fixture.finishOperations();
    PlannedAgentCall start = fixture.lastAssignment("start web a").call();
    assertEquals("81", start.parameters().get("port"));
    assertNotEquals(oldDigest, start.digest());
    assertEquals(1, fixture.events.stream().filter("web on a: start succeeded"::equals).count());
    fixture.events.clear();
    fixture.controller.configurationChanged(changed.configuration(), ControllerFixture.NOW);
    assertEquals(List.of(), fixture.pendingOperationNames());
  }

  @Test
  void operationSupersededUnderPreviousLeaderIsNoFailure() throws Exception {
    ControllerFixture fixture = startedCluster();
    OperationAssignment start =
        new OperationAssignment(
            new LeaderToken(1, 0, 3),
            5,
            fixture.lastAssignment("start web a").operation(),
            fixture.lastAssignment("start web a").call());
    fixture.sendResult(
        false, start, new OperationResult(OperationResult.CANCELLED, 1, "superseded"));
    assertFalse(
        fixture.replicatedState.status().nodes().stream()
            .anyMatch(node -> node.attributes().toString().contains("fail-count-web")),
        fixture.replicatedState::toString);
    assertTrue(
        fixture.pendingOperationNames().isEmpty(), fixture.pendingOperationNames()::toString);
  }

  @Test
  void monitorCancelledByStopIsAssignedAgainAfterNextStart() throws Exception {
    ControllerFixture fixture = startedCluster();
    fixture.sendResult(true, fixture.lastAssignment("monitor web a"), OperationResult.exited(7));
    fixture.finishOperationsExcept("monitor web a");
    OperationAssignment monitor = fixture.lastAssignment("monitor web a");
    fixture.controller.configurationChanged(
        cluster(CLUSTER.replace("port: 80", "port: 81")).configuration(), ControllerFixture.NOW);
    assertEquals(List.of("monitor web a", "stop web a"), fixture.pendingOperationNames());
    fixture.pendingOperations.remove(monitor.number());
    fixture.sendResult(
        false, monitor, new OperationResult(OperationResult.CANCELLED, 1, "superseded"));
    fixture.finishOperations();
    assertNotEquals(monitor.number(), fixture.lastAssignment("monitor web a").number());
    assertFalse(fixture.controller.isBusy());
  }

  @Test
  void notificationListsInstancesByRoleAndTask() throws Exception {
    ControllerFixture fixture = startedCluster();
    ClusterState disabled =
        cluster(CLUSTER.replace("notify: true", "notify: true, target-role: Stopped"));
    fixture.controller.configurationChanged(disabled.configuration(), ControllerFixture.NOW);
    Map<String, String> meta = fixture.lastAssignment("notify replica b").call().meta();
    Map.of(
            "active_resource",
            "replica:0 replica:1",
            "inactive_resource",
            " ",
            "promoted_uname",
            "a",
            "master_uname",
            "a",
            "unpromoted_uname",
            "b",
            "slave_uname",
            "b",
            "demote_uname",
            "a",
            "stop_uname",
            "a b",
            "start_uname",
            " ",
            "all_uname",
            "a b")
        .forEach((name, value) -> assertEquals(value, meta.get("notify_" + name), name));
  }
}
