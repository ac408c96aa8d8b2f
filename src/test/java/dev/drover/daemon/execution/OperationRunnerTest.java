package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.StartRecord;
import dev.drover.model.AgentId;
import dev.drover.model.RoleCommand;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests by which agent and with which parameters a service is stopped and probed. */
class OperationRunnerTest {
  private static final AgentId OLD = new AgentId("ocf", "test", "old");
  private static final AgentId NEW = new AgentId("ocf", "test", "new");
  private static final OperationResult DONE = OperationResult.exited(0);
  private static final OperationResult NOT_RUNNING = OperationResult.exited(7);
  private static final OperationResult NOT_INSTALLED =
      new OperationResult(OperationResult.NOT_INSTALLED, 5, "no such agent");

  /** The result of each agent's task, such as {@code old monitor}; success by default. */
  private final Map<String, OperationResult> results = new HashMap<>();

  private final List<String> calls = new ArrayList<>();
  private final Map<String, StartRecord> stored = new HashMap<>();
  private OperationRunner runner = newRunner();

  /** Creates the runner of a restarted daemon. */
  private OperationRunner newRunner() {
    StartRecordStore store =
        new StartRecordStore() {
          @Override
          public Collection<StartRecord> read() {
            return List.copyOf(stored.values());
          }

          @Override
          public void write(StartRecord started) {
            stored.put(started.resource(), started);
          }

          @Override
          public void delete(String resource) {
            stored.remove(resource);
          }
        };
    return new OperationRunner(this::runAgent, new StartRecords(store));
  }

  private ResourceAgent.RunningCall runAgent(AgentCall call, Consumer<AgentResult> whenEnded) {
    String name = call.agent().type() + " " + call.task();
    calls.add(name + " " + new TreeMap<>(call.parameters()));
    whenEnded.accept(new AgentResult(results.getOrDefault(name, DONE), "", Duration.ZERO));
    return () -> {};
  }

  private AgentResult run(String task, AgentId agent, Map<String, String> parameters) {
    return run(task, agent, parameters, null);
  }

  private AgentResult run(
      String task,
      AgentId agent,
      Map<String, String> parameters,
      @Nullable Set<String> operationParameters) {
    List<AgentResult> results = new ArrayList<>();
    runner.start(assignment(task, agent, parameters, operationParameters), results::add);
    assertEquals(1, results.size(), "each operation has one result");
    return results.get(0);
  }

  private static OperationAssignment assignment(
      String task,
      AgentId agent,
      Map<String, String> parameters,
      @Nullable Set<String> operationParameters) {
    OperationHistoryWriter.HistoryEntry entry =
        OperationHistoryWriter.HistoryEntry.simple("web", "web", agent, TaskName.of(task), 0, 0);
    return new OperationAssignment(
        new LeaderToken(1, 1, 1),
        1,
        new PlannedOperation("a", false, entry, false, null, false, Map.of()),
        new PlannedAgentCall(
            agent, parameters, Map.of(), 0, 1000, "digest of " + parameters, operationParameters));
  }

  @Test
  void stopUsesAgentAndParametersOfStart() {
    run("start", OLD, Map.of("port", "80"));
    run("demote", NEW, Map.of("address", "b"));
    run("stop", NEW, Map.of("address", "b"));
    run("stop", NEW, Map.of("address", "b"));
    assertEquals(
        List.of(
            "old start {port=80}",
            "old demote {port=80}",
            "old stop {port=80}",
            "new stop {address=b}"),
        calls,
        "after the stop, the configured agent and parameters apply");
  }

  @Test
  void resumedStartThatCameUpPromotedIsStoppedAtOnce() {
    results.put("old monitor", OperationResult.exited(8));
    assertEquals(
        OperationReport.INTERRUPTED, resume("start", Map.of(RoleCommand.QUERY.option(), "role")));
    assertEquals(List.of("old monitor {port=80}", "old stop {port=80}"), calls);
  }

  @Test
  void resumedStartWithUnknownRoleIsStoppedAtOnce() {
    results.put("old monitor", OperationResult.exited(9));
    assertEquals(
        OperationReport.INTERRUPTED, resume("start", Map.of(RoleCommand.QUERY.option(), "role")));
    assertEquals(List.of("old monitor {port=80}", "old stop {port=80}"), calls);
  }

  @Test
  void resumedStartCountsAsPromotedIfItsStopFails() {
    results.put("old monitor", OperationResult.exited(8));
    results.put("old stop", OperationResult.exited(1));
    OperationResult result = resume("start", Map.of(RoleCommand.QUERY.option(), "role"));
    assertEquals(List.of(OperationResult.DONE, 9), List.of(result.status(), result.exitCode()));
  }

  @Test
  void resumedPromotionLeavesPromotedServiceAlone() {
    results.put("old monitor", OperationResult.exited(8));
    assertEquals(DONE, resume("promote", Map.of(RoleCommand.QUERY.option(), "role")));
    assertEquals(List.of("old monitor {port=80}"), calls);
  }

