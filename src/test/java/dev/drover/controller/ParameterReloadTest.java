package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.drover.executor.NonReloadableParameters;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests changed parameters that an agent can reload, with the built-in rules. */
class ParameterReloadTest {
  private static final String CLUSTER =
      """
      cluster: reloads
      options: {fencing-enabled: false}
      nodes: [a]
      resources:
        - primitive: lamp
          agent: ocf:test:lamp
          parameters: {port: 80, color: red}
          operations: {monitor: 10s, reload-agent: {timeout: 33s, parameters: {port: 1, state: x}}}
        - clone: db
          options: {promotable: true}
          of: {primitive: replica, agent: "ocf:test:replica", parameters: {size: 3}, operations: {monitor: {interval: 9s, role: Promoted}}}
      """;

  private ControllerFixture fixture;

  @BeforeEach
  void startCluster() throws Exception {
    fixture =
        new ControllerFixture(
            ClusterFileReader.read(CLUSTER, "reloads.yaml"), new LeaderToken(1, 1, 0));
    fixture.reloadableParameters.put("lamp", new NonReloadableParameters(List.of("port", "state")));
    fixture.reloadableParameters.put("replica", new NonReloadableParameters(List.of()));
    fixture.startNodes("a");
    fixture.finishOperations();
  }

  private void replaceInConfiguration(String from, String to) throws Exception {
    fixture.controller.configurationChanged(
        ClusterFileReader.read(CLUSTER.replace(from, to), "reloads.yaml")
            .configuration()
            .withFileDefaults(null),
        ControllerFixture.NOW);
  }

  /** Checks that another transition has no actions. */
  private void assertNothingToDo() {
    fixture.controller.replan(ControllerFixture.NOW);
    assertEquals(List.of(), fixture.pendingOperationNames());
    assertFalse(fixture.controller.isBusy());
  }

  private OperationRecord lastRecord(String resource) {
    return fixture.replicatedState.status().nodes().get(0).history().stream()
        .flatMap(history -> history.operations().stream())
        .filter(operation -> operation.id().equals(resource + "_last_0"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void changedParameterIsReloaded() throws Exception {
    Map<String, String> started = lastRecord("lamp").attributes();
    assertEquals(" port state ", started.get("op-force-restart"));
    replaceInConfiguration("red", "green");
    assertEquals(List.of("reload-agent lamp a"), fixture.pendingOperationNames());
    OperationAssignment reload = fixture.lastAssignment("reload-agent lamp a");
    assertEquals(
        Map.of("port", "80", "color", "green"),
        reload.call().parameters(),
        "the parameters are those of a start");
    assertEquals(33_000, reload.call().timeoutMs());
    fixture.finishOperations();
    assertEquals(
        "green", fixture.lastAssignment("monitor lamp a").call().parameters().get("color"));
    Map<String, String> reloaded = lastRecord("lamp").attributes();
    assertEquals(Task.START, lastRecord("lamp").operation());
    assertEquals(reload.call().digest(), reloaded.get("op-digest"));
    assertEquals(started.get("op-restart-digest"), reloaded.get("op-restart-digest"));
    assertNothingToDo();
  }

  @Test
  void parameterCanBeReloadedAgain() throws Exception {
    replaceInConfiguration("red", "green");
    fixture.finishOperations();
    replaceInConfiguration("red", "blue");
    assertEquals(List.of("reload-agent lamp a"), fixture.pendingOperationNames());
    fixture.finishOperations();
    replaceInConfiguration("port: 80, color: red", "port: 81, color: blue");
    assertEquals(List.of("stop lamp a"), fixture.pendingOperationNames());
    fixture.finishOperations();
    assertNothingToDo();
  }

  @Test
  void nonReloadableParameterCausesRestart() throws Exception {
    replaceInConfiguration("port: 80, color: red", "port: 81, color: green");
    assertEquals(List.of("stop lamp a"), fixture.pendingOperationNames());
    fixture.finishOperations();
    assertEquals("81", fixture.lastAssignment("start lamp a").call().parameters().get("port"));
    assertNothingToDo();
  }

  @Test
  void addedNonReloadableParameterCausesRestart() throws Exception {
    replaceInConfiguration("color: red", "color: red, state: /run/lamp");
    assertEquals(List.of("stop lamp a"), fixture.pendingOperationNames());
  }

  @Test
  void failedReloadCausesRestart() throws Exception {
    fixture.plannedResults.put("reload-agent lamp a", OperationResult.exited(1));
    replaceInConfiguration("red", "green");
    fixture.finishOperation(fixture.lastAssignment("reload-agent lamp a").number());
    assertEquals(List.of("stop lamp a"), fixture.pendingOperationNames());
    fixture.finishOperations();
    assertEquals("green", fixture.lastAssignment("start lamp a").call().parameters().get("color"));
    assertNothingToDo();
  }

  @Test
  void promotedResourceStaysPromoted() throws Exception {
    promoteReplica();
    fixture.events.clear();
    replaceInConfiguration("size: 3", "size: 4");
    assertEquals(List.of("reload-agent replica a"), fixture.pendingOperationNames());
    fixture.finishOperations();
    assertEquals(
        List.of(
            "replica on a: reload-agent requested (its parameters have changed)",
            "replica on a: reload-agent succeeded",
            "replica on a: monitor requested",
            "replica on a: monitor succeeded"),
        fixture.events);
    assertNothingToDo();
  }

  @Test
  void promotedResourceWithoutMonitorKeepsItsRole() throws Exception {
    String monitor = "monitor: {interval: 9s, role: Promoted}";
    String start = "start: {parameters: {mode: cold}}";
    replaceInConfiguration(monitor, start);
    fixture.finishOperations();
    promoteReplica();
    fixture.events.clear();
    replaceInConfiguration("size: 3}, operations: {" + monitor, "size: 4}, operations: {" + start);
    fixture.finishOperations();
    assertEquals(
        List.of(
            "replica on a: reload-agent requested (its parameters have changed)",
            "replica on a: reload-agent succeeded"),
        fixture.events);
    assertEquals(Task.PROMOTE, lastRecord("replica").operation());
    assertNothingToDo();
  }

  private void promoteReplica() {
    fixture.controller.changeStatus(
        status -> status.node("a").attributes().put("master-replica", "10"),
        "scored",
        ControllerFixture.NOW);
    fixture.finishOperations();
    assertEquals(Task.PROMOTE, lastRecord("replica").operation());
    assertEquals("", lastRecord("replica").attributes().get("op-force-restart"));
  }
}
