package dev.drover.daemon;

import dev.drover.controller.EventLine;
import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.controller.protocol.LeaderToken;
import dev.drover.controller.protocol.OperationReport;
import dev.drover.controller.state.ClusterStateMachine;
import dev.drover.daemon.alerts.AlertSender;
import dev.drover.daemon.command.ClusterObserver;
import dev.drover.daemon.command.ClusterObserver.UndecidedObservation;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.CommandRouter;
import dev.drover.daemon.core.ConfigurationTextReader;
import dev.drover.daemon.core.ConfigurationTextReader.CachedConfigurationReader;
import dev.drover.daemon.core.DecisionWarmUp;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.core.ReplicatedState.AppliedConfigurationNotifier;
import dev.drover.daemon.execution.FencingMessageHandler;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.execution.StopRequestHandler;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeaderMessageHandler;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.leader.LeadershipManager.ActiveLeaderFactory;
import dev.drover.daemon.leader.LeadershipTransfer;
import dev.drover.daemon.leader.MemberAdmission;
import dev.drover.daemon.membership.FailureDetector;
import dev.drover.daemon.membership.LogStatusExchange;
import dev.drover.daemon.membership.NodeLossConfirmation;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.membership.VoterReachability;
import dev.drover.daemon.messaging.LinkStates;
import dev.drover.daemon.messaging.MessageAuthorization;
import dev.drover.daemon.messaging.MessageHandlers;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.messaging.NodeConnections;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.daemon.metrics.NodeHealth;
import dev.drover.daemon.noquorum.LeaderLossHandler;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.daemon.noquorum.PowerOffConfirmation;
import dev.drover.daemon.noquorum.TwoMemberFailover;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.ClusterRules.RulesTrialMarker;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.daemon.watchdog.LeaseClock;
import dev.drover.daemon.watchdog.WatchdogLeaseRequester;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LeadershipListener;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.replica.LogStore;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the parts of a member or witness, connects them, and passes them the events of other
 * nodes. On the event loop only.
 */
public final class ClusterMember implements NodeConnections.NodeListener, AutoCloseable {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  private final NodeContext context;
  private final NodeRuntime runtime;
  private final ReplicatedState replicatedState;
  private final AlertSender alerts;
  private final ClusterRules rules;
  private final NodeConnections nodeConnections;
  private final NodeProtocolVersions protocolVersions;
  private final PendingRequests pendingRequests;
  private final ReachableNodes reachableNodes;
  private final FailureDetector failureDetector;
  private final VoterReachability voters;
  private final NodeLossConfirmation lossConfirmation;
  private final StartupLogSelection logSelection;
  private final LogStatusExchange logStatusExchange;
  private final NodeWorker nodeWorker;
  private final WatchdogLeaseRequester leaseRequester;
  private final TwoMemberFailover failover;
  private final LeaderLossHandler leaderLossHandler;
  private final LeadershipManager leadershipManager;
  private final LeadershipTransfer leadershipTransfer;
  private final MemberAdmission memberAdmission;
  private final FencingMessageHandler fencingMessageHandler;
  private final StopRequestHandler stopRequests;
  private final ClusterObserver clusterObserver;
  private final CommandRouter commandRouter;
  private final MessageHandlers messageHandlers = new MessageHandlers();
  private final DecisionWarmUp warmUp;
  private final CompletableFuture<String> replicationFailure = new CompletableFuture<>();
  private boolean isClosed;

