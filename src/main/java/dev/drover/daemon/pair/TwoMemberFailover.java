package dev.drover.daemon.pair;

import static dev.drover.daemon.execution.FencingService.RECONNECT_TIME;

import dev.drover.controller.PairSituation;
import dev.drover.controller.PairSituation.Circumstance;
import dev.drover.controller.PairVerdict;
import dev.drover.controller.gate.LostChanges;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.membership.NodeLossConfirmation;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.noquorum.LostMember;
import dev.drover.daemon.noquorum.PairFailover;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.StatusDraft;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the survivor of a two-member cluster continue alone after the other member was fenced, or
 * without that if every service is {@link SafeToRunTwice}. On the event loop only.
 */
public final class TwoMemberFailover implements PairFailover {
  /**
   * The other member is given up after it reported this often that it has no log. It reports once a
   * second, and an election takes far less time.
   */
  private static final int NO_LOG_REPORT_LIMIT = 9;

  /** The number of such reports after which it is asked for its vote, which spares the fencing. */
  private static final int NO_LOG_REPORTS_BEFORE_REQUEST = 4;

  /** The limit while this leader adds the other member, which may be slow to receive the log. */
  private static final int NO_LOG_REPORT_LIMIT_WHILE_ADDED = 30;

  /** A member that has joined takes over only after it has stored its contact. */
  private static final Duration CATCH_UP_CHECK_INTERVAL = Duration.ofMillis(100);

  private static final int CATCH_UP_CHECKS = 300;

  private static final String LOST_WITHOUT_VOTE =
      "`%s` is lost, and this member cannot continue alone: it has no vote; see `drover status`";

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final StartupLogSelection logSelection;
  private final NodeLossConfirmation lossConfirmation;
  private final NodeWorker nodeWorker;
  private final FencingService fencingService;
  private final PausableLeadership leadership;
  private final Consumer<PeerIdentity> onAbsentMember;
  private final BooleanSupplier isClosed;
  private final NetworkCheck networkCheck;
  private final ReachableNodes heartbeats;
  private final NodeProtocolVersions versions;
  private final PartnerFencings fencings;
  private final InPlaceRecovery recovery;
  private final ExecutorService blockingTasks;
  private final Set<String> reachableNodes = new HashSet<>();

  private final LastingCondition partnerFailure = new LastingCondition(RECONNECT_TIME);

  private PairState state = new PairState.Together();

  /** The nodes that this process has reached, or has given up. */
  private final Set<String> decidedNodes = new HashSet<>();

  /** Whether the two were a pair at the last check. */
  private boolean isPair;

  private boolean isShutdownBlocked;
  private int noLogReports;
  private boolean isAddingPartner;
  private String lastContactProblem = "";

  /**
   * Creates a failover that does nothing yet.
   *
   * @param onAbsentMember begins the time in which an unreachable member may return
   * @param isClosed whether this member is closed
   */
  public TwoMemberFailover(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      Membership membership,
      NodeWorker nodeWorker,
      FencingService fencingService,
      NetworkCheck networkCheck,
      NodeProtocolVersions versions,
      PairSchedules schedule,
      PausableLeadership leadership,
      Consumer<PeerIdentity> onAbsentMember,
      Consumer<FencingRecord> onFailedFencing,
      BooleanSupplier isClosed) {
    this.context = context;
    this.networkCheck = networkCheck;
    this.heartbeats = membership.reachableNodes();
    this.versions = versions;
    this.fencings =
        new PartnerFencings(
            context, replicatedState, rules, schedule, this::isPartner, onFailedFencing);

    this.blockingTasks = context.machine().newThread("replication");
    this.replicatedState = replicatedState;
    this.logSelection = membership.log();
    this.lossConfirmation = membership.lossConfirmation();
    this.nodeWorker = nodeWorker;
    this.fencingService = fencingService;
    this.leadership = leadership;
    this.onAbsentMember = onAbsentMember;
    this.isClosed = isClosed;
    this.recovery =
        new InPlaceRecovery(
            context, replicatedState, rules, logSelection, nodeWorker, fencingService);
  }

  @Override
  public boolean isTwoMemberCluster() {
    RaftReplica replica = logSelection.replica();
    return replica != null && logSelection.intendedVoters() <= 2 && replica.isTwoMemberCluster();
  }