  @Test
  void resumedStartRestoresItsMissingRecord() {
    assertEquals(DONE, resume("start", Map.of()));
    run("stop", NEW, Map.of("port", "81"));
    assertEquals("old stop {port=80}", calls.get(1));
  }

  @Test
  void resumedStartKeepsALaterRecord() {
    run("start", NEW, Map.of("port", "81"));
    resume("start", Map.of());
    assertEquals(NEW, stored.get("web").agent());
  }

  private OperationResult resume(String task, Map<String, String> options) {
    OperationAssignment activation =
        new OperationAssignment(
            new LeaderToken(1, 1, 1),
            1,
            assignment(task, OLD, Map.of(), null).operation(),
            new PlannedAgentCall(OLD, Map.of("port", "80"), options, 0, 1000, "digest", null));
    List<AgentResult> ended = new ArrayList<>();
    runner.markResumed(activation);
    runner.start(activation, ended::add);
    assertEquals(1, ended.size(), "each operation has one result");
    return ended.get(0).operationResult();
  }

  @Test
  void operationKeepsItsOwnParameters() {
    run("start", OLD, Map.of("port", "80", "wait", "1"), Set.of("wait"));
    run("stop", OLD, Map.of("port", "81", "force", "1"), Set.of("force"));
    assertEquals("old stop {force=1, port=80}", calls.get(1));
  }

  @Test
  void stopUsesReloadedParameters() {
    run("start", OLD, Map.of("port", "80"));
    run("reload-agent", OLD, Map.of("port", "81"));
    results.put("old reload-agent", OperationResult.exited(1));
    run("reload-agent", OLD, Map.of("port", "82"));
    run("stop", OLD, Map.of("port", "82"));
    assertEquals("old stop {port=81}", calls.get(3));
  }

  @Test
  void restartedDaemonKnowsStartParameters() {
    run("start", OLD, Map.of("port", "80"));
    runner = newRunner();
    run("stop", NEW, Map.of());
    assertEquals("old stop {port=80}", calls.get(1));
    assertEquals(Map.of(), stored);
  }

  @Test
  void probeFindsResourceStartedByOtherAgent() {
    run("start", OLD, Map.of("port", "80"));
    runner = newRunner();
    results.put("new monitor", NOT_RUNNING);
    AgentResult result = run("monitor", NEW, Map.of());
    assertEquals(DONE, result.operationResult());
    PlannedOperation plannedOperation =
        new OperationReport(
                1,
                false,
                assignment("monitor", NEW, Map.of(), null),
                result.operationResult(),
                null,
                result.startRecord(),
                null)
            .operationToRecord();
    assertEquals(OLD, plannedOperation.entry().agent());
    assertEquals(Map.of("op-digest", "digest of {port=80}"), plannedOperation.digests());
  }

  @Test
  void successfulProbeReplacesStartParameters() {
    run("start", OLD, Map.of("port", "wrong"));
    assertNull(run("monitor", OLD, Map.of("port", "80")).startRecord());
    run("stop", OLD, Map.of("port", "80"));
    assertEquals("old stop {port=80}", calls.get(2));
  }

  @Test
  void recordIsRemovedWhenNoAgentFindsResource() {
    run("start", OLD, Map.of());
    results.put("new monitor", NOT_RUNNING);
    results.put("old monitor", NOT_RUNNING);
    assertEquals(NOT_RUNNING, run("monitor", NEW, Map.of()).operationResult());
    assertEquals(Map.of(), stored);
  }

  @Test
  void resourceWithoutItsAgentIsNotReportedStopped() {
    run("start", OLD, Map.of());
    runner = newRunner();
    results.put("old monitor", NOT_INSTALLED);
    results.put("old stop", NOT_INSTALLED);
    AgentResult result = run("monitor", OLD, Map.of());
    assertEquals(1, result.operationResult().exitCode());
    assertEquals(
        "`ocf:test:old` started the resource here, and cannot determine whether it is running: no such agent",
        result.operationResult().reason());
    assertEquals(NOT_INSTALLED, run("stop", OLD, Map.of()).operationResult());
    assertEquals(
        NOT_INSTALLED,
        run("monitor", OLD, Map.of()).operationResult(),
        "a repeated probe trusts the configured agent");
    assertEquals(Map.of(), stored);
  }

  @Test
  void probeAfterFailedStopAllowsCorrectedParameters() {
    run("start", OLD, Map.of("port", "wrong"));
    results.put("old stop", OperationResult.exited(6));
    run("stop", OLD, Map.of("port", "wrong"));
    results.put("old monitor", OperationResult.exited(6));
    results.put("new monitor", NOT_RUNNING);
    assertEquals(NOT_RUNNING, run("monitor", NEW, Map.of("port", "80")).operationResult());
    run("stop", NEW, Map.of("port", "80"));
    assertEquals("new stop {port=80}", calls.get(calls.size() - 1));
  }

  @Test
  void missingAgentLeavesNoRecord() {
    results.put("new start", NOT_INSTALLED);
    run("start", NEW, Map.of());
    assertEquals(Map.of(), stored);
  }
}
