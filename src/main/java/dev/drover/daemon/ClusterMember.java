package dev.drover.daemon;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.command.agents.AgentToolHandler;
import dev.drover.daemon.command.surveys.ClusterObserver.UndecidedObservation;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.core.ReplicatedState.AppliedConfigurationNotifier;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.idle.CommitWarmUp;
import dev.drover.daemon.idle.WarmUp;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeaderMessageHandler;
import dev.drover.daemon.leader.OperationDeadlines;
import dev.drover.daemon.messaging.MessageAuthorization;
import dev.drover.daemon.messaging.MessageHandlers;
import dev.drover.daemon.messaging.NodeConnections;
import dev.drover.daemon.metrics.NodeHealth;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.executor.AgentResult;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MemberRequest.AnnounceExit;
import dev.drover.protocol.MemberRequests;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.protocol.socket.CommandSocketServer;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LeadershipListener;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.recording.Decider;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.LogEntry;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Passes the events of other nodes and of the log to the {@link MemberParts} of a member or
 * witness. On the event loop only.
 */
public final class ClusterMember
    implements NodeConnections.NodeListener,
        LeadershipListener,
        PausableLeadership,
        CommandSocketServer.Handler,
        AutoCloseable {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(1);

  private final NodeContext context;
  private final NodeRuntime runtime;
  private final MemberParts parts;
  private final AppliedConfigurationNotifier configurationNotifier;
  private final MessageHandlers messageHandlers = new MessageHandlers();
  private final WarmUp warmUp;
  private final CommitWarmUp commitWarmUp;
  private final OperationDeadlines ownDeadlines = new OperationDeadlines();
  private final CompletableFuture<String> replicationFailure = new CompletableFuture<>();
  private Function<PeerIdentity, Duration> timeSinceHeartbeat = peer -> Duration.ZERO;
  private BooleanSupplier hasNewEvent = () -> true;
  private boolean isClosed;

  /** Whether the disk has kept this member from opening its log. */
  private boolean isWithoutLog;

  private volatile boolean isStarting = true;

  /** Creates a member that has not started. */
  ClusterMember(NodeRuntime runtime, PlannerLoader plannerLoader) {
    this.runtime = runtime;
    this.context = runtime.context;
    this.configurationNotifier =
        new AppliedConfigurationNotifier(context.loop(), this::configurationChanged);
    this.parts = new MemberParts(runtime, plannerLoader, this);
    this.warmUp =
        new WarmUp(
            context,
            parts.replicatedState,
            parts.rules,
            runtime.fencingService,
            runtime.activity,
            this::hasUrgentWork,
            () -> activeLeader() != null);
    this.commitWarmUp =
        new CommitWarmUp(
            context.loop(), context.monotonicClock(), runtime.activity, this::appendEmptyEntry);
    registerMessageHandlers();
    context.nodes().onChange(list -> context.loop().execute(this::nodesChanged));
  }

  private void nodesChanged() {
    if (!isClosed) {
      openLogIfDecided();
      parts.pair.nodesChanged();
      parts.nodeListUpdater.proceed();
    }
  }

  private void openLogIfDecided() {
    if (!isClosed && parts.disk.isWritable()) {
      parts.logStatusExchange.openLogIfDecided();
    }
  }

  /** Handles an entry of the log after it was applied. Called on any thread. */
  void entryApplied(LogEntry entry, ClusterState before) {
    context.statistics().entryApplied(entry);
    if (!(entry instanceof LogEntry.StatusChange change) || !change.events().isEmpty()) {
      runtime.activity.noteActivity();
    } else if (!change.patch().nodes().isEmpty()) {
      runtime.activity.noteRoutineEvent();
    }
    context
        .loop()
        .execute(() -> {
          if (entry instanceof LogEntry.NodeListChange) {
            parts.nodeListExchange.readLog();
          }
          if (!changesOnlyVersion(entry, before)) {
            configurationNotifier.entryApplied(entry);
          }
          parts.alerts.entryApplied(entry, before, activeLeader() != null);
        });
  }

  /** Whether an agent has written the marks that its record had already, which needs no plan. */
  private boolean changesOnlyVersion(LogEntry entry, ClusterState before) {
    return entry instanceof LogEntry.OverrideChange change
        && change.expectedVersion() != null
        && before.configuration().equals(parts.replicatedState.appliedConfiguration());
  }

  void operationEnded(OperationAssignment assignment, AgentResult result) {
    context
        .loop()
        .execute(() ->
            parts.alerts.operationEnded(
                assignment.operation(), result.operationResult(), result.duration()));
  }

  void fencingFailedWithoutLeader(FencingRecord attempt) {
    context.statistics().fencingEnded(attempt);
    parts.alerts.fencingEnded(attempt);
  }

  boolean isClosed() {
    return isClosed;
  }

  @Override
  public @Nullable String leader() {
    return parts.leadershipManager.leader();
  }

  @Override
  public void stopDeciding() {
    parts.leadershipManager.stopDeciding();
  }

  @Override
  public void resumeDeciding() {
    parts.leadershipManager.resumeDeciding();
  }

  @Override
  public void leadershipGained(EpochAndTerm term) {
    context.statistics().leaderElected();
    context
        .loop()
        .execute(() -> {
          parts.nodeListExchange.readLog();
          parts.fencingMessages.leaderChanged(null);
          parts.membership.contacts().leaderChanged(true);
          parts.leadershipManager.leadershipGained(term);
          repeatToolRequests(node -> true);
        });
  }

  @Override
  public void leaderChanged(@Nullable String leader) {
    if (leader != null) {
      context.statistics().leaderElected();
    }
    context
        .loop()
        .execute(() -> {
          parts.fencingMessages.leaderChanged(leader);
          parts.membership.contacts().leaderChanged(leader != null);
          parts.leadershipManager.leaderChanged(leader);
          repeatToolRequests(node -> !node.equals(leader));
        });
  }

  private void repeatToolRequests(Predicate<String> sentTo) {
    parts.messaging.pendingRequests().abandon(AgentToolHandler.VERB, sentTo);
  }

  @Override
  public void failed(String reason) {
    context
        .loop()
        .execute(() -> {
          context
              .logger()
              .warn(
                  "replication failed: %s; the daemon restarts as soon as it can write"
                      .formatted(reason));
          // Until the disk works, a new process would fail too. This one can still run
          // resources.
          context.machine().newThread("replication").execute(this::closeFailedLog);
          context
              .loop()
              .whenComplete(
                  parts.disk.awaitWritable().thenCompose(writable -> awaitIdle()),
                  idle -> replicationFailed(reason));
        });
  }

  private void closeFailedLog() {
    try {
      Objects.requireNonNull(replica()).close();
    } catch (IOException | RuntimeException e) {
      context.logger().warn("the log cannot be closed: " + e.getMessage());
    }
  }

  private CompletableFuture<Void> awaitIdle() {
    return context.loop().waitUntil(this::isIdle);
  }

  private boolean isIdle() {
    return !parts.nodeWorker.isChangingResources() && !parts.fencingMessages.isFencing();
  }

  private void registerMessageHandlers() {
    new LeaderMessageHandler(parts.leadershipManager, parts.leadershipTransfer)
        .registerWith(messageHandlers);
    parts.fencingMessages.registerWith(messageHandlers);
    messageHandlers.register(
        ClusterMessage.CommandRequest.class, parts.commandRouter::commandReceived);
    messageHandlers.register(
        ClusterMessage.CommandResponse.class,
        (from, connection, message) ->
            parts.messaging.pendingRequests().responseReceived(from.name(), message));
    messageHandlers.register(
        ClusterMessage.LogStatus.class,
        (from, connection, message) -> logStatusReceived(from, message));
    messageHandlers.register(
        ClusterMessage.MemberHealth.class,
        (from, connection, message) -> healthReceived(from, message));
    messageHandlers.register(
        ClusterMessage.VoteMessage.class,
        (from, connection, message) -> parts.pair.voteMessageReceived(from.name(), message));
    messageHandlers.register(
        ClusterMessage.LeaderAnnouncement.class,
        (from, connection, message) -> leaderAnnounced(from.name(), message));
    messageHandlers.register(
        ClusterMessage.ShutdownConfirmation.class,
        (from, connection, message) -> shutdownConfirmed(from.name(), message));
    messageHandlers.register(
        ClusterMessage.LeaseGrant.class,
        (from, connection, message) -> parts.leaseRequester.handleMessage(from.name(), message));
    messageHandlers.register(
        ClusterMessage.NodeListMessage.class,
        (from, connection, message) -> context.nodes().adopt(message.nodes()));
    registerWorkerMessage(ClusterMessage.OperationAssignmentMessage.class);
    registerWorkerMessage(ClusterMessage.ResultsCommitted.class);
    registerWorkerMessage(ClusterMessage.FencedNotice.class);
  }

  private <M extends ClusterMessage> void registerWorkerMessage(Class<M> type) {
    messageHandlers.register(
        type, (from, connection, message) -> parts.nodeWorker.handleMessage(from.name(), message));
  }

  private void healthReceived(PeerIdentity from, ClusterMessage.MemberHealth health) {
    parts.health.healthReceived(from, health);
    parts.restartAllowance.setAnnounced(
        from.name(), health.isExitPlanned() && !health.isShuttingDown());
    if (health.isExitPlanned()) {
      parts
          .failureDetector
          .restarts()
          .exitAnnounced(from.name(), health.daemonId(), health.isShuttingDown());
    }
  }

  private void logStatusReceived(PeerIdentity peer, ClusterMessage.LogStatus status) {
    String from = peer.name();
    parts.health.sendTo(from);
    parts.leadershipManager.logStatusReceived(from, status);
    // The status may make this member write to its disk, or restart. It is repeated.
    if (!parts.pair.logStatusReceived(from, status) || !parts.disk.isWritable()) {
      return;
    }
    if (status.asksToJoin() && parts.leadershipManager.isLeaderElected()) {
      parts.blockedLog.joinRequested(from);
    }
    boolean wasOpen = replica() != null;
    if (parts.logStatusExchange.statusReceived(from, status) && !parts.faultyNodes.isFaulty(peer)) {
      parts.memberAdmission.statusReceived(from, status);
    }
    if (!wasOpen && replica() != null) {
      parts.pair.logOpened();
    }
  }

  private void leaderAnnounced(String from, ClusterMessage.LeaderAnnouncement announcement) {
    if (parts.pair.ignoresLeaderOf(announcement.token().epoch())) {
      return;
    }
    parts.leaderLossHandler.leaderAnnounced(from, announcement.token());
    parts.fencingMessages.leaderAnnounced(from, announcement.token());
    parts.leaseRequester.handleMessage(from, announcement);
    parts.nodeWorker.handleMessage(from, announcement);
  }

  private void shutdownConfirmed(String from, ClusterMessage.ShutdownConfirmation confirmation) {
    if (confirmation.isRemovedFromMembers()) {
      parts.logStatusExchange.removedFromMembers(from);
      if (!parts.nodeWorker.isShutdownRequested()) {
        return;
      }
    }
    parts.nodeWorker.handleMessage(from, confirmation);
  }

  @Override
  public void messageReceived(
      PeerIdentity from, @Nullable Connection connection, ClusterMessage message) {
    if (connection != null
        && !from.role().isOperator()
        && context.site().revokes(from, connection.certificateTime())) {
      return; // received just before the removal
    }
    parts.messaging.protocolVersions().recordVersion(from.name(), message);
    if (message instanceof ClusterMessage.OperationResultMessage) {
      runtime.activity.noteRoutineEvent(); // a decision may precede its log entry
    }
    if (message instanceof ClusterMessage.NodeReportMessage report) {
      if (from.role() == PeerRole.WORKER) {
        parts.faultyNodes.daemonSeen(from, report.report().daemonStartId(), false);
      }
      if (parts.faultyNodes.isFaulty(from)) {
        return; // It would cancel the fencing.
      }
    }
    if (message instanceof ClusterMessage.ShutdownRequest && from.role() == PeerRole.WORKER) {
      parts.faultyNodes.exitPlanned(from);
    } else if (message instanceof ClusterMessage.CommandRequest command
        && MemberRequests.read(command) instanceof AnnounceExit
        && from.role() == PeerRole.WORKER) {
      parts.restartAllowance.setAnnounced(from.name(), true);
      parts.faultyNodes.exitPlanned(from);
      parts
          .messaging
          .sender()
          .send(from.name(), new CommandResponse(command.requestId(), CommandResponse.OK, ""));
      return;
    }
    String rejectionReason = MessageAuthorization.rejectionReason(from, message);
    if (rejectionReason == null && from.role() == PeerRole.WORKER) {
      sendAlertsAbout(message);
    }
    if (rejectionReason != null) {
      context.logger().warn(from.uri() + " " + rejectionReason);
    } else if (!messageHandlers.handle(from, connection, message)) {
      throw new IllegalStateException("no handler for " + message.getClass().getSimpleName());
    }
  }

  /** Calls the alert agents for new results of a worker node if this member leads. */
  private void sendAlertsAbout(ClusterMessage message) {
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader == null) {
      return;
    }
    resultsIn(message).stream()
        .filter(activeLeader.clusterController()::isNewResult)
        .forEach(result -> context.loop().execute(() -> parts.alerts.workerNodeReported(result)));
  }

  private static List<OperationReport> resultsIn(ClusterMessage message) {
    if (message instanceof ClusterMessage.OperationResultMessage result) {
      return List.of(result.report());
    }
    if (message instanceof ClusterMessage.NodeReportMessage report) {
      return report.report().unconfirmedResults();
    }
    return List.of();
  }

  /** Returns whether a member leads in a term, as far as this member's log shows. */
  boolean isLeaderInLog(String other, LeaderToken token) {
    RaftReplica replica = parts.membership.log().replica();
    return replica != null
        && replica.isLeader(other, new EpochAndTerm(token.epoch(), token.term()));
  }

  /** Logs that the cluster's rules cannot be used; the leader also adds an event. */
  void rulesFailed(String line) {
    context
        .loop()
        .execute(() -> {
          ActiveLeader activeLeader = activeLeader();
          if (activeLeader == null) {
            context.logger().warn(line);
          } else {
            activeLeader
                .clusterController()
                .changeStatus(status -> {}, EventLine.problem(line), context.clock().instant());
          }
        });
  }

  /** Ends this member's part in the replication; only a new process can take part again. */
  void replicationFailed(String reason) {
    if (!isClosed) {
      replicationFailure.complete(reason);
    }
  }

  /** Completes with the reason if the replication ends by itself. */
  CompletableFuture<String> replicationFailure() {
    return replicationFailure;
  }

  /**
   * Starts the member.
   *
   * @param timeSinceHeartbeat how long ago the last heartbeat of a node arrived
   * @param reachableTime how long a node has been reachable without a gap
   * @param lastContact when this member and another last heard each other
   */
  void start(
      Function<PeerIdentity, Duration> timeSinceHeartbeat,
      Function<PeerIdentity, Duration> reachableTime,
      Function<String, Optional<Instant>> lastContact) {
    parts.partnerContact.useHeartbeats(lastContact);
    this.timeSinceHeartbeat = timeSinceHeartbeat;
    parts.membership.voters().useHeartbeats(reachableTime);
    context.pauses().tick();
    parts.failureDetector.watchHeartbeats(timeSinceHeartbeat);
    parts.health.start();
    context.loop().whenComplete(parts.disk.awaitWritable(), writable -> openLogIfDecided());
    context.loop().repeat(CHECK_INTERVAL, parts.logStatusExchange::resendUntilFollowing);
    context.loop().repeat(CHECK_INTERVAL, this::checkLeadership);
    context
        .loop()
        .repeat(
            CHECK_INTERVAL, () -> parts.rules.prepare(context, () -> configurationChanged(true)));
    runtime.shrinkHeapWhenQuiet();
    if (context.site().role() == PeerRole.MEMBER) {
      parts.clientNetwork.start();
    }
    if (runtime.environment.needsWarmUp() && context.site().role() == PeerRole.MEMBER) {
      runtime.activity.watch(context.loop(), this::isBusy);
      warmUp.start();
      commitWarmUp.start();
    }
  }

  private void checkLeadership() {
    context.pauses().tick();
    wakeDiskIfActive();
    parts.leadershipManager.checkBlockedLog(parts.blockedLog.isBlocked());
    parts.leadershipManager.checkLeaderWithoutVote(parts.membership.reachableNodes());
    parts.health.check(
        ownDeadlines.isAnyOverdue(
            parts.nodeWorker.executor().unfinishedOperations(), context.pauses().runningTime()));
    parts.electingMajority.check();
    if (!isWithoutLog && replica() == null && parts.disk.problem() != null) {
      // No log will say so, and this member must work for the leader that announces itself.
      isWithoutLog = true;
      parts.leadershipManager.leaderChanged(null);
    }
    parts.pair.check();
    parts.slotAgreement.check();
    parts.partnerContact.store();
    parts.formerLogToken.check(parts.logStatusExchange);
    parts.nodeListExchange.readLog();
    parts.nodeListUpdater.proceed();
    if (isStarting && followsOrHasDecided()) {
      isStarting = false;
    }
  }

  private void wakeDiskIfActive() {
    if (hasNewEvent.getAsBoolean() || isBusy()) {
      hasNewEvent = runtime.activity.nextEvent();
      parts.disk.noteActivity();
    }
  }

  private boolean followsOrHasDecided() {
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader != null) {
      return activeLeader.clusterController().executionPolicy().isPresent();
    }
    String leader = parts.leadershipManager.reachableLeader();
    return leader != null && !leader.equals(context.node());
  }

  /** Whether this member has yet to follow a leader, or to decide as one. On any thread. */
  public boolean isStarting() {
    return isStarting;
  }

  /** Whether the cluster has no leader, or carries out a transition. */
  private boolean isBusy() {
    ActiveLeader activeLeader = activeLeader();
    return leader() == null
        || parts.nodeWorker.isChangingResources()
        || (activeLeader != null && activeLeader.clusterController().isBusy());
  }

  /** A leader predicts the readiness before it warms up, so that both do not compete. */
  private boolean hasUrgentWork() {
    ClusterReadiness readiness = parts.readiness.current();
    return isBusy()
        || (readiness != null && readiness.limitation() == ClusterReadiness.Limitation.OUTDATED);
  }

  private Optional<CompletableFuture<Boolean>> appendEmptyEntry() {
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader == null
        || activeLeader.state().configuration().resources().isEmpty()
        || hasUrgentWork()) {
      return Optional.empty();
    }
    return activeLeader.appendEmptyEntry();
  }

  @Override
  public void connected(PeerIdentity peer, String host) {
    parts.failureDetector.connected(peer, host);
    if (peer.role() == PeerRole.MEMBER) {
      // A machine can reboot within the timeout of its heartbeats.
      runtime.fencingService.nodeReachable(peer.name());
    }
    parts.nodeListExchange.sendTo(peer);
    if (peer.role() == PeerRole.MEMBER || peer.role() == PeerRole.WITNESS) {
      parts.logStatusExchange.send(peer.name());
    }
    announceLeadership(peer);
  }

  @Override
  public void disconnected(PeerIdentity peer, boolean isClosedByPeer) {
    boolean isConnected = parts.messaging.connections().peers().contains(peer);
    if (isClosedByPeer && !isConnected) {
      parts.failureDetector.daemonEnded(peer);
    }
    // Messages that were lost with the connection are sent again over the remaining ones.
    parts.nodeListExchange.sendTo(peer);
    announceLeadership(peer);
    parts.nodeWorker.disconnected(peer.name());
    parts.commandRouter.connectionClosed();
    repeatToolRequests(peer.name()::equals);
    if (!isConnected) {
      parts.faultyNodes.disconnected(peer, isClosedByPeer);
      parts.messaging.pendingRequests().disconnected(peer.name());
    }
  }

  /** Asks a node for its report if this member leads. */
  void announceLeadership(PeerIdentity peer) {
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader != null
        && (peer.role() == PeerRole.MEMBER || peer.role() == PeerRole.WORKER)) {
      activeLeader.announceLeadership(peer.name());
    }
  }

  /** Handles that heartbeats of a node arrive, or do not arrive any more. */
  void heartbeatsChanged(PeerIdentity peer, boolean isUp) {
    if (peer.role() == PeerRole.MEMBER && isUp) {
      runtime.fencingService.nodeReachable(peer.name());
    } else if (peer.role() == PeerRole.MEMBER) {
      runtime.fencingService.nodeSilent(peer.name(), parts.failureDetector.heartbeatTimeout());
    }
    parts.membership.reachableNodes().heartbeatsChanged(peer, isUp);
    if (!peer.role().isOperator()) {
      parts.membership.contacts().heartbeatsChanged(peer.name(), isUp);
    }
    parts.faultyNodes.heartbeatsChanged(peer, isUp);
  }

  /** Handles that a node sends heartbeats and can work, or that this has ended. */
  void reachabilityChanged(PeerIdentity peer, boolean isReachable) {
    if (peer.role().isOperator() || isClosed) {
      return;
    }
    runtime.activity.noteActivity();
    parts.failureDetector.heartbeatsChanged(peer, isReachable);
    if (!isReachable) {
      context.statistics().heartbeatsLost(peer.name());
      parts.hypervisors.begin(peer.name());
      parts
          .membership
          .lossConfirmation()
          .nodeUnreachable(peer.name(), parts.failureDetector.heartbeatTimeout());
      return;
    }
    parts.hypervisors.end(peer.name());
    runtime.fencingService.nodeReachable(peer.name());
    parts.membership.lossConfirmation().nodeReachable(peer.name());
    parts.pair.nodeReachable(peer.name());
    boolean hasJoined = !parts.membership.reachableNodes().contains(peer.name());
    parts.membership.reachableNodes().add(peer);
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader != null && peer.role() != PeerRole.WORKER) {
      activeLeader.voterReturned();
      commitWarmUp.voterReturned();
    }
    if (hasJoined && peer.role() != PeerRole.WITNESS) {
      context.loop().execute(() -> parts.alerts.nodeChanged(peer.name(), true));
    }
  }

  void nodeLost(PeerIdentity peer) {
    parts.hypervisors.end(peer.name());
    ActiveLeader leader = activeLeader();
    if (leader != null && context.site().nodeList().wasRemoved(peer.name())) {
      // It may have been assigned to fence another node.
      leader.declareLost(peer.name());
    }
    if (isClosed || context.site().nodeList().roleOf(peer.name()) != peer.role()) {
      return;
    }
    parts.membership.reachableNodes().remove(peer.name());
    if (peer.role() == PeerRole.WITNESS) {
      return;
    }
    parts.fencingMessages.nodeLost();
    context.loop().execute(() -> parts.alerts.nodeChanged(peer.name(), false));
    ActiveLeader activeLeader = activeLeader();
    boolean isPartner = peer.role() == PeerRole.MEMBER && parts.pair.memberLost(peer.name());
    if (!isPartner && activeLeader != null) {
      activeLeader.nodeLost(peer.name());
    }
  }

  private void configurationChanged(boolean hasNewRules) {
    runtime.fencingService.useConfiguration(parts.replicatedState.current().state());
    warmUp.configurationChanged(hasNewRules);
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader == null) {
      return;
    }
    if (hasNewRules) {
      activeLeader
          .clusterController()
          .rulesChanged(parts.rules.planner(Decider.LEADER), context.clock().instant());
    }
    parts.leadershipManager.eligibility().configurationChanged(activeLeader);
    activeLeader.configured(parts.replicatedState.current().state().configuration());
    parts.pair.configurationChanged();
    parts.slotAgreement.check();
  }

  @Override
  public void checkLeader(Consumer<Boolean> respond) {
    context.loop().execute(() -> respond.accept(parts.leadershipManager.reachableLeader() != null));
  }

  @Override
  public void handleLocalCommand(
      PeerIdentity operator,
      Instant certificateTime,
      ClusterMessage.CommandRequest command,
      Consumer<ClusterMessage.CommandResponse> respond,
      CompletableFuture<Void> disconnection) {
    context
        .loop()
        .execute(() ->
            parts.commandRouter.handle(operator, certificateTime, command, respond, disconnection));
  }

  /** Handles a request that a resource agent on this node makes by one of its tools. */
  void toolRequestReceived(
      Map<String, String> arguments, Consumer<ClusterMessage.CommandResponse> respond) {
    parts.commandRouter.toolRequestReceived(arguments, respond);
  }

  /** Answers a query of a resource agent on this node from the last replicated state. */
  void answerToolWithoutLeader(
      Map<String, String> arguments, Consumer<ClusterMessage.CommandResponse> respond) {
    parts.commandRouter.answerToolWithoutLeader(arguments, respond);
  }

  /**
   * Asks the leader to move the resources of this node elsewhere. Called on any thread.
   *
   * @param timeLimit the time after which the process ends in any case
   * @return completes once no resource runs here any more
   */
  CompletableFuture<Void> shutDownGracefully(Duration timeLimit) {
    context.loop().execute(() -> parts.successorWait.shutdownRequested(timeLimit));
    context.loop().execute(parts.health::announceShutdown);
    context.loop().execute(parts.pair::shutdownRequested);
    context.loop().execute(parts.leaderLossHandler::shutdownRequested);
    return parts.nodeWorker.requestShutdown();
  }

  /**
   * Prepares the end of this process, after which a new one takes over the running resources.
   * Called on any thread.
   *
   * @return completes when another member leads and no agent changes a resource or fences a node
   */
  CompletableFuture<Void> prepareRestart() {
    context.loop().execute(parts.health::announceExit);
    return CompletableFuture.supplyAsync(
            parts.leadershipTransfer::transferBeforeRestart, context.loop())
        .thenCompose(transferred -> transferred)
        .thenCompose(transferred -> awaitMomentToRestart());
  }

  /** The pair's step comes last, because its check of the contact is soon outdated. */
  private CompletableFuture<Void> awaitMomentToRestart() {
    return awaitIdle()
        .thenCompose(idle -> awaitConfirmedResults())
        .thenCompose(confirmed -> awaitIdle())
        .thenComposeAsync(idle -> parts.pair.prepareRestart(timeSinceHeartbeat), context.loop())
        .thenComposeAsync(
            prepared -> isIdle() ? CompletableFuture.completedFuture(null) : awaitMomentToRestart(),
            context.loop());
  }

  /** A result that is lost with this process would count as an interrupted operation. */
  private CompletableFuture<Void> awaitConfirmedResults() {
    Instant end = context.monotonicClock().instant().plus(CONFIRMATION_TIMEOUT);
    return context
        .loop()
        .waitUntil(() ->
            parts.nodeWorker.createReport().unconfirmedResults().isEmpty()
                || context.monotonicClock().instant().isAfter(end));
  }

  /** Completes when an operator wants this node to leave the cluster. */
  CompletableFuture<Void> stopRequested() {
    return runtime.stopRequests.stopRequested();
  }

  /** Returns whether no resource runs here any more, and none will. */
  boolean hasShutDown() {
    return parts.nodeWorker.isShutDown();
  }

  NodeConnections nodeConnections() {
    return parts.messaging.connections();
  }

  /** Returns the leader that decides on this member; null if this member does not decide. */
  public @Nullable ActiveLeader activeLeader() {
    return parts.leadershipManager.activeLeader();
  }

  /** Returns whether this member can do its part in the cluster. */
  public NodeHealth health() {
    Votes votes = parts.observer.votes();
    return new NodeHealth(
        parts.leadershipManager.leader(),
        votes.present() >= votes.majority(),
        context.statistics().lastDecisionTime(),
        parts.nodeWorker.executor().servingRoles(),
        parts.pair.keepsRolesValid());
  }

  /** Returns what this member knows of the cluster now. */
  public UndecidedObservation observe() {
    return parts.observer.observe();
  }

  public NodeEventLoop loop() {
    return context.loop();
  }

  public ReplicatedState replicatedState() {
    return parts.replicatedState;
  }

  public @Nullable RaftReplica replica() {
    return parts.membership.log().replica();
  }

  public NodeWorker nodeWorker() {
    return parts.nodeWorker;
  }

  /** Ends all parts; resources keep running. */
  @Override
  public void close() throws IOException {
    isClosed = true;
    parts.health.close();
    parts.failureDetector.close();
    parts.hypervisors.close();
    parts.nodeWorker.close();
    parts.alerts.close();
    parts.pair.close();
    parts.readiness.close();
    warmUp.close();
    RaftReplica replica = parts.membership.log().replica();
    if (replica != null) {
      replica.close();
    }
    if (context.nodes().removed().isDone()) {
      new LogFolder(context.site().dataFolder().resolve("log")).deleteWithPrevious();
    }
  }
}
