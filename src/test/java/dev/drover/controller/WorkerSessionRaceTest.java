package dev.drover.controller;

import static dev.drover.controller.ControllerFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.AgentId;
import dev.drover.model.SessionState;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests events that reach a guest or remote node while its machine or connection changes. */
class WorkerSessionRaceTest {
  private static final String GUEST =
      """
      nodes: [a, b]
      resources:
        - {primitive: power, agent: "stonith:fence_test"}
        - {primitive: vm, agent: "ocf:test:vm", options: {remote-node: w}}
        - {primitive: web, agent: "ocf:test:web"}
      constraints:
        - {locate: vm, on: a, score: INFINITY}
        - {locate: web, on: w, score: INFINITY}
      """;
  private static final String REMOTE =
      """
      nodes: [a, b]
      resources:
        - {primitive: power, agent: "stonith:fence_test"}
        - {primitive: w, agent: "ocf:pacemaker:remote"}
        - {primitive: web, agent: "ocf:test:web"}
      constraints:
        - {locate: web, on: w, score: INFINITY}
      """;

  private static ControllerFixture leaderOf(ClusterState state, long term) {
    return new ControllerFixture(state, new LeaderToken(1, term, 0)) {
      @Override
      public boolean hasWorkerSessions() {
        return true;
      }
    };
  }

  /** Starts the members, and lets the worker report once its machine runs. */
  private static ControllerFixture runningGuest() throws Exception {
    ControllerFixture fixture = leaderOf(ClusterFileReader.read(GUEST, "cluster.yaml"), 1);
    fixture.startNodes("a", "b");
    fixture.finishOperations();
    reportWorker(fixture, "first daemon");
    return fixture.finishOperations();
  }

  private static void reportWorker(ControllerFixture fixture, String daemon) {
    fixture.controller.nodeReported(
        new NodeReport("w", daemon, List.of(), List.of()).with("boot", List.of()), NOW);
  }

  @Test
  void guestStaysLostWhileAnEarlierLeaderStopsItsMachine() throws Exception {
    ControllerFixture first = runningGuest();
    first.controller.nodeLost("w", NOW);
    assertThat(first.finishOperationsExcept("stop vm a").pendingOperationNames())
        .contains("stop vm a");

    ControllerFixture next = leaderOf(first.replicatedState, 2);
    reportWorker(next, "second daemon");

    assertThat(next.node("w").session()).isEqualTo(SessionState.LOST);
    assertThat(next.node("w").activeResources()).contains("web");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void signerOnAGuestWaitsUntilItsHostHasLostPower(boolean isStorageOnly) throws Exception {
    ControllerFixture fixture = runningGuest();
    fixture.configure(
        GUEST
            .replace("INFINITY", "100")
            .replace("test:web\"", "test:web\", options: {x-drover-handover-margin: 5s}"));
    fixture.finishOperations();
    assertThat(fixture.node("w").activeResources()).contains("web");

    fixture.controller.nodeLost("a", NOW);
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    if (isStorageOnly) {
      fixture.controller.nodeIsolated(fencing, "by power", NOW);
    } else {
      fixture.controller.fencingFinished(fencing, true, "by power", NOW);
    }
    fixture.finishOperations();

    assertThat(fixture.node("w").findClaim("web") != null).isEqualTo(isStorageOnly);
    assertThat(fixture.node("b").activeResources().contains("vm")).isEqualTo(!isStorageOnly);
  }

  @Test
  void guestIsNotDownWhileAHostThatHasLeftStillClaimsItsMachine() throws Exception {
    ControllerFixture fixture = runningGuest();
    fixture.controller.pausePlanning();

    fixture.controller.changeStatus(
        status -> {
          status.node("a").markShutDown(Set.of("vm"));
          status.node("a").removeHistory("vm");
        },
        "shutdown in maintenance, and a rename",
        NOW);

    assertThat(fixture.node("w").activeResources()).contains("web");
  }

  @Test
  void connectionIsKeptIfAProbeHasFoundAServiceDuringItsStop() throws Exception {
    ControllerFixture fixture = leaderOf(ClusterFileReader.read(REMOTE, "cluster.yaml"), 1);
    fixture.startNodes("a", "b", "w");
    WorkingState current = new WorkingState(fixture.finishOperations().controller.state());
    current.edit(status -> new ResourceRecords(current.state(), "w").recordStop(status, NOW));
    var entry =
        OperationHistoryWriter.HistoryEntry.simple(
            "w", "w", AgentId.parse("ocf:pacemaker:remote"), Task.STOP, 0, OcfExitCode.OK);
    PlannedOperation stop = new PlannedOperation("a", false, entry, true, null, false, Map.of());
    ConnectionAgent agent =
        new ConnectionAgent(
            current, new OperationTracker(), fixture, (assignment, reason, now) -> {});

    agent.operationEnded(stop, OperationResult.exited(OcfExitCode.OK), true, NOW);

    assertThat(new ResourceRecords(current.state(), "w").hosts())
        .extracting(NodeState::name)
        .containsExactly("a");
    assertThat(NodeStateUpdates.findNode(current.state(), "w").session())
        .isEqualTo(SessionState.CONNECTED);
  }

  @Test
  void connectionStopsWhenANodeThatLeftItsServicesRunningIsFenced() throws Exception {
    ControllerFixture fixture = leaderOf(ClusterFileReader.read(REMOTE, "cluster.yaml"), 1);
    fixture.startNodes("a", "b", "w");
    fixture.finishOperations().controller.pausePlanning();
    fixture.controller.changeStatus(
        status -> status.node("w").markShutDown(Set.of("web")), "shutdown in maintenance", NOW);
    assertThat(new ResourceRecords(fixture.controller.state(), "w").hosts()).hasSize(1);

    fixture.controller.changeStatus(
        status -> FencingEffects.markDown(status.node("w")), "fenced", NOW);

    assertThat(new ResourceRecords(fixture.controller.state(), "w").hosts()).isEmpty();
  }
}
