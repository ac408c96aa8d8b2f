package dev.drover.controller;

import dev.drover.controller.OperationTracker.PendingOperation;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventFacts;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.signer.ControlledCluster;
import dev.drover.controller.signer.HandoverEnforcer;
import dev.drover.controller.transition.FormerSettingsRecorder;
import dev.drover.controller.transition.FormerStopOrder;
import dev.drover.controller.transition.MigrationTargets;
import dev.drover.controller.transition.NotificationRecorder;
import dev.drover.controller.transition.PlannedNotifications;
import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.controller.transition.RunningProbes;
import dev.drover.controller.transition.Transition;
import dev.drover.controller.transition.UnfinishedOperation;
import dev.drover.controller.transition.UnmanagedResourceRecorder;
import dev.drover.model.PacemakerState;
import dev.drover.model.RoleCommand;
import dev.drover.model.SessionState;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.EventFact.Kind;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Controls the cluster on the leader: updates the cluster state after each event, plans
 * transitions, and dispatches their actions.
 *
 * <p>A running transition continues after an event that does not change its plan ({@link
 * PlanBasis}). Any other event leads to a new plan at once, so that fencing and unrelated resources
 * wait for nothing. The new transition inherits the running operations and the notifications that
 * are owed, and holds the actions that follow them ({@link ActiveTransition}). {@link
 * PlanningState} records whether a plan is due.
 *
 * <p>This class is a state machine without clock, threads or I/O: callers pass the current time. It
 * is not thread-safe.
 */
public final class ClusterController implements ControlledCluster {
  /**
   * The maximum number of transitions in a row that start no operation; more of them are taken for
   * an endless loop.
   */
  private static final int MAX_TRANSITIONS = 50;

  /** Limits the decisions for one plan, because a tracked condition may depend on its own past. */
  private static final int MAX_CONDITION_DEPTH = 4;

  /** Each round settles all neglected migrations. A further one follows only a chain of them. */
  private static final int MAX_MIGRATION_ROUNDS = 16;

  /**
   * Brings the state into line with a decision.
   *
   * @param limit the maximum number of further decisions that it may cause in one plan
   * @param changesState makes the change, and returns whether the decision must be repeated
   * @param onRepeated receives each repeated decision
   */
  private record Correction(
      int limit,
      Predicate<ExecutableDecision> changesState,
      Consumer<ExecutableDecision> onRepeated) {
    Correction(int limit, Predicate<ExecutableDecision> changesState) {
      this(limit, changesState, decision -> {});
    }
  }

  private static final Duration MAX_RECHECK_INTERVAL = Duration.ofMinutes(1);

  private static final Duration FAILED_DECISION_DELAY = Duration.ofSeconds(2);

  /** How long an instance that has started waits for a better one that started with it. */
  private static final Duration CONCURRENT_START_GRACE = Duration.ofSeconds(2);

  private final ActionDispatcher dispatcher;
  private final TransitionListener listener;
  private final OperationTracker operationTracker = new OperationTracker();
  private final RecordedOperations recordedOperations = new RecordedOperations();
  private final SequelLimiter sequelLimiter = new SequelLimiter();
  private final PlanningState planning = new PlanningState();
  private final WorkingState current;
  private final ClaimEnforcer claims;
  private final HandoverEnforcer handovers;
  private final ForeignStartRecorder foreignStarts;
  private final ActionStarter actionStarter;
  private final MemoryRecorder memoryRecorder;
  private final DefaultMonitorResults defaultMonitors;
  private final WaitTimer waitTimer;
  private final WaitAnnouncer waitAnnouncer = new WaitAnnouncer();
  private final WorkerSessions sessions;
  private final ConnectionAgent connectionAgent;
  private TransitionPlanner transitionPlanner;
  private LeaderToken token;
  private @Nullable ActiveTransition activeTransition;
  private @Nullable ActiveTransition latestTransition;

  /** Creates a controller that also reports its decisions and actions to a listener. */
  public ClusterController(
      TransitionPlanner transitionPlanner,
      ActionDispatcher dispatcher,
      TransitionListener listener,
      LeaderToken token,
      ClusterState state) {
    this.transitionPlanner = transitionPlanner;
    this.dispatcher = dispatcher;
    this.listener = listener;
    this.token = token;
    this.current = new WorkingState(state);
    this.handovers = new HandoverEnforcer(current, planning::requestPlan, dispatcher::readClocks);
    this.claims = new ClaimEnforcer(current, operationTracker, handovers);
    this.foreignStarts = new ForeignStartRecorder(current, operationTracker);
    this.sessions = new WorkerSessions(current, operationTracker, dispatcher);
    this.connectionAgent =
        new ConnectionAgent(current, operationTracker, dispatcher, this::operationUnanswered);
    this.actionStarter =
        new ActionStarter(
            current,
            operationTracker,
            dispatcher,
            listener,
            sessions,
            connectionAgent,
            claims,
            handovers);
    this.memoryRecorder = new MemoryRecorder(current);
    this.defaultMonitors = new DefaultMonitorResults(current);
    this.waitTimer = new WaitTimer(dispatcher, this::replan);
  }

