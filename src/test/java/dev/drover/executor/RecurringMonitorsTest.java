package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests when monitors run and what they report. Only the test advances the time. */
class RecurringMonitorsTest {
  private final ManualTimerThread timerThread = new ManualTimerThread();
  private final Deque<Consumer<AgentResult>> runningCalls = new ArrayDeque<>();
  private final List<Integer> reportedExitCodes = new ArrayList<>();
  private final List<AgentResult> runNowResults = new ArrayList<>();
  private int cancellations;

  private final ResourceAgent agent =
      (call, whenEnded) -> {
        runningCalls.add(whenEnded);
        return () -> cancellations++;
      };

  @Test
  void reportsFirstResultAndChanges() {
    startMonitor(Duration.ofSeconds(10));
    for (int rc : List.of(0, 0, 7, 7, 0)) {
      endRun(rc);
      timerThread.advance(10_000);
    }
    assertEquals(List.of(0, 7, 0), reportedExitCodes);
  }

  @Test
  void reportsDegradedServiceOnceWhateverTheReason() {
    startMonitor(Duration.ofSeconds(10));
    for (String reason : List.of("91 % full", "92 % full")) {
      runningCalls
          .remove()
          .accept(new AgentResult(new OperationResult(0, 190, reason), "", Duration.ZERO));
      timerThread.advance(10_000);
    }
    assertEquals(List.of(190), reportedExitCodes);
  }

  @Test
  void delaysOnlyFirstRun() {
    List<Duration> startDelays = new ArrayList<>();
    AgentCall call = createCall(Duration.ofSeconds(10));
    new RecurringMonitors(timerThread, (monitored, onChange) -> MonitorChecks.NONE)
        .start(
            (now, whenEnded) -> {
              startDelays.add(now.startDelay());
              return agent.start(now, whenEnded);
            },
            new AgentCall(
                call.agent(),
                call.resource(),
                call.task(),
                call.interval(),
                call.timeout(),
                call.parameters(),
                call.metaAttributes(),
                Duration.ofSeconds(3)),
            true,
            result -> {});
    endRun(0);
    timerThread.advance(10_000);
    assertEquals(List.of(Duration.ofSeconds(3), Duration.ZERO), startDelays);
  }

  @Test
  void canStartAfterOneInterval() {
    new RecurringMonitors(timerThread, (monitored, onChange) -> MonitorChecks.NONE)
        .start(
            agent,
            createCall(Duration.ofSeconds(10)),
            false,
            result -> reportedExitCodes.add(result.operationResult().exitCode()));
    timerThread.advance(9_999);
    assertEquals(0, runningCalls.size());
    timerThread.advance(1);
    endRun(0);
    assertEquals(List.of(0), reportedExitCodes);
  }

  @Test
  void startsNextRunOneIntervalAfterPreviousEnd() {
    startMonitor(Duration.ofSeconds(10));
    timerThread.advance(60_000);
    assertEquals(1, runningCalls.size());
    endRun(0);
    timerThread.advance(9_999);
    assertEquals(0, runningCalls.size());
    timerThread.advance(1);
    assertEquals(1, runningCalls.size());
  }

  @Test
  void cancelsCurrentRunAndReportsNothing() {
    ResourceAgent.RunningCall monitor = startMonitor(Duration.ofSeconds(10));
    monitor.cancel();
    endRun(1);
    timerThread.advance(60_000);
    assertEquals(1, cancellations);
    assertEquals(0, runningCalls.size());
    assertEquals(List.of(), reportedExitCodes);
  }

  @Test
  void startsNoRunAfterCancel() {
    ResourceAgent.RunningCall monitor = startMonitor(Duration.ofSeconds(10));
    endRun(0);
    monitor.cancel();
    timerThread.advance(60_000);
    assertEquals(0, runningCalls.size());
  }

  @Test
  void dropsResultAfterShutdown() {
    startMonitor(Duration.ofSeconds(10));
    timerThread.shutdown();
    endRun(0);
    assertEquals(List.of(), reportedExitCodes);
  }

