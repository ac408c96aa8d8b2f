package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.execution.OperationExecutor;
import dev.drover.daemon.execution.TestExecutors;
import dev.drover.fencing.ManualTimer;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the monitors of a resource while another operation changes its state. */
class PausedMonitorsTest {
  private static final long INTERVAL = 10_000;
  private static final int PROMOTED = 8;

  private final FakeResourceAgent agents = new FakeResourceAgent();
  private final ManualTimerThread timerThread = new ManualTimerThread();
  private final FakeProcessTable processTable = new FakeProcessTable();
  private final ManualTimer timer = new ManualTimer();
  private final List<OperationReport> reports = new ArrayList<>();
  private final OperationExecutor operationExecutor =
      TestExecutors.create(
          "a",
          "boot",
          agents,
          new RecurringMonitors(timerThread, (monitored, onChange) -> MonitorChecks.NONE),
          new ProcessWatch(processTable, timer, Duration.ofMillis(50)),
          Runnable::run,
          reports::add);

  /** Starts a service with one process and with a monitor for each role, which has run once. */
  @BeforeEach
  void startServiceWithTwoMonitors() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "web"));
    processTable.startProcess("a/web", 10, 1);
    agents.endOperation("start web", 0);
    operationExecutor.startOperation(createMonitor(0));
    agents.endOperation("monitor web", 0);
    timer.advance(Duration.ofSeconds(1));
    clearRecords();
  }

  private static OperationAssignment createMonitor(int expectedRc) {
    return FakeResourceAgent.createAssignment(
        FakeResourceAgent.LEADER_TOKEN, "monitor", "web", INTERVAL + expectedRc, "d1", expectedRc);
  }

  private void runOperation(String task, int rc) {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment(task, "web"));
    agents.endOperation(task + " web", rc);
  }

  private void clearRecords() {
    agents.startedOperations.clear();
    reports.clear();
  }

  private List<String> describeReports() {
    return reports.stream()
        .map(operationReport ->
            (operationReport.isMonitorChange() ? "change " : "")
                + operationReport.assignment().operation().entry().task()
                + (operationReport.result().status() == OperationResult.CANCELLED
                    ? " cancelled"
                    : " " + operationReport.result().exitCode()))
        .toList();
  }

  @Test
  void ignoresFirstMonitorResultDuringRoleChange() {
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "monitor", "web", 400, "d1"));
    clearRecords();
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("promote", "web"));
    agents.endOperation("monitor web", PROMOTED);
    agents.endOperation("promote web", 0);
    assertEquals(
        List.of("monitor cancelled", "promote 0"),
        describeReports(),
        "the leader requests the monitor again if it is still needed");
    assertEquals(List.of(), operationExecutor.createReport(null, null).runningOperations());
    timerThread.advance(INTERVAL);
    assertEquals(
        List.of("promote web"),
        agents.startedOperations,
        "the monitor of the other role does not run");
  }

  @Test
  void cancelsRunningMonitorAndIgnoresItsResult() {
    timerThread.advance(INTERVAL);
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("reload", "web"));
    assertEquals(List.of("monitor web"), agents.cancelledOperations);
    agents.endOperation("monitor web", 7);
    agents.endOperation("reload web", 0);
    assertEquals(List.of("reload 0"), describeReports());
  }

  @Test
  void startsNoMonitorDuringStateChange() {
    for (String task : List.of("reload", "reload-agent", "promote", "demote", "migrate_to")) {
      clearRecords();
      operationExecutor.startOperation(FakeResourceAgent.createAssignment(task, "web"));
      timerThread.advance(10 * INTERVAL);
      assertEquals(List.of(task + " web"), agents.startedOperations);
      agents.endOperation(task + " web", 1);
      timerThread.advance(INTERVAL);
      assertEquals(List.of(task + " web", "monitor web"), agents.startedOperations);
      agents.endOperation("monitor web", 0);
    }
  }

  @Test
  void resumesMonitorsAfterReloadAndReportsOnlyChanges() {
    runOperation("reload", 0);
    timerThread.advance(INTERVAL - 1);
    assertEquals(List.of("reload web"), agents.startedOperations);
    timerThread.advance(1);
    assertEquals(List.of("reload web", "monitor web"), agents.startedOperations);
    agents.endOperation("monitor web", 0);
    assertEquals(List.of("reload 0"), describeReports(), "the state has not changed");
    timerThread.advance(INTERVAL);
    agents.endOperation("monitor web", 7);
    assertEquals(List.of("reload 0", "change monitor 7"), describeReports());
  }

  @Test
  void pausesMonitorsOfOtherRole() {
    runOperation("promote", 0);
    operationExecutor.startOperation(createMonitor(PROMOTED));
    agents.endOperation("monitor web", PROMOTED);
    clearRecords();
    timerThread.advance(INTERVAL + PROMOTED);
    assertEquals(
        List.of("monitor web"), agents.startedOperations, "the monitor of the promoted role");
    agents.endOperation("monitor web", PROMOTED);
    runOperation("demote", 0);
    clearRecords();
    timerThread.advance(INTERVAL);
    assertEquals(
        List.of("monitor web"), agents.startedOperations, "the monitor of the unpromoted role");
    agents.endOperation("monitor web", 0);
    assertEquals(List.of(), describeReports());
  }

  @Test
  void runsPausedMonitorWhenRequestedAgain() {
    runOperation("promote", 0);
    clearRecords();
    operationExecutor.startOperation(createMonitor(0));
    assertEquals(List.of("monitor web"), agents.startedOperations);
    agents.endOperation("monitor web", PROMOTED);
    assertEquals(
        List.of("monitor 8"), describeReports(), "the requester receives the current result");
  }

  @Test
  void startsMonitorRequestedDuringStateChangeAfterwards() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("promote", "web"));
    operationExecutor.startOperation(createMonitor(PROMOTED));
    assertEquals(List.of("promote web"), agents.startedOperations);
    agents.endOperation("promote web", 0);
    assertEquals(List.of("promote web", "monitor web"), agents.startedOperations);
  }

  @Test
  void keepsMonitorsRunningDuringNotificationAndProbe() {
    for (String task : List.of("notify", "monitor")) {
      operationExecutor.startOperation(FakeResourceAgent.createAssignment(task, "web"));
      clearRecords();
      timerThread.advance(INTERVAL);
      assertEquals(List.of("monitor web"), agents.startedOperations);
      agents.endOperation("monitor web", 0);
    }
  }

  @Test
  void stopsMonitoringAfterMigration() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("migrate_to", "web"));
    processTable.endProcess(10);
    timer.advance(Duration.ofSeconds(5));
    timerThread.advance(INTERVAL);
    agents.endOperation("migrate_to web", 0);
    timer.advance(Duration.ofSeconds(5));
    timerThread.advance(INTERVAL);
    assertEquals(List.of("migrate_to web"), agents.startedOperations);
    runOperation("stop", 0);
    assertEquals(List.of("migrate_to 0", "stop 0"), describeReports());
  }

  @Test
  void watchesNewProcessAfterReload() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("reload", "web"));
    processTable.endProcess(10);
    processTable.startProcess("a/web", 11, 2);
    timer.advance(Duration.ofMillis(50));
    agents.endOperation("reload web", 0);
    timer.advance(Duration.ofSeconds(5));
    assertEquals(List.of("reload web"), agents.startedOperations);
    processTable.endProcess(11);
    timer.advance(Duration.ofMillis(50));
    assertEquals(List.of("reload web", "monitor web"), agents.startedOperations);
  }
}