  /** Returns the current state, including changes that are not replicated yet. */
  @Override
  public ClusterState state() {
    return current.state();
  }

  /** Returns the token of the latest transition. */
  public LeaderToken token() {
    return token;
  }

  /** Whether any operation or fencing has not completed yet. */
  public boolean isBusy() {
    return !operationTracker.isEmpty();
  }

  /** Whether this controller decides, and waits for no operation or fencing. */
  @Override
  public boolean isSettled() {
    return planning.isPlanning() && !isBusy();
  }

  /** Whether a primitive is no longer configured. */
  @Override
  public boolean isRemoved(String primitive) {
    return claims.isRemoved(primitive);
  }

  /**
   * Whether a node may get a watchdog lease: it is in the cluster, not unclean, and not being
   * fenced.
   */
  public boolean mayRenewLease(String node) {
    NodeState recorded = NodeStateUpdates.findNode(state(), node);
    return recorded != null
        && recorded.belongsToCluster()
        && !isUnclean(node)
        && !operationTracker.isFencing(node);
  }

  private boolean isUnclean(String node) {
    return latestTransition != null
        && !planning.hasDecisionFailed()
        && latestTransition.uncleanNodes().contains(node);
  }

  /** Returns what the latest decision has concluded from the failed examinations. */
  public JudgedExaminations judgedExaminations() {
    return latestTransition == null
        ? JudgedExaminations.NONE
        : latestTransition.decision().assessment().examinations();
  }

  /** Returns what the latest decision has found; empty before the first one. */
  public Optional<ClusterAssessment> assessment() {
    return Optional.ofNullable(latestTransition).map(latest -> latest.decision().assessment());
  }

  /** Returns the execution policy of the latest transition; empty before the first one. */
  public Optional<ExecutionPolicy> executionPolicy() {
    return Optional.ofNullable(latestTransition).map(ActiveTransition::executionPolicy);
  }

  /** Returns whether the latest decision leaves the whole cluster alone. */
  public boolean isInMaintenance() {
    return latestTransition != null
        && latestTransition.decision().assessment().management() == ManagementMode.MAINTENANCE;
  }

  /**
   * Starts planning. Before that, nodes can report the operations that an earlier leader assigned,
   * so that none is started twice.
   */
  public void start(Instant now) {
    planning.start();
    replan(now);
  }

  /** Stops planning until {@link #start} is called again; running operations continue. */
  public void pausePlanning() {
    planning.pause();
  }

  /**
   * Decides again, because time has passed. A running transition continues unless the time has
   * changed its plan.
   */
  public void replan(Instant now) {
    planning.requestCheck();
    planAndDispatch(now);
  }

  /** Returns the time after which {@link #replan} is due: failures expire, and dates matter. */
  public Duration recheckInterval() {
    return executionPolicy()
        .map(ExecutionPolicy::recheckInterval)
        .filter(time -> !time.isZero() && time.compareTo(MAX_RECHECK_INTERVAL) < 0)
        .orElse(MAX_RECHECK_INTERVAL);
  }

  /** Replaces the configuration. */
  public void configurationChanged(Configuration configuration, Instant now) {
    ClusterState before = state();
    recordOutgoingConfiguration(configuration, now);
    current.setConfiguration(configuration);
    claims.configurationChanged();
    handovers.configurationChanged(now);
    operationTracker.endRetryPauses();
    stateChangedSince(before);
    planAndDispatch(now);
  }

  /** Replicates what a later leader needs if this one fails just after a change is committed. */
  public void prepareConfiguration(Configuration configuration, Instant now) {
    recordOutgoingConfiguration(configuration, now);
    current.replicate(dispatcher);
  }

  private void recordOutgoingConfiguration(Configuration next, Instant now) {
    try {
      claims.prepareRemovals(next, now);
      current.set(FormerSettingsRecorder.record(state(), next, now));
      current.set(
          FormerStopOrder.record(state(), next, () -> transitionPlanner.plan(state(), now)));
      if ((!planning.isPlanning() || planning.needsPlan())
          && !state().configuration().resources().isEmpty()) {
        // A maintenance may end that no plan has seen.
        ExecutionPolicy policy = transitionPlanner.plan(state(), now).decision().executionPolicy();
        current.set(UnmanagedResourceRecorder.update(state(), policy.unmanaged(), Set.of()));
      }
    } catch (DecisionFailedException reported) {
      // The change must not be refused, because it may remove the cause.
      current.set(FormerStopOrder.recordWithoutRules(state(), next));
    }
  }

