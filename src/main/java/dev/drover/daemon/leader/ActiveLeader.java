package dev.drover.daemon.leader;

import static java.util.function.Predicate.not;

import dev.drover.controller.ClusterController;
import dev.drover.controller.PreviousLeaderFencing;
import dev.drover.controller.TransitionListener;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.PauseDetector;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.membership.NodeContacts;
import dev.drover.daemon.membership.NodeLossConfirmation;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.watchdog.LeaseClock;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.raft.AppendResult;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.transport.peer.NodeList;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs the cluster controller while this member leads, and sends out what it decides. On the event
 * loop only.
 */
public final class ActiveLeader
    implements ActionDispatcher, StateReplicator.CommitListener, NodeReportCollector.Leader {
  /** After this time, no earlier message of a fenced node can arrive any more. */
  private static final Duration FENCED_NODE_CHECK_DELAY = Duration.ofSeconds(5);

  /**
   * What a leader uses of its node.
   *
   * @param nodes the present list of nodes
   * @param reachableNodes the reachable nodes that can run resources
   * @param fencingMembers the reachable members, which can fence others
   * @param lossConfirmation decides whether an unreachable node is lost for the majority as well
   * @param mayBlameOthers whether this member's own disk, which other nodes may share, is steady
   * @param heartbeatTimeout how long heartbeats may be missing before a node is unreachable
   * @param reportTimeout how long a node may take to report after this member was cut off
   * @param bootTimeout how long a node may take to report if it may be booting
   * @param pauses measures the deadlines of other nodes
   * @param deviceLookup finds out whether a fencing device can fence a node
   * @param onReplicationFailure runs if a state change cannot be replicated: this leader then knows
   *     more than the log, so a new one must take its place
   */
  record Dependencies(
      String node,
      Supplier<NodeList> nodes,
      NodeEventLoop loop,
      MessageSender messageSender,
      Supplier<Set<String>> reachableNodes,
      Supplier<Set<String>> fencingMembers,
      NodeLossConfirmation lossConfirmation,
      NodeContacts contacts,
      NetworkCheck networkCheck,
      BooleanSupplier mayBlameOthers,
      Duration heartbeatTimeout,
      Duration reportTimeout,
      Duration bootTimeout,
      InstantSource clock,
      ClockComparison clocks,
      PauseDetector pauses,
      LeaseClock leaseClock,
      FencingDeviceLookup deviceLookup,
      DaemonLogger daemonLogger,
      Runnable onReplicationFailure) {}

  /** Port: finds configured fencing devices. */
  @FunctionalInterface
  interface FencingDeviceLookup {
    /**
     * Returns whether a device can fence the node, or may be able to. Completes on any thread, and
     * never fails.
     */
    CompletableFuture<Boolean> hasDeviceFor(FencingAssignment assignment, ClusterState state);
  }

  private final Dependencies dependencies;
  private final ClusterController clusterController;
  private final List<Runnable> queuedEvents = new ArrayList<>();

  private final FencingDispatcher fencingDispatcher;
  private final ShutdownApprover shutdownApprover;
  private final WatchdogFencing watchdogFencing;
  private final NodeReportCollector reportCollector;
  private final RaftReplica replica;
  private final StateReplicator stateReplicator;
  private final Map<FencingAssignment, Instant> fencingStartTimes = new LinkedHashMap<>();
  private final OperationDeadlines operationDeadlines = new OperationDeadlines();

  /** The latest decision whose assignments were all sent. A later token makes nodes reject them. */
  private LeaderToken sentToken;

  /** The numbers of the assignments that wait for their commit. */
  private final Set<Long> unsentOperations = new HashSet<>();

  /** Those of the unsent operations that are no repetitions. */
  private final Set<OperationAssignment> neverSentOperations = new HashSet<>();

  /** The fencings that wait for their commit, and are still wanted. */
  private final Set<FencingAssignment> unsentFencings = new HashSet<>();

  /** The fencings that have succeeded without cutting the power, until the controller knows. */
  private final Set<FencingAssignment> isolations = new HashSet<>();

  private Map<String, String> knownFaults = Map.of();
  private boolean isClosed;
  private boolean isStarted;
  private Runnable fencingListener = () -> {};
  private Runnable stateListener = () -> {};
  private boolean isDeciding;
  private boolean isPlanningPaused;

  /** The number of changes of overrides without which this leader must not decide. */
  private int awaitedOverrides;

  ActiveLeader(
      Dependencies dependencies,
      RaftReplica replica,
      TransitionPlanner transitionPlanner,
      LeaderToken token,
      ClusterState state,
      UnaryOperator<ClusterState> correction) {
    this.dependencies = dependencies;
    this.replica = replica;
    this.sentToken = token;
    this.reportCollector = new NodeReportCollector(dependencies, this);
    this.fencingDispatcher =
        new FencingDispatcher(
            dependencies.node(),
            dependencies.fencingMembers(),
            this::deviceAccess,
            dependencies.messageSender()::send);
    this.clusterController =
        new ClusterController(
            transitionPlanner, this, TransitionListener.NONE, token, correction.apply(state));
    this.shutdownApprover =
        new ShutdownApprover(dependencies, replica, clusterController::state, () -> isClosed);
    EpochAndTerm term = new EpochAndTerm(token.epoch(), token.term());
    this.stateReplicator =
        new StateReplicator(
            dependencies.loop(),
            dependencies.clock(),
            entry -> replica.appendInTerm(term, entry),
            state.status(),
            this);
    this.watchdogFencing =
        new WatchdogFencing(dependencies, replica, clusterController, this::finishFencing);
  }

  /**
   * Asks all nodes for their reports, and starts to decide once the expected reports have arrived.
   */
  void start() {
    dependencies.reachableNodes().get().forEach(this::announceLeadership);
    watchdogFencing.start();
    scheduleRecheck();
    checkDeadlines();
    reportCollector.expectAll();
    isStarted = true;
    handleQueuedEvents();
  }

  /**
   * Uses a changed configuration. The nodes of the cluster's first configuration may still be
   * starting. The leader waits for their reports so that they are not fenced, as no resource is
   * running yet.
   */
  public void configured(Configuration configuration) {
    boolean isFirstConfiguration =
        isDeciding && clusterController.state().configuration().nodes().isEmpty();
    if (isFirstConfiguration) {
      isDeciding = false;
      clusterController.pausePlanning();
    }
    Instant now = dependencies.clock().instant();
    clusterController.batch(
        List.of(
            () -> clusterController.configurationChanged(configuration, now),
            () ->
                state().status().nodes().stream()
                    .filter(NodeState::wasLost)
                    .forEach(this::updateWithheldTakeover)),
        now);
    if (isFirstConfiguration) {
      reportCollector.expectNewNodes();
      handleQueuedEvents();
    }
  }

  /** Announces to a node that this member leads, and repeats messages that may have been lost. */
  @Override
  public void announceLeadership(String node) {
    if (stateReplicator.isIdle()) {
      sentToken = clusterController.token();
    }
    dependencies.messageSender().send(node, new ClusterMessage.LeaderAnnouncement(sentToken));
    fencingDispatcher.resendAssignments(node);
  }

  /** Decides again after some time, because failures expire and rules may depend on the date. */
  private void scheduleRecheck() {
    schedule(
        clusterController.recheckInterval(),
        now -> {
          clusterController.replan(now);
          scheduleRecheck();
        });
  }

  @Override
  public void schedule(Duration delay, Consumer<Instant> task) {
    dependencies.loop().schedule(delay, () -> runUnlessClosed(task));
  }

  @Override
  public void scheduleTimeout(Duration timeout, Consumer<Instant> task) {
    schedule(timeout, now -> schedule(dependencies.pauses().timeToCatchUp(), task));
  }

  private void runUnlessClosed(Consumer<Instant> task) {
    if (!isClosed) {
      handleQueuedEvents();
      task.accept(dependencies.clock().instant());
    }
  }

  /** Handles that a member or witness is reachable again, perhaps after an upgrade. */
  public void voterReturned() {
    stateReplicator.repeatMemory();
  }

  /**
   * Adds an event for each fault of a member that is new to this leader, or has ended.
   *
   * @param faults maps the text for the beginning of each present fault to the text for its end
   */
  public void faultsObserved(Map<String, String> faults) {
    Stream.concat(
            knownFaults.values().stream().filter(not(faults::containsValue)).map(EventLine::info),
            faults.keySet().stream().filter(not(knownFaults::containsKey)).map(EventLine::problem))
        .forEach(event -> enqueue(() -> clusterController.addEvent(event)));
    knownFaults = faults;
  }

  @Override
  public ClockReadings readClocks(Instant now) {
    return dependencies.clocks().read();
  }

  /** Has the records of the signers take up the clocks, as they do after each event. */
  void clocksChanged() {
    enqueue(() -> {});
  }

  /** Adds an event that changes no state. */
  public void addEvent(EventLine event) {
    enqueue(() -> clusterController.addEvent(event));
  }

  private void checkDeadlines() {
    if (isClosed) {
      return;
    }
    dependencies.loop().schedule(OperationDeadlines.CHECK_INTERVAL, this::checkDeadlines);
    // The time to boot is at least the node timeout.
    Duration maxSilence =
        Collections.max(
            List.of(OperationDeadlines.MAX_SILENCE, dependencies.lossConfirmation().bootTimeout()));
    OperationDeadlines.Outcome outcome =
        operationDeadlines.check(
            clusterController.pendingOperations(), maxSilence, dependencies.pauses().runningTime());
    outcome.nodesToAsk().forEach(this::announceLeadership);
    for (OperationAssignment expired : outcome.expired()) {
      operationUnanswered(
          expired,
          "%s has not answered for %d s"
              .formatted(expired.operation().node(), maxSilence.toSeconds()));
    }
  }

  private void operationUnanswered(OperationAssignment assignment, String reason) {
    enqueue(() ->
        clusterController.operationUnanswered(assignment, reason, dependencies.clock().instant()));
  }

  /** Returns the operations whose results are missing although their timeouts have passed. */
  public List<OperationAssignment> overdueOperations() {
    return operationDeadlines.overdue(dependencies.pauses().runningTime());
  }

  /** Returns the operations that have had no result for a while, but are not overdue yet. */
  public List<OperationAssignment> slowOperations() {
    return operationDeadlines.slow(dependencies.pauses().runningTime());
  }

  /** Returns the reachable nodes that have not reported to this leader in time. */
  public List<String> nodesWithoutReport() {
    return reportCollector.nodesWithoutReport();
  }

  /** Reports whether all changes so far are committed, as soon as that is known. */
  public void whenCommitted(Consumer<Boolean> callback) {
    stateReplicator.whenCommitted(callback);
  }

  /**
   * Appends an entry that changes nothing.
   *
   * @return whether it was committed; empty if this leader has other work
   */
  public Optional<CompletableFuture<Boolean>> appendEmptyEntry() {
    boolean isIdle = isDeciding && queuedEvents.isEmpty() && !clusterController.isBusy();
    return isIdle ? stateReplicator.appendEmptyEntry() : Optional.empty();
  }

  @Override
  public void handleQueuedEvents() {
    applyQueuedEvents();
    if (isStarted && !isDeciding && !isClosed && reportCollector.isComplete()) {
      isDeciding = true;
      startPlanningIfAllowed();
    }
  }

  @Override
  public ClusterState state() {
    return clusterController.state();
  }

  @Override
  public boolean isFollowedBy(String node) {
    return replica.hasResponded(node, dependencies.heartbeatTimeout().dividedBy(2));
  }

  @Override
  public boolean takesOverUnchecked() {
    return replica.isOnlyVoter() && SafeToRunTwice.permitsTakeover(state().configuration());
  }

  @Override
  public void withholdTakeover(String node) {
    clusterController.changeStatusWithoutPlanning(
        status -> status.node(node).set(NodeFlag.TAKEOVER_WITHHELD, true),
        dependencies.clock().instant());
  }

  /** Withholds the takeover from a lost member, or leaves it to fencing once that is enabled. */
  private void updateWithheldTakeover(NodeState node) {
    Instant now = dependencies.clock().instant();
    boolean isFencingEnabled = FencingService.isEnabled(state().configuration(), now);
    if (isFencingEnabled && node.isTakeoverWithheld()) {
      clusterController.changeStatusWithoutPlanning(
          status -> status.node(node.name()).remove(NodeFlag.TAKEOVER_WITHHELD), now);
    } else if (!isFencingEnabled && isTakeoverUnsafe(node)) {
      withholdTakeover(node.name());
    }
  }

  /** Whether a member without a vote may keep running services that must not run twice. */
  private boolean isTakeoverUnsafe(NodeState node) {
    String name = node.name();
    return replica.isOnlyVoter()
        && dependencies.nodes().get().member(name).isPresent()
        && node.shouldBeUp()
        // The takeover has happened already, and the safety gate refuses all unmarked services.
        && !node.has(NodeFlag.SPLIT_INDEX)
        && !SafeToRunTwice.permitsTakeover(state().configuration())
        && !NodeListUpdater.runsNothing(LostNodeMarker.withMemberLost(state(), name), name);
  }

  ShutdownApprover shutdownApprover() {
    return shutdownApprover;
  }

  /** Starts no further actions, because another member is about to lead. */
  void pausePlanning() {
    isPlanningPaused = true;
    clusterController.pausePlanning();
  }

  /** Ends a pause. A new leader still waits for the reports of the nodes. */
  void resumePlanning() {
    if (isPlanningPaused) {
      isPlanningPaused = false;
      startPlanningIfAllowed();
    }
  }

  /** Starts no further actions until {@link #overridesApplied} is called. */
  void overridesRequested() {
    awaitedOverrides++;
    clusterController.pausePlanning();
  }

  /** Continues with the configuration that contains the requested overrides. */
  void overridesApplied(Configuration configuration) {
    configured(configuration);
    awaitedOverrides--;
    startPlanningIfAllowed();
  }

  boolean awaitsOverrides() {
    return awaitedOverrides > 0;
  }

  /** Appends an entry, unless this member has been elected again since this leader began. */
  CompletableFuture<AppendResult> appendInOwnTerm(byte[] entry) {
    return replica.appendInTerm(new EpochAndTerm(token().epoch(), token().term()), entry);
  }

  private void startPlanningIfAllowed() {
    if (isDeciding && !isPlanningPaused && !awaitsOverrides()) {
      clusterController.start(dependencies.clock().instant());
    }
  }

  /** Handles a node's report. */
  void reported(NodeReport report) {
    enqueue(() -> {
      if (shutdownApprover.isApproved(report)) {
        // The node must not join again: the confirmation is on its way, or was lost.
        reportCollector.reported(report.node());
        stateReplicator.whenCommitted(isCommitted -> {
          if (isCommitted) {
            shutdownApprover.nodeStopped(report.node());
          }
        });
        return;
      }
      if (isKeptOut(report.node())) {
        reportCollector.reported(report.node());
        return;
      }
      if (clusterController.isOutdated(report)) {
        announceLeadership(report.node());
        return;
      }
      operationDeadlines.reported(
          report.node(), report.runningOperations(), dependencies.pauses().runningTime());
      for (OperationReport result : report.unconfirmedResults()) {
        stateReplicator.includeResult(report.node(), result);
      }
      reportCollector.reported(report.node());
      watchdogFencing.nodeReported(report);
      clusterController.nodeReported(report, dependencies.clock().instant());
    });
  }

  /** Whether a node must not join again, because its removal relies on it running nothing. */
  private boolean isKeptOut(String node) {
    NodeList nodes = dependencies.nodes().get();
    return nodes.wasRemoved(node)
        || (nodes.isIn(NodeList.Phase.LEAVING, node)
            && !node.equals(dependencies.node())
            && NodeListUpdater.runsNothing(state(), node));
  }

  /** Handles a node's request for a watchdog lease. */
  void leaseRequested(ClusterMessage.LeaseRequest leaseRequest) {
    if (watchdogFencing.leaseRequested(leaseRequest)) {
      enqueue(() -> {});
    }
  }

  /** Handles the result of an operation. */
  void resultReceived(String node, OperationReport operationReport) {
    enqueue(() -> {
      if (clusterController.hasMissingResults(operationReport)) {
        // An earlier result was lost with its connection. The node's report contains it.
        announceLeadership(node);
        return;
      }
      // A lost node must keep its result, which counts only with its next report.
      if (clusterController.isNewResult(operationReport)) {
        stateReplicator.includeResult(node, operationReport);
      }
      clusterController.resultReceived(operationReport, dependencies.clock().instant());
    });
  }

  /** Handles the loss of a node. */
  public void nodeLost(String node) {
    enqueue(() -> reportCollector.nodeLost(node));
  }

  @Override
  public void declareLost(String node) {
    fencingDispatcher
        .removeAssignmentsOf(node)
        .forEach(assignment ->
            fencingEnded(assignment, false, node + " was assigned to fence it and is lost"));
    state().status().findNode(node).ifPresent(this::updateWithheldTakeover);
    clusterController.nodeLost(node, dependencies.clock().instant());
  }

  /**
   * Queues an event. Queued events are handled together, because a thousand reports need one
   * decision.
   */
  private void enqueue(Runnable event) {
    queuedEvents.add(event);
    if (queuedEvents.size() == 1) {
      dependencies.loop().execute(this::handleQueuedEvents);
    }
  }

  private void applyQueuedEvents() {
    if (queuedEvents.isEmpty() || isClosed) {
      return;
    }
    queuedEvents.add(watchdogFencing::replicateLeases);
    List<Runnable> events = List.copyOf(queuedEvents);
    queuedEvents.clear();
    clusterController.batch(events, dependencies.clock().instant());
  }

  /** Returns whether the reports have arrived for which this leader has waited. */
  public boolean isDeciding() {
    return isDeciding;
  }

  /** Returns the signers that wait in the latest decision. */
  public List<HandoverWait> handoverWaits() {
    return clusterController
        .executionPolicy()
        .map(policy -> policy.timedWaits().handovers())
        .orElse(List.of());
  }

  /** Returns the token of the latest decision. */
  public LeaderToken token() {
    return clusterController.token();
  }

  /** Returns the controller after it has handled all queued events. */
  public ClusterController clusterController() {
    handleQueuedEvents();
    return clusterController;
  }

  @Override
  public void startOperation(OperationAssignment assignment) {
    neverSentOperations.add(assignment);
    sendAfterCommit(assignment);
  }

  private void sendAfterCommit(OperationAssignment assignment) {
    unsentOperations.add(assignment.number());
    stateReplicator.sendAfterCommit(() -> {
      boolean isFirstTime = neverSentOperations.remove(assignment);
      unsentOperations.remove(assignment.number());
      // It may have been withdrawn, or its node lost, while a slow disk held up the commit.
      if ((isFirstTime || assignment.token().equals(token()))
          && clusterController.pendingOperations().stream()
              .anyMatch(assignment::isSameAssignment)) {
        sendOperation(assignment);
      }
    });
  }

  @Override
  public boolean wasNeverSent(OperationAssignment assignment) {
    return neverSentOperations.stream().anyMatch(assignment::isSameAssignment);
  }

  @Override
  public long fencingMemberCount(ClusterState state) {
    return dependencies.fencingMembers().get().size();
  }

  /** Logs the repetition, which is not an event of the cluster. */
  @Override
  public void reassignOperation(OperationAssignment assignment) {
    if (unsentOperations.contains(assignment.number())) {
      return;
    }
    String subject = EventLine.subject(assignment.operation());
    dependencies.daemonLogger().log(subject + " assigned again " + assignment.token().logText());
    sendAfterCommit(assignment);
  }

  /**
   * Sends an operation to its node. A missing connection is no failure of the operation: either the
   * node's next report shows that it is missing, or the node is lost, or the deadline passes.
   */
  private void sendOperation(OperationAssignment assignment) {
    String node = assignment.operation().node();
    dependencies
        .messageSender()
        .send(node, new ClusterMessage.OperationAssignmentMessage(assignment));
  }

  @Override
  public void startFencing(FencingAssignment assignment) {
    fencingStartTimes.put(assignment, dependencies.clock().instant());
    unsentFencings.add(assignment);
    fencingListener.run();
    stateReplicator.sendAfterCommit(() -> {
      // The target may have returned while a slow disk held up the commit.
      if (unsentFencings.remove(assignment)) {
        watchdogFencing.fence(fencingDispatcher.restrict(assignment), this::assignFencing);
      } else {
        fencingEnded(assignment, false, "the rules no longer request it");
      }
    });
  }

  @Override
  public void cancelFencing(FencingAssignment assignment) {
    if (!unsentFencings.remove(assignment)) {
      // This waits for no commit, because the device would not wait for a slow disk either.
      dependencies.loop().execute(() -> cancelSentFencing(assignment));
    }
  }

  private void cancelSentFencing(FencingAssignment assignment) {
    if (!isClosed) {
      watchdogFencing.cancel(assignment, fencingDispatcher::cancel);
    }
  }

  private FencingDeviceAccess deviceAccess() {
    return clusterController.executionPolicy().orElse(ExecutionPolicy.UNLIMITED).deviceAccess();
  }

  private void assignFencing(FencingAssignment assignment) {
    if (isClosed) {
      return;
    }
    String request = RequestedFencing.id(state(), assignment.target()).orElse(null);
    if (!fencingDispatcher.assign(assignment.forOperatorRequest(request))) {
      fencingEnded(assignment, false, "the member assigned to fence it is unreachable");
      return;
    }
    Duration timeout =
        FencingDispatcher.timeout(
            assignment, clusterController.state().configuration(), dependencies.clock().instant());
    dependencies.loop().schedule(timeout, () -> fencingTimedOut(assignment, timeout));
  }

  private void fencingTimedOut(FencingAssignment assignment, Duration timeout) {
    String member = fencingDispatcher.assignedMember(assignment);
    if (member != null && !isClosed) {
      fencingDispatcher.cancel(assignment);
      fencingEnded(
          assignment,
          false,
          "%s gave no result within %d s".formatted(member, timeout.toSeconds()));
    }
  }

  /** Handles the result of the fencing devices. */
  void devicesEnded(ClusterMessage.FencingResultMessage result) {
    FencingAssignment assignment = result.assignment();
    if (fencingStartTimes.containsKey(assignment) && result.leavesPower(state().configuration())) {
      isolations.add(assignment);
    }
    fencingEnded(assignment, result.succeeded(), result.reason());
  }

  private void fencingEnded(FencingAssignment assignment, boolean succeeded, String reason) {
    fencingDispatcher.remove(assignment);
    watchdogFencing.devicesEnded(assignment, succeeded, reason);
  }

  private void finishFencing(FencingAssignment assignment, boolean succeeded, String reason) {
    if (fencingStartTimes.remove(assignment) == null) {
      return;
    }
    Instant now = dependencies.clock().instant();
    recordFencing(
        new FencingRecord(
            assignment.target(),
            assignment.action(),
            succeeded,
            RequestedFencing.operator(state(), assignment.target()).orElse(dependencies.node()),
            reason,
            now.toEpochMilli()));
    if (isolations.remove(assignment)) {
      clusterController.nodeIsolated(assignment, reason, now);
    } else {
      clusterController.fencingFinished(assignment, succeeded, reason, now);
    }
    Duration delay =
        succeeded ? FENCED_NODE_CHECK_DELAY : clusterController.fencingRetryDelay(assignment);
    schedule(delay, then -> checkAfterFencing(assignment, succeeded));
  }

  /** Handles the fencing of a node that an earlier leader requested and may not have replicated. */
  void fencedForPreviousLeader(String by, ClusterMessage.FencingResultMessage earlier) {
    FencingAssignment assignment = earlier.assignment();
    enqueue(() -> {
      if (!PreviousLeaderFencing.isUnrecorded(clusterController.state(), earlier)) {
        return;
      }
      Instant now = dependencies.clock().instant();
      reportCollector.reported(assignment.target());
      String requester = RequestedFencing.operator(state(), assignment.target()).orElse(by);
      recordFencing(PreviousLeaderFencing.toFencingRecord(requester, earlier, now));
      clusterController.nodeConfirmedOff(
          assignment.target(),
          status -> PreviousLeaderFencing.markFenced(status, earlier, now),
          new EventLine(PreviousLeaderFencing.eventText(by, earlier), false, assignment.token()),
          false,
          now);
      schedule(FENCED_NODE_CHECK_DELAY, then -> checkAfterFencing(assignment, true));
    });
  }

  /** Retries a failed fencing. A fenced node that is reachable is asked for a report. */
  private void checkAfterFencing(FencingAssignment assignment, boolean succeeded) {
    if (!succeeded) {
      clusterController.retryFencing(assignment, dependencies.clock().instant());
    } else if (dependencies.reachableNodes().get().contains(assignment.target())) {
      announceLeadership(assignment.target());
    }
  }

  /** Adds a finished fencing to the next state that is replicated. */
  public void recordFencing(FencingRecord record) {
    stateReplicator.addFencingRecord(record);
  }

  /** Sets the task that runs when a fencing is decided, before its commit. */
  public void onFencingDecided(Runnable listener) {
    fencingListener = listener;
  }

  /** Sets the task that runs when the state or the decision may have changed. */
  void onStateChanged(Runnable listener) {
    stateListener = listener;
  }

  /** Returns the running fencing assignments with their start times. */
  public Map<FencingAssignment, Instant> runningFencing() {
    return new LinkedHashMap<>(fencingStartTimes);
  }

  @Override
  public boolean hasWorkerSessions() {
    return true;
  }

  @Override
  public void notifyFencedNode(String node) {
    stateReplicator.sendAfterCommit(() ->
        dependencies
            .messageSender()
            .send(node, new ClusterMessage.FencedNotice(clusterController.token())));
  }

  @Override
  public void confirmShutdown(String node) {
    shutdownApprover.approve(node);
    stateReplicator.sendAfterCommit(() -> shutdownApprover.nodeStopped(node));
  }

  @Override
  public void replicate(ClusterState state, List<EventLine> eventLines) {
    watchdogFencing.statusAppended(state.status());
    LeaderToken token = clusterController.token();
    stateReplicator.sendAfterCommit(() -> sentToken = token);
    stateReplicator.append(state, eventLines.stream().map(this::withLastContact).toList());
    stateListener.run();
  }

  @Override
  public boolean reportsWaits() {
    return true;
  }

  private EventLine withLastContact(EventLine line) {
    String node = line.fact().node();
    return node != null && line.fact().kind().followsSilence()
        ? line.with(line.fact().withTimes(dependencies.contacts().findLastContact(node), null))
        : line;
  }

  @Override
  public void statusCommitted(
      ReportedClusterStatus status, List<EventLine> eventLines, Map<String, Long> results) {
    watchdogFencing.statusCommitted(status);
    eventLines.forEach(dependencies.daemonLogger()::log);
    results.forEach((node, serial) ->
        dependencies.messageSender().send(node, new ClusterMessage.ResultsCommitted(serial)));
  }

  @Override
  public void appendFailed(Throwable problem) {
    String consequence = "the state was not replicated, so its actions are not started: ";
    dependencies.daemonLogger().warn(consequence + problem.getMessage());
    dependencies.onReplicationFailure().run();
  }

  /** Stops deciding, because this member does not lead any more. */
  void close() {
    isClosed = true;
    fencingStartTimes.keySet().forEach(fencingDispatcher::cancel);
    stateReplicator.close();
    watchdogFencing.close();
    reportCollector.close();
  }
}
