package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.execution.OperationExecutor;
import dev.drover.daemon.execution.TestExecutors;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.ManualTimer;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the environment in which an {@link OperationExecutor} runs an agent. */
class OperationEnvironmentTest {
  private static final long HOUR = 3_600_000;

  @TempDir Path ocfRoot;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);
  private final ExecutorService eventLoop = Executors.newSingleThreadExecutor();
  private final BlockingQueue<OperationReport> reports = new LinkedBlockingQueue<>();
  private OperationExecutor operationExecutor;
  private long lastNumber;

  @BeforeEach
  void installAgent() {
    TestPrograms.writeExecutable(
        ocfRoot.resolve("resource.d/test/thing"),
        """
        #!/bin/sh
        m() { eval "echo \\"\\${OCF_RESKEY_CRM_meta_$1-}\\""; }
        echo "$1 port=$OCF_RESKEY_port from=$(m migrate_source) to=$(m migrate_target)" \
          "notice=$(m notify_type) $(m notify_operation) $(m notify_start_uname)" >>"%s/calls"
        """
            .formatted(ocfRoot));
    operationExecutor =
        TestExecutors.create(
            "a",
            "boot",
            new OcfAgent(ocfRoot, null, supervisor, null),
            new RecurringMonitors(
                new ManualTimerThread(), (monitored, onChange) -> MonitorChecks.NONE),
            new ProcessWatch(new FakeProcessTable(), new ManualTimer(), Duration.ZERO),
            eventLoop,
            reports::add);
  }

  @AfterEach
  void close() {
    eventLoop.shutdownNow();
    supervisor.close();
  }

  private void runOperation(
      String task,
      long intervalMs,
      String port,
      Map<String, String> meta,
      @Nullable String source,
      @Nullable String target)
      throws InterruptedException {
    OperationHistoryWriter.HistoryEntry entry =
        new OperationHistoryWriter.HistoryEntry(
            "web",
            "web",
            TestAgentCalls.OCF,
            TaskName.of(task),
            intervalMs,
            0,
            null,
            source,
            target);
    OperationAssignment assignment =
        new OperationAssignment(
            FakeResourceAgent.LEADER_TOKEN,
            ++lastNumber,
            new PlannedOperation("a", false, entry, false, null, false, Map.of()),
            new PlannedAgentCall(
                TestAgentCalls.OCF, Map.of("port", port), meta, 0, 20_000, port, null));
    eventLoop.execute(() -> operationExecutor.startOperation(assignment));
    OperationReport report = reports.poll(40, TimeUnit.SECONDS);
    assertEquals(assignment, report == null ? null : report.assignment());
    assertEquals(0, report.result().exitCode());
  }

  private List<String> readCalls() throws Exception {
    return Files.readAllLines(ocfRoot.resolve("calls")).stream()
        .map(String::stripTrailing)
        .toList();
  }

  @Test
  void passesNewParametersToReloadAndNextMonitor() throws Exception {
    runOperation("start", 0, "80", Map.of(), null, null);
    runOperation("monitor", HOUR, "80", Map.of(), null, null);
    runOperation("reload-agent", 0, "81", Map.of(), null, null);
    runOperation("monitor", HOUR, "81", Map.of(), null, null);
    assertEquals(
        List.of(
            "start port=80 from= to= notice=",
            "monitor port=80 from= to= notice=",
            "reload-agent port=81 from= to= notice=",
            "monitor port=81 from= to= notice="),
        readCalls());
  }

  @Test
  void passesSourceAndTargetOfMigration() throws Exception {
    runOperation("migrate_to", 0, "80", Map.of(), "a", "b");
    runOperation("migrate_from", 0, "80", Map.of(), "b", "a");
    assertEquals(
        List.of(
            "migrate_to port=80 from=a to=b notice=", "migrate_from port=80 from=b to=a notice="),
        readCalls());
  }

  @Test
  void passesNotificationVariables() throws Exception {
    Map<String, String> meta =
        Map.of("notify_type", "pre", "notify_operation", "start", "notify_start_uname", "a b");
    runOperation("notify", 0, "80", meta, null, null);
    assertEquals(List.of("notify port=80 from= to= notice=pre start a b"), readCalls());
  }
}
