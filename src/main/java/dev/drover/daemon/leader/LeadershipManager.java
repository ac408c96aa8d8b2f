package dev.drover.daemon.leader;

import static dev.drover.raft.log.LogIdentity.followsTakeoverWithoutFencing;
import static dev.drover.raft.log.LogIdentity.latestLoss;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.membership.NodeContacts;
import dev.drover.daemon.membership.NodeLossConfirmation;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.daemon.noquorum.LeaderLossHandler;
import dev.drover.daemon.noquorum.LostMember;
import dev.drover.daemon.noquorum.PairFailover;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.watchdog.LeaseClock;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.recording.Decider;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.EventFact;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusPatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Starts and ends this member's leadership. On the event loop only. */
public final class LeadershipManager implements PausableLeadership {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration REPLICA_POLL_INTERVAL = Duration.ofMillis(10);

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final OpenLog log;
  private final ActiveLeaderFactory leaderFactory;
  private final PairFailover failover;
  private final LeaderLossHandler leaderLossHandler;
  private final BooleanSupplier isClosed;
  private final EligibilityKeeper eligibility;
  private final LeaderlessPeriod leaderlessPeriod = new LeaderlessPeriod();
  private @Nullable ActiveLeader activeLeader;
  private @Nullable String leader;

  /** The other member that leads according to the log, even if it is not followed at present. */
  private @Nullable String leaderInLog;

  /** Whether that member has reported since that it has no log. */
  private boolean hasLeaderLostLog;

  /** The term in which this member leads, as the replication sees it; null if it does not lead. */
  private @Nullable EpochAndTerm epochAndTerm;

  /** Whether the leader cannot commit, and is therefore treated as absent. */
  private boolean isLogBlocked;

  /** The term in which this member leads a blocked log. */
  private @Nullable EpochAndTerm blockedTerm;

  private CompletableFuture<Void> lastBarrier = CompletableFuture.completedFuture(null);

  /** The token of the latest decision that was made here. */
  private LeaderToken latestToken = LeaderToken.NONE;

