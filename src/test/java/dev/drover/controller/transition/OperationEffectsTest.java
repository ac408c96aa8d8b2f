package dev.drover.controller.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.executor.NonReloadableParameters;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how operation results change the recorded status. */
class OperationEffectsTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_000);

  private static ClusterState cluster() throws Exception {
    return ClusterFileReader.read(
        """
        cluster: small
        nodes: [quay]
        resources:
          - {primitive: web, agent: "ocf:test:web"}
        """,
        "small.yaml");
  }

  private static PlannedOperation operation(String task, long intervalMs, String lockedSince) {
    return operation(task, intervalMs, lockedSince, false);
  }

  private static PlannedOperation operation(
      String task, long intervalMs, String lockedSince, boolean fatal) {
    return new PlannedOperation(
        "quay",
        false,
        OperationHistoryWriter.HistoryEntry.simple(
            "web", "web", null, TaskName.of(task), intervalMs, 0),
        false,
        lockedSince,
        fatal,
        Map.of("op-digest", "abc"));
  }

  private static ClusterState stateAfter(
      ClusterState before, PlannedOperation plannedOperation, OperationResult result) {
    StatusDraft draft = new StatusDraft(before);
    OperationEffects.record(draft, plannedOperation, result, NOW);
    return draft.toState();
  }

  private static NodeState quay(ClusterState state) {
    return state.status().nodes().get(0);
  }

  private static List<String> operations(ClusterState state) {
    return quay(state).history().stream()
        .flatMap(history -> history.operations().stream())
        .map(OperationRecord::key)
        .toList();
  }

  /** Without the demotion, an older probe could show the service as promoted. */
  @Test
  void probeThatNobodyRequestedKeepsTheRecordThatItConfirms() throws Exception {
    OperationResult success = OperationResult.exited(0);
    PlannedOperation probe = operation("monitor", 0, null);
    ClusterState demoted = stateAfter(cluster(), operation("demote", 0, null), success);
    ClusterState stopped = stateAfter(cluster(), operation("stop", 0, null), success);

    assertEquals(List.of("web_demote_0"), operations(stateAfter(demoted, probe, success)));
    assertEquals(List.of("web_monitor_0"), operations(stateAfter(stopped, probe, success)));
  }

  @Test
  void recordsParameterDigest() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("start", 0, null), OperationResult.exited(0));
    OperationRecord start = quay(state).history().get(0).operations().get(0);
    assertEquals("abc", start.attributes().get("op-digest"));
  }

  /** The agent {@code nfsnotify} answers so if it lacks another service. */
  @Test
  void countsStartThatFindsServiceStopped() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("start", 0, null, true), OperationResult.exited(7));
    assertEquals("INFINITY", quay(state).attributes().get("fail-count-web#start_0"));
  }

  @Test
  void recordsNonReloadableParameters() throws Exception {
    // as Pacemaker writes `<parameters ip="10.0.0.1"/>` and `<parameters/>`
    Map<String, String> ran = Map.of("ip", "10.0.0.1", "nic", "eth0");
    assertEquals(
        Map.of(
            "on_node", "quay",
            "op-digest", "abc",
            "op-force-restart", " state ip ",
            "op-restart-digest", "ba6a72f3ccfb84f58fad1ff6a1d34598"),
        recorded(
            operation("start", 0, null)
                .withDigests(new NonReloadableParameters(List.of("state", "ip")), ran)));
    assertEquals(
        Map.of(
            "on_node", "quay",
            "op-digest", "abc",
            "op-force-restart", "",
            "op-restart-digest", "f2317cad3d54cec5d7d7aa7d0bf35cf8"),
        recorded(
            operation("start", 0, null).withDigests(new NonReloadableParameters(List.of()), ran)));
  }

  private static Map<String, String> recorded(PlannedOperation plannedOperation) throws Exception {
    ClusterState state = stateAfter(cluster(), plannedOperation, OperationResult.exited(0));
    return quay(state).history().get(0).operations().get(0).attributes();
  }

  @Test
  void rejectsParameterNamesWithSpaces() {
    for (String name : List.of("", "two words", "<port>", "-p")) {
      assertThrows(
          IllegalArgumentException.class,
          () -> new NonReloadableParameters(List.of("ip", name)),
          name);
    }
    List<String> many = Collections.nCopies(2, "x".repeat(NonReloadableParameters.MAX_LENGTH / 2));
    assertEquals(2, new NonReloadableParameters(many).names().size());
    List<String> tooMany = Collections.nCopies(3, many.get(0));
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> new NonReloadableParameters(tooMany));
    assertEquals("found names of 12288 characters, expected 8192 at most", refused.getMessage());
  }

  @Test
  void failureOfFatalTaskCountsAsInfinity() throws Exception {
    String name = "fail-count-web#start_0";
    ClusterState fatal =
        stateAfter(cluster(), operation("start", 0, null, true), OperationResult.exited(1));
    assertEquals("INFINITY", quay(fatal).attributes().get(name));
    ClusterState counted =
        stateAfter(cluster(), operation("start", 0, null), OperationResult.exited(1));
    assertEquals("1", quay(counted).attributes().get(name));
  }

  @Test
  void probeThatFindsResourceStoppedIsNoFailure() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("monitor", 0, null), OperationResult.exited(7));
    assertEquals(Map.of(), quay(state).attributes());
  }

  @Test
  void degradedServiceIsNoFailure() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("start", 0, null, true), OperationResult.exited(190));
    state = stateAfter(state, operation("monitor", 10_000, null), OperationResult.exited(190));
    assertEquals(Map.of(), quay(state).attributes());
    assertEquals(List.of("web_monitor_10000", "web_start_0"), operations(state));
    state = stateAfter(state, operation("stop", 0, null, true), OperationResult.exited(190));
    assertEquals("INFINITY", quay(state).attributes().get("fail-count-web#stop_0"));
  }

  @Test
  void stopRemovesRecurringMonitors() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("start", 0, null), OperationResult.exited(0));
    state = stateAfter(state, operation("monitor", 10_000, null), OperationResult.exited(0));
    assertEquals(List.of("web_start_0", "web_monitor_10000"), operations(state));
    state = stateAfter(state, operation("stop", 0, null), OperationResult.exited(0));
    assertEquals(List.of("web_stop_0"), operations(state));
  }

  @Test
  void cancelRemovesMonitorAndDeleteRemovesHistory() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("monitor", 10_000, null), OperationResult.exited(0));
    state = stateAfter(state, operation("cancel", 10_000, null), OperationResult.exited(0));
    assertEquals(List.of(), operations(state));
    state = stateAfter(state, operation("delete", 0, null), OperationResult.exited(0));
    assertEquals(List.of(), quay(state).history());
  }

  @Test
  void stoppedResourceKeepsShutdownLock() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("stop", 0, "900"), OperationResult.exited(0));
    ResourceHistory web = quay(state).history().get(0);
    assertEquals("900", web.attributes().get("shutdown-lock"));
    state = stateAfter(state, operation("start", 0, "900"), OperationResult.exited(0));
    assertEquals(Map.of(), quay(state).history().get(0).attributes());
  }

  @Test
  void runningStopKeepsTheResultOfTheStart() throws Exception {
    ClusterState state =
        stateAfter(cluster(), operation("start", 0, null), OperationResult.exited(0));
    StatusDraft draft = new StatusDraft(state);
    OperationHistoryWriter.recordStart(draft.node("quay"), operation("stop", 0, null).entry(), NOW);
    OperationRecord stopping = quay(draft.toState()).history().get(0).operations().get(0);
    assertEquals(Task.STOP, stopping.runningTask());
    assertEquals(quay(state).history().get(0).operations(), List.of(stopping.followedBy(null)));
    OperationHistoryWriter.recordStart(
        draft.node("quay"), operation("start", 0, null).entry(), NOW);
    OperationRecord recorded = quay(draft.toState()).history().get(0).operations().get(0);
    assertEquals(-1, recorded.status());
  }
}
