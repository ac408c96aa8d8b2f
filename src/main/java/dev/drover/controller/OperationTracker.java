package dev.drover.controller;

import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.controller.transition.ConcurrencyLimits;
import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.controller.transition.FencingRetry;
import dev.drover.controller.transition.UnfinishedOperation;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks operations and fencing requests that were sent out and have not ended, and delays the
 * retry of failed fencing.
 */
final class OperationTracker {
  /** The delay of each further attempt doubles, up to 64 s. */
  private static final int IMMEDIATE_STOP_RETRIES = 4;

  private final Map<Long, PendingOperation> pending = new LinkedHashMap<>();

  /** The numbers of failed fencings by their keys, until their retry delay has passed. */
  private final Map<String, Long> pausedFencings = new HashMap<>();

  /** Number of failures in a row for each fencing key, such as {@code off n1}. */
  private final Map<String, Integer> failures = new HashMap<>();

  /** Number of failed stops in a row, by {@link #stopKey}. */
  private final Map<String, Integer> failedStops = new HashMap<>();

  private final Set<String> pausedStops = new HashSet<>();
  private long lastNumber;

  boolean isEmpty() {
    return pending.isEmpty();
  }

  /** Removes the operation that a result belongs to; returns null if it is not pending. */
  @Nullable PendingOperation remove(OperationAssignment ended) {
    for (PendingOperation entry : pending.values()) {
      if (entry.assignment != null && entry.assignment.isSameAssignment(ended)) {
        pending.values().remove(entry);
        return entry;
      }
    }
    return null;
  }

