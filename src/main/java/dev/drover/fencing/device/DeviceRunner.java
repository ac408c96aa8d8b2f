package dev.drover.fencing.device;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.format.xml.InvalidMetadataException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs fencing device actions, with a queue for each device, retries and a timeout.
 *
 * <p>An action ends within twice its timeout, because waiting in the queue may take as long as
 * running.
 */
public final class DeviceRunner {
  /** The pause before the next attempt. */
  static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private static final FenceAgentResult INTERRUPTED =
      new FenceAgentResult(
          EndKind.CANCELLED,
          -1,
          "the agent was killed, because the request was cancelled; the device may have acted",
          "",
          Duration.ZERO);

  /** The actions that change nothing. */
  private static final Set<String> READING_ACTIONS =
      Set.of("monitor", "status", "list", "list-status", "metadata", "validate-all");

  /**
   * Lets the caller of an action stop it.
   *
   * @param mayStart is called when the device is free, just before it is asked
   * @param mayRetry is called before each further attempt
   * @param interruption kills a running agent when it completes
   */
  public record Control(
      BooleanSupplier mayStart, BooleanSupplier mayRetry, CompletableFuture<Void> interruption) {}

  private final FenceAgent fenceAgent;
  private final FenceAgentMetadataCache metadataCache;
  private final TaskTimer timer;
  private final DeviceQueues deviceQueues;
  private final PowerStatusQueries powerStatusQueries;
  private final PowerStatusQueries examinations;

  /** Creates a runner that has not asked any device. */
  public DeviceRunner(
      FenceAgent fenceAgent, FenceAgentMetadataCache metadataCache, TaskTimer timer) {
    this.fenceAgent = fenceAgent;
    this.metadataCache = metadataCache;
    this.timer = timer;
    this.deviceQueues = new DeviceQueues(timer);
    this.examinations =
        new PowerStatusQueries(fenceAgent, metadataCache, deviceQueues, timer, () -> {});
    this.powerStatusQueries =
        new PowerStatusQueries(
            fenceAgent, metadataCache, deviceQueues, timer, examinations::cancelAll);
  }

  /** Returns the metadata of the device's agent, or fails with a reason. */
  public CompletableFuture<FenceAgentMetadata> metadata(FencingDevice device) {
    return metadataCache.metadata(device.agent());
  }

  /**
   * Asks a device whether it works. Does nothing if {@code pcmk_monitor_action} names an action
   * that could switch something. The future never fails.
   */
  public CompletableFuture<FenceAgentResult> test(FencingDevice device, Duration defaultTimeout) {
    String action = device.options().actionName(FenceAgentAction.MONITOR);
    return READING_ACTIONS.contains(action)
        ? run(device, FenceAgentAction.MONITOR, null, defaultTimeout)
        : CompletableFuture.completedFuture(
            FenceAgentResult.notStarted(
                "not tested, because its `pcmk_monitor_action` is `%s`".formatted(action)));
  }

  /** Returns the queries for the power status, which delay no other action. */
  public PowerStatusQueries queries() {
    return powerStatusQueries;
  }

  /**
   * Returns the queries of examinations, which give way even to other queries. Their silence delays
   * no fencing.
   */
  public PowerStatusQueries examinations() {
    return examinations;
  }

  /** Whether an action or query of this member uses a device. */
  boolean isBusy(FencingDevice device) {
    return deviceQueues.isInUse(device);
  }

  /** Has the device's agent print its metadata. The future never fails. */
  CompletableFuture<FenceAgentResult> printMetadata(FencingDevice device, Duration timeout) {
    return fenceAgent.run(
        new FenceAgentCall(device.agent(), FenceAgentAction.METADATA.apiName(), Map.of(), timeout));
  }

  /**
   * Asks a device for an action. The future never fails.
   *
   * @param node the target node; null for an action on the device itself
   * @param defaultTimeout for a device that has no timeout of its own; more than zero
   */
  public CompletableFuture<FenceAgentResult> run(
      FencingDevice device,
      FenceAgentAction action,
      @Nullable String node,
      Duration defaultTimeout) {
    return run(
        device,
        action,
        node,
        defaultTimeout,
        new Control(() -> true, () -> true, new CompletableFuture<>()));
  }

  /** Asks a device for an action that may be cancelled. */
  public CompletableFuture<FenceAgentResult> run(
      FencingDevice device,
      FenceAgentAction action,
      @Nullable String node,
      Duration defaultTimeout,
      Control control) {
    Duration timeout = device.options().timeout(action, defaultTimeout);
    return metadata(device)
        .thenCompose(metadata -> runWhenFree(device, action, node, metadata, timeout, control))
        .exceptionally(failure -> FenceAgentResult.notStarted(describeFailure(failure)));
  }

