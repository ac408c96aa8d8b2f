package dev.drover.daemon.execution;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs the operations of one resource in order; a stop cancels all others. */
final class ResourceOperationQueue {
  /** The result of an operation that a later one has replaced. */
  static final OperationResult SUPERSEDED =
      new OperationResult(OperationResult.CANCELLED, 1, "superseded by a later operation");

  private static final AgentResult SUPERSEDED_RESULT =
      new AgentResult(SUPERSEDED, "", Duration.ZERO);

  private final OperationRunner runner;
  private final Executor eventLoop;
  private final BiConsumer<OperationAssignment, AgentResult> resultListener;
  private final Deque<QueuedOperation> queued = new ArrayDeque<>();
  private @Nullable QueuedOperation current;

  /** An operation that runs once, even if it is assigned several times. */
  private static final class QueuedOperation {
    /** The latest assignment; only the current leader waits for the result. */
    private OperationAssignment assignment;

    private @Nullable RunningCall runningCall;
    private boolean isSuperseded;

    private QueuedOperation(OperationAssignment assignment) {
      this.assignment = assignment;
    }
  }

  /**
   * Creates an empty queue.
   *
   * @param eventLoop the thread on which all methods are called
   * @param resultListener receives the latest assignment of each operation with its result
   */
  ResourceOperationQueue(
      OperationRunner runner,
      Executor eventLoop,
      BiConsumer<OperationAssignment, AgentResult> resultListener) {
    this.runner = runner;
    this.eventLoop = eventLoop;
    this.resultListener = resultListener;
  }

  boolean isEmpty() {
    return current == null && queued.isEmpty();
  }

  /** Returns the latest assignments of all operations that have not ended. */
  List<OperationAssignment> assignments() {
    List<OperationAssignment> all = new ArrayList<>();
    if (current != null) {
      all.add(current.assignment);
    }
    queued.forEach(operation -> all.add(operation.assignment));
    return all;
  }

  void add(OperationAssignment assignment) {
    QueuedOperation same = findSame(assignment);
    if (same != null) {
      same.assignment = assignment;
      return;
    }
    if (assignment.operation().entry().task() == Task.STOP) {
      cancelAll();
    }
    queued.add(new QueuedOperation(assignment));
    startNext();
  }

  private @Nullable QueuedOperation findSame(OperationAssignment assignment) {
    if (current != null
        && !current.isSuperseded
        && current.assignment.isSameOperation(assignment)) {
      return current;
    }
    return queued.stream()
        .filter(operation -> operation.assignment.isSameOperation(assignment))
        .findFirst()
        .orElse(null);
  }

  private void cancelAll() {
    List<QueuedOperation> superseded = List.copyOf(queued);
    queued.clear();
    superseded.forEach(operation -> resultListener.accept(operation.assignment, SUPERSEDED_RESULT));
    if (current != null && current.runningCall != null) {
      current.isSuperseded = true;
      current.runningCall.cancel();
    }
  }

  private void startNext() {
    QueuedOperation operation = current == null ? queued.poll() : null;
    if (operation == null) {
      return;
    }
    current = operation;
    operation.runningCall =
        runner.start(
            operation.assignment,
            result -> eventLoop.execute(() -> operationEnded(operation, result)));
  }

  private void operationEnded(QueuedOperation operation, AgentResult result) {
    current = null;
    resultListener.accept(
        operation.assignment, operation.isSuperseded ? SUPERSEDED_RESULT : result);
    startNext();
  }

  /** Converts an assignment to an agent call. */
  static AgentCall toAgentCall(OperationAssignment assignment) {
    return toAgentCall(assignment, assignment.call());
  }

  /** Converts an assignment to an agent call, with another agent or other parameters. */
  static AgentCall toAgentCall(OperationAssignment assignment, PlannedAgentCall call) {
    OperationHistoryWriter.HistoryEntry entry = assignment.operation().entry();
    Map<String, String> meta = new LinkedHashMap<>(call.meta());
    meta.put("on_node", assignment.operation().node());
    if (entry.source() != null && entry.target() != null) {
      meta.put("migrate_source", entry.source());
      meta.put("migrate_target", entry.target());
    }
    return new AgentCall(
        call.agent(),
        entry.resource(),
        entry.task(),
        Duration.ofMillis(entry.intervalMs()),
        Duration.ofMillis(call.timeoutMs()),
        call.parameters(),
        meta,
        Duration.ofMillis(call.delayMs()),
        call.mayTakeLonger());
  }

  /** Cancels the running operation and drops all others. */
  void close() {
    queued.clear();
    if (current != null && current.runningCall != null) {
      current.runningCall.cancel();
    }
  }
}