  /** Replaces the planner after the rules have changed, and plans a new transition with it. */
  public void rulesChanged(TransitionPlanner newPlanner, Instant now) {
    transitionPlanner = newPlanner;
    planning.requestPlan();
    planAndDispatch(now);
  }

  /**
   * Changes the reported status, for a reason that belongs to no decision.
   *
   * @param reason the event text that describes the change
   */
  public void changeStatus(Consumer<StatusDraft> edit, String reason, Instant now) {
    changeStatus(edit, EventLine.info(reason), now);
  }

  /**
   * Changes the reported status.
   *
   * @param reason the event that describes the change
   */
  @Override
  public void changeStatus(Consumer<StatusDraft> edit, EventLine reason, Instant now) {
    changeStatus(edit, List.of(reason), now);
  }

  /** Changes the reported status, with any number of events. */
  public void changeStatus(Consumer<StatusDraft> edit, List<EventLine> events, Instant now) {
    ClusterState before = state();
    current.edit(edit);
    events.forEach(current::addEvent);
    stateChangedSince(before);
    planAndDispatch(now);
  }

  /** Notes what a change from outside the transition means for it. */
  private void stateChangedSince(ClusterState before) {
    if (activeTransition == null) {
      planning.requestSequel();
      if (!state().equals(before)) {
        planning.requestPlan();
      }
    } else if (!state().equals(before)) {
      planning.requestCheck();
      if (!activeTransition.basis.apply(before, state())) {
        planning.requestPlan();
      }
    }
  }

  /**
   * Records that a node is off, although this controller has not fenced it. The other instances of
   * its clones are notified as after fencing.
   *
   * @param edit marks the node as down
   * @param isByOperator whether only an operator's word tells that it is off
   */
  public void nodeConfirmedOff(
      String node,
      Consumer<StatusDraft> edit,
      EventLine reason,
      boolean isByOperator,
      Instant now) {
    recordFencing(node, null, reason.text(), isByOperator, now);
    operationTracker.removeOperationsOf(node);
    planning.requestPlan();
    current.edit(status -> status.node(node).set(NodeFlag.PACEMAKER, PacemakerState.STOPPED));
    changeStatus(edit, reason.about(node, isByOperator ? Kind.OFF : Kind.FENCED), now);
  }

  /**
   * Remembers that a node is off, and begins the notification rounds of the demotions and stops
   * that this implies.
   *
   * @param reason why the node was fenced; null to ask the rules
   * @param result how the node is known to be off
   */
  private void recordFencing(
      String node, @Nullable String reason, String result, boolean isByOperator, Instant now) {
    Decision decision;
    PlannedNotifications planned;
    if (latestTransition != null && latestTransition.uncleanNodes().contains(node)) {
      decision = latestTransition.decision();
      planned = latestTransition.notifications;
    } else {
      StatusDraft lost = new StatusDraft(state());
      lost.node(node).markLost();
      try {
        decision = transitionPlanner.plan(lost.toState(), now).decision();
      } catch (DecisionFailedException reported) {
        memoryRecorder.recordFencing(node, reason == null ? "" : reason, result, isByOperator, now);
        return;
      }
      planned =
          new PlannedNotifications(
              decision, new RecordedResourceNames(decision.assessment()), token.logText() + node);
    }
    current.edit(status -> NotificationRecorder.recordFencing(status, planned, node));
    String uncleanReason =
        decision.assessment().findNode(node).map(NodeAssessment::uncleanReason).orElse("");
    String cause =
        memoryRecorder.withFailure(
            reason == null ? uncleanReason : reason, node, decision.assessment());
    memoryRecorder.recordFencing(node, cause, result, isByOperator, now);
    // The transition was planned before the rules could see this fencing.
    if (decision.executionPolicy().timedWaits().readsFencings()) {
      planning.requestPlan();
    }
  }

  /** Changes and replicates a part of the status that no decision reads. */
  @Override
  public void changeStatusWithoutPlanning(Consumer<StatusDraft> edit, Instant now) {
    current.edit(edit);
    planAndDispatch(now);
  }

  /** Adds an event that changes no state. It is replicated at the end of a {@link #batch}. */
  public void addEvent(EventLine event) {
    current.addEvent(event);
  }

  /** Handles several events, and plans only once after all of them. */
  public void batch(List<Runnable> events, Instant now) {
    planning.beginBatch();
    try {
      events.forEach(Runnable::run);
    } finally {
      planning.endBatch();
    }
    planAndDispatch(now);
  }