  /** Creates a member that has not started. */
  ClusterMember(NodeRuntime runtime, PlannerLoader plannerLoader) {
    NodeContext context = runtime.context;
    DaemonEnvironment environment = runtime.environment;
    LeaseClock leaseClock = runtime.leaseClock;
    SiteConfiguration site = context.site();
    NodeEventLoop loop = context.loop();
    FencingService fencingService = runtime.fencingService;
    this.context = context;
    this.runtime = runtime;
    ClusterStateMachine.ConfigurationReader configurationReader =
        new CachedConfigurationReader(
            (name, text) ->
                ConfigurationTextReader.read(
                    name, text, mistake -> context.logger().warn("configuration: " + mistake)));

    AppliedConfigurationNotifier configurationNotifier =
        new AppliedConfigurationNotifier(loop, this::configurationChanged);
    this.replicatedState =
        new ReplicatedState(
            configurationReader,
            (entry, before) -> {
              context.statistics().entryApplied(entry);
              loop.execute(() -> configurationNotifier.entryApplied(entry));
              loop.execute(() -> alertSender().entryApplied(entry, before, activeLeader() != null));
            });
    this.alerts = AlertSender.create(context, () -> replicatedState.current().state());
    this.rules =
        new ClusterRules(
            replicatedState,
            plannerLoader,
            RulesTrialMarker.in(site.dataFolder(), context.logger()),
            this::rulesFailed);

    LinkStates linkStates = new LinkStates(site, context.clock(), context.logger());
    this.nodeConnections = new NodeConnections(loop, context.logger(), linkStates, this);
    MessageSender messageSender = new MessageSender(site.identity(), loop, nodeConnections, this);
    this.protocolVersions = new NodeProtocolVersions(site.node());
    this.pendingRequests = new PendingRequests(loop, messageSender, RESPONSE_TIMEOUT);

    this.logSelection =
        new StartupLogSelection(
            site,
            new LogStore(
                environment.raftEngine(),
                StartupLogSelection.replicaDependencies(
                    site, replicatedState, new ReplicationListener(), context.machine().bootId())),
            context.logger());
    this.reachableNodes = new ReachableNodes(site);
    this.failureDetector =
        new FailureDetector(site, loop, environment.hostProbe(), context.logger(), this::nodeLost);
    this.voters = new VoterReachability(site, logSelection::replica);
    this.lossConfirmation =
        new NodeLossConfirmation(
            site.node(), voters, site.timeouts().boot(), context.monotonicClock());

    this.nodeWorker =
        runtime.createWorker(
            messageSender,
            (assignment, result) ->
                loop.execute(
                    () ->
                        alerts.operationEnded(
                            assignment.operation(), result.operationResult(), result.duration())));
    // A leader that was deposed while this member was down may announce itself first.
    nodeWorker.executor().acceptLeader(logSelection.latestLeaderToken());
    this.leaseRequester =
        new WatchdogLeaseRequester(
            site.node(),
            nodeWorker::executor,
            runtime.watchdogFeeder,
            leaseClock,
            this::isLeaderInLog,
            messageSender::send);

    PausableLeadership leadership = new LeadershipAccess();
    this.failover =
        new TwoMemberFailover(
            context,
            replicatedState,
            rules,
            logSelection,
            lossConfirmation,
            nodeWorker,
            fencingService,
            environment.hostProbe(),
            leadership,
            peer -> reachabilityChanged(peer, false),
            () -> isClosed);
    this.leaderLossHandler =
        new LeaderLossHandler(
            context,
            replicatedState,
            rules,
            logSelection,
            nodeWorker,
            failover,
            runtime::rebootOrPowerOff,
            () -> isClosed);
    this.leadershipManager =
        new LeadershipManager(
            context,
            replicatedState,
            logSelection,
            new ActiveLeaderFactory(
                context,
                replicatedState,
                rules,
                messageSender,
                reachableNodes,
                lossConfirmation,
                leaseClock,
                fencingService),
            failover,
            leaderLossHandler,
            () -> isClosed);
    this.leadershipTransfer =
        new LeadershipTransfer(
            context, replicatedState, logSelection, reachableNodes, leadershipManager);
    this.logStatusExchange =
        new LogStatusExchange(
            context,
            logSelection,
            messageSender,
            () -> leadership.leader() != null,
            nodeWorker::isShutdownRequested,
            this::replicationFailed);
    this.memberAdmission =
        new MemberAdmission(context, logSelection, messageSender, leadershipManager, failover);
    this.fencingMessageHandler =
        new FencingMessageHandler(
            context, replicatedState, nodeWorker, fencingService, messageSender);
    this.stopRequests = new StopRequestHandler(site.node(), context.logger());
    CommandDependencies commandDependencies =
        new CommandDependencies(
            context,
            replicatedState,
            rules,
            plannerLoader,
            configurationReader,
            runtime.agentQuestions,
            logSelection,
            reachableNodes,
            voters,
            leadershipManager,
            failover,
            new PowerOffConfirmation(
                context,
                logSelection,
                voters,
                reachableNodes,
                fencingService,
                failover,
                leadership),
            fencingService,
            protocolVersions,
            linkStates,
            messageSender,
            pendingRequests,
            stopRequests,
            environment::condition);
    this.clusterObserver = commandDependencies.createObserver();
    this.commandRouter = commandDependencies.createRouter(clusterObserver);
    registerMessageHandlers();
    this.warmUp =
        new DecisionWarmUp(
            loop,
            context.monotonicClock(),
            () -> activeLeader() != null,
            this::isBusy,
            this::decideAboutLostMember,
            DecisionWarmUp.Schedule.DEFAULT);
  }

