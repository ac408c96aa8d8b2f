package dev.drover.daemon.execution;

import dev.drover.executor.AgentResult;
import dev.drover.executor.ProcessWatch;
import dev.drover.executor.RecurringMonitors;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.model.PacemakerState;
import dev.drover.model.Role;
import dev.drover.model.status.Claim;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.Interruption;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs assigned operations, one per resource at a time, and keeps their results until the leader
 * confirms them.
 *
 * <p>Operations of a resource run in the order of their assignment, but a stop cancels all others.
 * If an operation is assigned twice, it runs once. Operations with an outdated token are rejected,
 * because their sender is no longer the leader. When a process of a resource exits, the monitors of
 * that resource run at once, unless another operation is changing the resource.
 *
 * <p>All methods must be called on the event loop.
 */
public final class OperationExecutor {
  /**
   * The maximum number of unconfirmed results. Beyond it the oldest are dropped; probes replace
   * them.
   */
  static final int MAX_RESULTS = 10_000;

  private static final Set<TaskName> READ_ONLY_TASKS =
      Set.of(Task.MONITOR, Task.NOTIFY, Task.META_DATA);

  /** Tasks during which processes of the resource may exit as intended. */
  private static final Set<TaskName> PROCESS_ENDING_TASKS =
      Set.of(Task.STOP, Task.MIGRATE_TO, Task.RELOAD, Task.RELOAD_AGENT);

  /** The exit code that monitors expect after each successful task. */
  private static final Map<TaskName, Integer> EXPECTED_EXIT_CODES =
      Map.of(
          Task.START,
          OcfExitCode.OK,
          Task.MIGRATE_FROM,
          OcfExitCode.OK,
          Task.DEMOTE,
          OcfExitCode.OK,
          Task.PROMOTE,
          OcfExitCode.PROMOTED,
          Task.MIGRATE_TO,
          OcfExitCode.NOT_RUNNING);

  private final String node;
  private final String daemonStartId;
  private final StartRecords startRecords;
  private final UnconfirmedActivations activations;
  private final ImpliedTimeouts timeouts;
  private final OperationRunner runner;
  private final AssignedMonitors monitors;
  private final Executor eventLoop;
  private final Consumer<OperationReport> resultListener;
  private final OperationLog operationLog;
  private final ProcessExitTrigger processExits;
  private final ForeignStartDetector foreignStarts;
  private final OperationTimes times;
  private final LocalRoles roles = new LocalRoles();
  private final Map<String, ResourceOperationQueue> queues = new LinkedHashMap<>();
  private final Map<Long, OperationReport> unconfirmedResults = new LinkedHashMap<>();
  private LeaderToken latestLeaderToken = LeaderToken.NONE;
  private long lastSerial;
  private boolean isDiscarded;

  /** The assignments with the latest token by their numbers. The leader may repeat them. */
  private final Map<Long, OperationAssignment> latestAssignments = new HashMap<>();

  /**
   * Creates an executor without operations.
   *
   * @param daemonStartId a new id for each executor
   * @param records the parameters with which services on this node were started
   * @param activations what the next daemon needs if this one ends before a result is recorded
   * @param processes reports when a process of a resource has exited
   * @param units reports when a stopped unit has started
   * @param eventLoop the thread on which all methods are called
   * @param resultListener receives each result, which is also kept until {@link #confirmResults}
   */
  public OperationExecutor(
      String node,
      String daemonStartId,
      ResourceAgent agents,
      StartRecords records,
      UnconfirmedActivations activations,
      RecurringMonitors monitors,
      ProcessWatch processes,
      UnitWatch units,
      TimeoutAdvisor advisor,
      Executor eventLoop,
      Consumer<OperationReport> resultListener,
      OperationLog operationLog,
      InstantSource clock) {
    this.times = new OperationTimes(clock);
    this.node = node;
    this.daemonStartId = daemonStartId;
    this.startRecords = records;
    this.activations = activations;
    this.timeouts = new ImpliedTimeouts(agents, advisor);
    this.runner = new OperationRunner(timeouts, records);
    this.eventLoop = eventLoop;
    this.resultListener = resultListener;
    this.operationLog = operationLog;
    this.processExits =
        new ProcessExitTrigger(processes, eventLoop, queues::containsKey, this::runMonitorsNow);
    this.foreignStarts = new ForeignStartDetector(units, eventLoop, this::reportForeignStart);
    this.monitors =
        new AssignedMonitors(
            timeouts,
            monitors,
            eventLoop,
            this::addMonitorResult,
            processExits::resultReceived,
            this::monitorEnded);
  }