  /** Handles the report of a node, which joins the cluster if it was not part of it. */
  public void nodeReported(NodeReport report, Instant now) {
    NodeState recorded = NodeStateUpdates.findNode(state(), report.node());
    Optional<String> rejection = NodeStateUpdates.rejectionReason(recorded, report);
    if (rejection.isPresent()) {
      current.addEvent(EventLine.problem(rejection.get()));
      dispatcher.notifyFencedNode(report.node());
      current.messageQueued();
      planAndDispatch(now);
      return;
    }
    boolean isNewStart =
        recorded == null || !report.daemonStartId().equals(recorded.get(NodeFlag.DAEMON_START_ID));
    boolean wasOnline =
        recorded != null && recorded.hadDaemonOnline() && recorded.belongsToCluster();
    boolean isSameBoot = recorded != null && NodeStateUpdates.isSameMachineStart(recorded, report);
    if (isNewStart) {
      operationTracker.removeOperationsOf(report.node());
      if (NodeStateUpdates.hasRebootedUnexpectedly(recorded, report)) {
        memoryRecorder.recordReboot(report.node(), now);
      }
      if (!isSameBoot && !dispatcher.isBootRecorded(report.node())) {
        handovers.machineRebooted(report.node(), now);
      }
    }
    if (isNewStart || !wasOnline) {
      Kind start = isSameBoot ? Kind.DAEMON_STARTED : Kind.BOOTED;
      current.addEvent(
          EventLine.info(
                  report.node()
                      + (isNewStart
                          ? ": joined the cluster (daemon started)"
                          : ": rejoined the cluster (daemon kept running)"))
              .about(report.node(), isNewStart ? start : Kind.REJOINED));
      // the node may reach a fencing device that the other members cannot reach
      operationTracker.endRetryPauses();
    }
    ClusterState before = state();
    current.edit(status ->
        NodeStateUpdates.markOnline(status, recorded, report, isNewStart, claims::isRemoved, now));
    claims.nodeReported(report, recorded == null || LostChanges.awaitsFirstReport(recorded), now);
    if (isNewStart) {
      handovers.daemonStarted(report.node(), now);
    }
    handovers.update(now);
    stateChangedSince(before);
    boolean hasActedAlone = revealsActionsWithoutLeader(report);
    ClusterState beforeResults = state();
    for (OperationReport operationReport : report.unconfirmedResults()) {
      recordResult(operationReport, now);
    }
    ClusterState withResults = state();
    current.set(NodeStateUpdates.keepProbeRequests(beforeResults, withResults, report.node()));
    if (state() != withResults) {
      planning.requestPlan();
    }
    List<UnfinishedOperation> expected = unfinishedOperations();
    boolean hasLostOperations =
        operationTracker.reconcile(
            report,
            token,
            hasActedAlone,
            dispatcher::wasNeverSent,
            assignment -> {
              current.messageQueued();
              dispatcher.reassignOperation(assignment);
            });
    if (hasLostOperations) {
      planning.requestPlan();
    }
    current.edit(status -> RecordedOperations.recordRunning(status, withResults, report, now));
    ClusterState beforeReverts = state();
    current.set(
        recordedOperations.reconcile(
            state(), report.node(), isNewStart, operationTracker.unfinishedOperations(), now));
    if (isNewStart
        || hasActedAlone
        || !state().equals(beforeReverts)
        || operationTracker.isFencing(report.node())
        || !Set.copyOf(expected).equals(Set.copyOf(unfinishedOperations()))) {
      planning.requestPlan();
    }
    planAndDispatch(now);
  }

  /** An operation that a node has begun without a leader has a later token than the leader. */
  private boolean revealsActionsWithoutLeader(NodeReport report) {
    Stream<OperationAssignment> ended =
        report.unconfirmedResults().stream()
            .filter(this::isNewResult)
            .map(OperationReport::assignment);
    return Stream.concat(ended, report.runningOperations().stream())
        .anyMatch(each -> each.token().compareTo(token) > 0 && !pendingOperations().contains(each));
  }

  /** Handles the loss of a node that no longer answers. */
  public void nodeLost(String node, Instant now) {
    NodeState recorded = NodeStateUpdates.findNode(state(), node);
    if (recorded == null || !recorded.belongsToCluster()) {
      return;
    }
    operationTracker.removeOperationsOf(node);
    current.addEvent(
        recorded.session() == SessionState.READY && recorded.activeResources().isEmpty()
            ? EventLine.info(node + ": left (its connection is stopped)")
                .about(node, Kind.SHUT_DOWN)
            : EventLine.problem(node + ": lost (does not answer)").about(node, Kind.LOST));
    current.edit(status -> status.node(node).markLost());
    planning.requestPlan();
    planAndDispatch(now);
  }

  /** Handles the result of an operation, or a changed result of a recurring monitor. */
  public void resultReceived(OperationReport operationReport, Instant now) {
    recordResult(operationReport, now);
    planAndDispatch(now);
  }

  /**
   * Handles an operation whose result will not arrive. It counts as failed, so its resource may be
   * active until it is stopped or its node is fenced.
   *
   * @param reason why there is no result, for the event text
   */
  public void operationUnanswered(OperationAssignment assignment, String reason, Instant now) {
    PendingOperation pending = operationTracker.remove(assignment);
    if (pending != null) {
      finishOperation(
          pending,
          assignment,
          assignment.operation(),
          new OperationResult(OperationResult.ERROR, 1, reason),
          null,
          now);
      planAndDispatch(now);
    }
  }

