package dev.drover.daemon.pair;

import dev.drover.controller.pair.Departure;
import dev.drover.controller.pair.PairEvent;
import dev.drover.controller.pair.PairMember;
import dev.drover.controller.pair.PairState;
import dev.drover.controller.pair.PairStep;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.DiskMonitor;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.noquorum.LostMember;
import dev.drover.daemon.noquorum.PairFailover;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.StatusDraft;
import dev.drover.transport.peer.PeerIdentity;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the survivor of a two-member cluster continue alone after the other member was fenced, or
 * without that if every service is {@link SafeToRunTwice}. It passes the daemon's events to {@link
 * PairStep}, which decides, and answers questions about the result. On the event loop only.
 */
public final class TwoMemberFailover implements PairFailover {
  private final NodeContext context;
  private final StartupLogSelection log;
  private final FencingService fencingService;
  private final NetworkCheck networkCheck;
  private final BooleanSupplier isClosed;
  private final FailoverFacts facts;
  private final ContactRecorder contact;
  private final InPlaceRecovery recovery;
  private final LogSwitch logSwitch;
  private final LoneStarter loneStarter;
  private final PartnerFencings fencings;
  private final FailoverFencing fencing;
  private final FailoverEffects effects;
  private PairMember member = PairMember.STARTED;

  /**
   * Creates a failover that does nothing yet.
   *
   * @param onAbsentMember begins the time in which an unreachable member may return
   * @param restart ends this process for a reason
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
      DiskMonitor disk,
      NodeProtocolVersions versions,
      PairSchedules schedule,
      PausableLeadership leadership,
      Consumer<PeerIdentity> onAbsentMember,
      Consumer<FencingRecord> onFailedFencing,
      Consumer<String> restart,
      BooleanSupplier isClosed) {
    this.context = context;
    this.log = membership.log();
    this.fencingService = fencingService;
    this.networkCheck = networkCheck;
    this.isClosed = isClosed;
    this.fencings =
        new PartnerFencings(
            context, replicatedState, rules, schedule, disk, this::isPartner, onFailedFencing);
    facts =
        new FailoverFacts(context, replicatedState, membership, nodeWorker, versions, leadership);
    contact = new ContactRecorder(context, log, nodeWorker);
    recovery =
        new InPlaceRecovery(context, replicatedState, rules, log, nodeWorker, fencingService);
    logSwitch = new LogSwitch(context, log, recovery, this::handle);
    loneStarter = new LoneStarter(context, membership, networkCheck, facts, restart, this::handle);
    fencing =
        new FailoverFencing(
            fencings, fencingService, networkCheck, facts, this::state, this::handle);
    effects =
        new FailoverEffects(
            context,
            facts,
            contact,
            fencing,
            logSwitch,
            loneStarter,
            recovery,
            networkCheck,
            nodeWorker,
            leadership,
            onAbsentMember,
            this::handle);
  }

  /** Takes a step. An effect may cause the next one before this returns. */
  private void handle(PairEvent event) {
    PairStep step = PairStep.of(member, event, facts.present());
    member = step.member();
    step.effects().forEach(effects::carryOut);
  }

  private PairState state() {
    return member.state();
  }

  /** Checks once a second whether a lost member can be fenced now, or leadership can resume. */
  public void check(boolean isDiskWritable) {
    if (isClosed.getAsBoolean()) {
      return;
    }
    if (isDiskWritable) {
      loneStarter.updatePermit();
    }
    handle(facts.tick(isDiskWritable ? loneStarter.findDispensableMember() : null));
  }

  LoneStarter loneStarter() {
    return loneStarter;
  }

  /** Returns the absent member without which this one is about to start; otherwise null. */
  public @Nullable String awaitedMember() {
    return member.awaitedMember();
  }

  /** Handles that heartbeats of a node arrive. */
  public void nodeReachable(String node) {
    handle(new PairEvent.NodeReachable(node));
  }

  /**
   * Handles the loss of a member.
   *
   * @return whether it is the other member of a pair, which this class deals with
   */
  public boolean memberLost(String peer) {
    boolean isPartner = isPartner(peer);
    handle(new PairEvent.MemberLost(peer));
    return isPartner;
  }

  public void nodesChanged() {
    handle(PairEvent.Signal.NODES_CHANGED);
  }

  /** Handles that this member has opened its log. */
  public void logOpened() {
    contact.storeAfterCatchUp(
        () -> !isClosed.getAsBoolean() && state() instanceof PairState.Together);
  }

