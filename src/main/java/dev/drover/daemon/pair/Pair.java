package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.DaemonRestarts;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.LogStatusExchange;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.protocol.ClusterMessage;
import dev.drover.transport.peer.PeerIdentity;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Connects the parts of a pair's protocol, and passes a member's events to them. The parts do
 * nothing in a larger cluster. On the event loop only.
 */
public final class Pair {
  private final TwoMemberFailover failover;
  private final PowerFencingCheck powerFencing;
  private final NodeWorker nodeWorker;
  private final HealthExchange health;
  private final PartnerSilence silence;
  private final VoteHandover voteHandover;
  private final TakeoverAgreement takeoverAgreement;
  private final WithheldTakeover withheldTakeover;
  private final SplitWinner splitWinner;
  private final SplitLoser splitLoser;
  private final PartnerRestart partnerRestart;
  private final OwnRestart ownRestart;

  /** Creates the parts that need the leadership, which in turn needs the failover. */
  public Pair(
      NodeContext context,
      ReplicatedState replicatedState,
      Membership membership,
      Messaging messaging,
      HealthExchange health,
      NetworkCheck networkCheck,
      DaemonRestarts restarts,
      NodeWorker nodeWorker,
      LeadershipManager leadership,
      LogStatusExchange logStatusExchange,
      VotePromise promise,
      TwoMemberFailover failover,
      PowerFencingCheck powerFencing) {
    this.failover = failover;
    this.powerFencing = powerFencing;
    this.nodeWorker = nodeWorker;
    this.health = health;
    silence = new PartnerSilence(context, membership.log(), failover);
    voteHandover =
        new VoteHandover(
            context,
            membership,
            health,
            promise,
            failover,
            leadership,
            messaging.sender(),
            logStatusExchange);
    takeoverAgreement =
        new TakeoverAgreement(context, replicatedState, leadership, messaging.protocolVersions());
    withheldTakeover = new WithheldTakeover(context, leadership, networkCheck);
    splitWinner =
        new SplitWinner(
            context, replicatedState, membership, leadership, logStatusExchange, nodeWorker);
    splitLoser =
        new SplitLoser(context, membership.log(), failover, logStatusExchange, nodeWorker, health);
    ownRestart = new OwnRestart(context, replicatedState, membership, health, failover);
    partnerRestart =
        new PartnerRestart(
            membership, messaging.connections(), restarts, failover, leadership, powerFencing);
  }

  /** Lets each part take its next step. Called once a second. */
  public void check() {
    silence.check();
    // These two settle whether this member decides.
    voteHandover.check();
    failover.check(health.isDiskWritable());
    // These three work only if it does.
    takeoverAgreement.check();
    withheldTakeover.check();
    splitWinner.check();
    // The loser of a split replaces its log, for which it needs its disk.
    if (health.isDiskWritable()) {
      splitLoser.check();
    }
    // This one only observes the result.
    partnerRestart.check();
  }

  /**
   * Handles the loss of a member.
   *
   * @return whether it is the other member of a pair, so that the leader need not deal with it
   */
  public boolean memberLost(String member) {
    if (failover.isPartner(member)) {
      silence.begin();
    }
    return failover.memberLost(member);
  }

  public void nodeReachable(String node) {
    failover.nodeReachable(node);
  }

  public void nodesChanged() {
    failover.nodesChanged();
  }

  public void configurationChanged() {
    takeoverAgreement.check();
  }

  public void logOpened() {
    failover.logOpened();
  }

  public void shutdownRequested() {
    failover.shutdownRequested();
  }

  /** Completes when this daemon, which has announced its restart, loses no split by exiting. */
  public CompletableFuture<Void> prepareRestart(
      Function<PeerIdentity, Duration> timeSinceHeartbeat) {
    return ownRestart.awaitSafeMoment(timeSinceHeartbeat);
  }

  public void voteMessageReceived(String from, ClusterMessage.VoteMessage message) {
    voteHandover.messageReceived(from, message);
  }

  /**
   * Handles the status of another member's log.
   *
   * @return whether this member may act on it now, which may include a restart
   */
  public boolean logStatusReceived(String from, ClusterMessage.LogStatus status) {
    silence.statusReceived(from, status);
    splitWinner.statusReceived(status);
    if (failover.loneStarter().isOutranked(status.epoch())) {
      if (health.isDiskWritable()) {
        failover.loneStarter().outrank(from, status.epoch());
      }
      return false;
    }
    return !splitLoser.postponesRestart(from, status)
        && !voteHandover.postponesRestart(from, nodeWorker.isChangingResources());
  }

  /** Returns whether the leader of an epoch has started alone, and must not be obeyed here. */
  public boolean ignoresLeaderOf(long epoch) {
    return failover.loneStarter().isLosing(epoch);
  }

  /** Returns whether the roles on this node are valid even without a leader or a majority. */
  public boolean keepsRolesValid() {
    return partnerRestart.keepsRolesValid();
  }

  public void close() {
    failover.close();
    powerFencing.close();
  }
}