  private void monitorEnded(OperationAssignment assignment, AgentResult result) {
    times.monitorEnded(result.duration());
    operationLog.operationEnded(assignment, result);
  }

  /**
   * Accepts a leader, unless its token is outdated.
   *
   * @return false if the token is outdated and its sender must not be obeyed
   */
  public boolean acceptLeader(LeaderToken token) {
    if (token.compareTo(latestLeaderToken) < 0) {
      return false;
    }
    if (!token.equals(latestLeaderToken)) {
      latestAssignments.clear();
    }
    latestLeaderToken = token;
    return true;
  }

  /** Obeys a leader again after this node has decided for itself, under a later token. */
  public void returnToLeader(LeaderToken token) {
    latestAssignments.clear();
    latestLeaderToken = token;
  }

  /** Whether a leader assigns a change before it has confirmed those that this node began alone. */
  boolean mayOverlookLocalChanges(OperationAssignment assignment) {
    LeaderToken token = assignment.token();
    return changesState(assignment)
        && token.isSameTerm(latestLeaderToken)
        && Stream.concat(
                unfinishedOperations().stream(),
                unconfirmedResults.values().stream().map(OperationReport::assignment))
            .filter(OperationExecutor::changesState)
            .anyMatch(own -> own.token().compareTo(token) > 0 && !own.token().isSameTerm(token));
  }

  /** Returns the latest token that was accepted. */
  public LeaderToken latestLeaderToken() {
    return latestLeaderToken;
  }

  /** Returns the id that distinguishes this executor from all earlier ones of the node. */
  public String daemonStartId() {
    return daemonStartId;
  }

  /** Returns the running operations, the unconfirmed results, and the state of the machine. */
  public NodeReport createReport(@Nullable String bootId, @Nullable PacemakerState pacemaker) {
    return new NodeReport(
        node,
        daemonStartId,
        unfinishedOperations(),
        List.copyOf(unconfirmedResults.values()),
        bootId,
        latestLeaderToken,
        lastSerial,
        pacemaker,
        startRecords.claims());
  }

  /** Returns the operations that are running or queued, and the monitors without a result. */
  public List<OperationAssignment> unfinishedOperations() {
    List<OperationAssignment> running = new ArrayList<>();
    queues.values().forEach(queue -> running.addAll(queue.assignments()));
    running.addAll(monitors.withoutResult());
    running.replaceAll(timeouts::applyTo);
    return running;
  }

  /** Tells the network again that this node has its addresses, after another one had them too. */
  public void announceAddresses() {
    monitors.runOnce(AddressAnnouncement::of);
  }

  /** Returns the role of each resource that can serve clients here. */
  public Map<String, Role> servingRoles() {
    return roles.beside(unfinishedOperations());
  }

  /** Whether an operation that changes a resource is running or queued. */
  boolean isChangingResources() {
    return queues.values().stream()
        .flatMap(queue -> queue.assignments().stream())
        .anyMatch(OperationExecutor::changesState);
  }

  /** Removes all results up to a serial number, because the leader has recorded them. */
  void confirmResults(long serial) {
    unconfirmedResults.values().stream()
        .filter(report -> report.serial() <= serial)
        .forEach(report -> activations.confirm(report.assignment()));
    unconfirmedResults.keySet().removeIf(recorded -> recorded <= serial);
  }

  /**
   * Removes the failures of a primitive that a stop has followed, because they have expired without
   * a leader. A result has no time, so the next leader would count them as new.
   *
   * @param local the token under which this node decides for itself
   */
  public void discardExpiredFailures(String primitive, LeaderToken local) {
    List<Long> failures = new ArrayList<>();
    for (OperationReport report : List.copyOf(unconfirmedResults.values())) {
      PlannedOperation operation = report.assignment().operation();
      if (!InstanceName.primitiveOf(operation.entry().resource()).equals(primitive)) {
        continue;
      }
      boolean isStop = operation.entry().task() == Task.STOP;
      // A leader may still wait for any other result.
      boolean isOwn = report.isMonitorChange() || report.assignment().token().isSameTerm(local);
      if (isStop && operation.isExpectedResult(report.result())) {
        failures.forEach(unconfirmedResults::remove);
        failures.clear();
      } else if (!isStop && isOwn && !operation.isExpectedResult(report.result())) {
        failures.add(report.serial());
      }
    }
  }