  /** Returns the assignments of all operations that have no result yet. */
  @Override
  public List<OperationAssignment> pendingOperations() {
    return operationTracker.assignments();
  }

  /** Whether a later result of the node has overtaken its report on another connection. */
  public boolean isOutdated(NodeReport report) {
    return NodeStateUpdates.isOutdated(state(), report);
  }

  /** Whether earlier results of the same node are missing, so that the node must report again. */
  public boolean hasMissingResults(OperationReport operationReport) {
    return NodeStateUpdates.hasMissingResults(state(), operationReport);
  }

  /** Whether a result is not recorded yet, and its node was not fenced since then. */
  public boolean isNewResult(OperationReport operationReport) {
    return NodeStateUpdates.recordSerial(state(), operationReport) != null;
  }

  private void recordResult(OperationReport operationReport, Instant now) {
    OperationAssignment assignment = operationReport.assignment();
    ClusterState updated = NodeStateUpdates.recordSerial(state(), operationReport);
    if (updated == null) {
      return;
    }
    current.set(updated);
    PlannedOperation operation = operationReport.operationToRecord();
    boolean isForeignStart = operationReport.reportsForeignStart();
    if (isForeignStart
        && !foreignStarts.counts(
            operation, executionPolicy().orElse(ExecutionPolicy.UNLIMITED).unmanaged())) {
      return;
    }
    PendingOperation pending =
        operationReport.isMonitorChange() ? null : operationTracker.remove(assignment);
    OperationResult result = NodeStateUpdates.effectiveResult(updated, operationReport);
    finishOperation(pending, assignment, operation, result, operationReport.times(), now);
    foreignStarts.operationEnded(updated, operation, result, isForeignStart, now);
    if (Boolean.TRUE.equals(assignment.wasDecidedAlone()) && operation.isExpectedResult(result)) {
      recordActionWithoutLeader(operation);
    }
  }

  /** A node that decides alone cannot restart what depends on its services elsewhere. */
  private void recordActionWithoutLeader(PlannedOperation operation) {
    TaskName task = operation.entry().task();
    if (!task.isStartOrPromote() || dispatcher.decidesAlone()) {
      return;
    }
    String node = operation.node();
    List<NodeState> others =
        state().status().nodes().stream().filter(other -> !other.name().equals(node)).toList();
    current.edit(
        status -> MissedStarts.record(status, node, operation.entry().historyName(), task, others));
    planning.requestPlan();
  }

  /**
   * Handles the end of fencing.
   *
   * @param reason the device that fenced the node, or why fencing failed
   */
  public void fencingFinished(
      FencingAssignment fencing, boolean succeeded, String reason, Instant now) {
    finishFencing(fencing, succeeded, List.of(), reason, now);
  }

  /** Handles fencing that has succeeded, but may have left the node its power. */
  public void nodeIsolated(FencingAssignment fencing, String reason, Instant now) {
    finishFencing(
        fencing, true, IsolatedSigners.findClaims(state(), fencing.target()), reason, now);
  }

  private void finishFencing(
      FencingAssignment fencing,
      boolean succeeded,
      List<Claim> keptClaims,
      String reason,
      Instant now) {
    PendingOperation pending = operationTracker.remove(fencing);
    if (pending == null) {
      return;
    }
    current.addEvent(
        new EventLine(
                EventLine.fencingFinished(fencing, succeeded, reason), !succeeded, fencing.token())
            .with(EventFacts.ofFencing(succeeded ? Kind.FENCED : Kind.FENCING_FAILED, fencing)));
    if (succeeded && !fencing.action().equals("on")) {
      Action requested = pending.originalAction;
      recordFencing(
          fencing.target(), requested == null ? null : requested.reason(), reason, false, now);
      // Actions may be held for the operations that fencing has completed.
      if (operationTracker.hasOperationsOn(fencing.target())) {
        planning.requestPlan();
      }
    }
    if (latestTransition != null) {
      current.set(
          FencingResultRecorder.record(
              state(), pending, fencing, succeeded, latestTransition, current::addEvent, now));
      if (!keptClaims.isEmpty()) {
        current.edit(status -> IsolatedSigners.keep(status, fencing.target(), keptClaims, now));
      }
      operationTracker.countFencingResult(pending, fencing, succeeded);
      if (!succeeded) {
        FencingResultRecorder.endFailedRequest(
            current, fencing, dispatcher.fencingMemberCount(state()));
      }
    }
    if (!succeeded || pending.action == null || !keptClaims.isEmpty()) {
      planning.requestPlan();
    }
    if (pending.action != null && activeTransition != null) {
      activeTransition.finish(pending.action, succeeded);
    }
    planAndDispatch(now);
  }

