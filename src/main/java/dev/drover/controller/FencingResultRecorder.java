package dev.drover.controller;

import dev.drover.controller.OperationTracker.PendingOperation;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.FencingRetry;
import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.protocol.FencingAssignment;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.function.Consumer;

/** Records the result of fencing in the cluster state. */
final class FencingResultRecorder {
  private FencingResultRecorder() {}

  /**
   * Records that the node is off, or that another attempt has failed.
   *
   * @param events gets a line when fencing has failed as often as the rules allow
   */
  static ClusterState record(
      ClusterState state,
      PendingOperation pending,
      FencingAssignment assignment,
      boolean succeeded,
      ActiveTransition latestTransition,
      Consumer<EventLine> events,
      Instant now) {
    if (!succeeded && !pending.cancelled) {
      FencingRetry fencingRetry = retry(assignment, latestTransition.executionPolicy());
      fencingRetry
          .givenUpEvent()
          .ifPresent(text -> events.accept(new EventLine(text, true, assignment.token())));
      return fencingRetry.recordFailures(state);
    }
    Action action = pending.originalAction;
    if (!succeeded || !hasEffect(pending, assignment) || action == null) {
      return state;
    }
    StatusDraft status = new StatusDraft(state);
    recordFenced(status, action, pending.targetStartId, latestTransition.recorder.names(), now);
    return status.toState();
  }

  /**
   * Ends an operator's request that each member has failed to carry out. It would block the
   * recovery of services, and fence the node when nobody expects it any more.
   */
  static void endFailedRequest(WorkingState current, FencingAssignment failed, long members) {
    String node = failed.target();
    if (RequestedFencing.operator(current.state(), node).isPresent()
        && FencingRetry.failures(current.state(), node, "off") >= members) {
      current.edit(status -> RequestedFencing.withdraw(status.node(node)));
      String text = ": the request to fence it is withdrawn, because fencing has failed";
      current.addEvent(new EventLine(node + text, true, failed.token()));
    }
  }

  /** Returns when to retry after this attempt has failed, too. */
  static FencingRetry retry(FencingAssignment failed, ExecutionPolicy executionPolicy) {
    return FencingRetry.afterFailures(
        failed.previousFailures() + 1, failed.target(), failed.action(), executionPolicy);
  }

  /**
   * Whether to record a success: always for a node that is off, but only if still needed for one
   * that was switched on.
   */
  private static boolean hasEffect(PendingOperation pending, FencingAssignment assignment) {
    return pending.action != null || !assignment.action().equals("on");
  }

  private static void recordFenced(
      StatusDraft status, Action action, String startId, RecordedResourceNames names, Instant now) {
    String node = action.node();
    if (node == null) {
      return;
    }
    boolean remote = names.isRemote(node);
    FencingEffects.record(status, action, remote, now);
    if (!startId.isEmpty() && !FencingEffects.isUnfencing(action)) {
      NodeDraft draft = status.node(node, remote);
      draft.set(NodeFlag.FENCED_START_ID, startId);
      String latestStartId = draft.get(NodeFlag.DAEMON_START_ID, startId);
      if (!latestStartId.equals(startId)) {
        draft.set(NodeFlag.START_ID_DURING_FENCING, latestStartId);
      }
    }
  }
}