  /**
   * Returns whether a node is the other member of a pair, and not a third one that comes or goes.
   */
  public boolean isPartner(String node) {
    return isTwoMemberCluster() && logSelection.hasVote(node);
  }

  /**
   * Handles the loss of a member.
   *
   * @return whether it is the other member of a pair, which this class deals with
   */
  public boolean memberLost(String peer) {
    reachableNodes.remove(peer);
    boolean isPartner = isPartner(peer);
    if (isPartner) {
      giveUp(new PairState.Loss(peer, PairState.Cause.UNREACHABLE));
    } else if (logSelection.intendedVoters() == 2 && !logSelection.hasVote(context.node())) {
      context.logger().warn(LOST_WITHOUT_VOTE.formatted(peer));
    }
    return isPartner;
  }

  /** Gives up a member that was lost before this one learned that the two are a pair. */
  public void nodesChanged() {
    decidedNodes.stream()
        .filter(node -> !reachableNodes.contains(node) && isPartner(node))
        .findFirst()
        .ifPresent(this::reportAbsent);
  }

  /** Makes every change of the state. */
  private void enter(PairState next) {
    PairTransitions.requirePermitted(state, next);
    state = next;
  }

  private void giveUp(PairState.Loss loss) {
    if (state instanceof PairState.Together) {
      PairState.Waiting waiting = new PairState.Waiting(loss, "", false);
      enter(waiting);
      tryToFence(waiting);
    }
  }

  @Override
  public boolean logStatusReceived(String peer, boolean asksToJoin, boolean isBeingAdded) {
    if (isTwoMemberCluster() && !isPartner(peer)) {
      return false;
    }
    boolean isVoterWithoutLog = asksToJoin && isTwoMemberCluster();
    noLogReports = isVoterWithoutLog ? noLogReports + 1 : 0;
    isAddingPartner = isBeingAdded;
    int limit = isBeingAdded ? NO_LOG_REPORT_LIMIT_WHILE_ADDED : NO_LOG_REPORT_LIMIT;
    if (noLogReports >= limit && state instanceof PairState.Together) {
      context.logger().warn("`%s` has lost its log and cannot vote".formatted(peer));
      giveUp(new PairState.Loss(peer, PairState.Cause.NO_LOG));
    }
    return isVoterWithoutLog;
  }

  /** Returns whether the other member has reported for a while that it has lost its log. */
  boolean isPartnerWithoutLog() {
    return noLogReports >= NO_LOG_REPORTS_BEFORE_REQUEST && !isAddingPartner;
  }

  /** Returns whether this member may continue alone once the other one has given up its vote. */
  boolean mayTakeVote() {
    RaftReplica replica = logSelection.replica();
    return (state instanceof PairState.Together || cannotFenceMemberWithoutLog())
        && replica != null
        && replica.takeVoteProblem().isEmpty();
  }

  private boolean cannotFenceMemberWithoutLog() {
    return state instanceof PairState.Fencing fencing
        && fencing.loss().cause() == PairState.Cause.NO_LOG
        && !fencing.fencing().isFencing()
        && !fencing.fencing().isAttemptRunning()
        && !fencing.fencing().isCancelled();
  }

  /** Returns whether the other member would win a race of fencings by its priority. */
  boolean isFavoured(String peer) {
    return fencings.isFavoured(peer);
  }

  /** Makes this member the only voter, while the other one stays online. */
  void takeVote(String peer, String reason) {
    RaftReplica replica = Objects.requireNonNull(logSelection.replica());
    context
        .logger()
        .warn("%s continues without the vote of %s: %s".formatted(context.node(), peer, reason));
    leadership.stopDeciding();
    if (state instanceof PairState.Fencing fencing) {
      fencing.fencing().end();
    }
    enter(new PairState.TakingVote(peer, replica.epoch()));
    Instant now = context.clock().instant();
    switchLog(
        () -> replica.continueAlone(peer, false, now),
        problem -> {
          context.logger().warn(problem);
          endFailover(peer);
        });
  }

  /** Handles that this member has opened its log. */
  public void logOpened() {
    watchCatchUp(CATCH_UP_CHECKS);
  }

  @Override
  public void memberAdded() {
    noLogReports = 0;
  }

