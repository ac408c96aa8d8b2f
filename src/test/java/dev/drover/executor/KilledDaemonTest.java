package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.execution.OperationExecutor;
import dev.drover.daemon.execution.TestExecutors;
import dev.drover.executor.ProcessWatch.ProcessId;
import dev.drover.executor.ProcessWatch.ProcessTable;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.SystemTimer;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.OperationReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the monitor of a daemon that is killed. */
@Tag(TestLevel.REAL)
class KilledDaemonTest {
  private static final long HOUR = 3_600_000;

  @TempDir Path ocfRoot;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);
  private final SystemTimer timer = new SystemTimer("processes");
  private final ScheduledExecutorService timerThread = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService eventLoop = Executors.newSingleThreadExecutor();
  private final BlockingQueue<OperationReport> reports = new LinkedBlockingQueue<>();
  private final ProcFsProcessTable processTable =
      new ProcFsProcessTable(ProcFsProcessTable.PROC_FOLDER, ProcessHandle.current().pid());

  @BeforeEach
  void requireProcFs() {
    Assumptions.assumeTrue(
        Files.isReadable(Path.of("/proc/self/environ")),
        "skipped: processes are found in /proc, which is not here");
  }

  @AfterEach
  void close() {
    timer.close();
    timerThread.shutdownNow();
    eventLoop.shutdownNow();
    supervisor.close();
  }

  @Test
  void runsMonitorAtOnceWhenProcessIsKilled() throws Exception {
    TestPrograms.writeExecutable(
        ocfRoot.resolve("resource.d/test/thing"), TestPrograms.DAEMON_AGENT.formatted(ocfRoot));
    CountDownLatch watched = new CountDownLatch(1);
    OperationExecutor operationExecutor =
        TestExecutors.create(
            "a",
            "boot",
            new OcfAgent(ocfRoot, null, supervisor, null),
            new RecurringMonitors(timerThread, (monitored, onChange) -> MonitorChecks.NONE),
            new ProcessWatch(countingProcessTable(watched), timer, Duration.ofMillis(50)),
            eventLoop,
            reports::add);
    String service = "death-" + ProcessHandle.current().pid();
    eventLoop.execute(() ->
        operationExecutor.startOperation(FakeResourceAgent.createAssignment("start", service)));
    assertEquals(0, nextReport().result().exitCode());
    List<ProcessId> processIds = findProcesses(service);
    try {
      assertEquals(
          List.of(Long.parseLong(Files.readString(ocfRoot.resolve("pid")).strip())),
          processIds.stream().map(ProcessId::pid).toList(),
          "the daemon is found, but not the agent");
      eventLoop.execute(() ->
          operationExecutor.startOperation(
              FakeResourceAgent.createAssignment(
                  FakeResourceAgent.LEADER_TOKEN, "monitor", service, HOUR, "d1")));
      assertEquals(0, nextReport().result().exitCode());
      assertTrue(watched.await(40, TimeUnit.SECONDS), "the process is watched before it is killed");
    } finally {
      processIds.forEach(
          each -> ProcessHandle.of(each.pid()).ifPresent(ProcessHandle::destroyForcibly));
    }
    OperationReport last = nextReport();
    assertEquals(7, last.result().exitCode());
    assertTrue(last.isMonitorChange());
    assertEquals(List.of(), findProcesses(service));
  }

  /** Returns the real process table, and reports when a process is checked. */
  private ProcessTable countingProcessTable(CountDownLatch checked) {
    return new ProcessTable() {
      @Override
      public Map<ResourceProcessTag, List<ProcessId>> find(Set<ResourceProcessTag> processTags) {
        return processTable.find(processTags);
      }

      @Override
      public boolean isRunning(ProcessId process) {
        checked.countDown();
        return processTable.isRunning(process);
      }
    };
  }

  private List<ProcessId> findProcesses(String service) {
    ResourceProcessTag processTag = new ResourceProcessTag("a/" + service, null);
    return processTable.find(Set.of(processTag)).getOrDefault(processTag, List.of());
  }

  private OperationReport nextReport() throws InterruptedException {
    OperationReport next = reports.poll(40, TimeUnit.SECONDS);
    if (next == null) {
      throw new AssertionError("no report arrived within 40 s");
    }
    return next;
  }
}
