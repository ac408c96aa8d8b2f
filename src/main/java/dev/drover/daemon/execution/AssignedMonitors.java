package dev.drover.daemon.execution;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.RecurringMonitors;
import dev.drover.executor.ResourceAgent;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the recurring monitors that the leader assigned, and pauses them while another operation
 * changes the state of their resource. A monitor that runs during a change might see neither the
 * old nor the new state, so its result is ignored.
 *
 * <p>After the change, monitors that expect the new role continue. The others, such as the monitor
 * for the other role, stay suspended until they are cancelled, assigned again, or expect the
 * current role. The leader may not have known of them when it assigned the change.
 *
 * <p>All methods must be called on the event loop.
 */
final class AssignedMonitors {
  private final ResourceAgent agents;
  private final RecurringMonitors monitors;
  private final Executor eventLoop;
  private final ResultListener resultListener;
  private final FindingListener findingListener;
  private final OperationLog operationLog;
  private final Map<String, AssignedMonitor> monitorsByKey = new LinkedHashMap<>();
  private final Set<String> pausedResources = new TreeSet<>();

  /** Port: receives the results that the leader needs. */
  @FunctionalInterface
  interface ResultListener {
    /**
     * Handles the first result of a monitor, or a result that differs from the previous one.
     *
     * @param isChange whether the result differs from a previous one
     */
    void resultReceived(boolean isChange, OperationAssignment assignment, OperationResult result);
  }

  /** Port: receives the result of every run. */
  @FunctionalInterface
  interface FindingListener {
    /**
     * Receives a result.
     *
     * @param isEarly whether the monitor ran before it was due
     */
    void monitorFinished(AgentCall call, OperationResult result, boolean isEarly);
  }

  private static final class AssignedMonitor {
    private OperationAssignment assignment;

    /** Null while the monitor is paused or suspended. */
    private RecurringMonitors.@Nullable MonitorHandle recurring;

    /**
     * Increases whenever the monitor is started or stopped, so that results of an earlier run can
     * be ignored.
     */
    private int runCount;

    private boolean isSuspended;
    private boolean hasResult;
    private OperationResult lastResult = OperationResult.exited(-1);

    /** The last result with the reason for the leader, which may differ after each run. */
    private OperationResult lastReported = lastResult;

    private AssignedMonitor(OperationAssignment assignment) {
      this.assignment = assignment;
    }

    private OperationHistoryWriter.HistoryEntry entry() {
      return assignment.operation().entry();
    }

    private void stop() {
      runCount++;
      if (recurring != null) {
        recurring.cancel();
        recurring = null;
      }
    }
  }

  AssignedMonitors(
      ResourceAgent agents,
      RecurringMonitors monitors,
      Executor eventLoop,
      ResultListener resultListener,
      FindingListener findingListener,
      OperationLog operationLog) {
    this.agents = agents;
    this.monitors = monitors;
    this.eventLoop = eventLoop;
    this.resultListener = resultListener;
    this.findingListener = findingListener;
    this.operationLog = operationLog;
  }

  /** Starts a monitor, or reassigns it if it is running already. */
  void add(OperationAssignment assignment) {
    String key = key(assignment);
    AssignedMonitor known = monitorsByKey.get(key);
    if (known != null && known.assignment.isSameOperation(assignment)) {
      if (known.hasResult
          && !known.assignment.equals(assignment)
          && !assignment.operation().isExpectedResult(known.lastResult)) {
        // The service may have recovered since, as after a cleanup of a blocked resource.
        known.stop();
      }
      known.assignment = assignment;
      reassign(known);
      return;
    }
    if (known != null) {
      remove(known);
    }
    AssignedMonitor monitor = new AssignedMonitor(assignment);
    monitorsByKey.put(key, monitor);
    if (!pausedResources.contains(monitor.entry().resource())) {
      start(monitor);
    }
  }

  private void reassign(AssignedMonitor known) {
    if (known.recurring != null) {
      if (known.hasResult) {
        resultListener.resultReceived(false, known.assignment, known.lastReported);
      }
      return;
    }
    // the last result is older than the change of the resource
    known.hasResult = false;
    known.isSuspended = false;
    if (!pausedResources.contains(known.entry().resource())) {
      start(known);
    }
  }

  /** Whether a resource has any monitors, including those that are paused or suspended. */
  boolean hasMonitors(String resource) {
    return !monitorsOf(resource).isEmpty();
  }

  /** Returns the assignments of all monitors that have no result yet. */
  List<OperationAssignment> withoutResult() {
    return monitorsByKey.values().stream()
        .filter(each -> !each.hasResult)
        .map(each -> each.assignment)
        .toList();
  }

  /** Removes the monitors of a resource; those without a result are reported as superseded. */
  void removeAll(String resource) {
    removeAll(entry -> entry.resource().equals(resource));
  }

  /**
   * Removes the monitors of a resource that have this interval.
   *
   * @param intervalMs in milliseconds, more than 0
   */
  void removeAll(String resource, long intervalMs) {
    removeAll(entry -> entry.resource().equals(resource) && entry.intervalMs() == intervalMs);
  }