  @Test
  void reportsResultThatIsHandledDuringShutdown() {
    startMonitor(Duration.ofSeconds(10));
    timerThread.isShuttingDown = true;
    endRun(7);
    assertEquals(List.of(7), reportedExitCodes);
  }

  @Test
  void canBeCancelledByResultCallback() {
    AtomicReference<ResourceAgent.RunningCall> monitor = new AtomicReference<>();
    monitor.set(
        new RecurringMonitors(timerThread, (monitored, onChange) -> MonitorChecks.NONE)
            .start(agent, createCall(Duration.ofSeconds(10)), true, r -> monitor.get().cancel()));
    endRun(0);
    timerThread.advance(60_000);
    assertEquals(0, runningCalls.size());
  }

  @Test
  void reportsOnTimerThread() throws Exception {
    ScheduledExecutorService one =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "the-clock"));
    try {
      BlockingQueue<String> names = new LinkedBlockingQueue<>();
      new RecurringMonitors(one, (monitored, onChange) -> MonitorChecks.NONE)
          .start(
              agent,
              createCall(Duration.ofHours(1)),
              true,
              r ->
                  names.add(
                      Thread.currentThread().getName() + " " + r.operationResult().exitCode()));
      one.submit(() -> {}).get();
      endRun(7);
      assertEquals("the-clock 7", names.poll(40, TimeUnit.SECONDS));
    } finally {
      one.shutdownNow();
    }
  }

  @Test
  void runNowStartsAtOnceAndRestartsInterval() {
    RecurringMonitors.MonitorHandle monitor = startMonitor(Duration.ofSeconds(10));
    endRun(0);
    timerThread.advance(4_000);
    monitor.runNow(runNowResults::add);
    assertEquals(1, runningCalls.size());
    endRun(0);
    assertEquals(List.of(0), reportedExitCodes, "the result has not changed");
    assertEquals(1, runNowResults.size(), "the caller of runNow receives the result");
    timerThread.advance(9_999);
    assertEquals(0, runningCalls.size(), "the interval has restarted");
    timerThread.advance(1);
    assertEquals(1, runningCalls.size());
    endRun(0);
    assertEquals(
        1, runNowResults.size(), "only the first result is reported to the caller of runNow");
  }

  @Test
  void runNowDuringRunStartsAnotherRun() {
    RecurringMonitors.MonitorHandle monitor = startMonitor(Duration.ofSeconds(10));
    monitor.runNow(runNowResults::add);
    assertEquals(1, runningCalls.size(), "a monitor never overlaps itself");
    endRun(0);
    assertEquals(0, runNowResults.size());
    assertEquals(1, runningCalls.size());
    endRun(7);
    assertEquals(List.of(0, 7), reportedExitCodes);
    assertEquals(1, runNowResults.size());
    timerThread.advance(10_000);
    assertEquals(1, runningCalls.size(), "only one run is scheduled");
  }

  @Test
  void runNowDoesNothingAfterCancel() {
    RecurringMonitors.MonitorHandle monitor = startMonitor(Duration.ofSeconds(10));
    endRun(0);
    monitor.cancel();
    monitor.runNow(runNowResults::add);
    timerThread.advance(60_000);
    assertEquals(0, runningCalls.size());
  }

  @Test
  void rejectsZeroInterval() {
    assertThrows(IllegalArgumentException.class, () -> startMonitor(Duration.ZERO));
  }

  private RecurringMonitors.MonitorHandle startMonitor(Duration interval) {
    return new RecurringMonitors(timerThread, (monitored, onChange) -> MonitorChecks.NONE)
        .start(
            agent,
            createCall(interval),
            true,
            r -> reportedExitCodes.add(r.operationResult().exitCode()));
  }

  private static AgentCall createCall(Duration interval) {
    return new AgentCall(
        TestAgentCalls.OCF,
        "web",
        Task.MONITOR,
        interval,
        Duration.ofSeconds(20),
        Map.of(),
        Map.of());
  }

  private void endRun(int rc) {
    runningCalls.remove().accept(new AgentResult(OperationResult.exited(rc), "", Duration.ZERO));
  }
}