  /** Returns how long to wait before {@link #retryFencing} after fencing has failed. */
  public Duration fencingRetryDelay(FencingAssignment failed) {
    return FencingResultRecorder.retry(failed, executionPolicy().orElse(ExecutionPolicy.UNLIMITED))
        .delay();
  }

  /** Ends the delay after failed fencing: the node is fenced again if that is still needed. */
  public void retryFencing(FencingAssignment failed, Instant now) {
    operationTracker.endRetryPause(failed);
    planAndDispatch(now);
  }

  /**
   * Records the result of an operation.
   *
   * @param pending null if this controller does not wait for the result
   * @param operation the operation as it is to be recorded
   * @param times null unless the node has reported them
   */
  private void finishOperation(
      @Nullable PendingOperation pending,
      OperationAssignment assignment,
      PlannedOperation operation,
      OperationResult reported,
      OperationReport.@Nullable Times times,
      Instant now) {
    OperationResult result = defaultMonitors.judge(operation, reported);
    listener.operationFinished(assignment, result);
    EventLine event =
        EventLine.operationFinished(operation, result, assignment.token())
            .with(EventFacts.ofResult(operation, result, times));
    // Awaited results and those of monitors are on time, even if the clock of their node is slow.
    boolean mayBeLate = pending == null && operation.entry().intervalMs() == 0;
    current.addEvent(mayBeLate ? event.withEndIfLate(now) : event);
    current.edit(status -> {
      // A superseded operation has no result of its own; the one that supersedes it has one.
      if (result.status() != OperationResult.CANCELLED) {
        MigrationTargets.recordResult(status, operation, result, now);
        claims.operationEnded(status, operation, result, now);
      } else if (result.equals(OperationReport.INTERRUPTED)) {
        NodeStateUpdates.recordInterruption(
            status.node(operation.node(), operation.remoteNode()), operation.entry(), now);
        planning.requestPlan();
      }
      NotificationRecorder.recordResult(status, operation, assignment.call(), result);
    });
    handovers.operationEnded(operation, result, now);
    if (operation.isExpectedResult(result)) {
      memoryRecorder.recordSuccess(operation, now);
    }
    ActiveTransition latest = latestTransition;
    if (latest != null
        && operation.entry().task() == Task.STOP
        && operation.isExpectedResult(result)) {
      // The next plan may come before the pseudo action that records this.
      latest.guestsFencedByStopOf(operation.entry().resource()).stream()
          .filter(guest -> actionStarter.isGuestOff(latest, guest, now))
          .forEach(guest -> actionStarter.recordGuestFencing(latest, guest, now));
    }
    if (result.equals(SignerConflict.FOUND_BY_STOP)) {
      planning.requestPlan(); // the start that was to follow must not begin
    }
    // As in Pacemaker, an agent cannot stop a transition by failing a notification.
    boolean isAsExpected =
        assignment.operation().isExpectedResult(result) || operation.entry().task() == Task.NOTIFY;
    if (isAsExpected) {
      sequelLimiter.operationEnded(operation);
    }
    operationTracker.countStop(
        operation,
        result,
        (delay, end) -> dispatcher.schedule(delay, then -> batch(List.of(end), then)));
    Action action = pending == null ? null : pending.action;
    if (action == null || activeTransition == null) {
      planning.requestSequel();
      boolean hasFailed = !isAsExpected && result.status() != OperationResult.CANCELLED;
      if (pending == null || hasFailed) {
        planning.requestPlan();
      }
      return;
    }
    activeTransition.finish(action, isAsExpected);
    if (!isAsExpected) {
      planning.requestPlan();
    }
    if (activeTransition.releasesHeldActions(action, operation.instance())
        || claims.isStopOfRemoved(operation)) {
      planning.requestSequel();
    }
    Map<String, String> options = assignment.call().meta();
    if (operation.entry().task() == Task.START
        && options.containsKey(RoleCommand.QUERY.option())
        && !ValueParser.isTrue(options.getOrDefault("notify", "false"))) {
      dispatcher.schedule(CONCURRENT_START_GRACE, this::offerStartedInstance);
    }
  }

  /**
   * Plans again if a transition is still running, which may be waiting for a slower instance. A
   * service with role commands sets no promotion score, so no other event would lead to a plan.
   */
  private void offerStartedInstance(Instant now) {
    if (activeTransition != null) {
      planning.requestSequel();
      planAndDispatch(now);
    }
  }

  /**
   * Plans transitions and dispatches their actions until all that is left is to wait for results.
   */
  private void planAndDispatch(Instant now) {
    updateHistories(now);
    memoryRecorder.recordAttributes(now);
    handovers.update(now);
    if (planning.isBatching()) {
      return;
    }
    try {
      runTransitions(now);
      if (activeTransition == null) {
        memoryRecorder.explainRestarts();
        waitAnnouncer.announce(current::addEvent);
      }
    } catch (DecisionFailedException reported) {
      // The last plan may be outdated: the node that it fences, for example, may have returned.
      activeTransition = null;
      planning.decisionFailed();
      operationTracker.detachActions();
      if (operationTracker.cancelUnwantedFencing(node -> false, dispatcher)) {
        current.messageQueued();
      }
      waitTimer.set(now.plus(FAILED_DECISION_DELAY).truncatedTo(ChronoUnit.MILLIS), now);
    }
    memoryRecorder.recordAttributes(now);
    handovers.update(now);
    claims.seal();
    current.replicate(dispatcher);
  }