  private void removeAll(Predicate<OperationHistoryWriter.HistoryEntry> matches) {
    List.copyOf(monitorsByKey.values()).stream()
        .filter(monitor -> matches.test(monitor.entry()))
        .forEach(this::remove);
  }

  private void remove(AssignedMonitor monitor) {
    monitorsByKey.remove(key(monitor.assignment));
    monitor.stop();
    if (!monitor.hasResult) {
      resultListener.resultReceived(false, monitor.assignment, ResourceOperationQueue.SUPERSEDED);
    }
  }

  /**
   * Pauses the monitors of a resource before an operation changes its state. Monitors without a
   * result are removed, because the leader assigns them again if it still needs them.
   */
  void pause(String resource) {
    pausedResources.add(resource);
    for (AssignedMonitor monitor : monitorsOf(resource)) {
      if (monitor.hasResult) {
        monitor.stop();
      } else {
        remove(monitor);
      }
    }
  }

  /**
   * Resumes the monitors of a resource after its state has changed. They run again after one
   * interval, during which the leader can replace them if their parameters have changed.
   *
   * @param expectedExitCode the exit code that monitors of the new state expect; null if the state
   *     is unchanged or unknown
   */
  void resume(String resource, @Nullable Integer expectedExitCode) {
    pausedResources.remove(resource);
    for (AssignedMonitor monitor : monitorsOf(resource)) {
      if (expectedExitCode != null) {
        monitor.isSuspended = monitor.entry().expectedRc() != expectedExitCode;
      }
      if (!monitor.isSuspended) {
        start(monitor);
      } else if (!monitor.hasResult) {
        remove(monitor);
      }
    }
  }

  private void start(AssignedMonitor monitor) {
    int runCount = ++monitor.runCount;
    monitor.recurring =
        monitors.start(
            agents,
            ResourceOperationQueue.toAgentCall(monitor.assignment),
            !monitor.hasResult,
            result -> eventLoop.execute(() -> resultChanged(monitor, runCount, result)));
  }

  /** Runs the monitors of a resource now, except those that are paused or suspended. */
  void runNow(String resource) {
    for (AssignedMonitor monitor : monitorsOf(resource)) {
      if (monitor.recurring != null) {
        int runCount = monitor.runCount;
        monitor.recurring.runNow(result ->
            eventLoop.execute(() -> earlyRunFinished(monitor, runCount, result.operationResult())));
      }
    }
  }

  /** Makes a further call for each resource whose monitor runs, and ignores its result. */
  void runOnce(Function<AgentCall, Optional<AgentCall>> variant) {
    monitorsByKey.values().stream()
        .filter(monitor -> monitor.recurring != null)
        .flatMap(monitor ->
            variant.apply(ResourceOperationQueue.toAgentCall(monitor.assignment)).stream())
        .distinct()
        .forEach(call -> agents.start(call, result -> {}));
  }

  /** Lets a running monitor of a resource report a failure. Returns false if there is none. */
  boolean fail(String resource, AgentResult failure) {
    for (AssignedMonitor monitor : monitorsOf(resource)) {
      if (monitor.recurring != null && monitor.hasResult) {
        monitor.stop();
        resultChanged(monitor, monitor.runCount, failure);
        // A new run reports its result even if the agent's answer has not changed.
        start(monitor);
        return true;
      }
    }
    return false;
  }

  private void resultChanged(AssignedMonitor monitor, int runCount, AgentResult agentResult) {
    if (monitor.runCount != runCount) {
      return;
    }
    OperationResult result = agentResult.operationResult();
    boolean isChange = monitor.hasResult;
    boolean isNews = !isChange || !result.equals(monitor.lastResult);
    monitor.hasResult = true;
    monitor.lastResult = result;
    if (isNews) {
      monitor.lastReported = FailureReason.addTo(monitor.assignment, agentResult);
      operationLog.operationEnded(monitor.assignment, agentResult);
      resultListener.resultReceived(isChange, monitor.assignment, monitor.lastReported);
    }
    findingListener.monitorFinished(
        ResourceOperationQueue.toAgentCall(monitor.assignment), result, false);
  }

  private void earlyRunFinished(AssignedMonitor monitor, int runCount, OperationResult result) {
    if (monitor.runCount == runCount) {
      findingListener.monitorFinished(
          ResourceOperationQueue.toAgentCall(monitor.assignment), result, true);
    }
  }

  private List<AssignedMonitor> monitorsOf(String resource) {
    return monitorsByKey.values().stream()
        .filter(monitor -> monitor.entry().resource().equals(resource))
        .toList();
  }

  private static String key(OperationAssignment assignment) {
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    return entry.resource() + "_" + entry.task() + "_" + entry.intervalMs();
  }

  /** Stops all monitors without reporting anything. */
  void close() {
    monitorsByKey.values().forEach(AssignedMonitor::stop);
    monitorsByKey.clear();
  }
}
