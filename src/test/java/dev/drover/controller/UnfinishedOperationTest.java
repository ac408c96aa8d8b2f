package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.transition.UnfinishedOperation;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests what a new plan does about operations that an earlier one has begun. */
class UnfinishedOperationTest {
  private static final String DATABASE =
      "{clone: dbs, options: {promotable: true, notify: %s}, of: {primitive: db, agent: \"ocf:pacemaker:Stateful\"}}";

  private ControllerFixture cluster;

  private static ClusterState state(String resource) throws Exception {
    return ClusterFileReader.read(
        "options: {fencing-enabled: false}\nnodes: [a, b]\nresources: [" + resource + "]\n",
        "cluster.yaml");
  }

  private void start(ClusterState state) {
    cluster = new ControllerFixture(state, new LeaderToken(1, 1, 0));
    cluster.startNodes("a", "b");
    change(status -> status.node("a").attributes().put("master-db", "20"));
    change(status -> status.node("b").attributes().put("master-db", "10"));
  }

  private void change(Consumer<StatusDraft> edit) {
    cluster.controller.changeStatus(edit, "a change", ControllerFixture.NOW);
  }

  @Test
  void cleanupDuringSlowDemotionPromotesNoSecondInstance() throws Exception {
    start(state(DATABASE.formatted(false)));
    cluster.finishOperations();
    change(status -> status.node("a").attributes().put("standby", "true"));
    cluster.finishOperationsExcept("demote db a");
    change(status -> status.node("a").removeHistory("db"));
    assertEquals(List.of("demote db a"), cluster.pendingOperationNames());
    cluster.finishOperations();
    assertTrue(cluster.events.contains("db on b: promote succeeded"), cluster.events::toString);
  }

  @Test
  void promotionWaitsForTheProbeOfTheFormerPrimary() throws Exception {
    start(state(DATABASE.formatted(false)));
    cluster.finishOperations();

    change(status -> {
      status.node("a").attributes().put("standby", "true");
      status.node("a").removeHistory("db");
    });

    cluster.finishOperationsExcept("monitor db a");
    assertFalse(cluster.events.contains("db on b: promote requested"), cluster.events::toString);
    cluster.plannedResults.put("monitor db a", OperationResult.exited(OcfExitCode.PROMOTED));
    cluster.finishOperationsExcept("demote db a");
    assertEquals(List.of("demote db a"), cluster.pendingOperationNames());
    assertFalse(cluster.events.contains("db on b: promote requested"), cluster.events::toString);
  }

  @Test
  void cleanupOfPrimaryDoesNotRestartItsAddress() throws Exception {
    start(
        ClusterFileReader.read(
            """
            options: {fencing-enabled: false}
            nodes: [a, b]
            resources: [%s, {primitive: address, agent: "ocf:pacemaker:Dummy"}]
            constraints:
              - {colocate: address, with: dbs, with-role: Promoted, score: INFINITY}
              - {order: [promote dbs, start address]}
            """
                .formatted(DATABASE.formatted(true)),
            "cluster.yaml"));
    cluster.finishOperations();
    cluster.events.clear();
    cluster.plannedResults.put("monitor db a", OperationResult.exited(OcfExitCode.PROMOTED));
    cluster.plannedResults.put("monitor db b", OperationResult.exited(OcfExitCode.OK));

    change(status -> List.of("a", "b").forEach(node -> status.node(node).removeHistory("db")));

    assertEquals(
        Set.of("monitor db a", "monitor db b"), Set.copyOf(cluster.pendingOperationNames()));
    cluster.finishOperations();
    assertFalse(cluster.events.toString().contains(": stop "), cluster.events::toString);
  }

  @Test
  void optionNamedLikeVariableDoesNotRepeatNotifications() throws Exception {
    ClusterState plain = state(DATABASE.formatted(true));
    start(
        new ClusterState(
            new ConfigurationChange.ResourceOptions("dbs", Map.of("notify_email", "root"))
                .applyTo(plain.configuration()),
            plain.status()));
    for (int call = 0; call < 50 && !cluster.pendingOperations.isEmpty(); call++) {
      cluster.finishOperation(cluster.pendingOperations.keySet().iterator().next());
    }
    assertFalse(cluster.controller.isBusy(), cluster.events::toString);
    assertTrue(cluster.events.contains("db on a: promote succeeded"), cluster.events::toString);
  }

  @Test
  void stopThatCannotBeCarriedOutIsNotAnnounced() throws Exception {
    start(
        ClusterFileReader.read(
            """
            options: {no-quorum-policy: freeze}
            nodes: [a, b]
            resources: [%s, {primitive: power, agent: "stonith:fence_dummy"}]
            """
                .formatted(DATABASE.formatted(true)),
            "cluster.yaml"));
    cluster.finishOperations();
    assertTrue(cluster.events.contains("db on a: promote succeeded"), cluster.events::toString);

    change(status -> {
      status.setQuorum(false);
      status.node("a").markLost();
    });

    assertEquals(List.of(), cluster.pendingOperationNames());
  }

  @Test
  void sequelWaitsForRunningOperationsAfterTheSecondStop() throws Exception {
    start(state("{primitive: web, agent: \"ocf:pacemaker:Dummy\"}"));
    cluster.finishOperations();
    change(status -> status.node("a").attributes().put("standby", "true"));
    PlannedOperation stop = cluster.lastAssignment("stop web a").operation();
    List<UnfinishedOperation> running =
        List.of(new UnfinishedOperation(stop.instance(), Task.START));
    SequelLimiter limiter = new SequelLimiter();

    limiter.operationEnded(stop);
    assertTrue(limiter.allowsSequel(running));
    limiter.operationEnded(stop);
    assertFalse(limiter.allowsSequel(running));
    assertTrue(limiter.allowsSequel(List.of()));
    assertTrue(limiter.allowsSequel(running), "a new series has begun");
  }

  @Test
  void resumedMigrationNamesItsSource() throws Exception {
    start(state("{primitive: vm, agent: \"ocf:pacemaker:Dummy\", options: {allow-migrate: true}}"));
    cluster.finishOperations();
    change(status -> status.node("a").attributes().put("standby", "true"));
    OperationAssignment migrateTo = cluster.lastAssignment("migrate_to vm a");
    cluster.controller.batch(
        List.of(
            () -> cluster.finishOperation(migrateTo.number()),
            () -> change(status -> status.setQuorum(false)),
            () -> change(status -> status.setQuorum(true))),
        ControllerFixture.NOW);
    assertEquals("a", cluster.lastAssignment("migrate_from vm b").operation().entry().source());
  }
}
