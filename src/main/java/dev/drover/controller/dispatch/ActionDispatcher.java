package dev.drover.controller.dispatch;

import dev.drover.model.signer.ClockReadings;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.OperationAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * Port: sends out the actions that a {@code ClusterController} decides on, and replicates its
 * state. No method may block, or call the controller before it returns.
 *
 * <p>Operations and requests are sent only after the next state passed to {@link #replicate} has
 * been committed. So every later leader knows of them, and a leader that was deposed without
 * noticing has no effect.
 */
public interface ActionDispatcher {
  /** Whether an operation may be sent now. If not, it waits, and so does all that follows it. */
  default boolean mayStart(TaskName task, Instance instance) {
    return true;
  }

  /** Sends an operation to its node. */
  void startOperation(OperationAssignment assignment);

  /** Sends an operation again, because its node has not received it yet. */
  default void reassignOperation(OperationAssignment assignment) {
    startOperation(assignment);
  }

  /** Whether an operation still waits for its commit. It is sent only if it is pending then. */
  default boolean wasNeverSent(OperationAssignment assignment) {
    return false;
  }

  /** Returns the number of members that take turns at a fencing that keeps failing. */
  default long fencingMemberCount(ClusterState state) {
    return state.status().nodes().stream()
        .filter(node -> !node.remote() && node.belongsToCluster())
        .count();
  }

  /** Has a node fenced by a member that can reach a fencing device. */
  void startFencing(FencingAssignment assignment);

  /**
   * Cancels fencing that no transition needs any more. If no device was asked yet, the fencing ends
   * as failed; otherwise it continues.
   */
  void cancelFencing(FencingAssignment assignment);

  /** Notifies a node that it was fenced although it is still running. */
  void notifyFencedNode(String node);

  /** Notifies a node that it may shut down. */
  void confirmShutdown(String node);

  /**
   * Replicates a state that events have changed.
   *
   * @param events what happened since the last call
   */
  void replicate(ClusterState state, List<EventLine> events);

  /** Reads the clocks during an event of a given time. They may show a later one by now. */
  default ClockReadings readClocks(Instant now) {
    return ClockReadings.at(now);
  }

  /** Runs a task after a delay, with the time then, unless this leader has stopped deciding. */
  default void schedule(Duration delay, Consumer<Instant> task) {}

  /** Schedules a task that gives a node up. It waits longer if this daemon has stood still. */
  default void scheduleTimeout(Duration timeout, Consumer<Instant> task) {
    schedule(timeout, task);
  }

  /**
   * Whether remote and guest nodes are worker nodes that report to the leader. The controller then
   * runs the operations of their connections itself.
   */
  default boolean hasWorkerSessions() {
    return false;
  }

  /** Whether a node decides only for itself, because no member leads. */
  default boolean decidesAlone() {
    return false;
  }

  /** Whether anybody reads the events about waits, each of which costs a second decision. */
  default boolean reportsWaits() {
    return false;
  }

  /** Whether a node will report what became of the operations that are recorded as running. */
  default boolean receivesReportsFrom(String node) {
    return true;
  }

  /** Whether a new daemon follows no further boot, although its report has no id that shows it. */
  default boolean isBootRecorded(String node) {
    return false;
  }
}
