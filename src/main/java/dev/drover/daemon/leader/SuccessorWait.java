package dev.drover.daemon.leader;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.DaemonRestarts;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.model.status.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a leader that shuts down wait for a returning member, which cannot lead before it has joined
 * and has its vote. Otherwise the cluster would be left without a leader. On the event loop only.
 */
public final class SuccessorWait {
  private static final Duration MAX_TIME = Duration.ofSeconds(30);

  /** Most of the time for a shutdown is left to the stops of resources. */
  private static final int TIME_LIMIT_DIVISOR = 4;

  private final NodeContext context;
  private final ReachableNodes reachableNodes;
  private final DaemonRestarts restarts;
  private final HealthExchange health;

  private Instant latestEnd = Instant.MAX;
  private @Nullable Instant end;
  private boolean hasExpired;

  public SuccessorWait(
      NodeContext context,
      ReachableNodes reachableNodes,
      DaemonRestarts restarts,
      HealthExchange health) {
    this.context = context;
    this.reachableNodes = reachableNodes;
    this.restarts = restarts;
    this.health = health;
  }

  /** Fits the wait into the time after which this daemon exits in any case. */
  public void shutdownRequested(Duration timeLimit) {
    latestEnd = context.monotonicClock().instant().plus(timeLimit.dividedBy(TIME_LIMIT_DIVISOR));
  }

  /** Begins or continues the wait, and returns whether it lasts. A daemon waits only once. */
  boolean keepWaiting(ActiveLeader leader) {
    List<String> returning = returningMembers(leader);
    if (returning.isEmpty() || hasExpired) {
      return false;
    }
    String names = String.join(" or ", returning);
    Instant now = context.monotonicClock().instant();
    if (end == null && now.isBefore(latestEnd)) {
      end = Collections.min(List.of(now.plus(MAX_TIME), latestEnd));
      context
          .logger()
          .log(
              "%s postpones its shutdown for up to %d s, until %s can take over"
                  .formatted(context.node(), Duration.between(now, end).toSeconds(), names));
    } else if (end == null || !now.isBefore(end)) {
      hasExpired = true;
      context
          .logger()
          .warn(
              "%s shuts down although %s cannot take over yet%nhint: run `drover status` on %s to see whether services wait for this node"
                  .formatted(context.node(), names, names));
    }
    return !hasExpired;
  }

  private List<String> returningMembers(ActiveLeader leader) {
    ClusterState state = leader.state();
    Set<String> leaving = LeadershipTransfer.nodesShuttingDown(state);
    return context.site().memberNames().stream()
        .filter(name -> !name.equals(context.node()))
        .filter(name -> state.configuration().findNode(name).isPresent())
        .filter(name -> reachableNodes.sendsHeartbeats(name) || restarts.isRestarting(name))
        .filter(name -> !leaving.contains(name) && !restarts.hasAnnouncedShutdown(name))
        .filter(name -> health.problemOf(name) == null && !health.isFaulty(name))
        .toList();
  }
}
