package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.Membership;
import dev.drover.model.status.NodeState;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Postpones an orderly restart of this daemon while it would lose a split by it. The other member
 * waits for the new daemon only if it has received the announcement. On the event loop only.
 */
final class OwnRestart {
  /** A message that arrives so much later shows that the link has outlasted the announcement. */
  private static final Duration ROUND_TRIP = Duration.ofMillis(50);

  /** A silent machine is lost within this time after the node timeout. */
  private static final Duration DETECTION_TIME = Duration.ofSeconds(1);

  /** The limit for beginning a new log, and committing the fencing in it. */
  private static final Duration RECORDING_TIME = Duration.ofSeconds(30);

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final HealthExchange health;
  private final Membership membership;
  private final TwoMemberFailover failover;

  OwnRestart(
      NodeContext context,
      ReplicatedState replicatedState,
      Membership membership,
      HealthExchange health,
      TwoMemberFailover failover) {
    this.replicatedState = replicatedState;
    this.health = health;
    this.context = context;
    this.membership = membership;
    this.failover = failover;
  }

  /**
   * Completes when the other member has shown that it is in contact, or this one has had its turn
   * to fence.
   */
  CompletableFuture<Void> awaitSafeMoment(Function<PeerIdentity, Duration> timeSinceHeartbeat) {
    return awaitContactOrTurn(timeSinceHeartbeat).thenCompose(ended -> awaitRecordedLoss());
  }

  /** A fencing that only this process knows would be repeated by the next one. */
  private CompletableFuture<Void> awaitRecordedLoss() {
    String partner =
        context.site().memberNames().stream()
            .filter(this::isLossUnrecorded)
            .findFirst()
            .orElse(null);
    if (partner == null) {
      return CompletableFuture.completedFuture(null);
    }
    Instant end = context.monotonicClock().instant().plus(RECORDING_TIME);
    return context
        .loop()
        .waitUntil(
            () -> !isLossUnrecorded(partner) || context.monotonicClock().instant().isAfter(end));
  }

  private boolean isLossUnrecorded(String member) {
    RaftReplica replica = membership.log().replica();
    boolean leadsWithoutIt = replica != null && replica.isOnlyVoter() && failover.isLost(member);
    return failover.isContinuingWithout(member) || (leadsWithoutIt && isOnlineInLog(member));
  }

  private boolean isOnlineInLog(String member) {
    return replicatedState
        .applied()
        .status()
        .findNode(member)
        .filter(NodeState::belongsToCluster)
        .isPresent();
  }

  private CompletableFuture<Void> awaitContactOrTurn(
      Function<PeerIdentity, Duration> timeSinceHeartbeat) {
    String partner =
        context.site().memberNames().stream()
            .filter(failover::wouldFenceFirst)
            .findFirst()
            .orElse(null);
    if (partner == null) {
      return CompletableFuture.completedFuture(null);
    }
    PeerIdentity peer = new PeerIdentity(context.site().cluster(), PeerRole.MEMBER, partner);
    // The other member heeds only a recent announcement.
    health.announceExit();
    Instant announcedAt = context.monotonicClock().instant();
    Duration limit = membership.nodeTimeout().get().plus(DETECTION_TIME);
    return context
        .loop()
        .waitUntil(() -> {
          Duration waited = Duration.between(announcedAt, context.monotonicClock().instant());
          // The silence is zero once the last connection has closed.
          Duration silence = timeSinceHeartbeat.apply(peer);
          boolean isContactInDoubt =
              membership.reachableNodes().contains(partner)
                  && waited.compareTo(limit) < 0
                  && (silence.isZero() || silence.compareTo(waited.minus(ROUND_TRIP)) > 0);
          return !isContactInDoubt && !failover.isRacing();
        });
  }
}