  private void runTransitions(Instant now) {
    if (planning.isPlanning() && planning.needsCheck()) {
      checkActiveTransition(now);
    }
    for (int round = 0; planning.isPlanning(); round++) {
      if (planning.needsPlan()) {
        sequelLimiter.reset();
      }
      if (isPlanDue()) {
        plan(now);
      }
      ActiveTransition transition = activeTransition;
      if (transition == null) {
        break;
      }
      do {
        actionStarter.startReadyActions(transition, now);
      } while (updateHistories(now) && !planning.needsPlan());
      claims.reportRefusals();
      if (claims.restoreObstacles(transition.decision(), now)) {
        planning.requestPlan();
      }
      if (operationTracker.cancelUnwantedFencing(transition::includesFencing, dispatcher)) {
        current.messageQueued();
      }
      handleProgress(transition);
      if (isPlanDue() && round >= MAX_TRANSITIONS) {
        planning.endlessLoopStopped();
        giveUp(
            TransitionListener.Failure.ENDLESS_LOOP,
            "planning: stopped after %d transitions without a stable state (continues at the next change)"
                .formatted(MAX_TRANSITIONS));
      }
      if (!isPlanDue()) {
        break;
      }
    }
  }

  /** Requests a plan unless the active transition can continue after a change. */
  private void checkActiveTransition(Instant now) {
    planning.checkStarted();
    if (activeTransition == null) {
      planning.requestSequel();
    }
    if (!planning.needsPlan() && !mayContinueTransition(now)) {
      planning.requestPlan();
    }
    planning.checkFinished();
  }

  /** Ends a transition that has nothing left to wait for, and requests its sequel if one is due. */
  private void handleProgress(ActiveTransition transition) {
    Transition.State transitionState = transition.state();
    if (transitionState == Transition.State.ACTIVE) {
      if (transition.hasChangedAnything() && isReadyForSequel()) {
        planning.requestSequel();
      }
    } else if (transitionState == Transition.State.DEADLOCKED) {
      activeTransition = null;
      planning.transitionEnded();
      // What has been done, such as a fencing, may have dissolved the cycle.
      if (transition.hasChangedAnything()) {
        planning.requestSequel();
      }
      giveUp(
          TransitionListener.Failure.DEADLOCK,
          "transition: deadlocked, because its actions depend on each other (nothing starts until the next change)");
    } else {
      activeTransition = null;
      planning.transitionEnded();
      if (transition.hasEffect()) {
        planning.requestSequel();
      }
    }
  }

  /** A sequel must wait neither for older transitions nor for delayed monitors. */
  private boolean isReadyForSequel() {
    return operationTracker.hasOnlyInherited()
        || operationTracker.hasOnlyDelayedMonitors()
        || (claims.hasRefused() && operationTracker.isEmpty());
  }

  /**
   * Brings the targets of live migrations into line with their sources, and remote and guest nodes
   * with their sessions.
   *
   * @return whether an operation of a connection has ended
   */
  private boolean updateHistories(Instant now) {
    ClusterState before = state();
    current.set(MigrationTargets.probeForgotten(before));
    if (state() != before) {
      planning.requestPlan();
    }
    if (sessions.update(now)) {
      planning.requestPlan();
    }
    boolean hasAnyEnded = false;
    for (OperationAssignment assignment : operationTracker.assignmentsOfLeader()) {
      OperationResult result = connectionAgent.resultOf(assignment);
      if (result != null) {
        PendingOperation pending = operationTracker.remove(assignment);
        boolean isOutdated = planning.needsPlan() || pending == null || pending.action == null;
        finishOperation(
            pending, assignment, ConnectionAgent.toRecord(assignment), result, null, now);
        connectionAgent.operationEnded(assignment.operation(), result, isOutdated, now);
        if (isOutdated && assignment.operation().entry().task() == Task.STOP) {
          planning.requestPlan();
        }
        hasAnyEnded = true;
      }
    }
    if (sessions.update(now)) {
      planning.requestPlan();
    }
    return hasAnyEnded;
  }

  private boolean isPlanDue() {
    return planning.needsPlan()
        || (planning.needsSequel()
            && sequelLimiter.allowsSequel(operationTracker.unfinishedOperations()));
  }

