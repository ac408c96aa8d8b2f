package dev.drover.executor;

import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.model.status.OperationResult;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Repeats monitors on this node, and reports the first result and every change.
 *
 * <p>The interval begins when a run has completed, so a monitor never overlaps itself. All work is
 * done in order on the timer thread. After its shutdown, no run starts and results are dropped.
 */
public final class RecurringMonitors {
  private final ScheduledExecutorService timerThread;
  private final MonitorChecks monitorChecks;

  /** Controls a recurring monitor. Cancelling it also ends its current run. */
  public interface MonitorHandle extends RunningCall {
    /**
     * Runs the monitor at once, and restarts the interval. If a run is in progress, another one
     * follows it, because the current one may have checked too early.
     *
     * @param whenEnded receives the result, even if nothing has changed, after the callback for
     *     changes. It runs on the timer thread and must not block. It is never called if the
     *     monitor is cancelled, or if this method is called again before the run starts.
     */
    void runNow(Consumer<AgentResult> whenEnded);
  }

  /**
   * Creates an instance without monitors.
   *
   * @param timerThread has exactly one thread, which starts the runs and reports the results; its
   *     owner shuts it down, after cancelling the monitors that must not continue
   */
  public RecurringMonitors(ScheduledExecutorService timerThread, MonitorChecks monitorChecks) {
    this.timerThread = timerThread;
    this.monitorChecks = monitorChecks;
  }

  /**
   * Starts a recurring monitor.
   *
   * @param call must have an interval of more than zero
   * @param startNow whether the first run starts at once, or else after one interval
   * @param whenChanged receives the first result, and each that differs from the previous one in
   *     status, exit code or reason; runs on the timer thread and must not block
   * @return cancels the monitor; if it is called on the timer thread, no result follows, else at
   *     most one that is already being reported
   */
  public MonitorHandle start(
      ResourceAgent agent, AgentCall call, boolean startNow, Consumer<AgentResult> whenChanged) {
    if (call.interval().isZero() || call.interval().isNegative()) {
      throw new IllegalArgumentException(
          "found the interval `%s` of a recurring monitor, expected more than zero"
              .formatted(call.interval()));
    }
    RecurringMonitor monitor = new RecurringMonitor(agent, call, whenChanged);
    onTimerThread(() -> monitor.begin(startNow));
    return monitor;
  }

  /** Runs a task on the timer thread, or drops it after the shutdown. */
  private void onTimerThread(Runnable task) {
    try {
      timerThread.execute(task);
    } catch (RejectedExecutionException e) {
      // The shutdown has ended all monitors.
    }
  }

  private final class RecurringMonitor implements MonitorHandle {
    private final ResourceAgent agent;
    private final Consumer<AgentResult> whenChanged;
    private volatile boolean cancelled;

    // Only the timer thread uses these fields.
    private AgentCall call;
    private @Nullable OperationResult lastResult;
    private @Nullable RunningCall runningCall;
    private boolean isRunning;
    private MonitorChecks.Started checks = MonitorChecks.NONE;
    private @Nullable ScheduledFuture<?> nextRun;
    private @Nullable Consumer<AgentResult> runNowCallback;

    private RecurringMonitor(
        ResourceAgent agent, AgentCall call, Consumer<AgentResult> whenChanged) {
      this.agent = agent;
      this.call = call;
      this.whenChanged = whenChanged;
    }

    private void startChecks() {
      checks =
          monitorChecks.startChecks(
              call, () -> runNow(Objects.requireNonNullElse(runNowCallback, result -> {})));
    }

    private void begin(boolean startNow) {
      startChecks();
      if (startNow) {
        run();
      } else {
        scheduleNext();
      }
    }

    private void run() {
      if (!cancelled) {
        AgentCall currentCall = call;
        // Only the first run is delayed.
        call = call.withoutStartDelay();
        Consumer<AgentResult> callback = runNowCallback;
        runNowCallback = null;
        isRunning = true;
        runningCall =
            agent.start(currentCall, result -> onTimerThread(() -> handleResult(result, callback)));
      }
    }

    private void handleResult(AgentResult found, @Nullable Consumer<AgentResult> callback) {
      if (cancelled) {
        return;
      }
      if (found.wasRestarted()) {
        // The new process gets its time to start up, and does not inherit failed checks.
        checks.cancellation().run();
        startChecks();
      }
      AgentResult result =
          found.followedBy(checks.verdict().apply(found.operationResult()), Duration.ZERO);
      isRunning = false;
      if (runNowCallback == null) {
        scheduleNext();
      } else {
        onTimerThread(this::run);
      }
      if (isNews(result.operationResult())) {
        lastResult = result.operationResult();
        whenChanged.accept(result);
      }
      if (callback != null) {
        callback.accept(result);
      }
    }

    /**
     * Whether the result differs from the last one. If the service runs, only the exit code counts,
     * because the agent of a degraded service may give another reason each time.
     */
    private boolean isNews(OperationResult result) {
      return lastResult == null
          || result.exitCode() != lastResult.exitCode()
          || result.status() != lastResult.status()
          || (!AgentResult.isRunning(result) && !result.equals(lastResult));
    }

    private void scheduleNext() {
      try {
        nextRun =
            timerThread.schedule(this::run, call.interval().toMillis(), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        // The timer thread was shut down while it handled this result.
      }
    }

    @Override
    public void runNow(Consumer<AgentResult> whenEnded) {
      onTimerThread(() -> {
        boolean canStartNow = !isRunning && runNowCallback == null;
        runNowCallback = whenEnded;
        if (canStartNow) {
          if (nextRun != null) {
            nextRun.cancel(false);
          }
          run();
        }
      });
    }

    @Override
    public void cancel() {
      cancelled = true;
      onTimerThread(() -> {
        if (nextRun != null) {
          nextRun.cancel(false);
        }
        checks.cancellation().run();
        if (runningCall != null) {
          // Has no effect on a run that has completed.
          runningCall.cancel();
        }
      });
    }
  }
}
