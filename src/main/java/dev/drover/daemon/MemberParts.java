package dev.drover.daemon;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.change.ConfigurationTextReader.CachedConfigurationReader;
import dev.drover.controller.PairSlots;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.daemon.alerts.AlertSender;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.routing.CommandRouter;
import dev.drover.daemon.command.surveys.ClusterObserver;
import dev.drover.daemon.command.surveys.StartGuardDistributor;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.examination.ExaminationCoordinator;
import dev.drover.daemon.execution.FencingMessageHandler;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.leader.ClockComparison;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.leader.LeadershipManager.ActiveLeaderFactory;
import dev.drover.daemon.leader.LeadershipTransfer;
import dev.drover.daemon.leader.MemberAdmission;
import dev.drover.daemon.leader.NodeListUpdater;
import dev.drover.daemon.leader.SuccessorWait;
import dev.drover.daemon.membership.BlockedLogDetector;
import dev.drover.daemon.membership.DiskMonitor;
import dev.drover.daemon.membership.FailureDetector;
import dev.drover.daemon.membership.FaultyNodes;
import dev.drover.daemon.membership.FormerLogToken;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.HypervisorPoller;
import dev.drover.daemon.membership.LogStatusExchange;
import dev.drover.daemon.membership.MachineProbe;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.membership.NodeListExchange;
import dev.drover.daemon.membership.RestartAllowance;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.membership.WorkingVotes;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.daemon.network.ClientNetworkReporter;
import dev.drover.daemon.noquorum.ElectingMajority;
import dev.drover.daemon.noquorum.LeaderLossHandler;
import dev.drover.daemon.pair.LastMutualContact;
import dev.drover.daemon.pair.Pair;
import dev.drover.daemon.pair.PairSchedules;
import dev.drover.daemon.pair.PowerFencingCheck;
import dev.drover.daemon.pair.SlotAgreement;
import dev.drover.daemon.pair.SplitWinner;
import dev.drover.daemon.pair.TwoMemberFailover;
import dev.drover.daemon.pair.VotePromise;
import dev.drover.daemon.readiness.LiveClusterReader;
import dev.drover.daemon.readiness.ReadinessMonitor;
import dev.drover.daemon.recording.DecisionRecorder;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.ClusterRules.RulesTrialMarker;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.daemon.signer.HandoverPoller;
import dev.drover.daemon.signer.LoadedKeyPoller;
import dev.drover.daemon.watchdog.WatchdogLeaseRequester;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.raft.replica.LogStore;
import dev.drover.state.ClusterStateMachine;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates the parts of a member or witness, and connects them. A part gets only parts that were
 * created before it. Events for later ones go through the {@link ClusterMember}.
 */
final class MemberParts {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  final ReplicatedState replicatedState;
  final AlertSender alerts;
  final ClusterRules rules;
  final Messaging messaging;
  final Membership membership;
  final DiskMonitor disk;
  final FaultyNodes faultyNodes;
  final HealthExchange health;
  final RestartAllowance restartAllowance;
  final FailureDetector failureDetector;
  final HypervisorPoller hypervisors;
  final NodeWorker nodeWorker;
  final FormerLogToken formerLogToken;
  final WatchdogLeaseRequester leaseRequester;
  final Pair pair;
  final LastMutualContact partnerContact;
  final SlotAgreement slotAgreement;
  final ElectingMajority electingMajority;
  final LeaderLossHandler leaderLossHandler;
  final LeadershipManager leadershipManager;
  final SuccessorWait successorWait;
  final LeadershipTransfer leadershipTransfer;
  final LogStatusExchange logStatusExchange;
  final MemberAdmission memberAdmission;
  final NodeListUpdater nodeListUpdater;
  final NodeListExchange nodeListExchange;
  final FencingMessageHandler fencingMessages;
  final BlockedLogDetector blockedLog;
  final ReadinessMonitor readiness;
  final ClusterObserver observer;
  final CommandRouter commandRouter;
  final ClientNetworkReporter clientNetwork;

