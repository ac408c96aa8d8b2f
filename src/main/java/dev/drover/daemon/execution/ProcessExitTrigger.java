package dev.drover.daemon.execution;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ProcessWatch;
import dev.drover.executor.ResourceProcessTag;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a resource's monitors at once when one of its processes has exited. The exit itself is no
 * failure; only the result of a monitor counts.
 *
 * <p>The monitors run at most once a second, and not while another operation of the resource is
 * running. After each such run, half as many processes are watched, the oldest ones, until the
 * resource is started again. So short-lived processes soon cause no more monitors.
 *
 * <p>All methods must be called on the event loop.
 */
final class ProcessExitTrigger {
  static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  /** The maximum number of watched processes per resource. */
  static final int MAX_PROCESSES = 8;

  private final ProcessWatch processWatch;
  private final Executor eventLoop;
  private final Predicate<String> isBusy;
  private final Consumer<String> runMonitors;
  private final Map<String, WatchedResource> watchedResources = new HashMap<>();

  /** When the monitors of each resource last ran early, by the timer's time. */
  private final Map<String, Duration> lastEarlyRuns = new HashMap<>();

  private static final class WatchedResource {
    private int maxProcesses = MAX_PROCESSES;
    private boolean hasLostProcess;
    private boolean isRunScheduled;
  }

  /**
   * Creates a trigger that watches no processes.
   *
   * @param isBusy whether another operation of a resource is running
   * @param runMonitors runs the monitors of a resource
   */
  ProcessExitTrigger(
      ProcessWatch processWatch,
      Executor eventLoop,
      Predicate<String> isBusy,
      Consumer<String> runMonitors) {
    this.processWatch = processWatch;
    this.eventLoop = eventLoop;
    this.isBusy = isBusy;
    this.runMonitors = runMonitors;
  }

  /**
   * Handles the result of an operation. If the resource is running, its current processes are
   * watched.
   *
   * @param isEarly whether this class has caused the operation
   */
  void resultReceived(AgentCall call, OperationResult result, boolean isEarly) {
    ResourceProcessTag processTag = ResourceProcessTag.of(call);
    if (processTag == null || !showsRunning(call.task(), result)) {
      return;
    }
    String resource = call.resource();
    WatchedResource watched =
        watchedResources.computeIfAbsent(resource, none -> new WatchedResource());
    if (!isEarly) {
      watched.maxProcesses = MAX_PROCESSES;
    }
    Runnable whenExited = () -> eventLoop.execute(() -> processExited(resource, watched));
    if (call.task().known() == Task.MONITOR) {
      processWatch.keepWatching(resource, processTag, watched.maxProcesses, whenExited);
    } else {
      processWatch.watch(resource, processTag, watched.maxProcesses, whenExited);
    }
  }

  private static boolean showsRunning(TaskName task, OperationResult result) {
    return switch (task.known()) {
      case START, PROMOTE, DEMOTE, MIGRATE_FROM, RELOAD, RELOAD_AGENT ->
          result.isAsExpected(task, OcfExitCode.OK);
      case MONITOR -> AgentResult.isRunning(result);
      default -> false;
    };
  }

  private void processExited(String resource, WatchedResource watched) {
    watched.hasLostProcess = true;
    runIfAllowed(resource, watched);
  }

  /** Handles the end of an operation: monitors that had to wait for it may run now. */
  void operationEnded(String resource) {
    runIfAllowed(resource, watchedResources.get(resource));
  }

  private void runIfAllowed(String resource, @Nullable WatchedResource watched) {
    if (watched == null
        || watchedResources.get(resource) != watched
        || !watched.hasLostProcess
        || isBusy.test(resource)) {
      return;
    }
    Duration now = processWatch.timer().now();
    Duration lastRun = lastEarlyRuns.get(resource);
    Duration delay = lastRun == null ? Duration.ZERO : lastRun.plus(MIN_INTERVAL).minus(now);
    if (delay.toNanos() <= 0) {
      watched.hasLostProcess = false;
      watched.maxProcesses = Math.max(1, watched.maxProcesses / 2);
      lastEarlyRuns.put(resource, now);
      runMonitors.accept(resource);
    } else if (!watched.isRunScheduled) {
      watched.isRunScheduled = true;
      processWatch
          .timer()
          .schedule(delay, () -> eventLoop.execute(() -> delayElapsed(resource, watched)));
    }
  }

  private void delayElapsed(String resource, WatchedResource watched) {
    watched.isRunScheduled = false;
    runIfAllowed(resource, watched);
  }

  /**
   * Stops watching a resource, because its processes are about to exit, or because it has no
   * monitors any more.
   */
  void stopWatching(String resource) {
    if (watchedResources.remove(resource) != null) {
      processWatch.unwatch(resource);
    }
  }

  /** Stops watching a resource that was deleted. */
  void forget(String resource) {
    stopWatching(resource);
    lastEarlyRuns.remove(resource);
  }

  /** Stops watching all resources. */
  void close() {
    List.copyOf(watchedResources.keySet()).forEach(this::stopWatching);
  }
}