  /** Returns the sender of alerts, which needs the replicated state that uses it. */
  private AlertSender alertSender() {
    return alerts;
  }

  /** Gives access to the leadership manager, which needs the classes that use this. */
  private final class LeadershipAccess implements PausableLeadership {
    @Override
    public @Nullable String leader() {
      return leadershipManager.leader();
    }

    @Override
    public void stopDeciding() {
      leadershipManager.stopDeciding();
    }

    @Override
    public void resumeDeciding() {
      leadershipManager.resumeDeciding();
    }
  }

  /** Brings the events of the replication to the event loop. */
  private final class ReplicationListener implements LeadershipListener {
    @Override
    public void leadershipGained(EpochAndTerm term) {
      context.statistics().leaderElected();
      context
          .loop()
          .execute(
              () -> {
                fencingMessageHandler.leaderChanged(null);
                leadershipManager.leadershipGained(term);
              });
    }

    @Override
    public void leaderChanged(@Nullable String leader) {
      if (leader != null) {
        context.statistics().leaderElected();
      }
      context
          .loop()
          .execute(
              () -> {
                fencingMessageHandler.leaderChanged(leader);
                leadershipManager.leaderChanged(leader);
              });
    }

    @Override
    public void failed(String reason) {
      context
          .loop()
          .execute(
              () -> {
                context.logger().warn("replication failed: " + reason);
                replicationFailed(reason);
              });
    }
  }

  private void registerMessageHandlers() {
    new LeaderMessageHandler(leadershipManager, leadershipTransfer).registerWith(messageHandlers);
    fencingMessageHandler.registerWith(messageHandlers);
    messageHandlers.register(ClusterMessage.CommandRequest.class, commandRouter::commandReceived);
    messageHandlers.register(
        ClusterMessage.CommandResponse.class,
        (from, connection, message) -> pendingRequests.responseReceived(from.name(), message));
    messageHandlers.register(
        ClusterMessage.LogStatus.class,
        (from, connection, message) -> logStatusReceived(from.name(), message));
    messageHandlers.register(
        ClusterMessage.LeaderAnnouncement.class,
        (from, connection, message) -> leaderAnnounced(from.name(), message));
    messageHandlers.register(
        ClusterMessage.ShutdownConfirmation.class,
        (from, connection, message) -> shutdownConfirmed(from.name(), message));
    messageHandlers.register(
        ClusterMessage.LeaseGrant.class,
        (from, connection, message) -> leaseRequester.handleMessage(from.name(), message));
    registerWorkerMessage(ClusterMessage.OperationAssignmentMessage.class);
    registerWorkerMessage(ClusterMessage.ResultsCommitted.class);
    registerWorkerMessage(ClusterMessage.FencedNotice.class);
  }

  private <M extends ClusterMessage> void registerWorkerMessage(Class<M> type) {
    messageHandlers.register(
        type, (from, connection, message) -> nodeWorker.handleMessage(from.name(), message));
  }

  private void logStatusReceived(String from, ClusterMessage.LogStatus status) {
    if (logStatusExchange.statusReceived(from, status)) {
      memberAdmission.statusReceived(from, status);
    }
  }

  private void leaderAnnounced(String from, ClusterMessage.LeaderAnnouncement announcement) {
    leaderLossHandler.leaderAnnounced(from, announcement.token());
    fencingMessageHandler.leaderAnnounced(from, announcement.token());
    leaseRequester.handleMessage(from, announcement);
    nodeWorker.handleMessage(from, announcement);
  }

  private void shutdownConfirmed(String from, ClusterMessage.ShutdownConfirmation confirmation) {
    if (confirmation.isRemovedFromMembers()) {
      logStatusExchange.removedFromMembers(from);
      if (!nodeWorker.isShutdownRequested()) {
        return;
      }
    }
    nodeWorker.handleMessage(from, confirmation);
  }