  @Override
  public boolean logStatusReceived(String peer, boolean asksToJoin, boolean isBeingAdded) {
    boolean isVoterWithoutLog = asksToJoin && isPartner(peer);
    handle(new PairEvent.LogStatusReceived(peer, asksToJoin, isBeingAdded));
    return isVoterWithoutLog;
  }

  @Override
  public void memberAdded() {
    handle(PairEvent.Signal.MEMBER_ADDED);
  }

  @Override
  public void leaderElected() {
    handle(PairEvent.Signal.LEADER_ELECTED);
  }

  @Override
  public @Nullable LostMember finish(long epoch) {
    boolean wasSwitching = state() instanceof PairState.SwitchingLog;
    handle(new PairEvent.LeadershipGained(epoch));
    return wasSwitching && !isTakingOver() ? logSwitch.takeLostMember() : null;
  }

  public void shutdownRequested() {
    contact.storeShutdown();
    recovery.end();
  }

  @Override
  public void setShutdownBlocked(boolean isBlocked) {
    handle(new PairEvent.ShutdownBlocked(isBlocked));
  }

  /** Makes this member the only voter, while the other one stays online. */
  void takeVote(String peer, String reason) {
    handle(new PairEvent.VoteGranted(peer, reason));
  }

  /**
   * Handles an operator's confirmation that the other member is off.
   *
   * @return false if this member does not fence that member
   */
  boolean confirmMemberOff(String node, String by) {
    TwoMemberFencing present = fencing.present();
    if (present == null || !state().isFencing(node) || present.isCancelled()) {
      return false;
    }
    fencingService.confirmNodeOff(node, by);
    continueAlone(node, PowerOffConfirmation.reason(node, by, false), false);
    return true;
  }

  /**
   * Makes this member the only voter of its open log.
   *
   * @param reason who has confirmed that the other member is off
   * @param isLossAccepted whether changes may be lost that only the other member knows
   */
  void continueAlone(String peer, String reason, boolean isLossAccepted) {
    handle(facts.partnerOff(Departure.confirmed(peer, reason), isLossAccepted));
  }

  /**
   * Makes this member the only voter of the log that it had before it joined again.
   *
   * @param reason who has confirmed that the other member is off
   */
  void continueFromPreviousLog(String peer, String reason) throws IOException {
    logSwitch.continueFromPreviousLog(Departure.confirmed(peer, reason), facts.obeyedEpoch());
  }

  /**
   * Takes over from a member that has taken over without fencing, or may have begun to, and has
   * failed since. Called once a second while the failure lasts.
   *
   * @param peerEpoch the latest known epoch of that member
   * @param failure what is wrong with that member, as a clause
   * @return false if this member may not take over; true if it does so once its network has
   *     answered for long enough
   */
  boolean overtake(String peer, long peerEpoch, String failure) {
    if (!mayOvertake()) {
      return false;
    }
    long stateNumber = member.stateNumber();
    networkCheck.check(hasNetwork ->
        handle(
            new PairEvent.RivalFailed(
                peer,
                peerEpoch,
                failure,
                stateNumber,
                hasNetwork,
                mayOvertake(),
                context.monotonicClock().instant())));
    return true;
  }

  private boolean mayOvertake() {
    return member.isFreeToOvertake(facts.present()) && facts.permitOvertaking();
  }

  /**
   * Stops deciding, because the other member has taken over without fencing and its log wins.
   *
   * @return false if this member is amid a fencing or a switch of its log
   */
  public boolean yieldToPartner() {
    handle(PairEvent.Signal.SPLIT_LOST);
    return isSuperseded();
  }

  @Override
  public boolean isTwoMemberCluster() {
    return facts.partner() != null;
  }

  /**
   * Returns whether a node is the other member of a pair, and not a third one that comes or goes.
   */
  public boolean isPartner(String node) {
    return isTwoMemberCluster() && log.hasVote(node);
  }

  @Override
  public boolean isTakingOver() {
    return state().isTakingOver();
  }

  /** Whether this member knows that another one is off, and is about to lead. */
  public boolean isContinuingWithout(String node) {
    return state().isContinuingWithout(node);
  }

  /** Returns whether this member has yielded, and has not continued alone since. */
  public boolean isSuperseded() {
    return state() instanceof PairState.Superseded;
  }

  /** Returns whether this node fences no other one because none of its network answers. */
  public boolean isWithoutNetwork() {
    return member.isWithoutNetwork();
  }

  /** Returns whether a node has been given up, and is not back. */
  boolean isLost(String node) {
    return member.isLost(node);
  }

  @Override
  public boolean sendsHeartbeats(String node) {
    return facts.sendsHeartbeats(node);
  }