  /** Handles that heartbeats of a node arrive. */
  public void nodeReachable(String node) {
    decidedNodes.add(node);
    reachableNodes.add(node);
    partnerFailure.reset();
    if (new PairState.Loss(node, PairState.Cause.UNREACHABLE).equals(state.currentLoss())
        && !(state instanceof PairState.SwitchingLog)) {
      endFailover(node);
    }
  }

  /**
   * Returns whether a member may be off by now, and must not get the status of this log. Without
   * it, a member that a slow device has rebooted cannot open its own log and start resources.
   */
  public boolean isSwitchingOff(String node) {
    return isContinuingWithout(node)
        || (state instanceof PairState.TakingVote taking && taking.member().equals(node))
        || (state instanceof PairState.Fencing fencing
            && fencing.loss().member().equals(node)
            && fencing.fencing().isAttemptRunning());
  }

  @Override
  public void leaderElected() {
    noLogReports = 0;
    PairState.Loss loss = state.currentLoss();
    if (loss != null
        && loss.cause() == PairState.Cause.NO_LOG
        && !(state instanceof PairState.SwitchingLog)) {
      endFailover(loss.member());
    }
  }

  /**
   * Ends the failover, but only after a device that was called already has finished or was killed.
   */
  private void endFailover(String peer) {
    Runnable end =
        () -> {
          enter(new PairState.Together());
          if (!reachableNodes.contains(peer)) {
            memberLost(peer); // it was lost again while the device worked
          } else {
            leadership.resumeDeciding();
            if (peer.equals(leadership.leader())) {
              // It may have led all the time, and not know what was stopped or restarted here.
              nodeWorker.reportTo(peer);
            }
          }
        };
    recovery.end();
    if (state instanceof PairState.Fencing ended) {
      fencingService.cancelFencing(peer, "it is reachable again");
      ended.fencing().cancel(end);
    } else {
      end.run();
    }
  }

  /** Stores that this process was asked to stop, so that the next one fences no absent member. */
  public void shutdownRequested() {
    storeContact(true);
    recovery.end();
  }

  @Override
  public void setShutdownBlocked(boolean isBlocked) {
    isShutdownBlocked = isBlocked;
  }

  /** Stores the contact as soon as this member has caught up, sooner than {@link #check}. */
  private void watchCatchUp(int checksLeft) {
    if (checksLeft > 0 && logSelection.isCatchingUp()) {
      context
          .loop()
          .schedule(
              CATCH_UP_CHECK_INTERVAL,
              () -> {
                if (!isClosed.getAsBoolean() && state instanceof PairState.Together) {
                  storeContact(nodeWorker.isShutdownRequested());
                  watchCatchUp(checksLeft - 1);
                }
              });
    }
  }

  private void storeContact(boolean isShuttingDown) {
    RaftReplica replica = logSelection.replica();
    try {
      if (replica != null) {
        replica.recordContact(isShuttingDown);
      }
    } catch (IOException e) {
      String problem = "cannot store that the majority is reachable: " + e.getMessage();
      if (!problem.equals(lastContactProblem)) {
        lastContactProblem = problem;
        context.logger().warn(problem);
      }
    }
  }

  /**
   * Gives up the other member if it was never reachable since this process started. That happens
   * only if the process before was killed, and after the other member had time to boot.
   */
  private void giveUpAbsentMember() {
    if (nodeWorker.isShutdownRequested()
        || leadership.leader() != null
        || !logSelection.continuesKilledProcess()) {
      return;
    }
    context.site().members().stream()
        .filter(member -> !member.name().equals(context.node()))
        .filter(member -> isPartner(member.name()) && !decidedNodes.contains(member.name()))
        .filter(member -> lossConfirmation.hadTimeToConnect(member.name()))
        .findFirst()
        .ifPresent(
            member -> {
              decidedNodes.add(member.name());
              reportAbsent(member.name());
            });
  }

  private void reportAbsent(String member) {
    onAbsentMember.accept(new PeerIdentity(context.site().cluster(), PeerRole.MEMBER, member));
  }

  /** Checks once a second whether a lost member can be fenced now, or leadership can resume. */
  public void check() {
    if (isClosed.getAsBoolean()) {
      return;
    }
    if (state instanceof PairState.Waiting waiting) {
      tryToFence(waiting);
    } else if (state instanceof PairState.Together) {
      storeContact(nodeWorker.isShutdownRequested());
      boolean wasPair = isPair;
      isPair = isTwoMemberCluster();
      if (isPair) {
        giveUpAbsentMember();
      }
      if (isPair && !wasPair) {
        nodesChanged();
      }
      leadership.resumeDeciding();
    }
  }

