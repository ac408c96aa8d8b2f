package dev.drover.daemon.pair;

import dev.drover.controller.PairSlots;
import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.pair.Departure;
import dev.drover.controller.pair.PairEvent;
import dev.drover.controller.pair.PairFacts;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.Capability;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gathers what the steps of a pair's failover need to know. On the event loop only. */
final class FailoverFacts {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final Membership membership;
  private final StartupLogSelection log;
  private final NodeWorker nodeWorker;
  private final NodeProtocolVersions versions;
  private final PausableLeadership leadership;

  FailoverFacts(
      NodeContext context,
      ReplicatedState replicatedState,
      Membership membership,
      NodeWorker nodeWorker,
      NodeProtocolVersions versions,
      PausableLeadership leadership) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.membership = membership;
    this.log = membership.log();
    this.nodeWorker = nodeWorker;
    this.versions = versions;
    this.leadership = leadership;
  }

  PairFacts present() {
    RaftReplica replica = log.replica();
    return new PairFacts(
        context.node(),
        partner(),
        log.intendedVoters() == 2 && !log.hasVote(context.node()),
        replica == null ? 0 : replica.epoch(),
        leadership.leader(),
        nodeWorker.isShutdownRequested(),
        context.site().networkCheckAddresses().stream().map(Object::toString).toList(),
        PairSlots.RECONNECT_TIME);
  }

  /** Returns the other voter, if there are two and no third one comes or goes; otherwise null. */
  @Nullable String partner() {
    RaftReplica replica = log.replica();
    return replica != null && log.intendedVoters() <= 2 ? replica.otherVoterOfPair() : null;
  }

  PairEvent.Tick tick(@Nullable String dispensableMember) {
    String partner = partner();
    return new PairEvent.Tick(
        partner != null
            && log.continuesKilledProcess()
            && context.site().member(partner).isPresent()
            && membership.lossConfirmation().hadTimeToConnect(partner),
        dispensableMember);
  }

  PairEvent.LogExamined examineLog() {
    return new PairEvent.LogExamined(replica().continueAloneProblem().orElse(null));
  }

  PairEvent.ServicesExamined examineServices(String member) {
    ClusterState known = stateAfterAllEntries();
    return new PairEvent.ServicesExamined(
        mayTakeOverWithoutFencing(known),
        LostChanges.runsOwnService(known, context.node()),
        sendsHeartbeats(member),
        hasObeyedRival(replica().epoch()) ? obeyedEpoch() : null);
  }

  /**
   * Returns the event that the other member is off.
   *
   * @param isLossAccepted whether changes may be lost that only the other member knows
   */
  PairEvent.PartnerOff partnerOff(Departure departure, boolean isLossAccepted) {
    return new PairEvent.PartnerOff(departure, isLossAccepted || mayPartnerHaveTakenOver());
  }

  /** Lets the replicated state appear as if every entry of this member's log were committed. */
  void assumeAllEntries() {
    replicatedState.assumeEntriesOf(log.replica(), context.logger());
  }

  private ClusterState stateAfterAllEntries() {
    assumeAllEntries();
    return replicatedState.current().state();
  }

  boolean mayTakeOverWithoutFencing(ClusterState known) {
    return SafeToRunTwice.permitsTakeover(known.configuration())
        && LostChanges.isTakeoverAgreed(known)
        && isPlainPair()
        && context.site().memberNames().stream().noneMatch(versions::isUnsupported);
  }

  /**
   * Returns whether the site file has {@code reach}, two members, and no other or changing node.
   */
  boolean isPlainPair() {
    SiteConfiguration site = context.site();
    return !site.networkCheckAddresses().isEmpty()
        && site.members().size() == 2
        && site.workerNodes().isEmpty()
        && site.nodeList().change() == null;
  }

  /** Returns whether this member could start alone, if it booted now. */
  boolean permitLoneStart() {
    return mayTakeOverWithoutFencing(replicatedState.current().state())
        && context.site().memberNames().stream()
            .noneMatch(member -> versions.hasReportedOlder(member, Capability.LONE_START));
  }

  /** Returns whether the log and the services permit a takeover from a failed rival. */
  boolean permitOvertaking() {
    RaftReplica replica = log.replica();
    return replica != null
        && (replica.isOnlyVoter() || replica.continueAloneProblem().isEmpty())
        && needsNoFencing();
  }

  boolean needsNoFencing() {
    return mayTakeOverWithoutFencing(stateAfterAllEntries());
  }

  /**
   * Whether the other member may have taken over although this one has kept its power. The flag of
   * the agreement may be in its log only, and the removal of a mark in this log only.
   */
  private boolean mayPartnerHaveTakenOver() {
    ClusterState known = stateAfterAllEntries();
    return SafeToRunTwice.permitsTakeover(known.configuration())
        || LostChanges.isTakeoverAgreed(known);
  }

  /** Returns whether this member is the only voter since it took over without fencing. */
  boolean isSplitFrom(String node) {
    RaftReplica replica = log.replica();
    return replica != null
        && replica.isOnlyVoter()
        && !replica.hasVote(node)
        && LostChanges.isSplitMember(replicatedState.current().state(), node);
  }

  boolean hasObeyedRival(long epoch) {
    long obeyed = obeyedEpoch();
    return obeyed > epoch && LogIdentity.followsOtherTakeover(obeyed, epoch);
  }

  /** Returns the epoch of the latest leader that this node has obeyed. */
  long obeyedEpoch() {
    return nodeWorker.latestLeaderToken().epoch();
  }

  boolean sendsHeartbeats(String node) {
    return membership.reachableNodes().sendsHeartbeats(node);
  }

  private RaftReplica replica() {
    return Objects.requireNonNull(log.replica());
  }
}
