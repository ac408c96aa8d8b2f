package dev.drover.daemon.watchdog;

import dev.drover.daemon.execution.OperationExecutor;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Answers the leader's lease messages with this node's start id, the followed leader and the reset
 * time of its watchdog. All methods must be called on the event loop.
 */
public final class WatchdogLeaseRequester {
  private final String node;
  private final Supplier<OperationExecutor> executor;
  private final WatchdogFeeder watchdogFeeder;
  private final LeaseClock leaseClock;
  private final BiPredicate<String, LeaderToken> isFollowing;
  private final BiConsumer<String, ClusterMessage> send;
  private LeaderToken latestLeaderToken = LeaderToken.NONE;
  private long latestGrantSentAt;

  /**
   * Creates a responder without a lease.
   *
   * @param executor returns the current executor of this node
   * @param isFollowing whether this node's replicated log has that leader in that term; irrelevant
   *     for a node without a log
   * @param send sends a message, which may be lost
   */
  public WatchdogLeaseRequester(
      String node,
      Supplier<OperationExecutor> executor,
      WatchdogFeeder watchdogFeeder,
      LeaseClock leaseClock,
      BiPredicate<String, LeaderToken> isFollowing,
      BiConsumer<String, ClusterMessage> send) {
    this.node = node;
    this.executor = executor;
    this.watchdogFeeder = watchdogFeeder;
    this.leaseClock = leaseClock;
    this.isFollowing = isFollowing;
    this.send = send;
  }

  /**
   * Handles a message of another member.
   *
   * @return whether it was a lease message, which needs no other handler
   */
  public boolean handleMessage(String from, ClusterMessage message) {
    if (message instanceof ClusterMessage.LeaseGrant grant) {
      if (acceptGrant(grant)) {
        applyGrant(from, grant);
      }
      return true;
    }
    if (message instanceof ClusterMessage.LeaderAnnouncement && watchdogFeeder.isLeaseRequired()) {
      // This must arrive before the node report, with which the leader forgets the lease
      // requirement of an earlier daemon.
      sendRequest(from, 0);
    }
    return false;
  }

  /**
   * Accepts a grant unless a later one has arrived: over several connections, messages may arrive
   * out of order.
   */
  private boolean acceptGrant(ClusterMessage.LeaseGrant grant) {
    LeaderToken token = grant.token();
    if (!token.isSameTerm(executor.get().latestLeaderToken())
        && !executor.get().acceptLeader(token)) {
      return false;
    }
    if (token.isSameTerm(latestLeaderToken) && grant.sentAt() <= latestGrantSentAt) {
      return false;
    }
    latestLeaderToken = token;
    latestGrantSentAt = grant.sentAt();
    return true;
  }

  private void applyGrant(String from, ClusterMessage.LeaseGrant grant) {
    if (!grant.isLeaseRequired()) {
      watchdogFeeder.dropLeaseRequirement();
    }
    if (grant.answeredRequest() != 0) {
      watchdogFeeder.leaseRenewed(grant.answeredRequest());
      if (grant.isLeaseRequired()) {
        // Not before the first lease: a node that was just started may have to wait for it.
        watchdogFeeder.requireLease();
      }
    }
    sendRequest(from, isFollowing.test(from, grant.token()) ? grant.sentAt() : 0);
  }

  private void sendRequest(String leader, long followedGrant) {
    send.accept(
        leader,
        new ClusterMessage.LeaseRequest(
            node,
            executor.get().daemonStartId(),
            leaseClock.now(),
            followedGrant,
            watchdogFeeder.maxResetTimeMs(),
            watchdogFeeder.isLeaseRequired()));
  }
}