  private void tryToFence(PairState.Waiting waiting) {
    RaftReplica replica = logSelection.replica();
    PairState.Loss loss = waiting.loss();
    if (replica == null || !isPartner(loss.member())) {
      recovery.end();
      enter(new PairState.Together());
      return;
    }
    boolean needsLeaderToShutDown = loss.cause() == PairState.Cause.NO_LOG && isShutdownBlocked;
    Optional<String> stateProblem = replica.continueAloneProblem();
    PairVerdict verdict =
        PairSituation.PARTNER_LOST
            .with(
                Circumstance.SHUTTING_DOWN,
                nodeWorker.isShutdownRequested() && !needsLeaderToShutDown)
            .with(Circumstance.STATE_IN_DOUBT, stateProblem.isPresent())
            .verdict();
    switch (verdict) {
      case WAIT_SHUTTING_DOWN -> refuseToContinue(waiting, "it is shutting down");
      case WAIT_STATE_IN_DOUBT -> refuseToContinue(waiting, stateProblem.orElseThrow());
      case FENCE_FIRST -> checkNetwork(waiting);
      default -> throw new IllegalStateException(verdict + " before the check of the network");
    }
  }

  private void refuseToContinue(PairState.Waiting waiting, String reason) {
    keepWaiting(
        waiting,
        "`%s` is lost, and this member does not continue alone: %s"
            .formatted(waiting.loss().member(), reason),
        false);
  }

  private void checkNetwork(PairState.Waiting waiting) {
    PairState.Loss loss = waiting.loss();
    leadership.stopDeciding();
    if (!networkCheck.hasAddresses()) {
      startFencing(loss);
      return;
    }
    PairState checking = new PairState.CheckingNetwork(waiting);
    enter(checking);
    networkCheck.check(
        isReachable -> {
          if (state != checking) {
            return;
          }
          if (isReachable
              && waiting.isWithoutNetwork()
              && loss.cause() == PairState.Cause.UNREACHABLE) {
            // Without a network, this node could not tell whether the other one was well.
            recovery.end();
            enter(new PairState.Together());
            context.loop().schedule(RECONNECT_TIME, () -> reportIfStillAbsent(loss.member()));
          } else {
            networkChecked(waiting, isReachable);
          }
        });
  }

  private void networkChecked(PairState.Waiting waiting, boolean hasNetwork) {
    PairState.Loss loss = waiting.loss();
    RaftReplica replica = Objects.requireNonNull(logSelection.replica());
    if (hasNetwork) {
      replicatedState.assumeEntriesOf(replica, context.logger());
    }
    boolean needsNoFencing =
        loss.cause() == PairState.Cause.UNREACHABLE
            && mayTakeOverWithoutFencing(replicatedState.current().state());
    PairVerdict verdict =
        PairSituation.PARTNER_LOST
            .with(Circumstance.NO_NETWORK, !hasNetwork)
            .with(Circumstance.SAFE_TO_RUN_TWICE, needsNoFencing)
            .with(Circumstance.PARTNER_ANSWERS, heartbeats.sendsHeartbeats(loss.member()))
            .verdict();
    switch (verdict) {
      case FENCE_FIRST -> startFencing(loss);
      case TAKE_OVER -> takeOverWithoutFencing(replica, loss);
      case WAIT_PARTNER_ANSWERS ->
          keepWaiting(
              waiting,
              "`%s` cannot work, but still answers: this member does not take over"
                  .formatted(loss.member()),
              false);
      case WAIT_NO_NETWORK -> {
        context.statistics().fencingWasImpossible();
        keepWaiting(
            waiting,
            "none of %s answers: this node has no network, and fences no member"
                .formatted(context.site().networkCheckAddresses()),
            true);
        recovery.begin(loss.member());
      }
      default -> throw new IllegalStateException(verdict + " after the check of the network");
    }
  }

  /** Returns whether a member would take over without fencing, once a reach address answers. */
  public boolean mayTakeOverWithoutFencing(ClusterState known) {
    SiteConfiguration site = context.site();
    return SafeToRunTwice.permitsTakeover(known.configuration())
        && LostChanges.isTakeoverAgreed(known)
        && !site.networkCheckAddresses().isEmpty()
        && site.members().size() == 2
        && site.workerNodes().isEmpty()
        && site.nodeList().change() == null
        && site.memberNames().stream().noneMatch(versions::isUnsupported);
  }

