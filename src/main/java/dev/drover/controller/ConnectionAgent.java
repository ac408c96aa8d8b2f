package dev.drover.controller;

import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.executor.NonReloadableParameters;
import dev.drover.model.NodeKind;
import dev.drover.model.SessionState;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The built-in agent {@code ocf:pacemaker:remote}. A worker node has a session with the leader
 * wherever its connection is placed, so the leader answers all operations of the connection from
 * the cluster state. Only a start may have to wait: for the node's daemon.
 */
final class ConnectionAgent {

  private final WorkingState current;
  private final OperationTracker operationTracker;
  private final ActionDispatcher dispatcher;
  private final TimeoutListener timeoutListener;

  ConnectionAgent(
      WorkingState current,
      OperationTracker operationTracker,
      ActionDispatcher dispatcher,
      TimeoutListener timeoutListener) {
    this.current = current;
    this.operationTracker = operationTracker;
    this.dispatcher = dispatcher;
    this.timeoutListener = timeoutListener;
  }

  /** Port: ends an operation as failed, unless it has ended already. */
  @FunctionalInterface
  interface TimeoutListener {
    void timedOut(OperationAssignment assignment, String reason, Instant now);
  }

  private static final OperationResult OK = OperationResult.exited(OcfExitCode.OK);

  /** Takes over an operation that was just assigned. */
  void start(OperationAssignment assignment) {
    operationTracker.keepOnLeader(assignment);
    HistoryEntry entry = assignment.operation().entry();
    if (entry.task() == Task.START && !sessionOf(entry.resource()).isUp()) {
      Duration timeout = Duration.ofMillis(assignment.call().timeoutMs());
      String reason =
          "the daemon of %s has not connected within %d s"
              .formatted(entry.resource(), timeout.toSeconds());
      dispatcher.scheduleTimeout(timeout, now -> startTimedOut(assignment, reason, now));
    }
  }

  /** Also marks the node, because the failure may expire or be cleaned up while it boots again. */
  private void startTimedOut(OperationAssignment start, String reason, Instant now) {
    if (operationTracker.assignmentsOfLeader().contains(start)) {
      String name = start.operation().entry().resource();
      current.edit(status -> status.node(name).set(NodeFlag.CONNECTION_TIMED_OUT, true));
      timeoutListener.timedOut(start, reason, now);
    }
  }

  /** Returns the result of an operation; null if the operation has to wait. */
  @Nullable OperationResult resultOf(OperationAssignment assignment) {
    PlannedOperation operation = assignment.operation();
    String node = operation.entry().resource();
    return switch (operation.entry().task().known()) {
      case START -> resultOfStart(assignment, node);
      // Once the connection is stopped, the loss of the node is no reason to fence it.
      case STOP -> sessionOf(node).isUp() && isBeingProbed(node) ? null : OK;
      case MONITOR ->
          (sessionOf(node).isInUse() || sessionOf(node) == SessionState.SHUT_DOWN)
                  && hostsOf(node).contains(operation.node())
              ? OK
              : OperationResult.exited(OcfExitCode.NOT_RUNNING);
      default -> OK;
    };
  }

  private @Nullable OperationResult resultOfStart(OperationAssignment assignment, String node) {
    if (isFollowedByStop(assignment)) {
      return new OperationResult(
          OperationResult.CANCELLED, OcfExitCode.GENERIC_ERROR, "superseded by a stop");
    }
    return sessionOf(node).isUp() ? OK : null;
  }

  private boolean isFollowedByStop(OperationAssignment start) {
    return operationTracker.assignmentsOfLeader().stream()
        .anyMatch(other ->
            other.number() > start.number()
                && other.operation().entry().task() == Task.STOP
                && other.operation().instance().equals(start.operation().instance()));
  }

  private boolean isBeingProbed(String node) {
    return operationTracker.runningProbes(Set.of()).stream()
        .anyMatch(probe -> probe.node().equals(node));
  }

  /** Returns an operation as it is recorded: no parameter of a connection needs a restart. */
  static PlannedOperation toRecord(OperationAssignment assignment) {
    return assignment
        .operation()
        .withDigests(new NonReloadableParameters(List.of()), assignment.call().parameters());
  }

  /**
   * Updates the session after the result of an operation was recorded.
   *
   * @param isOutdated whether the plan that contains the operation no longer applies
   */
  void operationEnded(
      PlannedOperation operation, OperationResult result, boolean isOutdated, Instant now) {
    String name = operation.entry().resource();
    NodeState node = NodeStateUpdates.findNode(current.state(), name);
    if (node == null || !result.equals(OK)) {
      return;
    }
    if (operation.entry().task() == Task.START
        && RemoteNodes.of(current.state().configuration()).kinds().get(name) == NodeKind.REMOTE) {
      current.edit(status -> new ResourceRecords(current.state(), name).forgetFailures(status));
    } else if (operation.entry().task() == Task.STOP
        && node.session() == SessionState.CONNECTED
        && hostsOf(name).isEmpty()) {
      boolean isLeaving = node.attributes().containsKey("shutdown");
      Optional<String> newHost =
          Optional.ofNullable(RemoteNodes.of(current.state().configuration()).machines().get(name))
              .flatMap(machine ->
                  new ResourceRecords(current.state(), machine).arrivalFrom(operation.node()))
              .filter(host -> !isLeaving);
      if (newHost.isEmpty() && isOutdated && !node.activeResources().isEmpty()) {
        // A probe for which the stop has waited may have found these services.
        newHost = Optional.of(operation.node());
      }
      if (newHost.isPresent()) {
        String host = newHost.get();
        // Without a connection, any new plan would take the node for lost.
        current.edit(
            status -> new ResourceRecords(current.state(), name).recordStart(status, host, now));
        return;
      }
      current.edit(status ->
          status.node(name).setSession(isLeaving ? SessionState.SHUT_DOWN : SessionState.READY));
    }
  }

  private SessionState sessionOf(String name) {
    NodeState node = NodeStateUpdates.findNode(current.state(), name);
    return Objects.requireNonNullElse(node == null ? null : node.session(), SessionState.ABSENT);
  }

  private List<String> hostsOf(String connection) {
    return new ResourceRecords(current.state(), connection)
        .hosts().stream().map(NodeState::name).toList();
  }
}