  /**
   * Starts or queues an operation.
   *
   * @return false if its token is outdated and it was rejected
   */
  public boolean startOperation(OperationAssignment assignment) {
    if (!acceptLeader(assignment.token())) {
      return false;
    }
    if (assignment.equals(latestAssignments.put(assignment.number(), assignment))) {
      return true;
    }
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    String resource = entry.resource();
    if (entry.task() == Task.CANCEL) {
      monitors.removeAll(resource, entry.intervalMs());
      if (!monitors.hasMonitors(resource)) {
        processExits.stopWatching(resource);
      }
      addResult(false, assignment, OperationResult.exited(0));
    } else if (entry.task() == Task.DELETE) {
      monitors.removeAll(resource);
      processExits.forget(resource);
      timeouts.forget(resource);
      activations.forget(resource);
      foreignStarts.operationAssigned(assignment);
      addResult(false, assignment, OperationResult.exited(0));
    } else if (entry.intervalMs() > 0) {
      monitors.add(assignment);
    } else {
      if (isUnitStart(assignment) && hasNoOtherChange(assignment)) {
        activations.keep(assignment);
      } else if (changesState(assignment)) {
        activations.forget(resource);
      }
      enqueue(assignment);
    }
    return true;
  }

  /**
   * Takes over the starts and promotions whose results an earlier daemon could not deliver. No
   * agent repeats them: each succeeds if a monitor finds its role, and is interrupted otherwise.
   */
  void resumeActivations() {
    for (OperationAssignment activation : activations.all()) {
      if (!queues.containsKey(activation.operation().entry().resource())) {
        runner.markResumed(activation);
        enqueue(activation);
      }
    }
  }

  /** Systemd completes such a start without the daemon. Other agents are terminated halfway. */
  private static boolean isUnitStart(OperationAssignment assignment) {
    return assignment.operation().entry().task() == Task.START
        && assignment.call().agent().standard().equals("systemd");
  }

  private static boolean isActivation(OperationAssignment assignment) {
    return assignment.operation().entry().task().isStartOrPromote()
        && Claim.appliesTo(assignment.call().agent());
  }

  private boolean hasNoOtherChange(OperationAssignment assignment) {
    ResourceOperationQueue queue = queues.get(assignment.operation().entry().resource());
    return queue == null
        || queue.assignments().stream()
            .filter(OperationExecutor::changesState)
            .allMatch(assignment::isSameOperation);
  }

  private void enqueue(OperationAssignment assignment) {
    prepareMonitors(assignment);
    foreignStarts.operationAssigned(assignment);
    times.operationQueued(assignment.operation().entry().resource());
    queues
        .computeIfAbsent(
            assignment.operation().entry().resource(),
            name -> new ResourceOperationQueue(runner, eventLoop, this::operationEnded))
        .add(assignment);
  }

  private void prepareMonitors(OperationAssignment assignment) {
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    if (changesState(assignment)) {
      monitors.pause(entry.resource());
    }
    if (entry.task() == Task.STOP) {
      monitors.removeAll(entry.resource());
    }
    if (PROCESS_ENDING_TASKS.contains(entry.task())) {
      processExits.stopWatching(entry.resource());
    }
  }

  private void operationEnded(OperationAssignment assignment, AgentResult agentResult) {
    operationLog.operationEnded(assignment, agentResult);
    OperationResult result = agentResult.operationResult();
    String resource = assignment.operation().entry().resource();
    ResourceOperationQueue queue = queues.get(resource);
    boolean isStillChanging =
        queue != null && queue.assignments().stream().anyMatch(OperationExecutor::changesState);
    if (queue != null && queue.isEmpty()) {
      queues.remove(resource);
    }
    if (isActivation(assignment) && !isDiscarded) {
      if (!isStillChanging && assignment.operation().isExpectedResult(result)) {
        activations.keep(assignment);
      } else {
        activations.forget(resource);
      }
    }
    boolean wasStopped =
        (runner.takeFoundStopped(resource) || isDemotionOfStoppedService(assignment, result))
            && !assignment.operation().isExpectedResult(result);
    if (!reportInterruptedStop(assignment, result)) {
      addResult(
          new OperationReport(
              ++lastSerial,
              false,
              assignment,
              FailureReason.addTo(assignment, agentResult),
              agentResult.nonReloadableParameters(),
              agentResult.startRecord(),
              wasStopped ? true : null));
    }
    times.operationReported(resource, queues.containsKey(resource));
    if (changesState(assignment) && !isStillChanging) {
      monitors.resume(
          resource,
          assignment.operation().isExpectedResult(result)
              ? EXPECTED_EXIT_CODES.get(assignment.operation().entry().task())
              : null);
    }
    processExits.resultReceived(ResourceOperationQueue.toAgentCall(assignment), result, false);
    processExits.operationEnded(resource);
    if (!queues.containsKey(resource)) {
      foreignStarts.operationEnded(assignment, result);
    }
  }

