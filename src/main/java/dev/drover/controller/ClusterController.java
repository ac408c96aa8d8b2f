package dev.drover.controller;

import dev.drover.controller.OperationTracker.PendingOperation;
import dev.drover.controller.protocol.FencingAssignment;
import dev.drover.controller.protocol.LeaderToken;
import dev.drover.controller.protocol.NodeReport;
import dev.drover.controller.protocol.OperationAssignment;
import dev.drover.controller.protocol.OperationReport;
import dev.drover.controller.state.StatusDraft;
import dev.drover.controller.transition.ClusterActionEffects;
import dev.drover.controller.transition.OperationEffects;
import dev.drover.controller.transition.OperationHistoryWriter;
import dev.drover.controller.transition.PlannedOperation;
import dev.drover.controller.transition.Transition;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Controls the cluster on the leader: updates the cluster state after each event, plans a new
 * transition, and dispatches its actions.
 *
 * <p>If a new transition needs an operation that is already running, the operation continues and is
 * not started again. An operation that is no longer needed may finish, unless a later operation of
 * the same resource supersedes it. So no action waits for another one that it does not depend on.
 *
 * <p>This class is a state machine without clock, threads or I/O: callers pass the current time. It
 * is not thread-safe.
 */
public final class ClusterController {
  /**
   * The maximum number of transitions in a row that start no operation; more of them are taken for
   * an endless loop.
   */
  private static final int MAX_TRANSITIONS = 50;

  private final ActionDispatcher dispatcher;
  private final OperationTracker operationTracker;
  private final List<EventLine> events = new ArrayList<>();
  private TransitionPlanner transitionPlanner;
  private LeaderToken token;
  private ClusterState state;
  private ClusterState replicatedState;
  private @Nullable ActiveTransition activeTransition;
  private @Nullable ActiveTransition latestTransition;
  private boolean needsPlan;
  private boolean isPlanning;
  private boolean isBatching;

  /** Whether actions were dispatched since the state was last replicated. */
  private boolean hasUnreplicatedActions;

  /**
   * Creates a controller that accepts node reports, but plans nothing before {@link #start}.
   *
   * @param token the epoch and term of this leader
   * @param state the replicated state
   */
  public ClusterController(
      TransitionPlanner transitionPlanner,
      ActionDispatcher dispatcher,
      LeaderToken token,
      ClusterState state) {
    this.transitionPlanner = transitionPlanner;
    this.dispatcher = dispatcher;
    this.operationTracker = new OperationTracker();
    this.token = token;
    this.state = state;
    this.replicatedState = state;
  }

  /** Returns the current state, including changes that are not replicated yet. */
  public ClusterState state() {
    return state;
  }

  /** Returns the token of the latest transition. */
  public LeaderToken token() {
    return token;
  }

  /** Whether any operation or fencing has not ended yet. */
  public boolean isBusy() {
    return !operationTracker.isEmpty();
  }

  /**
   * Whether a node may get a watchdog lease: it is in the cluster, not unclean, and not being
   * fenced.
   */
  public boolean mayRenewLease(String node) {
    NodeState recorded = NodeStateUpdates.findNode(state, node);
    return recorded != null
        && NodeStateUpdates.isInCluster(recorded)
        && (latestTransition == null || !latestTransition.uncleanNodes().contains(node))
        && !operationTracker.isFencing(node);
  }

  /** Returns the execution policy of the latest transition; empty before the first one. */
  public Optional<ExecutionPolicy> executionPolicy() {
    return Optional.ofNullable(latestTransition).map(ActiveTransition::executionPolicy);
  }

  /**
   * Starts planning. Before that, nodes can report the operations that an earlier leader assigned,
   * so that none is started twice.
   */
  public void start(Instant now) {
    isPlanning = true;
    replan(now);
  }

  /** Stops planning until {@link #start} is called again; running operations continue. */
  public void pausePlanning() {
    isPlanning = false;
  }