  private CompletableFuture<FenceAgentResult> runWhenFree(
      FencingDevice device,
      FenceAgentAction action,
      @Nullable String node,
      FenceAgentMetadata metadata,
      Duration timeout,
      Control control) {
    Function<Duration, FenceAgentCall> createCall =
        remaining -> FenceAgentCallBuilder.build(device, action, node, metadata, remaining);
    int attemptsLeft = device.options().maxAttempts(action);
    CompletableFuture<Boolean> slot = deviceQueues.acquire(device, timeout);
    // In this order, a query that starts meanwhile waits behind this action.
    powerStatusQueries.cancel(device);
    if (action == FenceAgentAction.MONITOR) {
      examinations.cancel(device);
    } else {
      // Two devices may be outlets of one switch, which accepts a single session.
      examinations.cancelAll();
    }
    return slot.thenCompose(isAcquired -> {
      if (!isAcquired) {
        return CompletableFuture.completedFuture(
            FenceAgentResult.notStarted(
                "the device was busy with other actions until the timeout"));
      }
      if (control.interruption().isDone() || !control.mayStart().getAsBoolean()) {
        deviceQueues.release(device);
        return CompletableFuture.completedFuture(
            FenceAgentResult.notStarted("the request was cancelled"));
      }
      // Also catches exceptions of the call, so that the device is always released.
      return CompletableFuture.completedFuture(timeout)
          .thenCompose(availableTime ->
              runWithRetries(createCall, action, availableTime, attemptsLeft, control))
          .whenComplete((result, failure) -> deviceQueues.release(device));
    });
  }

  private CompletableFuture<FenceAgentResult> runWithRetries(
      Function<Duration, FenceAgentCall> createCall,
      FenceAgentAction action,
      Duration timeout,
      int attemptsLeft,
      Control control) {
    Duration deadline = timer.now().plus(timeout);
    return runUntil(control.interruption(), createCall.apply(timeout))
        .thenCompose(result -> {
          boolean hasSucceeded =
              action == FenceAgentAction.STATUS ? result.isStatusKnown() : result.hasSucceeded();
          boolean isTooLate = timer.now().plus(RETRY_PAUSE).compareTo(deadline) >= 0;
          if (hasSucceeded || isTooLate || attemptsLeft <= 1 || control.interruption().isDone()) {
            return CompletableFuture.completedFuture(result);
          }
          return pause()
              .thenCompose(ignored -> {
                // On a busy machine, the pause may have taken all of the remaining time.
                Duration remaining = deadline.minus(timer.now());
                return remaining.isNegative()
                        || remaining.isZero()
                        || control.interruption().isDone()
                        || !control.mayRetry().getAsBoolean()
                    ? CompletableFuture.completedFuture(result)
                    : runWithRetries(createCall, action, remaining, attemptsLeft - 1, control);
              });
        });
  }

  private CompletableFuture<FenceAgentResult> runUntil(
      CompletableFuture<Void> interruption, FenceAgentCall call) {
    CompletableFuture<FenceAgentResult> running = fenceAgent.run(call);
    var unused = interruption.thenRun(() -> running.cancel(false));
    return running.exceptionallyCompose(failure ->
        running.isCancelled()
            ? CompletableFuture.completedFuture(INTERRUPTED)
            : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Boolean> pause() {
    CompletableFuture<Boolean> pauseEnded = new CompletableFuture<>();
    timer.schedule(RETRY_PAUSE, () -> pauseEnded.complete(true));
    return pauseEnded;
  }

  /** Describes why a future failed. */
  public static String describeFailure(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof InvalidMetadataException
        ? String.valueOf(cause.getMessage())
        : cause.toString();
  }

  /** Limits how many actions use a fencing device at a time, and queues the others. */
  static final class DeviceQueues {
    /** The maximum number of waiting actions for each device. */
    static final int MAX_WAITING = 100;

    private final TaskTimer timer;
    private final Map<String, DeviceQueue> queues = new HashMap<>();

    private static final class DeviceQueue {
      private final Deque<CompletableFuture<Boolean>> waitingActions = new ArrayDeque<>();
      private int runningActions;
    }

    DeviceQueues(TaskTimer timer) {
      this.timer = timer;
    }

    /**
     * Waits until the device has capacity. After true, the caller must call {@link #release}. False
     * means that the device was busy all the time.
     */
    CompletableFuture<Boolean> acquire(FencingDevice device, Duration maxWait) {
      CompletableFuture<Boolean> slot = new CompletableFuture<>();
      synchronized (this) {
        DeviceQueue queue = queues.computeIfAbsent(device.id(), id -> new DeviceQueue());
        if (queue.runningActions < device.options().maxConcurrent()) {
          queue.runningActions++;
          slot.complete(true);
          return slot;
        }
        if (queue.waitingActions.size() >= MAX_WAITING) {
          slot.complete(false);
          return slot;
        }
        queue.waitingActions.add(slot);
      }
      timer.schedule(maxWait, () -> stopWaiting(device, slot));
      return slot;
    }

    synchronized boolean isInUse(FencingDevice device) {
      return queues.containsKey(device.id());
    }

    private void stopWaiting(FencingDevice device, CompletableFuture<Boolean> slot) {
      boolean wasWaiting;
      synchronized (this) {
        DeviceQueue queue = queues.get(device.id());
        wasWaiting = queue != null && queue.waitingActions.remove(slot);
      }
      if (wasWaiting) {
        slot.complete(false);
      }
    }

    /** Ends the use of a device, and lets the next waiting action start. */
    void release(FencingDevice device) {
      CompletableFuture<Boolean> next = nextWaiting(device);
      if (next != null) {
        next.complete(true);
      }
    }

    private synchronized @Nullable CompletableFuture<Boolean> nextWaiting(FencingDevice device) {
      DeviceQueue queue = queues.get(device.id());
      if (queue == null) {
        return null;
      }
      CompletableFuture<Boolean> next = queue.waitingActions.poll();
      if (next == null && --queue.runningActions == 0) {
        queues.remove(device.id());
      }
      return next;
    }
  }
}
