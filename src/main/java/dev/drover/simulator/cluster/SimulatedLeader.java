package dev.drover.simulator.cluster;

import dev.drover.controller.ClusterController;
import dev.drover.controller.TransitionListener;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NotificationRound;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.simulator.cluster.SimulationLog.LoggedDecision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the cluster controller of a partition as the daemon's leader does, but sends its actions to
 * simulated nodes and fencing devices. Every change counts as committed at once.
 */
public final class SimulatedLeader implements ActionDispatcher, TransitionListener {
  private final SimulatedWorld world;
  private final Partition partition;
  private final ClusterController controller;
  private final FencingSimulator fencing;
  private final SimulatedRechecks rechecks;

  /** The operations of connections, which the controller runs itself. */
  private final Map<OperationAssignment, StartedAction> ownOperations = new HashMap<>();

  /** The start of each worker node's daemon that has reported to this leader. */
  private final Map<String, String> reportedWorkers = new HashMap<>();

  private @Nullable LoggedDecision latest;
  private @Nullable ClusterState latestState;
  private @Nullable RecordedResourceNames names;
  private boolean isRechecking;
  private boolean isStarted;

  SimulatedLeader(SimulatedWorld world, Partition partition, ClusterState state) {
    this.world = world;
    this.partition = partition;
    controller =
        new ClusterController(
            world::decide, this, this, new LeaderToken(1, world.nextTerm(), 0), state);
    fencing = new FencingSimulator(world, partition, controller);
    rechecks = new SimulatedRechecks(world, controller, this::recheck);
  }

  public ClusterController controller() {
    return controller;
  }

  /** Lets the controller make its first decision. */
  void startIfNew() {
    if (!isStarted) {
      isStarted = true;
      controller.start(now());
      scheduleRecheck();
    }
  }

  /** Schedules the next periodic decision, instead of one that is scheduled. */
  void scheduleRecheck() {
    rechecks.schedule();
  }

  private void recheck() {
    isRechecking = true;
    controller.replan(now());
  }

  /** Makes the cluster wait for the next attempt of fencing that has failed too often. */
  public void awaitFencingRetries() {
    fencing.awaitRetries();
  }

  /** Ends the retry delay of each fencing that has failed. */
  public void retryFencingNow() {
    fencing.retryNow();
  }

  /** Returns when watchdogs will reset members that have no majority. */
  public Stream<Instant> resetTimes() {
    return fencing.resetTimes();
  }

  /** Stops deciding, because another member leads or none is left. */
  void close() {
    controller.pausePlanning();
    fencing.close();
    rechecks.cancel();
  }

  @Override
  public void schedule(Duration delay, Consumer<Instant> task) {
    world.timer().scheduleInBackground(world.stretch(delay), () -> task.accept(now()));
  }

  /** Returns what the rules decide about the current state. */
  public Decision currentDecision() {
    return latest != null && controller.state().equals(latestState)
        ? latest.decision().decision()
        : world.planner().plan(controller.state(), now()).decision();
  }

  @Override
  public void transitionPlanned(ExecutableDecision decision, ClusterState state) {
    // A recheck during a transition must not hide the decision that shows its result.
    boolean followsActions =
        latest != null
            && latest.performedActions().stream()
                .anyMatch(performed -> performed.action().kind() != ExecutorKind.PSEUDO);
    latest = new LoggedDecision(partition.members(), now(), decision, new ArrayList<>());
    latestState = state;
    names = new RecordedResourceNames(decision.decision().assessment());
    boolean isIdle =
        decision.decision().transition().executedActions().stream()
            .allMatch(action -> action.kind() == ExecutorKind.PSEUDO);
    if (!isRechecking || !isIdle || followsActions) {
      world.log().add(latest);
    }
    isRechecking = false;
    fencing.updateLeases(decision.decision().executionPolicy());
  }

  /** Whether the latest decision fences a node. */
  boolean plansToFence(String node) {
    return latest != null
        && latest.decision().decision().transition().executedActions().stream()
            .anyMatch(action -> action.kind() == ExecutorKind.FENCE && node.equals(action.node()));
  }

