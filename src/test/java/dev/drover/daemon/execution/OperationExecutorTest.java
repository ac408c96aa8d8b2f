package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.AgentResult;
import dev.drover.executor.FakeProcessTable;
import dev.drover.executor.FakeResourceAgent;
import dev.drover.executor.ManualTimerThread;
import dev.drover.executor.MonitorChecks;
import dev.drover.executor.NonReloadableParameters;
import dev.drover.executor.ProcessWatch;
import dev.drover.executor.RecurringMonitors;
import dev.drover.fencing.ManualTimer;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how operations run and which results are reported, with a manual clock. */
class OperationExecutorTest {
  private final FakeResourceAgent agents = new FakeResourceAgent();
  private final ManualTimerThread clock = new ManualTimerThread();
  private final List<OperationReport> reports = new ArrayList<>();
  private final OperationExecutor operationExecutor =
      TestExecutors.create(
          "a",
          "boot",
          agents,
          new RecurringMonitors(clock, (monitored, onChange) -> MonitorChecks.NONE),
          new ProcessWatch(new FakeProcessTable(), new ManualTimer(), Duration.ZERO),
          Runnable::run,
          reports::add);

  private static OperationAssignment monitor(String digest) {
    return FakeResourceAgent.createAssignment(
        FakeResourceAgent.LEADER_TOKEN, "monitor", "web", 10_000, digest);
  }

  private List<String> reportSummaries() {
    return reports.stream()
        .map(operationReport ->
            operationReport.serial()
                + (operationReport.isMonitorChange() ? " change " : " ")
                + operationReport.assignment().operation().entry().task()
                + " "
                + operationReport.result().exitCode())
        .toList();
  }

