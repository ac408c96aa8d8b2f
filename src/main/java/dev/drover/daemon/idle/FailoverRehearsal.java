package dev.drover.daemon.idle;

import dev.drover.controller.ClusterController;
import dev.drover.controller.TransitionListener;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.StateReplicator;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plays a leader's part in two failures: a member is lost, and then a service that has moved
 * crashes. It runs the real controller, encodes all messages and log entries, and applies the
 * entries to a copy of the state. It has no access to the network, the log or an agent.
 */
final class FailoverRehearsal implements ActionDispatcher, StateReplicator.CommitListener {

  /** Limits a rehearsal in a large cluster, whose further steps run the same code. */
  private static final int MAX_STEPS = 200;

  private final Instant now;
  private final BooleanSupplier mustEnd;
  private final ClusterController controller;
  private final ReplicatedState copy;
  private final StateReplicator replicator;
  private final Queue<Runnable> steps = new ArrayDeque<>();
  private @Nullable OperationAssignment latestMonitor;

  /**
   * Prepares a rehearsal, which can be run once.
   *
   * @param mustEnd is checked before each step and each decision
   */
  FailoverRehearsal(
      ReplicatedState.View cluster,
      TransitionPlanner planner,
      Instant now,
      BooleanSupplier mustEnd) {
    this.now = now;
    this.mustEnd = mustEnd;
    ClusterState state = cluster.state();
    TransitionPlanner interruptible =
        (input, time) -> {
          endIfRequired();
          return planner.plan(input, time);
        };
    controller =
        new ClusterController(
            interruptible, this, TransitionListener.NONE, new LeaderToken(0, 0, 0), state);
    copy = ReplicatedState.copyOf(cluster);
    replicator =
        new StateReplicator(
            steps::add, InstantSource.fixed(now), this::append, state.status(), this);
  }

  /**
   * Plays both failures.
   *
   * @return the state in the copy of the log afterwards
   * @throws CancellationException if the rehearsal must end
   */
  ClusterState run(String lostMember) {
    steps.add(() -> controller.nodeLost(lostMember, now));
    steps.add(() -> controller.start(now));
    runSteps();
    OperationAssignment monitor = latestMonitor;
    if (monitor != null) {
      report(monitor, true, OcfExitCode.NOT_RUNNING);
      runSteps();
    }
    return copy.current().state();
  }

  private void runSteps() {
    for (int count = 0; count < MAX_STEPS && !steps.isEmpty(); count++) {
      endIfRequired();
      steps.remove().run();
    }
  }

  private void endIfRequired() {
    if (mustEnd.getAsBoolean()) {
      throw new CancellationException();
    }
  }

  private CompletableFuture<byte[]> append(byte[] entry) {
    return CompletableFuture.completedFuture(copy.apply(copy.applied().index() + 1, entry));
  }

  @Override
  public void replicate(ClusterState state, List<EventLine> events) {
    replicator.append(state, events);
  }

  @Override
  public void startOperation(OperationAssignment assignment) {
    if (assignment.operation().entry().intervalMs() > 0
        && !assignment.call().agent().isFenceDevice()) {
      latestMonitor = assignment;
    }
    replicator.sendAfterCommit(() -> {
      transmit(new ClusterMessage.OperationAssignmentMessage(assignment));
      report(assignment, false, assignment.operation().entry().expectedRc());
    });
  }

  private void report(OperationAssignment assignment, boolean isMonitorChange, int exitCode) {
    OperationReport report =
        new OperationReport(
            OperationReport.NO_SERIAL,
            isMonitorChange,
            assignment,
            OperationResult.exited(exitCode));
    steps.add(() -> {
      transmit(new ClusterMessage.OperationResultMessage(report));
      controller.resultReceived(report, now);
    });
  }

  @Override
  public void startFencing(FencingAssignment assignment) {
    replicator.sendAfterCommit(() -> {
      transmit(new ClusterMessage.FencingAssignmentMessage(assignment));
      steps.add(() -> controller.fencingFinished(assignment, true, "rehearsal", now));
    });
  }

  private static void transmit(ClusterMessage message) {
    try {
      MessageCodec.decodeMessage(MessageCodec.kindOf(message), MessageCodec.encode(message));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean hasWorkerSessions() {
    return true;
  }

  @Override
  public void cancelFencing(FencingAssignment assignment) {}

  @Override
  public void notifyFencedNode(String node) {}

  @Override
  public void confirmShutdown(String node) {}

  @Override
  public void statusCommitted(
      ReportedClusterStatus status, List<EventLine> eventLines, Map<String, Long> results) {}

  /** Lets the rehearsal end early, because no further action is sent. */
  @Override
  public void appendFailed(Throwable problem) {}
}
