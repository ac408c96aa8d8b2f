package dev.drover.daemon.noquorum;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.ShowFollowedLeader;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a slow election from a lost quorum. A member without a leader asks the other voters whom
 * they follow. It is not cut off while a majority answers, and follows no leader that is out of
 * this member's reach. On the event loop only.
 */
public final class ElectingMajority {
  static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** The time in which a disk that has just become slow is measured and reported. */
  private static final Duration MIN_WAIT = Duration.ofSeconds(10);

  /** An election may fail, or choose a witness, which passes the leadership on. */
  private static final int MAX_ELECTIONS = 3;

  /** The answer of a voter; the leader is empty if it has none. */
  private record Answer(String leader, Instant askedAt) {}

  private final NodeContext context;
  private final Membership membership;
  private final Messaging messaging;
  private final HealthExchange health;
  private final Map<String, Answer> answers = new HashMap<>();
  private boolean hasLeader;
  private boolean isPolling;

  /** The running time at which the wait for an election began; null if there is none. */
  private @Nullable Instant lostAt;

  /** The longest delay by slow disks since then. An election keeps its pace if they recover. */
  private Duration electionDelay = Duration.ZERO;

  public ElectingMajority(
      NodeContext context, Membership membership, Messaging messaging, HealthExchange health) {
    this.context = context;
    this.membership = membership;
    this.messaging = messaging;
    this.health = health;
  }

  void leaderFound() {
    hasLeader = true;
    lostAt = null;
  }

  void leaderLost() {
    if (hasLeader) {
      lostAt = context.pauses().runningTime();
      electionDelay = Duration.ZERO;
      answers.clear();
    }
    hasLeader = false;
  }

  /** Begins to ask the voters if an election takes longer than usual. Called once a second. */
  public void check() {
    // A restarted daemon has had no leader yet, but may have services too. Its grace period began
    // with its start, so the answers would come too late if it waited for the next check.
    boolean joinsSlowElection = !hasLeader && lostAt == null && !health.electionDelay().isZero();
    if (joinsSlowElection) {
      lostAt = context.pauses().runningTime();
    }
    if (!isPolling
        && (joinsSlowElection || isLeaderlessFor(context.site().electionTimeout().min()))) {
      poll();
    }
  }

  private boolean isLeaderlessFor(Duration time) {
    return lostAt != null && !context.pauses().runningTime().isBefore(lostAt.plus(time));
  }

  private boolean hasTimeLeft() {
    return lostAt != null
        && !isLeaderlessFor(MIN_WAIT.plus(electionDelay.multipliedBy(MAX_ELECTIONS)));
  }

  private void poll() {
    electionDelay = Collections.max(List.of(electionDelay, health.electionDelay()));
    List<String> voters = membership.voters().names();
    Set<String> working = voters.stream().filter(this::canVote).collect(Collectors.toSet());
    isPolling =
        context.site().role() == PeerRole.MEMBER
            && voters.size() > 2
            && hasTimeLeft()
            && membership.voters().isMajority(working);
    if (isPolling) {
      voters.stream()
          .filter(voter -> working.contains(voter) && !voter.equals(context.node()))
          .forEach(this::ask);
      context.loop().schedule(POLL_INTERVAL, this::poll);
    }
  }

  private void ask(String voter) {
    Instant now = context.monotonicClock().instant();
    messaging
        .pendingRequests()
        .send(
            voter,
            new ShowFollowedLeader().sentFor(context.node()),
            response -> {
              if (response.exitCode() == CommandResponse.OK) {
                answers.put(voter, new Answer(response.text(), now));
              }
            });
  }

  /** Answers the question of another voter. */
  public CommandResponse showFollowedLeader() {
    RaftReplica replica = membership.log().replica();
    if (replica == null || !replica.hasVote(context.node())) {
      return CommandResponse.unavailable(context.node() + " cannot vote");
    }
    String leader = replica.leader();
    return CommandResponse.ok(leader != null && isReachable(leader) ? leader : "");
  }

  private boolean isReachable(String voter) {
    return voter.equals(context.node()) || !membership.voters().reachableTime(voter).isZero();
  }

  private boolean canVote(String voter) {
    return isReachable(voter) && health.problemOf(voter) == null;
  }

  /** Returns whether this member is in contact with a majority that may still elect a leader. */
  boolean isPresent() {
    // An answer lasts no longer than a member that is cut off waits anyway.
    Instant oldest =
        context
            .monotonicClock()
            .instant()
            .minus(context.site().electionTimeout().max().multipliedBy(2));
    answers.values().removeIf(answer -> answer.askedAt().isBefore(oldest));
    Set<String> electing = new HashSet<>(Set.of(context.node()));
    answers.forEach((voter, answer) -> {
      String leader = answer.leader();
      if (leader.isEmpty() || leader.equals(context.node()) || answers.containsKey(leader)) {
        electing.add(voter);
      }
    });
    electing.removeIf(voter -> !canVote(voter));
    return hasTimeLeft() && membership.voters().isMajority(electing);
  }
}