  @Override
  public boolean hasObeyedRival(long epoch) {
    return facts.hasObeyedRival(epoch);
  }

  /** Returns whether a member would take over without fencing, once a reach address answers. */
  public boolean mayTakeOverWithoutFencing(ClusterState known) {
    return facts.mayTakeOverWithoutFencing(known);
  }

  /** Returns the same for the state after all entries of this member's log. */
  boolean needsNoFencing() {
    return facts.needsNoFencing();
  }

  /**
   * Returns whether this member leads alone after it has taken over from a node without fencing.
   */
  public boolean hasTakenOverFrom(String node) {
    return (state() instanceof PairState.Together || isSuperseded()) && facts.isSplitFrom(node);
  }

  /** Returns whether the other member has reported for a while that it has lost its log. */
  boolean isPartnerWithoutLog() {
    return member.noLogReports().justifyRequestForVote();
  }

  /**
   * Returns the other member if it was given up because it has no log, or reports that while this
   * one cannot continue alone either; otherwise null.
   */
  public @Nullable String memberWithoutLog() {
    RaftReplica replica = log.replica();
    if (state() instanceof PairState.Together
        && member.noLogReports().showLostLog()
        && replica != null
        && replica.continueAloneProblem().isPresent()) {
      String partner = facts.partner();
      return partner != null && log.lacksLog(partner) ? partner : null;
    }
    PairState.Loss loss = state().currentLoss();
    return loss != null && loss.cause() == PairState.Cause.NO_LOG ? loss.member() : null;
  }

  /** Returns whether this member may continue alone once the other one has given up its vote. */
  boolean mayTakeVote() {
    RaftReplica replica = log.replica();
    return (state() instanceof PairState.Together || cannotFenceMemberWithoutLog())
        && replica != null
        && replica.takeVoteProblem().isEmpty();
  }

  private boolean cannotFenceMemberWithoutLog() {
    TwoMemberFencing present = fencing.present();
    return present != null
        && memberWithoutLog() != null
        && !present.isFencing()
        && !present.isAttemptRunning()
        && !present.isCancelled();
  }

  /** Returns the other member while this one takes its vote; otherwise null. */
  @Nullable String memberGivingUpVote() {
    return state() instanceof PairState.TakingVote taking ? taking.member() : null;
  }

  /**
   * Returns whether a member may be off by now, and must not get the status of this log. Without
   * it, a member that a slow device has rebooted cannot open its own log and start resources.
   */
  public boolean isSwitchingOff(String node) {
    TwoMemberFencing present = fencing.present();
    return isContinuingWithout(node)
        || node.equals(memberGivingUpVote())
        || (present != null && state().isFencing(node) && present.isAttemptRunning());
  }

  /** Returns whether the first attempt to fence the other member is about to begin, or runs. */
  boolean isRacing() {
    TwoMemberFencing present = fencing.present();
    return (state() instanceof PairState.CheckingNetwork && !isWithoutNetwork())
        || (present != null && present.isAttemptRunning() && present.errors().isEmpty());
  }

  /** Returns whether the other member would win a race of fencings by its priority. */
  boolean isFavoured(String peer) {
    return fencings.isFavoured(peer);
  }

  /** Returns whether this member would take its turn to fence a node before that node does. */
  boolean wouldFenceFirst(String node) {
    return fencings.wouldFenceFirst(node);
  }

  /** Returns the last error of the fencing that is under way, by the name of its target. */
  public Map<String, String> fencingErrors() {
    TwoMemberFencing present = fencing.present();
    return present == null ? Map.of() : present.errors();
  }

  /**
   * Returns the state in which this member restarts its services in place; empty if it does not.
   */
  public Optional<ClusterState> survivorState() {
    return recovery.state();
  }

  /**
   * Returns the state that explains what waits for the other member's fencing, with the number of
   * failed attempts. It is empty unless this member has its network and decides for itself.
   */
  public Optional<ClusterState> stateToExplain() {
    return isWithoutNetwork() ? Optional.empty() : survivorState().map(this::withFailedAttempts);
  }

  private ClusterState withFailedAttempts(ClusterState known) {
    TwoMemberFencing present = fencing.present();
    PairState.Loss loss = state().currentLoss();
    if (present == null || loss == null || present.errors().isEmpty()) {
      return known;
    }
    StatusDraft draft = new StatusDraft(known);
    draft.node(loss.member()).set(NodeFlag.FENCING_FAILURES, present.failedAttempts());
    return draft.toState();
  }

  public void close() {
    logSwitch.close();
  }
}