  private boolean mayContinueTransition(Instant now) {
    if (activeTransition == null) {
      return true;
    }
    if (activeTransition.state() == Transition.State.COMPLETE) {
      return false; // the change leads to a new plan at once, whatever it means for this one
    }
    memoryRecorder.adjustToClock(now);
    ExecutableDecision other =
        activeTransition.basis.planAgain(transitionPlanner, state().status().memory(), now);
    waitTimer.set(other.decision().executionPolicy().timedWaits().nextDecision(), now);
    return activeTransition.basis.hasSamePlan(other);
  }

  /** Tells the safety gate that other nodes may have started anything but what a report names. */
  public void quorumLost(NodeReport own) {
    claims.quorumLost(Objects.requireNonNullElse(own.started(), List.of()));
  }

  private void giveUp(TransitionListener.Failure failure, String eventText) {
    current.addEvent(EventLine.problem(eventText));
    listener.planningFailed(failure);
  }

  /** Replaces the active transition by one that is planned from the current state. */
  private void plan(Instant now) {
    token = token.next();
    Set<Instance> plannedStarts = operationTracker.plannedStarts();
    operationTracker.detachActions();
    memoryRecorder.recordAttributes(now);
    handovers.update(now);
    memoryRecorder.adjustToClock(now);
    ExecutableDecision decision = decide(corrections(plannedStarts, now), now);
    waitTimer.set(decision.decision().executionPolicy().timedWaits().nextDecision(), now);
    transitionPlanner.adoptLastDecision(token);
    listener.transitionPlanned(decision, state());
    StatusDraft status = new StatusDraft(state());
    ActiveTransition transition =
        new ActiveTransition(
            decision,
            token,
            state(),
            status,
            unfinishedOperations(),
            operationTracker.runningProbes(RunningProbes.uncheckedInstances(state())));
    if (!state().status().notificationRounds().isEmpty()) {
      current.set(status.toState());
    }
    current.set(operationTracker.forgetFailures(state(), transition::includesFencing));
    current.set(MissedStarts.removeSettled(state(), transition));
    memoryRecorder.recordDestinations(decision);
    handovers.decisionMade(decision.decision(), now);
    if (dispatcher.reportsWaits()) {
      waitAnnouncer.decisionMade(decision.decision(), now);
    }
    activeTransition = transition;
    latestTransition = transition;
    planning.planMade();
  }

  /** Decides, and decides again whenever a correction has changed the state. */
  private ExecutableDecision decide(List<Correction> corrections, Instant now) {
    ExecutableDecision decision = transitionPlanner.plan(state(), now);
    for (Correction correction : corrections) {
      for (int i = 0; i < correction.limit() && correction.changesState().test(decision); i++) {
        decision = transitionPlanner.plan(state(), now);
        correction.onRepeated().accept(decision);
      }
    }
    return decision;
  }

  private List<Correction> corrections(Set<Instance> plannedStarts, Instant now) {
    return List.of(
        new Correction(1, decision -> noteUnmanagedResources(decision, plannedStarts)),
        new Correction(MAX_MIGRATION_ROUNDS, decision -> settleMigrations(decision, now)),
        new Correction(1, decision -> restoreClaims(decision, now)),
        new Correction(
            MAX_CONDITION_DEPTH, decision -> memoryRecorder.recordConditions(decision, now)),
        new Correction(
            1,
            decision -> recordLocations(decision, now),
            decision -> memoryRecorder.recordDecision(decision, now)));
  }

  /** Resources that were unmanaged until now are probed first, which needs a new token. */
  private boolean noteUnmanagedResources(ExecutableDecision decision, Set<Instance> plannedStarts) {
    ClusterState withNotes =
        UnmanagedResourceRecorder.update(
            state(), decision.decision().executionPolicy().unmanaged(), plannedStarts);
    if (withNotes == state()) {
      return false;
    }
    current.set(withNotes);
    token = token.next();
    return true;
  }

  private boolean settleMigrations(ExecutableDecision decision, Instant now) {
    ClusterState settled = MigrationTargets.settleNeglected(state(), decision.decision(), now);
    if (settled == state()) {
      return false;
    }
    current.set(settled);
    return true;
  }

  /** Returns whether a rule reads the locations that have changed. */
  private boolean recordLocations(ExecutableDecision decision, Instant now) {
    return memoryRecorder.recordDecision(decision, now)
        && decision.decision().executionPolicy().timedWaits().readsLocations();
  }

  private boolean restoreClaims(ExecutableDecision decision, Instant now) {
    if (!claims.restoreKnownClaims(decision.decision(), now)) {
      return false;
    }
    sessions.update(now);
    return true;
  }

  private List<UnfinishedOperation> unfinishedOperations() {
    List<UnfinishedOperation> all = new ArrayList<>(operationTracker.unfinishedOperations());
    recordedOperations.ofUnreportedNodes(state()).stream()
        .filter(operation -> dispatcher.receivesReportsFrom(operation.instance().node()))
        .forEach(all::add);
    return all;
  }
}
