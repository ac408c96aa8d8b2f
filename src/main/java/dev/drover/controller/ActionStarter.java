package dev.drover.controller;

import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventFacts;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.controller.signer.HandoverEnforcer;
import dev.drover.controller.transition.ClusterActionEffects;
import dev.drover.controller.transition.MigrationTargets;
import dev.drover.controller.transition.NotificationRecorder;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.task.Task;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.EventFact;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Sends the actions of transitions to the nodes, or performs them if they only change the state.
 */
final class ActionStarter {

  private final WorkingState current;
  private final OperationTracker operationTracker;
  private final ActionDispatcher dispatcher;
  private final TransitionListener listener;
  private final WorkerSessions sessions;
  private final ConnectionAgent connectionAgent;
  private final ClaimEnforcer claims;
  private final HandoverEnforcer handovers;

  ActionStarter(
      WorkingState current,
      OperationTracker operationTracker,
      ActionDispatcher dispatcher,
      TransitionListener listener,
      WorkerSessions sessions,
      ConnectionAgent connectionAgent,
      ClaimEnforcer claims,
      HandoverEnforcer handovers) {
    this.current = current;
    this.operationTracker = operationTracker;
    this.dispatcher = dispatcher;
    this.listener = listener;
    this.sessions = sessions;
    this.connectionAgent = connectionAgent;
    this.claims = claims;
    this.handovers = handovers;
  }

  /** Starts all actions of a transition that may start now. */
  void startReadyActions(ActiveTransition transition, Instant now) {
    for (Optional<Action> next = startNextAction(transition, now);
        next.isPresent();
        next = startNextAction(transition, now)) {
      Action action = next.get();
      switch (action.kind()) {
        case PSEUDO -> performPseudoAction(transition, action, now);
        case CLUSTER -> {
          current.edit(
              status -> ClusterActionEffects.record(status, transition.recorder.names(), action));
          current.addEvent(
              new EventLine(EventLine.clusterActionFinished(action), false, transition.token)
                  .with(EventFacts.ofClusterAction(action)));
          if (action.task() == Task.SHUT_DOWN && action.node() != null) {
            current.messageQueued();
            dispatcher.confirmShutdown(action.node());
          }
          listener.actionPerformed(action);
          transition.finish(action, true);
        }
        case FENCE -> {
          Optional<FencingAssignment> assignment =
              operationTracker.assignFencing(
                  action, transition.token, transition.executionPolicy(), current.state());
          assignment.ifPresent(fencing -> startFencing(fencing, action));
        }
        case RESOURCE -> startOperation(transition, action, now);
      }
    }
  }

  private Optional<Action> startNextAction(ActiveTransition transition, Instant now) {
    claims.reset();
    return transition.startNextAction(operationTracker, action -> isSafe(transition, action, now));
  }

  private boolean isSafe(ActiveTransition transition, Action action, Instant now) {
    String node = action.node();
    if (action.kind() == Action.ExecutorKind.PSEUDO) {
      return action.task() != Task.FENCE || node == null || isGuestOff(transition, node, now);
    }
    if (action.kind() != Action.ExecutorKind.RESOURCE) {
      return true;
    }
    NotificationRound.Instance instance = transition.recorder.names().instanceOf(action);
    if (instance != null && !dispatcher.mayStart(action.task(), instance)) {
      return false;
    }
    if (!action.task().isStartOrPromote() && action.task() != Task.MIGRATE_TO) {
      return true;
    }
    PlannedOperation operation =
        transition.recorder.operationFor(new StatusDraft(current.state()), action);
    PlannedAgentCall call = transition.agentCall(action, operation);
    return call == null || claims.permits(withDigest(operation, call), transition.decision(), now);
  }

  /** Whether the machine of a guest node has stopped everywhere, so that it counts as fenced. */
  boolean isGuestOff(ActiveTransition transition, String guest, Instant now) {
    return !sessions.isGuestRunning(guest)
        && !claims.mayRunOnLostNode(guest, transition.decision(), now);
  }

  private static PlannedOperation withDigest(PlannedOperation operation, PlannedAgentCall call) {
    return operation.withDigests(Map.of("op-digest", call.digest()));
  }

  private void performPseudoAction(ActiveTransition transition, Action action, Instant now) {
    String node = action.node();
    if (action.task() == Task.FENCE && node != null) {
      recordGuestFencing(transition, node, now);
    } else if (action.task() == Task.UPDATE_MAINTENANCE) {
      current.edit(status -> ClusterActionEffects.recordMaintenance(status, action));
    }
    listener.actionPerformed(action);
    transition.finish(action, true);
  }

  /** Records that a guest node was fenced by stopping its container. */
  void recordGuestFencing(ActiveTransition transition, String guest, Instant now) {
    sessions.guestFenced(guest, now);
    current.edit(status -> {
      status.node(guest, true).clear();
      NotificationRecorder.recordFencing(status, transition.notifications, guest);
    });
  }

  private void startOperation(ActiveTransition transition, Action action, Instant now) {
    StatusDraft status = new StatusDraft(current.state());
    PlannedOperation operation = transition.recorder.operationFor(status, action);
    NotificationRound round = transition.roundOf(action);
    if (transition.isNeedless(action, operation.instance(), status)) {
      transition.finish(action, true);
      return;
    }
    PlannedAgentCall call = transition.agentCall(action, operation);
    if (call == null) {
      current.addEvent(
          EventLine.operationFinished(
              operation, ActiveTransition.UNKNOWN_RESOURCE_RESULT, transition.token));
      transition.finish(action, false);
      return;
    }
    PlannedOperation withDigest = withDigest(operation, call);
    Optional<OperationAssignment> assignment =
        operationTracker.assignOperation(
            action, withDigest, handovers.withProtections(operation, call), transition.token);
    if (assignment.isPresent()) {
      String reason = transition.stopReasons.reasonFor(action);
      current.addEvent(
          EventLine.operationRequested(operation, reason, transition.token)
              .with(EventFacts.ofRequest(operation, now)));
      OperationHistoryWriter.recordStart(
          status.node(operation.node(), operation.remoteNode()),
          operation.entry(),
          AssignmentMark.of(assignment.get()),
          now);
      MigrationTargets.operationStarted(status, operation, now);
      MissedStarts.operationStarted(status, operation);
      ClaimRecorder.operationStarted(status, withDigest);
      if (round != null) {
        NotificationRecorder.recordSent(status, round, operation.instance(), action);
      }
      current.set(status.toState());
      handovers.operationStarted(operation, now);
      current.messageQueued();
      listener.operationAssigned(action, assignment.get());
      if (dispatcher.hasWorkerSessions() && operation.isRemoteConnection()) {
        connectionAgent.start(assignment.get());
      } else {
        dispatcher.startOperation(assignment.get());
      }
    }
  }

  private void startFencing(FencingAssignment fencing, Action action) {
    current.addEvent(
        new EventLine(EventLine.fencingRequested(fencing, action.reason()), true, fencing.token())
            .with(EventFacts.ofFencing(EventFact.Kind.FENCING_REQUESTED, fencing)));
    current.messageQueued();
    listener.fencingAssigned(action, fencing);
    dispatcher.startFencing(fencing);
  }
}