  private void takeOverWithoutFencing(RaftReplica replica, PairState.Loss loss) {
    String peer = loss.member();
    String reason = peer + " is lost and not fenced, but every service is safe to run twice";
    context.logger().warn(reason);
    boolean runsServices =
        LostChanges.runsOwnService(replicatedState.current().state(), context.node());
    // This node would reject a leader of a lower epoch than the one that it has worked for.
    long obeyedEpoch = nodeWorker.latestLeaderToken().epoch();
    Callable<LogIdentity> change =
        hasObeyedRival(replica.epoch())
            ? () -> replica.overtake(peer, obeyedEpoch)
            : () -> replica.continueWithoutFencing(peer, runsServices);
    beginLogSwitch(
        loss,
        new LostMember(peer, "off", reason, false, replica.epoch(), recovery.prepareHandOver()),
        change);
  }

  /**
   * Takes over from a member that has taken over without fencing, or may have begun to, and has
   * failed since. Otherwise neither member could lead. Called once a second while the failure
   * lasts.
   *
   * @param peerEpoch the latest known epoch of that member
   * @param failure what is wrong with that member, as a clause
   * @return false if this member may not take over; true if it does so once its network has
   *     answered for long enough
   */
  boolean overtake(String peer, long peerEpoch, String failure) {
    RaftReplica replica = logSelection.replica();
    if (replica == null || !mayOvertake(replica)) {
      return false;
    }
    PairState before = state;
    networkCheck.check(
        isReachable -> {
          // A member that had no network cannot tell yet whether the other one is well.
          if (!partnerFailure.hasLasted(isReachable, context.monotonicClock().instant())
              || state != before
              || !mayOvertake(replica)) {
            return;
          }
          String reason = "%s takes over without fencing: %s".formatted(context.node(), failure);
          context.logger().warn(reason);
          leadership.stopDeciding();
          beginLogSwitch(
              new PairState.Loss(peer, PairState.Cause.UNREACHABLE),
              new LostMember(peer, "off", reason, false, replica.epoch(), next -> {}),
              () -> replica.overtake(peer, peerEpoch));
        });
    return true;
  }

  private boolean mayOvertake(RaftReplica replica) {
    if (nodeWorker.isShutdownRequested()) {
      return false;
    }
    boolean isSupersededOrLeaderless =
        isSuperseded() || (state instanceof PairState.Together && leadership.leader() == null);
    if (!isSupersededOrLeaderless) {
      return false;
    }
    boolean canContinueAlone = replica.isOnlyVoter() || replica.continueAloneProblem().isEmpty();
    if (!canContinueAlone) {
      return false;
    }
    replicatedState.assumeEntriesOf(replica, context.logger());
    return mayTakeOverWithoutFencing(replicatedState.current().state());
  }

  @Override
  public boolean hasObeyedRival(long epoch) {
    long obeyed = nodeWorker.latestLeaderToken().epoch();
    return obeyed > epoch && LogIdentity.followsOtherTakeover(obeyed, epoch);
  }

  /** Returns whether a node has been given up, and is not back. */
  boolean isLost(String node) {
    return decidedNodes.contains(node) && !reachableNodes.contains(node);
  }

  @Override
  public boolean sendsHeartbeats(String node) {
    return heartbeats.sendsHeartbeats(node);
  }

  /**
   * Returns whether this member leads alone after it has taken over from a node without fencing.
   */
  public boolean hasTakenOverFrom(String node) {
    RaftReplica replica = logSelection.replica();
    return (state instanceof PairState.Together || isSuperseded())
        && replica != null
        && replica.isOnlyVoter()
        && !replica.hasVote(node)
        && LostChanges.isSplitMember(replicatedState.current().state(), node);
  }

  /**
   * Stops deciding, because the other member has taken over without fencing and its log wins.
   *
   * @return false if this member is amid a fencing or a switch of its log
   */
  public boolean yieldToPartner() {
    if (state instanceof PairState.Together
        || state instanceof PairState.Waiting
        || state instanceof PairState.CheckingNetwork) {
      recovery.end();
      enter(new PairState.Superseded());
      leadership.stopDeciding();
    }
    return isSuperseded();
  }