  /** The unit gets no role here, so that load balancers send it no clients. */
  private void reportForeignStart(OperationAssignment last) {
    keepAndSend(OperationReport.foreignStart(++lastSerial, last));
  }

  /** Whether a leader demotes a service because it does not know that this node has stopped it. */
  private boolean isDemotionOfStoppedService(
      OperationAssignment assignment, OperationResult result) {
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    return entry.task() == Task.DEMOTE
        && result.isAsExpected(entry.task(), OcfExitCode.NOT_RUNNING)
        && startRecords.isCleanlyStopped(entry.resource());
  }

  boolean failResource(String resource) {
    return monitors.fail(
        resource,
        AgentResult.completed(
            OcfExitCode.GENERIC_ERROR, "reported by `crm_resource --fail`", Duration.ZERO));
  }

  private void runMonitorsNow(String resource) {
    times.processExited(resource);
    monitors.runNow(resource);
  }

  private static boolean changesState(OperationAssignment assignment) {
    return !READ_ONLY_TASKS.contains(assignment.operation().entry().task());
  }

  /**
   * Reports a failed probe in place of the first monitor after an interrupted stop, of which the
   * leader may not know. So another stop follows, and no failure is counted.
   *
   * @return false if the result is to be reported as it is
   */
  private boolean reportInterruptedStop(OperationAssignment assignment, OperationResult result) {
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    if (entry.task() != Task.MONITOR
        || result.status() == OperationResult.CANCELLED
        || !startRecords.hasInterruptedStop(entry.resource())) {
      return false;
    }
    // The plain result of another probe or first monitor would replace this one. After a first
    // monitor, the other monitors are removed.
    boolean isLast =
        !queues.containsKey(entry.resource())
            && (entry.intervalMs() > 0
                || monitors.withoutResult().stream()
                    .noneMatch(
                        other -> other.operation().entry().resource().equals(entry.resource())));
    if (isLast) {
      startRecords.forgetInterruptedStop(entry.resource());
    }
    OperationResult failure = Interruption.STOP.result();
    addResult(new OperationReport(++lastSerial, false, assignment, failure, null, null, true));
    return true;
  }

  /**
   * A first monitor of a service that was stopped here finds no failure, and is not repeated. That
   * includes an interrupted stop of which the leader knows, but which it may not repeat because the
   * service is not managed.
   */
  private void addMonitorResult(
      boolean isChange, OperationAssignment assignment, OperationResult result) {
    String resource = assignment.operation().entry().resource();
    if (!isChange && reportInterruptedStop(assignment, result)) {
      monitors.removeAll(resource);
    } else if (isChange
        || assignment.operation().isExpectedResult(result)
        || !result.isAsExpected(Task.MONITOR, OcfExitCode.NOT_RUNNING)
        || (startRecords.find(resource) != null && !startRecords.hasUnfinishedStop(resource))) {
      addResult(isChange, assignment, result);
    } else {
      addResult(new OperationReport(++lastSerial, false, assignment, result, null, null, true));
      monitors.removeAll(resource);
    }
  }

  private void addResult(
      boolean isMonitorChange, OperationAssignment assignment, OperationResult result) {
    addResult(new OperationReport(++lastSerial, isMonitorChange, assignment, result));
  }

  private void addResult(OperationReport operationReport) {
    roles.resultReceived(operationReport.assignment().operation(), operationReport.result());
    keepAndSend(operationReport);
  }

  private void keepAndSend(OperationReport withoutTimes) {
    OperationReport operationReport = times.addTo(withoutTimes);
    unconfirmedResults.put(operationReport.serial(), operationReport);
    if (unconfirmedResults.size() > MAX_RESULTS) {
      unconfirmedResults.remove(unconfirmedResults.keySet().iterator().next());
    }
    resultListener.accept(operationReport);
  }

  /** Closes this executor, and leaves nothing for a later daemon to resume. */
  void discard() {
    isDiscarded = true;
    close();
    activations.all().forEach(kept -> activations.forget(kept.operation().entry().resource()));
  }

  /** Cancels all operations and monitors. */
  public void close() {
    processExits.close();
    foreignStarts.close();
    monitors.close();
    queues.values().forEach(ResourceOperationQueue::close);
  }
}