  @Override
  public void messageReceived(
      PeerIdentity from, @Nullable Connection connection, ClusterMessage message) {
    protocolVersions.recordVersion(from.name(), message);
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
    List<OperationReport> results =
        message instanceof ClusterMessage.OperationResultMessage result
            ? List.of(result.report())
            : message instanceof ClusterMessage.NodeReportMessage report
                ? report.report().unconfirmedResults()
                : List.of();
    results.stream()
        .filter(activeLeader.clusterController()::isNewResult)
        .forEach(result -> context.loop().execute(() -> alerts.workerNodeReported(result)));
  }

  /** Returns whether a member leads in a term, as far as this member's log shows. */
  private boolean isLeaderInLog(String other, LeaderToken token) {
    RaftReplica replica = logSelection.replica();
    return replica != null
        && replica.isLeader(other, new EpochAndTerm(token.epoch(), token.term()));
  }

  /** Logs that the cluster's rules cannot be used; the leader also adds an event. */
  private void rulesFailed(String line) {
    context
        .loop()
        .execute(
            () -> {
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
  private void replicationFailed(String reason) {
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
   */
  void start(
      Function<PeerIdentity, Duration> timeSinceHeartbeat,
      Function<PeerIdentity, Duration> reachableTime) {
    voters.useHeartbeats(reachableTime);
    failureDetector.watchHeartbeats(timeSinceHeartbeat);
    logStatusExchange.openLogIfDecided();
    context.loop().repeat(CHECK_INTERVAL, logStatusExchange::resendUntilFollowing);
    context.loop().repeat(CHECK_INTERVAL, failover::check);
    context.loop().repeat(CHECK_INTERVAL, () -> rules.prepare(context.loop()));
    if (runtime.environment.needsWarmUp()) {
      warmUp.start();
    }
  }

  private boolean isBusy() {
    ActiveLeader activeLeader = activeLeader();
    return nodeWorker.isChangingResources()
        || (activeLeader != null && activeLeader.clusterController().isBusy());
  }

  private void decideAboutLostMember() {
    context.site().members().stream()
        .filter(member -> !member.isWitness() && !member.name().equals(context.node()))
        .findFirst()
        .ifPresent(
            other ->
                rules
                    .planner()
                    .plan(
                        LostNodeMarker.withMemberLost(
                            replicatedState.current().state(), other.name()),
                        context.clock().instant()));
  }

  @Override
  public void connected(PeerIdentity peer, String host) {
    failureDetector.connected(peer, host);
    if (peer.role() == PeerRole.MEMBER || peer.role() == PeerRole.WITNESS) {
      logStatusExchange.send(peer.name());
    }
    announceLeadership(peer);
  }

  @Override
  public void disconnected(PeerIdentity peer, boolean isClosedByPeer) {
    boolean isConnected = nodeConnections.peers().contains(peer);
    if (isClosedByPeer && !isConnected) {
      failureDetector.daemonEnded(peer);
    }
    // Messages that were lost with the connection are sent again over the remaining ones.
    announceLeadership(peer);
    nodeWorker.disconnected(peer.name());
    if (!isConnected) {
      pendingRequests.disconnected(peer.name());
    }
  }

  private void announceLeadership(PeerIdentity peer) {
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader != null
        && (peer.role() == PeerRole.MEMBER || peer.role() == PeerRole.WORKER)) {
      activeLeader.announceLeadership(peer.name());
    }
  }

  /** Handles that heartbeats of a node arrive, or do not arrive any more. */
  void reachabilityChanged(PeerIdentity peer, boolean isReachable) {
    if (peer.role().isOperator() || isClosed) {
      return;
    }
    failureDetector.heartbeatsChanged(peer, isReachable);
    if (!isReachable) {
      context.statistics().heartbeatsLost(peer.name());
      lossConfirmation.nodeUnreachable(peer.name(), failureDetector.heartbeatTimeout());
      return;
    }
    lossConfirmation.nodeReachable(peer.name());
    failover.nodeReachable(peer.name());
    boolean hasJoined = !reachableNodes.contains(peer.name());
    reachableNodes.add(peer);
    if (hasJoined && peer.role() != PeerRole.WITNESS) {
      context.loop().execute(() -> alerts.nodeChanged(peer.name(), true));
    }
  }

  private void nodeLost(PeerIdentity peer) {
    if (isClosed) {
      return;
    }
    reachableNodes.remove(peer.name());
    if (peer.role() == PeerRole.WITNESS) {
      return;
    }
    context.loop().execute(() -> alerts.nodeChanged(peer.name(), false));
    ActiveLeader activeLeader = activeLeader();
    if (failover.isTwoMemberCluster() && peer.role() == PeerRole.MEMBER) {
      failover.memberLost(peer.name());
    } else if (activeLeader != null) {
      activeLeader.nodeLost(peer.name());
    }
  }

  private void configurationChanged(boolean hasNewRules) {
    runtime.fencingService.useConfiguration(replicatedState.current().state());
    ActiveLeader activeLeader = activeLeader();
    if (activeLeader == null) {
      warmUp.scheduleOnce();
      return;
    }
    if (hasNewRules) {
      activeLeader
          .clusterController()
          .rulesChanged(context.statistics().measure(rules.planner()), context.clock().instant());
    }
    activeLeader.configured(replicatedState.current().state().configuration());
  }

  /** Handles a request that a resource agent on this node makes by one of its tools. */
  void toolRequestReceived(
      Map<String, String> arguments, Consumer<ClusterMessage.CommandResponse> respond) {
    commandRouter.toolRequestReceived(arguments, respond);
  }

  /** Answers a query of a resource agent on this node from the last replicated state. */
  void answerToolWithoutLeader(
      Map<String, String> arguments, Consumer<ClusterMessage.CommandResponse> respond) {
    commandRouter.answerToolWithoutLeader(arguments, respond);
  }

  /**
   * Asks the leader to move the resources of this node elsewhere. Called on any thread.
   *
   * @return completes once no resource runs here any more
   */
  CompletableFuture<Void> shutDownGracefully() {
    context.loop().execute(failover::shutdownRequested);
    context.loop().execute(leaderLossHandler::shutdownRequested);
    return nodeWorker.requestShutdown();
  }

  /**
   * Prepares the end of this process, after which a new one takes over the running resources.
   * Called on any thread.
   *
   * @return completes when another member leads and no agent changes a resource or fences a node
   */
  CompletableFuture<Void> prepareRestart() {
    return CompletableFuture.supplyAsync(leadershipTransfer::transferBeforeRestart, context.loop())
        .thenCompose(transferred -> transferred)
        .thenCompose(
            transferred ->
                context
                    .loop()
                    .waitUntil(
                        () ->
                            !nodeWorker.isChangingResources()
                                && !fencingMessageHandler.isFencing()));
  }

  /** Completes when an operator wants this node to leave the cluster. */
  CompletableFuture<Void> stopRequested() {
    return stopRequests.stopRequested();
  }

  /** Returns whether no resource runs here any more, and none will. */
  boolean hasShutDown() {
    return nodeWorker.isShutDown();
  }

  NodeConnections nodeConnections() {
    return nodeConnections;
  }

  /** Returns the leader that decides on this member; null if this member does not decide. */
  public @Nullable ActiveLeader activeLeader() {
    return leadershipManager.activeLeader();
  }

  /** Returns whether this member can do its part in the cluster. */
  NodeHealth health() {
    Votes votes = clusterObserver.votes();
    return new NodeHealth(
        leadershipManager.leader(),
        votes.present() >= votes.majority(),
        context.statistics().lastDecisionTime());
  }

  /** Returns what this member knows of the cluster now. */
  UndecidedObservation observe() {
    return clusterObserver.observe();
  }

  public NodeEventLoop loop() {
    return context.loop();
  }

  public ReplicatedState replicatedState() {
    return replicatedState;
  }

  public @Nullable RaftReplica replica() {
    return logSelection.replica();
  }

  public NodeWorker nodeWorker() {
    return nodeWorker;
  }

  /** Ends all parts; resources keep running. */
  @Override
  public void close() throws IOException {
    isClosed = true;
    failureDetector.close();
    nodeWorker.close();
    alerts.close();
    failover.close();
    RaftReplica replica = logSelection.replica();
    if (replica != null) {
      replica.close();
    }
    if (nodeWorker.isRemovedFromMembers()) {
      new LogFolder(context.site().dataFolder().resolve("log")).delete();
    }
  }
}