  public LeadershipManager(
      NodeContext context,
      ReplicatedState replicatedState,
      OpenLog log,
      ActiveLeaderFactory leaderFactory,
      PairFailover failover,
      LeaderLossHandler leaderLossHandler,
      BooleanSupplier isClosed) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.log = log;
    this.leaderFactory = leaderFactory;
    this.failover = failover;
    this.leaderLossHandler = leaderLossHandler;
    this.isClosed = isClosed;
    this.eligibility = new EligibilityKeeper(context, replicatedState, this::activeLeader);
  }

  public EligibilityKeeper eligibility() {
    return eligibility;
  }

  @Override
  public @Nullable String leader() {
    return leader;
  }

  /** Returns the leader; if this member's log has none, one that is reachable without its log. */
  public @Nullable String reachableLeader() {
    return leader != null ? leader : leaderLossHandler.leaderWithoutLog();
  }

  /** Returns the leader that decides on this member; null if this member does not decide. */
  public @Nullable ActiveLeader activeLeader() {
    return activeLeader;
  }

  @Nullable EpochAndTerm epochAndTerm() {
    return epochAndTerm;
  }

  /** Handles that the replication elected this member. */
  public void leadershipGained(EpochAndTerm term) {
    RaftReplica replica = log.replica();
    if (replica == null) {
      // The election ended before the call returned that opens the log.
      context.loop().schedule(REPLICA_POLL_INTERVAL, () -> leadershipGained(term));
      return;
    }
    if (!isClosed.getAsBoolean()) {
      startActiveLeader(replica, term);
    }
  }

  private void startActiveLeader(RaftReplica replica, EpochAndTerm term) {
    isLogBlocked = false;
    lastBarrier = CompletableFuture.completedFuture(null);
    failover.leaderElected();
    LostMember lostMember = failover.finish(term.epoch());
    Optional<EventLine> wait = leaderlessPeriod.end(context.node(), context.clock().instant());
    leader = context.node();
    leaderInLog = null;
    leaderLossHandler.leadershipGained();
    context
        .logger()
        .log("%s leads, epoch %d term %d".formatted(context.node(), term.epoch(), term.term()));
    epochAndTerm = term;
    stopDeciding();
    if (failover.isTakingOver()) {
      // The log still works, but the other member gets no messages. This resumes if it returns.
      return;
    }
    replicatedState.dropAssumedEntries();
    LeaderToken first = new LeaderToken(term.epoch(), term.term(), 0);
    long loss = latestLoss(term.epoch());
    // The only member of a cluster accepts a loss when it salvages its log.
    boolean isJustAccepted =
        lostMember == null
            ? context.site().members().size() == 1
            : latestLoss(lostMember.epoch()) < loss;
    Set<String> rivals = log.takeMembersMetAfterAbsence();
    ClusterState inherited = replicatedState.current().state();
    boolean isNewTakeover =
        followsTakeoverWithoutFencing(term.epoch())
            && replica.isOnlyVoter()
            && context.site().members().size() == 2
            && !LostChanges.isRecorded(inherited, loss);
    boolean hasOvertaken = isNewTakeover && !LostChanges.isRecorded(inherited, loss - 1);
    boolean isOwnRecordOutdated =
        hasOvertaken || (lostMember != null && failover.hasObeyedRival(lostMember.epoch()));
    ClusterState known =
        withPartnerDiscarded(
            isOwnRecordOutdated ? LostChanges.discardNode(inherited, context.node()) : inherited,
            loss,
            isNewTakeover,
            hasOvertaken,
            isJustAccepted);
    ActiveLeader next =
        leaderFactory.create(
            replica,
            latestToken.isSameTerm(first) ? latestToken.next() : first,
            inherited,
            state -> LostChanges.discardOutdatedNodes(known, loss, isJustAccepted, rivals),
            () -> restartDeciding(term));
    activeLeader = next;
    eligibility.leaderCreated(next);

    // The survivor of a pair has waited for a fencing, which has its own event.
    wait.filter(event -> lostMember == null).ifPresent(next::addEvent);
    if (isNewTakeover) {
      recordTakeover(next, lostMember, hasOvertaken);
    } else if (lostMember != null) {
      recordLoss(next, lostMember);
    }
    if (replica.isOnlyVoter() && context.site().members().size() > 1) {
      withdrawOwnFencing(next);
    }
    next.start();
  }

  /**
   * After a takeover without fencing, and after a confirmation of it, this member lacks nothing.
   */
  private ClusterState withPartnerDiscarded(
      ClusterState state,
      long loss,
      boolean isNewTakeover,
      boolean hasOvertaken,
      boolean isJustAccepted) {
    if (isNewTakeover) {
      // The other member may be back already, as after a switch of the log on a disk that hung.
      boolean isDown = !failover.sendsHeartbeats(partner());
      // If this member has overtaken the other one, their split may have begun earlier.
      long splitIndex =
          state
              .status()
              .findNode(partner())
              .filter(node -> hasOvertaken)
              .map(node -> node.get(NodeFlag.SPLIT_INDEX))
              .orElse(replicatedState.applied().index());
      return LostChanges.discardPartner(state, partner(), isDown, loss, splitIndex);
    }
    boolean isPartnerSplit =
        LostChanges.findSplitMember(state)
            .filter(member -> !member.name().equals(context.node()))
            .isPresent();
    return isJustAccepted && isPartnerSplit
        ? LostChanges.discardPartner(state, partner(), true, loss, null)
        : state;
  }

  private String partner() {
    return context.site().memberNames().stream()
        .filter(name -> !name.equals(context.node()))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Adds the event of a takeover without fencing.
   *
   * @param lostMember null if an earlier process has switched the log
   */
  private void recordTakeover(
      ActiveLeader next, @Nullable LostMember lostMember, boolean hasOvertaken) {
    if (lostMember != null) {
      lostMember.replayLocalActions().accept(next.clusterController());
    }
    String takeover =
        "%s: lost and not fenced; %s continues alone, because every service is safe to run twice"
            .formatted(partner(), context.node());
    next.addEvent(
        EventLine.problem(hasOvertaken && lostMember != null ? lostMember.reason() : takeover)
            .about(partner(), EventFact.Kind.SPLIT));
  }

  /** The request was accepted when the other member could still have continued. */
  private void withdrawOwnFencing(ActiveLeader next) {
    String self = context.node();
    if (RequestedFencing.operator(next.state(), self).isPresent()) {
      next.clusterController()
          .changeStatus(
              status -> RequestedFencing.withdraw(status.node(self)),
              EventLine.problem(
                  self + ": the request to fence it is withdrawn, because it has the only vote"),
              context.clock().instant());
    }
  }

  private void recordLoss(ActiveLeader next, LostMember lostMember) {
    lostMember.replayLocalActions().accept(next.clusterController());
    next.recordFencing(
        new FencingRecord(
            lostMember.name(),
            lostMember.action(),
            true,
            RequestedFencing.operator(next.state(), lostMember.name()).orElse(context.node()),
            lostMember.reason(),
            context.currentTimeMillis()));
    next.clusterController()
        .nodeConfirmedOff(
            lostMember.name(),
            status -> FencingEffects.markDown(status.node(lostMember.name())),
            EventLine.info("%s; %s continues alone".formatted(lostMember.reason(), context.node())),
            lostMember.isConfirmed(),
            context.clock().instant());
  }

  /** Handles that the replication follows another leader, or none if the name is null. */
  public void leaderChanged(@Nullable String name) {
    leaderInLog = name;
    hasLeaderLostLog = false;
    isLogBlocked = false;
    follow(name);
  }

  /** Handles the status of another member's log, which shows whether that member can lead. */
  public void logStatusReceived(String from, ClusterMessage.LogStatus status) {
    if (from.equals(leaderInLog)) {
      hasLeaderLostLog = status.epoch() < 0 || status.asksToJoin();
    }
  }

  /**
   * Lets a member without a vote follow its leader only while that is reachable and has a log. The
   * member's log has no election timer, and would name the last leader for ever.
   */
  public void checkLeaderWithoutVote(ReachableNodes reachableNodes) {
    RaftReplica replica = log.replica();
    if (leaderInLog == null || replica == null || isLogBlocked) {
      return;
    }
    boolean mayFollow =
        (reachableNodes.contains(leaderInLog) && !hasLeaderLostLog)
            || replica.members().stream().anyMatch(voter -> voter.name().equals(context.node()));
    if (mayFollow != (leader != null)) {
      follow(mayFollow ? leaderInLog : null);
    }
  }

  /** Returns whether the log has a leader, even one that cannot commit. */
  public boolean isLeaderElected() {
    return leader != null || isLogBlocked;
  }

  /** Treats a leader that cannot commit as absent, so that the no-quorum policy applies. */
  public void checkBlockedLog(boolean isBlocked) {
    if (isBlocked && leader != null) {
      context.logger().warn("the leader has no majority of members with a log");
      isLogBlocked = true;
      blockedTerm = epochAndTerm;
      follow(null);
    } else if (!isBlocked && isLogBlocked) {
      // The periodic checks then follow the leader again, or resume this member's own term.
      isLogBlocked = false;
      epochAndTerm = blockedTerm;
    }
  }

  private void follow(@Nullable String name) {
    if (name != null) {
      leaderlessPeriod.leaderFound();
    } else if (leader != null) {
      leaderlessPeriod.leaderLost(context.clock().instant());
    }
    leader = name;
    epochAndTerm = null;
    if (name != null) {
      failover.leaderElected();
      replicatedState.dropAssumedEntries();
      if (!name.equals(context.node())) {
        eligibility.otherMemberLeads();
      }
    }
    stopDeciding();
    leaderLossHandler.leaderChanged(name);
  }

  /**
   * Starts to decide again if this member still leads. That is so if the other of two members was
   * lost only for the heartbeats, and the replication never noticed it.
   */
  @Override
  public void resumeDeciding() {
    EpochAndTerm term = epochAndTerm;
    RaftReplica replica = log.replica();
    // Further appends would keep a leader without a majority from noticing that.
    if (term == null || activeLeader != null || replica == null || !lastBarrier.isDone()) {
      return;
    }
    ReportedClusterStatus now = replicatedState.current().state().status();
    LogEntry barrier =
        new LogEntry.StatusChange(
            StatusPatch.between(now, now), List.of(), context.currentTimeMillis());
    // All entries that were appended before the barrier are applied first.
    lastBarrier =
        replica
            .append(MessageCodec.encode(barrier))
            .thenAccept(appended -> context.loop().execute(() -> restartActiveLeader(term)));
  }

  /** Continues from the replicated state if this member still leads. */
  private void restartDeciding(EpochAndTerm term) {
    stopDeciding();
    context.loop().schedule(RETRY_INTERVAL, () -> restartActiveLeader(term));
  }

  private void restartActiveLeader(EpochAndTerm term) {
    if (term.equals(epochAndTerm) && activeLeader == null && !failover.isTakingOver()) {
      leadershipGained(term);
    }
  }

  /** Stops deciding; operations that were assigned continue. */
  @Override
  public void stopDeciding() {
    if (activeLeader != null) {
      latestToken = activeLeader.token();
      activeLeader.close();
      activeLeader = null;
    }
  }

  /** Creates an {@link ActiveLeader} each time that this member starts to lead. */
  public static final class ActiveLeaderFactory {
    /** A node that may be well has this many heartbeat timeouts to report. */
    private static final int REPORT_TIMEOUT_FACTOR = 5;

    private final NodeContext context;
    private final ClusterRules rules;
    private final Messaging messaging;
    private final ReachableNodes reachableNodes;
    private final NodeLossConfirmation lossConfirmation;
    private final NetworkCheck networkCheck;
    private final BooleanSupplier mayBlameOthers;
    private final ClockComparison clocks;
    private final NodeContacts contacts;
    private final LeaseClock leaseClock;
    private final FencingService fencingService;

    public ActiveLeaderFactory(
        NodeContext context,
        ClusterRules rules,
        Messaging messaging,
        Membership membership,
        NetworkCheck networkCheck,
        BooleanSupplier mayBlameOthers,
        ClockComparison clocks,
        LeaseClock leaseClock,
        FencingService fencingService) {
      this.context = context;
      this.rules = rules;
      this.messaging = messaging;
      this.reachableNodes = membership.reachableNodes();
      this.lossConfirmation = membership.lossConfirmation();
      this.contacts = membership.contacts();
      this.networkCheck = networkCheck;
      this.mayBlameOthers = mayBlameOthers;
      this.clocks = clocks;
      this.leaseClock = leaseClock;
      this.fencingService = fencingService;
    }

    /**
     * Creates a leader that continues from the replicated state.
     *
     * @param correction is applied first, and replicated with the first change
     * @param onReplicationFailure runs if a state change cannot be replicated: the leader then
     *     knows more than the log, so a new one must take its place
     */
    ActiveLeader create(
        RaftReplica replica,
        LeaderToken token,
        ClusterState state,
        UnaryOperator<ClusterState> correction,
        Runnable onReplicationFailure) {
      fencingService.useConfiguration(state);
      clocks.leadershipBegins();
      ActiveLeader.Dependencies dependencies =
          new ActiveLeader.Dependencies(
              context.node(),
              () -> context.site().nodeList(),
              context.loop(),
              messaging.sender(),
              reachableNodes::names,
              reachableNodes::members,
              lossConfirmation,
              contacts,
              networkCheck,
              mayBlameOthers,
              context.site().heartbeat().timeout(),
              reportTimeout(),
              lossConfirmation.bootTimeout(),
              context.clock(),
              clocks,
              context.pauses(),
              leaseClock,
              fencingService::hasDeviceFor,
              context.logger(),
              onReplicationFailure);
      return new ActiveLeader(
          dependencies, replica, rules.planner(Decider.LEADER), token, state, correction);
    }

    /** Returns the time in which a node that was cut off can connect again and report. */
    private Duration reportTimeout() {
      Duration several = context.site().heartbeat().timeout().multipliedBy(REPORT_TIMEOUT_FACTOR);
      Duration boot = context.site().timeouts().boot();
      return several.compareTo(boot) < 0 ? several : boot;
    }
  }
}