  /** Returns whether this member has yielded, and has not continued alone since. */
  public boolean isSuperseded() {
    return state instanceof PairState.Superseded;
  }

  private void reportIfStillAbsent(String member) {
    if (state instanceof PairState.Together && !reachableNodes.contains(member)) {
      reportAbsent(member);
    }
  }

  private void keepWaiting(PairState.Waiting before, String obstacle, boolean isWithoutNetwork) {
    if (!obstacle.equals(before.obstacle())) {
      context.logger().warn(obstacle);
    }
    enter(new PairState.Waiting(before.loss(), obstacle, isWithoutNetwork));
  }

  /**
   * Runs a task once this node reaches its network. A node that loses the network while its fencing
   * attempts fail must not fence the other one later, nor before that one could reconnect.
   */
  private void runWhenNetworkIsReachable(Runnable task) {
    networkCheck.runWhenReachable(() -> state instanceof PairState.Fencing, task);
  }

  private void startFencing(PairState.Loss loss) {
    String peer = loss.member();
    replicatedState.assumeEntriesOf(logSelection.replica(), context.logger());
    TwoMemberFencing fencing =
        fencings.create(
            peer,
            loss.cause() == PairState.Cause.NO_LOG,
            this::runWhenNetworkIsReachable,
            (action, reason) -> continueAlone(peer, action, reason, false, false));
    // A fencing that a leader has assigned would be joined, and then cancelled with its term.
    fencingService.cancelFencing(peer, "this member fences it without a leader");
    fencing.start();
    enter(new PairState.Fencing(loss, fencing));
    if (fencing.isFencing()) {
      recovery.begin(peer);
    }
  }

  /**
   * Makes this member the only voter. The replication then elects it in a new epoch.
   *
   * @param reason how it is known that the other member is off
   * @param isLossAccepted whether changes may be lost that only the other member knows
   */
  void continueAlone(
      String peer, String action, String reason, boolean isConfirmed, boolean isLossAccepted) {
    RaftReplica replica = logSelection.replica();
    if (replica == null) {
      return;
    }
    PairState.Loss loss =
        Objects.requireNonNullElse(
            state.currentLoss(), new PairState.Loss(peer, PairState.Cause.UNREACHABLE));
    if (state instanceof PairState.Fencing fencing) {
      fencing.fencing().end();
    }
    boolean mayLose = isLossAccepted || mayPartnerHaveTakenOver(replica);
    Instant now = context.clock().instant();
    beginLogSwitch(
        loss,
        new LostMember(
            peer, action, reason, isConfirmed, replica.epoch(), recovery.prepareHandOver()),
        () -> replica.continueAlone(peer, mayLose, now));
  }

  /**
   * Whether the other member may have taken over although this one has kept its power. The flag of
   * the agreement may be in its log only, and the removal of a mark in this log only.
   */
  private boolean mayPartnerHaveTakenOver(RaftReplica replica) {
    replicatedState.assumeEntriesOf(replica, context.logger());
    ClusterState known = replicatedState.current().state();
    return SafeToRunTwice.permitsTakeover(known.configuration())
        || LostChanges.isTakeoverAgreed(known);
  }

  private void beginLogSwitch(
      PairState.Loss loss, LostMember member, Callable<LogIdentity> change) {
    enter(new PairState.SwitchingLog(loss, member));
    switchLog(
        change,
        problem -> {
          recovery.end();
          keepWaiting(new PairState.Waiting(loss, "", false), problem, false);
          if (reachableNodes.contains(member.name())) {
            nodeReachable(member.name());
          }
        });
  }

  private void switchLog(Callable<LogIdentity> change, Consumer<String> onFailure) {
    blockingTasks.execute(
        () -> {
          try {
            change.call();
          } catch (Exception | Error e) {
            context
                .loop()
                .execute(
                    () -> onFailure.accept("this member cannot continue alone: " + e.getMessage()));
          }
        });
  }

  /**
   * Makes this member the only voter of the log that it had before it joined again.
   *
   * @param reason who has confirmed that the other member is off
   */
  void continueFromPreviousLog(String peer, String reason) throws IOException {
    long epoch = nodeWorker.latestLeaderToken().epoch();
    logSelection.continueFromPreviousLog(epoch, context.clock().instant());
    enter(
        new PairState.SwitchingLog(
            new PairState.Loss(peer, PairState.Cause.UNREACHABLE),
            new LostMember(peer, "off", reason, true, epoch, next -> {})));
  }