  Optional<ClusterAssessment> latestAssessment() {
    return Optional.ofNullable(latest).map(last -> last.decision().decision().assessment());
  }

  @Override
  public boolean mayStart(TaskName task, NotificationRound.Instance instance) {
    return world.pair().mayStart(partition, task, instance.resource());
  }

  @Override
  public void operationAssigned(Action action, OperationAssignment assignment) {
    world.pair().operationStarted(partition, assignment.operation().entry());
    StartedAction started = started(action, assignment.call().meta());
    if (hasWorkerSessions() && assignment.operation().isRemoteConnection()) {
      ownOperations.put(assignment, started);
      world.log().actionStarted(started, Duration.ZERO);
    } else {
      world.nodes().start(started, assignment, partition);
    }
  }

  @Override
  public void operationFinished(OperationAssignment assignment, OperationResult result) {
    StartedAction started = ownOperations.remove(assignment);
    if (started != null) {
      started.finish(!assignment.operation().isExpectedResult(result), result, now());
    }
  }

  @Override
  public boolean hasWorkerSessions() {
    return world.machines().hasWorkerNodes();
  }

  @Override
  public boolean isBootRecorded(String node) {
    return world.membership().isBootRecorded(node);
  }

  @Override
  public void scheduleTimeout(Duration timeout, Consumer<Instant> task) {
    world.timer().schedule(timeout, () -> task.accept(now()));
  }

  /** Tells the controller if a worker node has connected, or is lost. */
  void updateWorker(SimulatedMachines.Machine worker, boolean isReachable) {
    if (!isReachable) {
      reportedWorkers.remove(worker.name());
      controller.nodeLost(worker.name(), now());
    } else if (!worker
        .daemonStartId()
        .equals(reportedWorkers.put(worker.name(), worker.daemonStartId()))) {
      partition.receiveReport(worker.name());
    }
  }

  @Override
  public void fencingAssigned(Action action, FencingAssignment assignment) {
    fencing.start(started(action, Map.of()), assignment);
  }

  @Override
  public void actionPerformed(Action action) {
    started(action, Map.of()).finish(ExecutedAction.done(action, 0), now());
  }

  private StartedAction started(Action action, Map<String, String> meta) {
    LoggedDecision decision = Objects.requireNonNull(latest);
    if (action.kind() != ExecutorKind.PSEUDO && !world.log().contains(decision)) {
      // The transition has waited since an earlier step, as for another attempt at fencing.
      decision =
          new LoggedDecision(partition.members(), now(), decision.decision(), new ArrayList<>());
      latest = decision;
      world.log().add(decision);
    }
    String resource = action.resource();
    String service = resource == null ? null : Objects.requireNonNull(names).agentName(resource);
    return new StartedAction(decision, action, service, meta, now());
  }

  @Override
  public void planningFailed(Failure failure) {
    String plan = "the plan of " + String.join(" and ", partition.members());
    world
        .log()
        .addError(plan + (failure == Failure.DEADLOCK ? " is deadlocked" : " never completes"));
  }

  @Override
  public void startOperation(OperationAssignment assignment) {
    // operationAssigned has started it, together with its action
  }

  @Override
  public void reassignOperation(OperationAssignment assignment) {
    world.nodes().reassign(assignment);
  }

  @Override
  public void startFencing(FencingAssignment assignment) {
    // fencingAssigned has started it, together with its action
  }

  @Override
  public void cancelFencing(FencingAssignment assignment) {
    fencing.cancel(assignment);
  }

  @Override
  public void notifyFencedNode(String node) {
    // simulated fencing always cuts the power, so no fenced node reports
  }

  @Override
  public void confirmShutdown(String node) {
    world.machines().stopAnswering(node, node + " leaves the cluster");
    partition.setMembers(
        partition.members().stream().filter(member -> !member.equals(node)).toList());
    world.pair().memberHasLeft(node);
    world.timer().schedule(Duration.ZERO, () -> world.membership().update());
  }

  @Override
  public void replicate(ClusterState state, List<EventLine> events) {
    // a later leader reads the state from this controller
    rechecks.stateReplicated(state);
  }

  private Instant now() {
    return world.machines().clock();
  }
}