  /** Plans a new transition from the current state. */
  public void replan(Instant now) {
    needsPlan = true;
    planAndDispatch(now);
  }

  /** Replaces the configuration. */
  public void configurationChanged(Configuration configuration, Instant now) {
    state = new ClusterState(configuration, state.status());
    replicatedState = new ClusterState(configuration, replicatedState.status());
    operationTracker.endRetryPauses();
    replan(now);
  }

  /** Replaces the planner after the rules have changed. */
  public void rulesChanged(TransitionPlanner newPlanner, Instant now) {
    transitionPlanner = newPlanner;
    replan(now);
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
  public void changeStatus(Consumer<StatusDraft> edit, EventLine reason, Instant now) {
    editStatus(edit);
    events.add(reason);
    replan(now);
  }

  /** Changes and replicates a part of the status that no decision reads. */
  public void changeStatusWithoutPlanning(Consumer<StatusDraft> edit, Instant now) {
    editStatus(edit);
    planAndDispatch(now);
  }

  /** Handles several events, and plans only once after all of them. */
  public void batch(List<Runnable> events, Instant now) {
    isBatching = true;
    try {
      events.forEach(Runnable::run);
    } finally {
      isBatching = false;
    }
    planAndDispatch(now);
  }

  /** Handles the report of a node, which joins the cluster if it was not part of it. */
  public void nodeReported(NodeReport report, Instant now) {
    NodeState recorded = NodeStateUpdates.findNode(state, report.node());
    Optional<String> rejection = NodeStateUpdates.rejectionReason(recorded, report);
    if (rejection.isPresent()) {
      events.add(EventLine.problem(rejection.get()));
      dispatcher.notifyFencedNode(report.node());
      hasUnreplicatedActions = true;
      planAndDispatch(now);
      return;
    }
    boolean isNewStart =
        recorded == null
            || !report.daemonStartId().equals(recorded.flags().get(NodeReport.DAEMON_START_ID));
    boolean wasOnline =
        recorded != null
            && "online".equals(recorded.daemonStatus())
            && NodeStateUpdates.isInCluster(recorded);
    Set<String> interruptedResources =
        isNewStart ? operationTracker.removeOperationsOf(report.node()) : Set.of();
    if (isNewStart || !wasOnline) {
      events.add(
          EventLine.info(
              report.node()
                  + (isNewStart
                      ? ": joined the cluster (daemon started)"
                      : ": rejoined the cluster (daemon kept running)")));
      // the node may reach a fencing device that the other members cannot reach
      operationTracker.endRetryPauses();
    }
    editStatus(
        status ->
            NodeStateUpdates.markOnline(
                status, recorded, report, isNewStart, interruptedResources));
    for (OperationReport operationReport : report.unconfirmedResults()) {
      recordResult(operationReport, now);
    }
    for (OperationAssignment assignment : operationTracker.reconcile(report, token)) {
      hasUnreplicatedActions = true;
      dispatcher.reassignOperation(assignment);
    }
    needsPlan = true;
    planAndDispatch(now);
  }

  /** Handles the loss of a node that no longer answers. */
  public void nodeLost(String node, Instant now) {
    NodeState recorded = NodeStateUpdates.findNode(state, node);
    if (recorded == null || !NodeStateUpdates.isInCluster(recorded)) {
      return;
    }
    operationTracker.removeOperationsOf(node);
    events.add(EventLine.problem(node + ": lost (does not answer)"));
    editStatus(status -> status.node(node).markLost());
    needsPlan = true;
    planAndDispatch(now);
  }

  /** Handles the result of an operation, or a changed result of a recurring monitor. */
  public void resultReceived(OperationReport operationReport, Instant now) {
    recordResult(operationReport, now);
    planAndDispatch(now);
  }

  /**
   * Handles an operation that can never be sent to its node: it has failed.
   *
   * @param reason why it cannot be sent, for the event text
   */
  public void operationUndeliverable(OperationAssignment assignment, String reason, Instant now) {
    PendingOperation pending = operationTracker.remove(assignment);
    if (pending != null) {
      finishOperation(
          pending,
          assignment.operation(),
          new OperationResult(OperationResult.ERROR, 1, reason),
          assignment.token(),
          now);
      planAndDispatch(now);
    }
  }

  /** Whether earlier results of the same node are missing, so that the node must report again. */
  public boolean hasMissingResults(OperationReport operationReport) {
    return NodeStateUpdates.hasMissingResults(state, operationReport);
  }

  /** Whether a result is not recorded yet, and its node was not fenced since then. */
  public boolean isNewResult(OperationReport operationReport) {
    return NodeStateUpdates.recordSerial(state, operationReport) != null;
  }

  private void recordResult(OperationReport operationReport, Instant now) {
    OperationAssignment assignment = operationReport.assignment();
    ClusterState updated = NodeStateUpdates.recordSerial(state, operationReport);
    if (updated == null) {
      return;
    }
    state = updated;
    PendingOperation pending =
        operationReport.isMonitorChange() || !assignment.token().isSameTerm(token)
            ? null
            : operationTracker.remove(assignment);
    if (pending != null) {
      finishOperation(
          pending,
          operationReport.operationToRecord(),
          operationReport.result(),
          assignment.token(),
          now);
    } else {
      events.add(
          EventLine.operationFinished(
              assignment.operation(), operationReport.result(), assignment.token()));
      if (operationReport.result().status() != OperationResult.CANCELLED) {
        editStatus(
            status ->
                OperationEffects.record(
                    status, operationReport.operationToRecord(), operationReport.result(), now));
      }
      needsPlan = true;
    }
  }

  /**
   * Handles the end of fencing.
   *
   * @param reason the device that fenced the node, or why fencing failed
   */
  public void fencingFinished(
      FencingAssignment fencing, boolean succeeded, String reason, Instant now) {
    PendingOperation pending = operationTracker.remove(fencing);
    if (pending == null) {
      return;
    }
    events.add(
        new EventLine(
            EventLine.fencingFinished(fencing, succeeded, reason), !succeeded, fencing.token()));
    if (latestTransition != null) {
      state =
          FencingResultRecorder.record(
              state, pending, fencing, succeeded, latestTransition, events, now);
      operationTracker.countFencingResult(pending, fencing, succeeded);
    }
    needsPlan |= !succeeded || pending.action == null;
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

  private void finishOperation(
      PendingOperation pending,
      PlannedOperation operation,
      OperationResult result,
      LeaderToken decision,
      Instant now) {
    events.add(EventLine.operationFinished(operation, result, decision));
    // A superseded operation has no result of its own; the operation that supersedes it has one.
    if (result.status() != OperationResult.CANCELLED) {
      editStatus(status -> OperationEffects.record(status, operation, result, now));
    }
    boolean isAsExpected = operation.isExpectedResult(result);
    if (pending.action != null && activeTransition != null) {
      activeTransition.finish(pending.action, isAsExpected);
    }
    needsPlan |= pending.action == null || (!isAsExpected && !pending.action.isWithoutEffect());
  }

  /**
   * Plans transitions and dispatches their actions until all that is left is to wait for results.
   */
  private void planAndDispatch(Instant now) {
    if (isBatching) {
      return;
    }
    for (int round = 0; isPlanning; round++) {
      if (needsPlan) {
        token = token.next();
        operationTracker.detachActions();
        activeTransition = new ActiveTransition(transitionPlanner.plan(state, now));
        latestTransition = activeTransition;
        ClusterState stateWithNotes = activeTransition.updateUnmanagedNotes(state);
        if (stateWithNotes != state && round < MAX_TRANSITIONS) {
          state = stateWithNotes;
          continue; // resources that were unmanaged until now are probed first
        }
        state = operationTracker.forgetFailures(state, activeTransition::includesFencing);
        needsPlan = false;
      }
      ActiveTransition transition = activeTransition;
      if (transition == null) {
        break;
      }
      dispatchActions(transition, now);
      hasUnreplicatedActions |=
          operationTracker.cancelUnwantedFencing(transition::includesFencing, dispatcher);
      Transition.State transitionState = transition.state();
      if (transitionState == Transition.State.ACTIVE && !needsPlan) {
        break;
      }
      if (transitionState == Transition.State.DEADLOCKED) {
        events.add(
            EventLine.problem(
                "transition: deadlocked, because its actions depend on each other (nothing starts until the next change)"));
      }
      needsPlan |= transitionState != Transition.State.DEADLOCKED && transition.hasEffect();
      activeTransition = null;
      if (!needsPlan) {
        break;
      }
      if (round >= MAX_TRANSITIONS) {
        events.add(
            EventLine.problem(
                "planning: stopped after %d transitions without a stable state (continues at the next change)"
                    .formatted(MAX_TRANSITIONS)));
        needsPlan = false;
        break;
      }
    }
    if (state != replicatedState || !events.isEmpty() || hasUnreplicatedActions) {
      replicatedState = state;
      hasUnreplicatedActions = false;
      dispatcher.replicate(state, List.copyOf(events));
      events.clear();
    }
  }

  private void dispatchActions(ActiveTransition transition, Instant now) {
    for (Optional<Action> next = transition.startNextAction(operationTracker);
        next.isPresent();
        next = transition.startNextAction(operationTracker)) {
      Action action = next.get();
      switch (action.kind()) {
        case PSEUDO -> {
          if (action.task().equals("stonith") && action.node() != null) {
            String remoteNode = action.node();
            editStatus(status -> status.node(remoteNode, true).clear());
          }
          transition.finish(action, true);
        }
        case CLUSTER -> {
          editStatus(
              status -> ClusterActionEffects.record(status, transition.recorder.names(), action));
          events.add(new EventLine(EventLine.clusterActionFinished(action), false, token));
          if (action.task().equals("do_shutdown") && action.node() != null) {
            hasUnreplicatedActions = true;
            dispatcher.confirmShutdown(action.node());
          }
          transition.finish(action, true);
        }
        case FENCE -> {
          Optional<FencingAssignment> assignment =
              operationTracker.assignFencing(action, token, transition.executionPolicy(), state);
          assignment.ifPresent(fencing -> startFencing(fencing, action));
        }
        case RESOURCE -> startOperation(transition, action, now);
      }
    }
  }

  private void startOperation(ActiveTransition transition, Action action, Instant now) {
    PlannedOperation operation = transition.recorder.operationFor(new StatusDraft(state), action);
    PlannedAgentCall call = transition.agentCall(action, operation);
    if (call == null) {
      events.add(
          EventLine.operationFinished(operation, ActiveTransition.UNKNOWN_RESOURCE_RESULT, token));
      transition.finish(action, false);
      return;
    }
    PlannedOperation withDigest = operation.withDigests(Map.of("op-digest", call.digest()));
    Optional<OperationAssignment> assignment =
        operationTracker.assignOperation(action, withDigest, call, token);
    if (assignment.isPresent()) {
      events.add(
          new EventLine(EventLine.operationRequested(operation, action.reason()), false, token));
      editStatus(
          s ->
              OperationHistoryWriter.recordStart(
                  s.node(operation.node(), operation.remoteNode()), operation.entry(), now));
      hasUnreplicatedActions = true;
      dispatcher.startOperation(assignment.get());
    }
  }

  private void startFencing(FencingAssignment fencing, Action action) {
    events.add(
        new EventLine(EventLine.fencingRequested(fencing, action.reason()), true, fencing.token()));
    hasUnreplicatedActions = true;
    dispatcher.startFencing(fencing);
  }

  private void editStatus(Consumer<StatusDraft> edit) {
    StatusDraft draft = new StatusDraft(state);
    edit.accept(draft);
    state = draft.toState();
  }
}