  @Test
  void operationsOfDifferentResourcesRunConcurrently() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "web"));
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "db"));
    assertEquals(List.of("start web", "start db"), agents.startedOperations);
    assertEquals(2, operationExecutor.createReport(null, null).runningOperations().size());
  }

  @Test
  void rejectsOperationsOfPreviousLeader() {
    assertTrue(
        operationExecutor.startOperation(
            FakeResourceAgent.createAssignment(new LeaderToken(1, 5, 3), "start", "web", 0, "d")));
    assertFalse(
        operationExecutor.startOperation(
            FakeResourceAgent.createAssignment(new LeaderToken(1, 5, 2), "stop", "web", 0, "d")));
    assertFalse(
        operationExecutor.startOperation(
            FakeResourceAgent.createAssignment(new LeaderToken(1, 4, 9), "stop", "web", 0, "d")));
    assertTrue(
        operationExecutor.startOperation(
            FakeResourceAgent.createAssignment(new LeaderToken(2, 1, 0), "stop", "db", 0, "d")));
    assertEquals(List.of("start web", "stop db"), agents.startedOperations);
    assertEquals(new LeaderToken(2, 1, 0), operationExecutor.latestLeaderToken());
  }

  @Test
  void leaderMayOverlookALocalStopUntilItHasConfirmedIt() {
    LeaderToken leader = new LeaderToken(1, 5, 3);
    LeaderToken alone = new LeaderToken(1, 6, 0);
    OperationAssignment start = FakeResourceAgent.createAssignment(leader, "start", "web", 0, "d");
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(alone, "stop", "disk", 0, "d"));
    operationExecutor.returnToLeader(leader);

    assertTrue(operationExecutor.mayOverlookLocalChanges(start));
    agents.endOperation("stop disk", 0);
    assertTrue(operationExecutor.mayOverlookLocalChanges(start));
    operationExecutor.confirmResults(1);
    assertFalse(operationExecutor.mayOverlookLocalChanges(start));
  }

  @Test
  void keepsResultsUntilConfirmed() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "web"));
    agents.endOperation("start web", 0);
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "db"));
    agents.endOperation("start db", 0);
    assertEquals(reports, operationExecutor.createReport(null, null).unconfirmedResults());
    assertEquals(List.of(), operationExecutor.createReport(null, null).runningOperations());
    operationExecutor.confirmResults(1);
    assertEquals(
        List.of(reports.get(1)), operationExecutor.createReport(null, null).unconfirmedResults());
    operationExecutor.confirmResults(2);
    assertEquals(List.of(), operationExecutor.createReport(null, null).unconfirmedResults());
  }

  @Test
  void reportsNonReloadableParameters() {
    NonReloadableParameters port = new NonReloadableParameters(List.of("port"));
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "web"));
    agents.endOperation(
        "start web", new AgentResult(OperationResult.exited(0), "", "", Duration.ZERO, port, null));
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("promote", "web"));
    agents.endOperation("promote web", 0);
    assertEquals(port, reports.get(0).nonReloadable());
    assertNull(reports.get(1).nonReloadable());
  }

  @Test
  void monitorReportsFirstResultAndChanges() {
    operationExecutor.startOperation(monitor("d1"));
    assertEquals(1, operationExecutor.createReport(null, null).runningOperations().size());
    for (int rc : List.of(0, 0, 7)) {
      agents.endOperation("monitor web", rc);
      clock.advance(10_000);
    }
    assertEquals(List.of("1 monitor 0", "2 change monitor 7"), reportSummaries());
    assertEquals(List.of(), operationExecutor.createReport(null, null).runningOperations());
  }

  @Test
  void reassignedMonitorContinuesAndReportsLastResult() {
    OperationAssignment first = monitor("d1");
    operationExecutor.startOperation(first);
    agents.endOperation("monitor web", 0);
    OperationAssignment again =
        new OperationAssignment(new LeaderToken(1, 2, 0), 9, first.operation(), first.call());
    operationExecutor.startOperation(again);
    assertEquals(1, agents.startedOperations.size());
    assertEquals(List.of("1 monitor 0", "2 monitor 0"), reportSummaries());
    assertEquals(again, reports.get(1).assignment());
  }

  @Test
  void monitorWithOtherParametersReplacesPreviousOne() {
    operationExecutor.startOperation(monitor("d1"));
    operationExecutor.startOperation(monitor("d2"));
    assertEquals(List.of("monitor web"), agents.cancelledOperations);
    assertEquals(2, agents.startedOperations.size());
    assertEquals(
        OperationResult.CANCELLED,
        reports.get(0).result().status(),
        "the replaced monitor has a result, too");
    agents.endOperation("monitor web", 0);
    assertEquals(2, reports.size());
    assertEquals("d2", reports.get(1).assignment().call().digest());
  }

  @Test
  void cancelledMonitorStops() {
    operationExecutor.startOperation(monitor("d1"));
    agents.endOperation("monitor web", 0);
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "cancel", "web", 10_000, "d1"));
    assertEquals(List.of("1 monitor 0", "2 cancel 0"), reportSummaries());
    clock.advance(10_000);
    assertEquals(1, agents.startedOperations.size());
  }

  @Test
  void stopCancelsMonitorsWithoutResult() {
    operationExecutor.startOperation(monitor("d1"));
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("stop", "web"));
    assertEquals(List.of("monitor web"), agents.cancelledOperations);
    agents.endOperation("stop web", 0);
    assertEquals(
        List.of(OperationResult.CANCELLED, OperationResult.DONE),
        reports.stream().map(operationReport -> operationReport.result().status()).toList());
    assertEquals(List.of(), operationExecutor.createReport(null, null).runningOperations());
  }

  @Test
  void dropsOldestResultsBeyondMaximum() {
    for (int i = 0; i < OperationExecutor.MAX_RESULTS + 3; i++) {
      operationExecutor.startOperation(FakeResourceAgent.createAssignment("delete", "web"));
    }
    assertEquals(
        OperationExecutor.MAX_RESULTS,
        operationExecutor.createReport(null, null).unconfirmedResults().size());
    assertEquals(
        4, operationExecutor.createReport(null, null).unconfirmedResults().get(0).serial());
  }
}
