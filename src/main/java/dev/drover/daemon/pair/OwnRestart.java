package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.Membership;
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

  private final NodeContext context;
  private final Membership membership;
  private final TwoMemberFailover failover;

  OwnRestart(NodeContext context, Membership membership, TwoMemberFailover failover) {
    this.context = context;
    this.membership = membership;
    this.failover = failover;
  }

  /**
   * Completes when the other member has shown that it is in contact, or this one has had its turn
   * to fence.
   */
  CompletableFuture<Void> awaitSafeMoment(Function<PeerIdentity, Duration> timeSinceHeartbeat) {
    String partner =
        context.site().memberNames().stream()
            .filter(failover::wouldFenceFirst)
            .findFirst()
            .orElse(null);
    if (partner == null) {
      return CompletableFuture.completedFuture(null);
    }
    PeerIdentity peer = new PeerIdentity(context.site().cluster(), PeerRole.MEMBER, partner);
    Instant announcedAt = context.monotonicClock().instant();
    Duration limit = membership.nodeTimeout().get().plus(DETECTION_TIME);
    return context
        .loop()
        .waitUntil(
            () -> {
              Duration waited = Duration.between(announcedAt, context.monotonicClock().instant());
              boolean isContactInDoubt =
                  membership.reachableNodes().contains(partner)
                      && waited.compareTo(limit) < 0
                      && timeSinceHeartbeat.apply(peer).compareTo(waited.minus(ROUND_TRIP)) > 0;
              return !isContactInDoubt && !failover.isRacing();
            });
  }
}
