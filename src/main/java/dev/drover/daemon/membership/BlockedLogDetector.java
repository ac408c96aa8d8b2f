package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.raft.replica.RaftReplica;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects a leader that owes its majority to a voter without a log. That voter answers the leader,
 * so the leader stays in its term, but nothing can be committed. On the event loop only.
 */
public final class BlockedLogDetector {

  /** A leader that can commit removes the vote of a member without a log in far less time. */
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(10);

  /** A member without a log asks to join once a second. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  private record Requests(Instant first, Instant last) {}

  private final NodeContext context;
  private final Membership membership;
  private final Map<String, Requests> votersWithoutLog = new HashMap<>();

  public BlockedLogDetector(NodeContext context, Membership membership) {
    this.context = context;
    this.membership = membership;
  }

  /** Handles the request of a member to join, while the log has a leader. */
  public void joinRequested(String member) {
    Instant now = context.monotonicClock().instant();
    votersWithoutLog.merge(
        member, new Requests(now, now), (earlier, next) -> new Requests(earlier.first(), now));
  }

  /** Returns whether the log is blocked. A pair fences a member without a log instead. */
  public boolean isBlocked() {
    RaftReplica replica = membership.log().replica();
    if (replica == null || votersWithoutLog.isEmpty() || membership.log().intendedVoters() <= 2) {
      return false;
    }
    Instant now = context.monotonicClock().instant();
    votersWithoutLog.keySet().removeIf(member -> !replica.hasVote(member));
    votersWithoutLog.values().removeIf(each -> now.isAfter(each.last().plus(REQUEST_TIMEOUT)));
    Set<String> votersWithLog =
        context.site().members().stream()
            .map(member -> member.name())
            .filter(name ->
                name.equals(context.node()) || !membership.voters().reachableTime(name).isZero())
            .filter(name -> !votersWithoutLog.containsKey(name))
            .collect(Collectors.toSet());
    return votersWithoutLog.values().stream()
            .anyMatch(each -> now.isAfter(each.first().plus(REMOVAL_TIMEOUT)))
        && !replica.isMajority(votersWithLog);
  }
}
