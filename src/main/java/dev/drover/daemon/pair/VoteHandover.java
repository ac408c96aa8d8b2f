package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.LogStatusExchange;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.protocol.ClusterMessage.VoteMessage;
import dev.drover.protocol.ClusterMessage.VoteMessage.Step;
import dev.drover.protocol.DiskProblem;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets one member of a pair continue alone, without fencing, if both daemons work but their log
 * commits nothing. The other member stays in the cluster without a vote. On the event loop only.
 *
 * <p>The healthy member requests the vote. The other one stores a {@link VotePromise} before it
 * grants the request. Only the requester can release it from that promise, and does so once it will
 * never use the grant. So at most one of the two continues alone with a log.
 */
final class VoteHandover {
  /** The time without a leader or a commit, besides three election timeouts and slow syncs. */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(12);

  /** The member with the higher priority asks so much earlier: only a voter wins a later split. */
  private static final int HEAD_START_SECONDS = 5;

  /** A member that has not granted so many requests may have failed while it was taking over. */
  private static final int MAX_UNANSWERED_REQUESTS = 5;

  private static final Duration RESTART_DELAY = Duration.ofSeconds(8);

  /** The time after contact is back in which the leader asks for a report, and receives it. */
  private static final Duration REPORT_TIME = Duration.ofSeconds(3);

  private final NodeContext context;
  private final Membership membership;
  private final HealthExchange health;
  private final VotePromise promise;
  private final TwoMemberFailover failover;
  private final PausableLeadership leadership;
  private final MessageSender sender;
  private final LogStatusExchange logStatusExchange;

  /** The request that this member would use a grant for. Its number is never used again. */
  private @Nullable VoteMessage request;

  private String requestReason = "";
  private int unansweredRequests;
  private int secondsWithoutLeader;
  private int secondsInContact;
  private Instant earliestRestart = Instant.MIN;

  VoteHandover(
      NodeContext context,
      Membership membership,
      HealthExchange health,
      VotePromise promise,
      TwoMemberFailover failover,
      PausableLeadership leadership,
      MessageSender sender,
      LogStatusExchange logStatusExchange) {
    this.context = context;
    this.membership = membership;
    this.health = health;
    this.promise = promise;
    this.failover = failover;
    this.leadership = leadership;
    this.sender = sender;
    this.logStatusExchange = logStatusExchange;
  }

  /** Repeats this member's request or grant. Called once a second. */
  void check() {
    RaftReplica replica = membership.log().replica();
    String logId = replica == null ? "" : replica.logIdentity().id().toString();
    List<String> others =
        membership.reachableNodes().members().stream()
            .filter(name -> !name.equals(context.node()) && health.understandsHealth(name))
            .toList();
    VoteMessage grant = promise.grantIn(logId);
    if (grant != null) {
      others.forEach(other -> sender.send(other, grant));
    }
    if (leadership.leader() == null && membership.log().isBeingRemovedFromPair()) {
      others.forEach(other -> sender.send(other, new VoteMessage(Step.REMOVED, logId, 0)));
    }
    forgetContact();
    String partner = others.stream().filter(failover::isPartner).findFirst().orElse(null);
    boolean isInContact = partner != null && health.isRunning(partner);
    secondsInContact = isInContact && health.mayBlameOthers() ? secondsInContact + 1 : 0;
    secondsWithoutLeader = leadership.leader() == null ? secondsWithoutLeader + 1 : 0;
    String reason = partner != null && isInContact ? reasonToRequest(partner) : null;
    if (partner == null || reason == null || !failover.mayTakeVote()) {
      request = null;
      return;
    }
    if (request == null) {
      request = new VoteMessage(Step.REQUEST, logId, context.machine().random().nextLong());
      unansweredRequests = 0;
      context.logger().warn("%s is asked to give up its vote: %s".formatted(partner, reason));
    }
    requestReason = reason;
    sender.send(partner, request);
    if (++unansweredRequests > MAX_UNANSWERED_REQUESTS
        && replica != null
        && health.problemOf(partner) != null) {
      failover.overtake(partner, replica.epoch(), reason);
    }
  }

  /** Puts the effect of a promise on the disk. */
  private void forgetContact() {
    try {
      if (health.isDiskWritable()) {
        membership.log().forgetContactIf(promise::isGivenFor);
      }
    } catch (IOException e) {
      // The promise still counts, and the next check tries again.
    }
  }