  MemberParts(NodeRuntime runtime, PlannerLoader plannerLoader, ClusterMember member) {
    NodeContext context = runtime.context;
    SiteConfiguration site = context.site();
    DaemonEnvironment environment = runtime.environment;
    FencingService fencing = runtime.fencingService;

    replicatedState =
        new ReplicatedState(configurationReader(context.logger()), member::entryApplied);
    alerts = AlertSender.create(context, () -> replicatedState.current().state());
    rules =
        new ClusterRules(
            site.role(),
            replicatedState,
            plannerLoader,
            RulesTrialMarker.in(site.dataFolder(), context.logger()),
            runtime.parts.register(new DecisionRecorder(context)),
            context.statistics(),
            context.logger(),
            member::rulesFailed);
    messaging = Messaging.create(context, member, RESPONSE_TIMEOUT);
    MessageSender sender = messaging.sender();

    disk = new DiskMonitor(site.dataFolder(), context.monotonicClock(), environment::probeDisk);
    context.nodes().writeOnlyIf(disk::isWritable, () -> disk.confirm().isDone());
    VotePromise promise =
        new VotePromise(environment.runtimeFolder(), site.dataFolder(), context.logger());
    membership =
        Membership.create(
            context,
            replicatedState,
            new LogStore(
                environment.raftEngine(),
                StartupLogSelection.replicaDependencies(
                    context::site, replicatedState, member, context.machine().bootId()),
                context.logger()::warn,
                identity ->
                    promise.isGivenFor(identity)
                        ? Optional.of(
                            "it has given up its vote, so the other member may have continued alone")
                        : Optional.ofNullable(disk.problem())
                            .map(problem -> problem.describe("it"))),
            messaging.protocolVersions());
    StartupLogSelection log = membership.log();
    faultyNodes = new FaultyNodes(context, member::reachabilityChanged, member::announceLeadership);
    health = new HealthExchange(context, membership, messaging, disk, faultyNodes);
    restartAllowance =
        new RestartAllowance(
            context.pauses()::runningTime, () -> context.site().timeouts(), this::staysInCluster);
    failureDetector =
        new FailureDetector(
            context::site,
            membership.nodeTimeout(),
            context.loop(),
            context.pauses(),
            environment.hostProbe(),
            restartAllowance,
            context.logger(),
            peer ->
                faultyNodes.isFaulty(peer)
                    || RequestedFencing.operator(replicatedState.current().state(), peer.name())
                        .isPresent(),
            member::nodeLost);
    hypervisors =
        new HypervisorPoller(
            context,
            replicatedState,
            rules::plannerForReports,
            membership.nodeTimeout(),
            failureDetector,
            fencing.powerStatus());

    nodeWorker = runtime.createWorker(sender, member::operationEnded);
    formerLogToken = new FormerLogToken(log, nodeWorker);
    leaseRequester =
        new WatchdogLeaseRequester(
            site.node(),
            nodeWorker::executor,
            runtime.watchdogFeeder,
            runtime.leaseClock,
            member::isLeaderInLog,
            sender::send);
    blockedLog = new BlockedLogDetector(context, membership);
    fencingMessages =
        new FencingMessageHandler(
            context,
            replicatedState,
            nodeWorker,
            fencing,
            membership.reachableNodes()::contains,
            sender);

    NetworkCheck networkCheck =
        new NetworkCheck(context, environment.hostProbe(), PairSlots.RECONNECT_TIME);
    partnerContact = new LastMutualContact(context, environment.runtimeFolder());
    TwoMemberFailover failover =
        new TwoMemberFailover(
            context,
            replicatedState,
            rules,
            membership,
            nodeWorker,
            fencing,
            networkCheck,
            disk,
            messaging.protocolVersions(),
            new PairSchedules(
                context,
                replicatedState,
                rules,
                messaging.protocolVersions(),
                membership,
                faultyNodes,
                partnerContact,
                failureDetector.restarts(),
                networkCheck,
                fencing),
            member,
            peer -> member.reachabilityChanged(peer, false),
            member::fencingFailedWithoutLeader,
            member::replicationFailed,
            member::isClosed);
    electingMajority = new ElectingMajority(context, membership, messaging, health);
    leaderLossHandler =
        new LeaderLossHandler(
            context,
            membership.nodeTimeout(),
            replicatedState,
            rules,
            log,
            electingMajority,
            nodeWorker,
            failover,
            runtime::rebootOrPowerOff,
            member::isClosed);
    ClockComparison clocks =
        new ClockComparison(
            context, replicatedState, messaging, membership.reachableNodes()::names);
    leadershipManager =
        new LeadershipManager(
            context,
            replicatedState,
            log,
            new ActiveLeaderFactory(
                context,
                rules,
                messaging,
                membership,
                networkCheck,
                health::mayBlameOthers,
                clocks,
                runtime.leaseClock,
                fencing),
            failover,
            leaderLossHandler,
            member::isClosed);
    successorWait =
        new SuccessorWait(context, membership.reachableNodes(), failureDetector.restarts(), health);
    leadershipTransfer =
        new LeadershipTransfer(
            context,
            replicatedState,
            log,
            membership.reachableNodes(),
            leadershipManager,
            successorWait);
    logStatusExchange =
        new LogStatusExchange(
            context,
            log,
            sender,
            () -> leadershipManager.leader() != null,
            nodeWorker::isShutdownRequested,
            failover::isSwitchingOff,
            () -> SplitWinner.changesAlone(replicatedState.current(), context.node()),
            health::announceExit,
            member::replicationFailed);
    memberAdmission =
        new MemberAdmission(
            context,
            log,
            sender,
            leadershipManager,
            failover,
            name -> health.problemOf(name) != null);

    PowerFencingCheck powerFencing =
        new PowerFencingCheck(context, replicatedState, rules, fencing);
    pair =
        new Pair(
            context,
            replicatedState,
            membership,
            messaging,
            health,
            networkCheck,
            failureDetector.restarts(),
            nodeWorker,
            leadershipManager,
            logStatusExchange,
            promise,
            failover,
            powerFencing);

    slotAgreement =
        new SlotAgreement(
            context,
            leadershipManager,
            messaging.protocolVersions(),
            membership.nodeTimeout(),
            fencing,
            failover::isTwoMemberCluster);

    WorkingVotes workingVotes = new WorkingVotes(site.node(), log, messaging.linkStates(), health);
    nodeListUpdater =
        new NodeListUpdater(
            context, replicatedState, log, messaging, workingVotes, leadershipManager);
    nodeListExchange = new NodeListExchange(context, replicatedState, membership, messaging);
    ExaminationCoordinator examinations =
        new ExaminationCoordinator(
            context, leadershipManager, messaging, membership.reachableNodes()::contains);
    readiness =
        new ReadinessMonitor(
            context,
            leadershipManager,
            examinations::states,
            new LiveClusterReader(
                context,
                replicatedState,
                rules,
                membership.voters(),
                workingVotes,
                failover,
                powerFencing));
    boolean canLead = site.role() == PeerRole.MEMBER;
    if (canLead && environment.monitorsReadiness()) {
      readiness.start();
      examinations.start();
    }
    CommandDependencies commands =
        new CommandDependencies(
            context,
            replicatedState,
            rules,
            membership,
            messaging,
            leadershipManager,
            failover,
            nodeListUpdater,
            health,
            leaderLossHandler,
            electingMajority,
            workingVotes,
            new MachineProbe(environment.hostProbe(), failureDetector, log),
            readiness,
            examinations,
            new CommandDependencies.LocalNode(
                runtime.agentQuestions, fencing, runtime.stopRequests, environment::condition));
    observer = new ClusterObserver(commands, failureDetector);
    if (canLead) {
      new StartGuardDistributor(commands).start();
      new HandoverPoller(commands, clocks).start();
      new LoadedKeyPoller(commands).start();
    }
    commandRouter = new CommandRouter(commands, observer, failureDetector);
    clientNetwork =
        new ClientNetworkReporter(
            context,
            replicatedState,
            environment.networkInterfaces(),
            environment.hostProbe(),
            () -> nodeWorker.executor().daemonStartId(),
            nodeWorker::startedResources,
            commandRouter::toolRequestReceived);
  }

  private boolean staysInCluster(String node) {
    ClusterState state = replicatedState.current().state();
    return state.status().findNode(node).filter(NodeState::belongsToCluster).isPresent()
        && !LeadershipTransfer.nodesShuttingDown(state).contains(node);
  }

  private static ClusterStateMachine.ConfigurationReader configurationReader(DaemonLogger logger) {
    return new CachedConfigurationReader((name, text) ->
        ConfigurationTextReader.read(
            name, text, mistake -> logger.warn("configuration: " + mistake)));
  }
}