  /** Returns the assignments of all operations that have no result yet. */
  List<OperationAssignment> assignments() {
    return pending.values().stream()
        .map(entry -> entry.assignment)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Notes that the leader runs an operation itself, so that no report of a node contains it. */
  void keepOnLeader(OperationAssignment assignment) {
    Objects.requireNonNull(pending.get(assignment.number())).isOnLeader = true;
  }

  /** Returns the operations that the leader runs itself, oldest first. */
  List<OperationAssignment> assignmentsOfLeader() {
    return pending.values().stream()
        .filter(entry -> entry.isOnLeader)
        .flatMap(entry -> Stream.ofNullable(entry.assignment))
        .toList();
  }

  /** Removes the fencing that a result belongs to; returns null if it is not pending. */
  @Nullable PendingOperation remove(FencingAssignment ended) {
    PendingOperation entry = pending.get(ended.number());
    return entry != null && ended.equals(entry.fencing) ? pending.remove(ended.number()) : null;
  }

  /** Returns the instances whose running start is an action of the active transition. */
  Set<Instance> plannedStarts() {
    return pending.values().stream()
        .filter(entry -> entry.action != null && !entry.isSuperseded)
        .flatMap(entry -> Stream.ofNullable(entry.assignment))
        .map(OperationAssignment::operation)
        .filter(operation -> operation.entry().task() == Task.START)
        .map(PlannedOperation::instance)
        .collect(Collectors.toSet());
  }

  /** Detaches all pending operations from the actions of the previous transition. */
  void detachActions() {
    for (PendingOperation entry : pending.values()) {
      entry.action = null;
      entry.isInherited = true;
    }
  }

  /** Removes the operations of a node that will never report their results. */
  void removeOperationsOf(String node) {
    pending
        .values()
        .removeIf(
            entry -> entry.assignment != null && entry.assignment.operation().node().equals(node));
  }

  /** Returns the operations that resource agents are running. */
  List<ConcurrencyLimits.RunningOperation> runningOperations() {
    return plannedOperations()
        .map(plannedOperation ->
            new ConcurrencyLimits.RunningOperation(
                plannedOperation.entry().task(), plannedOperation.node()))
        .toList();
  }

  /** Returns the running operations that are no monitors. */
  List<UnfinishedOperation> unfinishedOperations() {
    return plannedOperations()
        .filter(operation -> operation.entry().task() != Task.MONITOR)
        .map(operation -> new UnfinishedOperation(operation.instance(), operation.entry().task()))
        .toList();
  }

  /**
   * Returns the resources whose state is being determined, with their nodes.
   *
   * @param unchecked for these, the first run of a recurring monitor serves as the probe
   */
  List<Instance> runningProbes(Set<Instance> unchecked) {
    return assignments().stream()
        .filter(assignment -> assignment.operation().entry().task() == Task.MONITOR)
        .filter(assignment ->
            assignment.operation().entry().intervalMs() == 0
                || (assignment.call().delayMs() == 0
                    && unchecked.contains(assignment.operation().instance())))
        .map(assignment -> assignment.operation().instance())
        .toList();
  }

  /** Whether something is running, and earlier transitions have started all of it. */
  boolean hasOnlyInherited() {
    return !pending.isEmpty() && pending.values().stream().allMatch(entry -> entry.isInherited);
  }

  /** Whether something is running, and all of it is monitors that wait for their first run. */
  boolean hasOnlyDelayedMonitors() {
    return !pending.isEmpty()
        && pending.values().stream()
            .map(entry -> entry.assignment)
            .allMatch(assignment ->
                assignment != null
                    && assignment.operation().entry().intervalMs() > 0
                    && assignment.call().delayMs() > 0);
  }

  /** Whether a running operation may start or promote a service on a node, or move it there. */
  boolean isActivating(Instance instance) {
    for (PendingOperation entry : pending.values()) {
      OperationAssignment assignment = entry.assignment;
      if (assignment != null
          && !entry.isSuperseded
          && assignment.operation().entry().resource().equals(instance.resource())
          && instance.node().equals(ClaimRecorder.activatedNode(assignment.operation()))) {
        return true;
      }
    }
    return false;
  }

  /** Whether any operation of a node is running. */
  boolean hasOperationsOn(String node) {
    return plannedOperations().anyMatch(operation -> operation.node().equals(node));
  }

  /** Whether an operation with the task, resource and node of an action is running. */
  boolean isRunning(Action action) {
    return plannedOperations()
        .anyMatch(plannedOperation ->
            plannedOperation.node().equals(action.node())
                && plannedOperation.entry().task().equals(action.task())
                && plannedOperation.entry().resource().equals(action.resource()));
  }

  private Stream<PlannedOperation> plannedOperations() {
    return assignments().stream().map(OperationAssignment::operation);
  }

  /** Whether a node is being fenced, even if no transition needs that any more. */
  boolean isFencing(String node) {
    return pending.values().stream()
        .map(entry -> entry.fencing)
        .anyMatch(fencing ->
            fencing != null && fencing.target().equals(node) && !fencing.action().equals("on"));
  }

  /**
   * Whether fencing allows an action to start. A node that is being fenced gets no operations or
   * migrations, and failed fencing is not retried before its delay has passed.
   */
  boolean mayStart(Action action) {
    String node = action.node();
    if (action.kind() == ExecutorKind.FENCE && node != null) {
      return !pausedFencings.containsKey(
          fencingKey(node, FencingActionDetails.of(action).action()));
    }
    String target = action.parameters().get("migrate_target");
    if (action.task() == Task.MIGRATE_TO && target != null && isFencing(target)) {
      return false;
    }
    boolean isStop = action.kind() == ExecutorKind.RESOURCE && action.task() == Task.STOP;
    return node == null
        || !(isFencing(node) || (isStop && pausedStops.contains(stopKey(action.resource(), node))));
  }

  /**
   * Delays the next stop of an instance whose stops keep failing, which happens only if the rules
   * neither fence nor block. A successful stop ends that, and so do a start and the probe after a
   * cleanup.
   *
   * @param timer runs a task after a delay, and then dispatches what may start
   */
  void countStop(
      PlannedOperation ended, OperationResult result, BiConsumer<Duration, Runnable> timer) {
    String key = stopKey(ended.entry().resource(), ended.node());
    boolean isStop = ended.entry().task() == Task.STOP;
    if (isStop && EventLine.isFailure(ended, result)) {
      int excess = failedStops.merge(key, 1, Integer::sum) - IMMEDIATE_STOP_RETRIES;
      if (excess > 0 && pausedStops.add(key)) {
        timer.accept(Duration.ofSeconds(1L << Math.min(excess, 6)), () -> pausedStops.remove(key));
      }
    } else if (isStop
        || ended.entry().task() == Task.START
        || ended.entry().expectedRc() == OcfExitCode.NOT_RUNNING) {
      failedStops.remove(key);
      pausedStops.remove(key);
    }
  }

  private static String stopKey(@Nullable String resource, String node) {
    return InstanceName.primitiveOf(String.valueOf(resource)) + " " + node;
  }

  /**
   * Creates the assignment for an action; returns empty if the same operation is already running.
   */
  Optional<OperationAssignment> assignOperation(
      Action action, PlannedOperation plannedOperation, PlannedAgentCall call, LeaderToken token) {
    OperationAssignment assignment =
        new OperationAssignment(token, lastNumber + 1, plannedOperation, call);
    for (PendingOperation entry : pending.values()) {
      if (entry.action == null
          && entry.assignment != null
          && !entry.isSuperseded
          && entry.assignment.isSameOperation(assignment)) {
        entry.action = action;
        return Optional.empty();
      }
    }
    if (plannedOperation.entry().task() == Task.STOP) {
      for (PendingOperation earlier : pending.values()) {
        earlier.isSuperseded |=
            earlier.assignment != null
                && earlier.assignment.operation().instance().equals(plannedOperation.instance());
      }
    }
    pending.put(++lastNumber, PendingOperation.of(assignment, action));
    return Optional.of(assignment);
  }

  /**
   * Creates the assignment for a fencing action; returns empty if the same fencing is already
   * running.
   *
   * @param state contains what is known about the node
   */
  Optional<FencingAssignment> assignFencing(
      Action action, LeaderToken token, ExecutionPolicy executionPolicy, ClusterState state) {
    FencingActionDetails details = FencingActionDetails.of(action);
    String target = details.target();
    for (PendingOperation entry : pending.values()) {
      FencingAssignment existing = entry.fencing;
      if (existing != null
          && existing.target().equals(target)
          && existing.action().equals(details.action())) {
        entry.action = action;
        return Optional.empty();
      }
    }
    FencingAssignment assignment =
        new FencingAssignment(
                token,
                ++lastNumber,
                target,
                details.action(),
                details.delay().toMillis(),
                failures(state, target, details.action()),
                executionPolicy.fencingTimeout().toMillis(),
                executionPolicy.fencingLevels().get(target))
            .withSkippableDelay(details.skippableDelay());
    pending.put(
        lastNumber,
        PendingOperation.of(assignment, action, NodeStateUpdates.daemonStartId(state, target)));
    return Optional.of(assignment);
  }

  /**
   * Returns the number of failures; an earlier leader may have recorded more than this one has
   * seen.
   */
  private int failures(ClusterState state, String node, String action) {
    return Math.max(
        failures.getOrDefault(fencingKey(node, action), 0),
        FencingRetry.failures(state, node, action));
  }

  /**
   * Cancels fencing that the current transition does not need, each only once.
   *
   * @param isWanted whether the transition fences that node, now or later
   * @return whether any fencing was cancelled
   */
  boolean cancelUnwantedFencing(Predicate<String> isWanted, ActionDispatcher actionDispatcher) {
    boolean hasCancelled = false;
    for (PendingOperation entry : pending.values()) {
      FencingAssignment fencing = entry.fencing;
      if (fencing != null
          && entry.action == null
          && !entry.cancelled
          && !fencing.action().equals("on")
          && !isWanted.test(fencing.target())) {
        entry.cancelled = true;
        actionDispatcher.cancelFencing(fencing);
        hasCancelled = true;
      }
    }
    return hasCancelled;
  }

  /**
   * Handles the result of fencing: a success ends the node's operations, a failure starts the retry
   * delay.
   */
  void countFencingResult(PendingOperation entry, FencingAssignment fencing, boolean succeeded) {
    if (succeeded && !fencing.action().equals("on")) {
      removeOperationsOf(fencing.target());
    } else if (!succeeded && !entry.cancelled) {
      String key = fencingKey(fencing.target(), fencing.action());
      failures.put(key, fencing.previousFailures() + 1);
      pausedFencings.put(key, fencing.number());
    }
  }

  /** Ends the retry delay of a failed fencing, but not that of a later attempt. */
  void endRetryPause(FencingAssignment failed) {
    pausedFencings.remove(fencingKey(failed.target(), failed.action()), failed.number());
  }

  /** Forgets the failures of all nodes that do not need fencing any more. */
  ClusterState forgetFailures(ClusterState state, Predicate<String> isWanted) {
    Predicate<String> isOver = key -> !isWanted.test(key.substring(key.indexOf(' ') + 1));
    failures.keySet().removeIf(isOver);
    pausedFencings.keySet().removeIf(isOver);
    return FencingRetry.forgetFailures(state, isWanted);
  }

  private static String fencingKey(String node, String action) {
    return (action.equals("on") ? "on " : "off ") + node;
  }

  /** Ends all retry delays, because a change may let fencing succeed. */
  void endRetryPauses() {
    pausedFencings.clear();
  }

  /**
   * Compares a node's report with the operations that were assigned to the node. Operations that
   * another leader has assigned are awaited from now on.
   *
   * @param hasActedAlone whether the report reveals operations that the node began without a
   *     leader. They may have stopped what the assigned operations depend on
   * @param resend receives the assignments that may still be on their way, or may be lost
   * @return whether any operation was lost, and will never run
   */
  boolean reconcile(
      NodeReport report,
      LeaderToken token,
      boolean hasActedAlone,
      Predicate<OperationAssignment> wasNeverSent,
      Consumer<OperationAssignment> resend) {
    if (isFencing(report.node())) {
      removeOperationsOf(report.node());
    }
    List<OperationAssignment> unknown = new ArrayList<>(report.runningOperations());
    boolean isAnyLost = false;
    for (Iterator<PendingOperation> entries = pending.values().iterator(); entries.hasNext(); ) {
      PendingOperation entry = entries.next();
      OperationAssignment own = entry.assignment;
      if (own == null
          || entry.isOnLeader
          || !own.operation().node().equals(report.node())
          || unknown.removeIf(own::isSameAssignment)) {
        continue;
      }
      LeaderToken accepted = report.latestToken();
      // The nodes of a scenario report no token.
      boolean isLost =
          accepted == null
              ? entry.isSuperseded || !own.token().isSameTerm(token)
              : own.token().compareTo(accepted) < 0 || wasStartedAlone(own, accepted, token);
      if (isLost || (hasActedAlone && wasNeverSent.test(own))) {
        entries.remove();
        isAnyLost = true;
      } else if (accepted == null || (own.token().equals(token) && !hasActedAlone)) {
        // An operation of an earlier plan may be obsolete. The next report shows that it is lost.
        resend.accept(own.withToken(token));
      }
    }
    for (OperationAssignment reported : unknown) {
      PendingOperation entry = PendingOperation.of(reported, null);
      entry.isInherited = true;
      pending.put(++lastNumber, entry);
    }
    return isAnyLost;
  }

  /**
   * Whether a node began an operation without a leader, and has reported since the latest decision.
   * The token of such an operation is higher than the leader's.
   */
  private static boolean wasStartedAlone(
      OperationAssignment assignment, LeaderToken accepted, LeaderToken leader) {
    return accepted.equals(leader) && assignment.token().compareTo(leader) > 0;
  }

  /** An operation or a fencing request that was sent out and has not ended. */
  static final class PendingOperation {
    final @Nullable OperationAssignment assignment;
    final @Nullable FencingAssignment fencing;

    /** The action of the current transition that needs this operation; null if none does. */
    @Nullable Action action;

    /** Whether an earlier transition has started this operation. */
    boolean isInherited;

    /** Whether a later stop cancels this operation. */
    boolean isSuperseded;

    /** Whether the leader runs this operation itself. */
    boolean isOnLeader;

    /** Whether fencing was cancelled. */
    boolean cancelled;

    /** For fencing, the action that requested it. */
    final @Nullable Action originalAction;

    /** For fencing, the id of the daemon start that it ends; empty if unknown. */
    final String targetStartId;

    private PendingOperation(
        @Nullable OperationAssignment assignment,
        @Nullable FencingAssignment fencing,
        @Nullable Action action,
        String targetStartId) {
      this.assignment = assignment;
      this.fencing = fencing;
      this.targetStartId = targetStartId;
      this.action = action;
      this.originalAction = action;
    }

    static PendingOperation of(OperationAssignment assignment, @Nullable Action action) {
      return new PendingOperation(assignment, null, action, "");
    }

    static PendingOperation of(FencingAssignment fencing, Action action, String targetStartId) {
      return new PendingOperation(null, fencing, action, targetStartId);
    }
  }
}