  /**
   * Returns the state in which this member restarts its services in place; empty if it does not.
   */
  public Optional<ClusterState> survivorState() {
    return recovery.state();
  }

  /** Returns whether this member would take its turn to fence a node before that node does. */
  boolean wouldFenceFirst(String node) {
    return fencings.wouldFenceFirst(node);
  }

  /** Returns whether the first attempt to fence the other member is about to begin, or runs. */
  boolean isRacing() {
    return (state instanceof PairState.CheckingNetwork && !isWithoutNetwork())
        || (state instanceof PairState.Fencing fencing
            && fencing.fencing().isAttemptRunning()
            && fencing.fencing().errors().isEmpty());
  }

  /** Returns the last error of the fencing that is under way, by the name of its target. */
  public Map<String, String> fencingErrors() {
    return state instanceof PairState.Fencing fencing ? fencing.fencing().errors() : Map.of();
  }

  /**
   * Returns the state that explains what waits for the other member's fencing, with the number of
   * failed attempts. It is empty unless this member has its network and decides for itself.
   */
  public Optional<ClusterState> stateToExplain() {
    return isWithoutNetwork() ? Optional.empty() : survivorState().map(this::withFailedAttempts);
  }

  private ClusterState withFailedAttempts(ClusterState known) {
    if (!(state instanceof PairState.Fencing fencing) || fencingErrors().isEmpty()) {
      return known;
    }
    StatusDraft draft = new StatusDraft(known);
    draft
        .node(fencing.loss().member())
        .set(NodeFlag.FENCING_FAILURES, fencing.fencing().failedAttempts());
    return draft.toState();
  }

  /** Returns whether this node fences no other one because none of its network answers. */
  public boolean isWithoutNetwork() {
    PairState last =
        state instanceof PairState.CheckingNetwork checking ? checking.before() : state;
    return last instanceof PairState.Waiting waiting && waiting.isWithoutNetwork();
  }

  /**
   * Returns the other member if it was given up because it has no log, or reports that while this
   * one cannot continue alone either; otherwise null.
   */
  public @Nullable String memberWithoutLog() {
    RaftReplica replica = logSelection.replica();
    if (state instanceof PairState.Together
        && noLogReports > 0
        && !isAddingPartner
        && replica != null
        && replica.continueAloneProblem().isPresent()) {
      return context.site().memberNames().stream()
          .filter(name -> isPartner(name) && logSelection.lacksLog(name))
          .findFirst()
          .orElse(null);
    }
    PairState.Loss loss = state.currentLoss();
    return loss != null && loss.cause() == PairState.Cause.NO_LOG ? loss.member() : null;
  }

  /** Returns the other member while this one takes its vote; otherwise null. */
  @Nullable String memberGivingUpVote() {
    return state instanceof PairState.TakingVote taking ? taking.member() : null;
  }

  @Override
  public boolean isTakingOver() {
    return !(state instanceof PairState.Together || state instanceof PairState.Waiting);
  }

  /**
   * Handles an operator's confirmation that the other member is off.
   *
   * @return false if this member does not fence that member
   */
  boolean confirmMemberOff(String node, String by) {
    if (state instanceof PairState.Fencing fencing
        && fencing.loss().member().equals(node)
        && !fencing.fencing().isCancelled()) {
      fencingService.confirmNodeOff(node, by);
      continueAlone(node, "off", PowerOffConfirmation.reason(node, by, false), true, false);
      return true;
    }
    return false;
  }

  /** Whether this member knows that another one is off, and is about to lead. */
  public boolean isContinuingWithout(String node) {
    return state instanceof PairState.SwitchingLog switching
        && switching.loss().member().equals(node);
  }

  @Override
  public @Nullable LostMember finish(long epoch) {
    if (state instanceof PairState.TakingVote taking && epoch > taking.epoch()) {
      enter(new PairState.Together());
    }
    if (!(state instanceof PairState.SwitchingLog switching)
        || epoch <= switching.member().epoch()) {
      return null;
    }
    enter(new PairState.Together());
    recovery.handOver();
    return switching.member();
  }

  public void close() {
    blockingTasks.shutdownNow();
  }
}