  private @Nullable String reasonToRequest(String partner) {
    DiskProblem problem = health.problemOf(partner);
    if (problem != null && problem.hasLasted() && health.mayBlameOthers()) {
      return problem.describe(partner);
    }
    if (failover.isPartnerWithoutLog()) {
      return "it has lost its log";
    }
    int stalled =
        context.node().equals(leadership.leader())
            ? health.secondsWithoutCommit()
            : secondsWithoutLeader;
    Duration timeout =
        STALL_TIMEOUT
            .plus(context.site().electionTimeout().max().multipliedBy(3))
            .plus(health.electionDelay().multipliedBy(2));
    long overdue = Math.min(stalled, secondsInContact) - timeout.toSeconds();
    return overdue >= HEAD_START_SECONDS || (overdue >= 0 && !failover.isFavoured(partner))
        ? "nothing was committed for %d s".formatted(timeout.toSeconds())
        : null;
  }

  /**
   * Returns whether this member has given up its vote, and should not restart for the next log yet.
   * The new leader may need it to recover a service first. If it was lost, only its report cancels
   * the fencing.
   *
   * @param other the member that has sent the status of its log
   */
  boolean postponesRestart(String other, boolean isChangingResources) {
    RaftReplica replica = membership.log().replica();
    return replica != null
        && promise.isGivenFor(replica.logIdentity())
        && (isChangingResources
            || context.monotonicClock().instant().isBefore(earliestRestart)
            || membership.voters().reachableTime(other).compareTo(REPORT_TIME) < 0);
  }

  /** Handles a message of the other member. */
  void messageReceived(String from, VoteMessage message) {
    try {
      switch (message.step()) {
        case REQUEST -> requestReceived(from, message);
        case GRANT -> grantReceived(from, message);
        case REMOVED -> {
          if (failover.isPartner(from) && health.isDiskWritable()) {
            membership.log().recordContactIn(message.logId());
          }
        }
        case RELEASE -> {
          if (message.with(Step.GRANT).equals(promise.grantIn(message.logId()))) {
            promise.delete();
            context.logger().log(from + " has not taken the vote of this member");
          }
        }
      }
    } catch (IOException e) {
      health.setVoteStuck(message.step() == Step.REQUEST);
      context.logger().warn("this member cannot hand over its vote: " + e.getMessage());
    }
  }

  private void requestReceived(String from, VoteMessage asked) throws IOException {
    // If both ask, the member whose name comes first continues.
    boolean prevails = request != null && context.node().compareTo(from) < 0;
    if (prevails || failover.isTakingOver() || !membership.log().mayGiveUpVoteIn(asked.logId())) {
      return;
    }
    request = null;
    VoteMessage grant = promise.grantIn(asked.logId());
    if (grant == null) {
      grant = asked.with(Step.GRANT);
      promise.store(grant);
      health.setVoteStuck(false);
      // It restarts in order to receive the next log.
      health.announceExit();
      earliestRestart = context.monotonicClock().instant().plus(RESTART_DELAY);
      context
          .logger()
          .warn("this member gives up its vote, so that %s can continue".formatted(from));
    }
    sender.send(from, grant);
  }

  private void grantReceived(String from, VoteMessage grant) {
    RaftReplica replica = membership.log().replica();
    if (replica == null || (failover.isTakingOver() && !failover.mayTakeVote())) {
      return;
    }
    if (!replica.logIdentity().id().toString().equals(grant.logId())) {
      logStatusExchange.send(from);
    } else if (!grant.with(Step.REQUEST).equals(request)) {
      if (grant.number() == VotePromise.UNKNOWN_NUMBER) {
        request = null; // The release may concern the grant for this request.
      }
      // Safety: a member that has lost its log never releases a promise, because it may have used
      // the grant before. A log that it has joined since names no voters. Nor does one that has
      // failed, perhaps in the middle of the switch, which the next process completes.
      if (!replica.members().isEmpty()) {
        sender.send(from, grant.with(Step.RELEASE));
      }
    } else if (failover.isPartner(from) && failover.mayTakeVote()) {
      // Safety: this must not be deferred beyond the sender's next connection; see NodeConnections.
      request = null;
      failover.takeVote(from, requestReason);
    }
  }
}
