package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.FakeProcessTable;
import dev.drover.executor.FakeResourceAgent;
import dev.drover.executor.ManualTimerThread;
import dev.drover.executor.MonitorChecks;
import dev.drover.executor.ProcessWatch;
import dev.drover.executor.RecurringMonitors;
import dev.drover.fencing.ManualTimer;
import dev.drover.protocol.OperationReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests when monitors run after a process has exited, with simulated processes and a manual clock.
 */
class ProcessExitTriggerTest {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);
  private static final long HOUR = 3_600_000;

  private final FakeProcessTable processes = new FakeProcessTable();
  private final ManualTimer time = new ManualTimer();
  private final FakeResourceAgent agents = new FakeResourceAgent();
  private final List<OperationReport> reports = new ArrayList<>();
  private final OperationExecutor operationExecutor =
      TestExecutors.create(
          "a",
          "boot",
          agents,
          new RecurringMonitors(
              new ManualTimerThread(), (monitored, onChange) -> MonitorChecks.NONE),
          new ProcessWatch(processes, time, CHECK_INTERVAL),
          Runnable::run,
          reports::add);

  /** Starts a service with two processes and a monitor that is due in an hour. */
  @BeforeEach
  void startMonitoredResource() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "web"));
    processes.startProcess("a/web", 10, 1);
    processes.startProcess("a/web", 11, 2);
    agents.endOperation("start web", 0);
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "monitor", "web", HOUR, "d1"));
    agents.endOperation("monitor web", 0);
    time.advance(CHECK_INTERVAL);
    agents.startedOperations.clear();
    reports.clear();
  }

  private void endProcess(long pid) {
    processes.endProcess(pid);
    time.advance(CHECK_INTERVAL);
  }

  private List<Integer> reportedExitCodes() {
    return reports.stream().map(operationReport -> operationReport.result().exitCode()).toList();
  }

  @Test
  void processExitRunsMonitor() {
    endProcess(10);
    assertEquals(List.of("monitor web"), agents.startedOperations);
    assertEquals(List.of(), reportedExitCodes(), "the exit itself is no result");
    agents.endOperation("monitor web", 7);
    assertEquals(List.of(7), reportedExitCodes());
    endProcess(11);
    time.advance(Duration.ofMinutes(1));
    agents.endOperation("monitor web", 7);
    assertEquals(List.of(7), reportedExitCodes(), "reported only once");
  }

  @Test
  void runsAllMonitorsOfResourceOnly() {
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "monitor", "db", HOUR, "d1"));
    agents.endOperation("monitor db", 0);
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "monitor", "web", HOUR / 2, "d2"));
    agents.endOperation("monitor web", 0);
    agents.startedOperations.clear();
    endProcess(10);
    assertEquals(List.of("monitor web", "monitor web"), agents.startedOperations);
  }

  @Test
  void watchesNewProcessesAfterSuccessfulMonitor() {
    endProcess(10);
    endProcess(11);
    processes.startProcess("a/web", 12, 3);
    agents.endOperation("monitor web", 0);
    time.advance(Duration.ofSeconds(2));
    agents.endOperation("monitor web", 0);
    time.advance(Duration.ofSeconds(2));
    agents.startedOperations.clear();
    endProcess(12);
    assertEquals(List.of("monitor web"), agents.startedOperations, "the new process is watched");
    assertEquals(List.of(), reportedExitCodes());
  }

  @Test
  void runsMonitorsAtMostOncePerSecond() {
    endProcess(10);
    agents.endOperation("monitor web", 0);
    endProcess(11);
    time.advance(Duration.ofMillis(949));
    assertEquals(1, agents.startedOperations.size());
    time.advance(Duration.ofMillis(1));
    assertEquals(2, agents.startedOperations.size(), "the second exit also runs the monitor");
    time.advance(Duration.ofMinutes(1));
    assertEquals(2, agents.startedOperations.size());
  }

  @Test
  void stopsWatchingShortLivedProcesses() {
    for (int pid = 20; pid < 30; pid++) {
      processes.startProcess("a/web", pid, pid);
    }
    for (int pid : List.of(11, 22, 20)) {
      agents.startedOperations.clear();
      endProcess(pid);
      assertEquals(List.of("monitor web"), agents.startedOperations, "process " + pid);
      agents.endOperation("monitor web", 0);
      time.advance(ProcessExitTrigger.MIN_INTERVAL);
    }
    agents.startedOperations.clear();
    endProcess(21);
    time.advance(Duration.ofMinutes(1));
    assertEquals(List.of(), agents.startedOperations, "only the oldest process is watched");
    endProcess(10);
    assertEquals(List.of("monitor web"), agents.startedOperations);
  }

  @Test
  void waitsForRunningOperation() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("demote", "web"));
    endProcess(10);
    assertEquals(List.of("demote web"), agents.startedOperations);
    agents.endOperation("demote web", 0);
    assertEquals(List.of("demote web", "monitor web"), agents.startedOperations);
  }

  @Test
  void stopEndsWatching() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("stop", "web"));
    endProcess(10);
    agents.endOperation("stop web", 0);
    time.advance(Duration.ofMinutes(1));
    assertEquals(List.of("stop web"), agents.startedOperations);
  }

  @Test
  void intervalAppliesAcrossRestarts() {
    endProcess(10);
    agents.endOperation("monitor web", 7);
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("stop", "web"));
    agents.endOperation("stop web", 0);
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", "web"));
    processes.startProcess("a/web", 12, 3);
    agents.endOperation("start web", 0);
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "monitor", "web", HOUR, "d1"));
    agents.endOperation("monitor web", 0);
    time.advance(CHECK_INTERVAL);
    agents.startedOperations.clear();
    endProcess(12);
    assertEquals(List.of(), agents.startedOperations, "less than a second has passed");
    time.advance(ProcessExitTrigger.MIN_INTERVAL);
    assertEquals(List.of("monitor web"), agents.startedOperations);
  }

  @Test
  void watchingEndsWithLastMonitor() {
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "monitor", "web", HOUR / 2, "d2"));
    agents.endOperation("monitor web", 0);
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "cancel", "web", HOUR, "d1"));
    agents.startedOperations.clear();
    endProcess(10);
    assertEquals(List.of("monitor web"), agents.startedOperations, "the other monitor runs");
    agents.endOperation("monitor web", 0);
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "cancel", "web", HOUR / 2, "d2"));
    endProcess(11);
    time.advance(Duration.ofMinutes(1));
    assertEquals(List.of("monitor web"), agents.startedOperations);
  }

  @Test
  void closedExecutorRunsNoMonitors() {
    operationExecutor.close();
    endProcess(10);
    time.advance(Duration.ofMinutes(1));
    assertEquals(List.of(), agents.startedOperations);
  }

  @Test
  void successfulProbeStartsWatching() {
    operationExecutor.startOperation(FakeResourceAgent.createAssignment("monitor", "db"));
    processes.startProcess("a/db", 40, 1);
    agents.endOperation("monitor db", 0);
    time.advance(CHECK_INTERVAL);
    operationExecutor.startOperation(
        FakeResourceAgent.createAssignment(
            FakeResourceAgent.LEADER_TOKEN, "monitor", "db", HOUR, "d1"));
    processes.endProcess(40);
    agents.endOperation("monitor db", 0);
    agents.startedOperations.clear();
    time.advance(CHECK_INTERVAL);
    assertEquals(
        List.of("monitor db"),
        agents.startedOperations,
        "the process may have exited after the monitor");
  }
}
