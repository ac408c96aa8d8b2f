package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.LogStatusExchange;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.DiskProblem;
import dev.drover.protocol.NodeReport;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.RaftReplica;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Ends a split on the member whose log loses against a takeover without fencing. It must restart in
 * order to receive the other log. Before that it works for the other member, which so stops the
 * extra copies sooner. If the other member fails meanwhile, this one keeps its log and takes over.
 * On the event loop only.
 */
final class SplitLoser {
  /** The other member has nothing more to do here if no operation has run for this long. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(3);

  /** The time in which even a busy member assigns the first operation. */
  private static final Duration START_TIME = Duration.ofSeconds(10);

  private static final Duration MAX_DELAY = Duration.ofSeconds(30);

  private final NodeContext context;
  private final OpenLog log;
  private final TwoMemberFailover failover;
  private final LogStatusExchange logStatusExchange;
  private final NodeWorker nodeWorker;
  private final HealthExchange health;

  /** The status of the log that wins; null unless this member has yielded to it. */
  private ClusterMessage.@Nullable LogStatus winningLog;

  /** Whether the other member has reported since that it no longer has that log. */
  private boolean isWinningLogGone;

  private Instant yieldedAt = Instant.MIN;
  private Instant restartAt = Instant.MIN;
  private @Nullable Long lastSerial;

  SplitLoser(
      NodeContext context,
      OpenLog log,
      TwoMemberFailover failover,
      LogStatusExchange logStatusExchange,
      NodeWorker nodeWorker,
      HealthExchange health) {
    this.context = context;
    this.log = log;
    this.failover = failover;
    this.logStatusExchange = logStatusExchange;
    this.nodeWorker = nodeWorker;
    this.health = health;
  }

  /** Returns whether this member must not act on the status of the other member's log yet. */
  boolean postponesRestart(String other, ClusterMessage.LogStatus status) {
    RaftReplica replica = log.replica();
    if (replica != null && failover.isSuperseded() && status.epoch() <= replica.epoch()) {
      isWinningLogGone = true;
      return true;
    }
    if (replica == null
        || !LogIdentity.followsOtherTakeover(status.epoch(), replica.epoch())
        || status.epoch() <= replica.epoch()) {
      return false;
    }
    if (failover.isContinuingWithout(other)) {
      // The new log of this member may win. Then both would drop theirs.
      return true;
    }
    boolean isFirst = !failover.isSuperseded();
    if (!failover.yieldToPartner()) {
      return false;
    }
    winningLog = status;
    isWinningLogGone = false;
    if (isFirst) {
      context
          .logger()
          .warn(
              "`%s` has taken over without fencing, and its history is kept: this member stops deciding"
                  .formatted(other));
      beginWait();
      lastSerial = nodeWorker.createReport().lastSerial();
      logStatusExchange.send(other);
    }
    return true;
  }

  /** Drops the log once the other member has no more work for this node. Called once a second. */
  void check() {
    ClusterMessage.LogStatus winner = winningLog;
    if (winner == null || !failover.isSuperseded()) {
      return;
    }
    String other = winner.node();
    DiskProblem problem = health.problemOf(other);
    if (!isWinningLogGone
        && problem == null
        && failover.sendsHeartbeats(other)
        && !failover.isLost(other)) {
      restartWhenIdle(winner);
      return;
    }
    // The other member must show anew that it works.
    beginWait();
    if (isWinningLogGone) {
      overtakeOrRestart(winner, other + " has lost its log");
    } else if (failover.isLost(other) && !failover.sendsHeartbeats(other)) {
      overtakeOrRestart(winner, other + " was lost before the split had ended");
    } else if (problem != null && problem.hasLasted() && health.mayBlameOthers()) {
      failover.overtake(other, winner.epoch(), problem.describe(other));
    }
  }

  private void beginWait() {
    yieldedAt = context.monotonicClock().instant();
    restartAt = yieldedAt.plus(START_TIME);
  }

  /** This process cannot return to its own log, because it has obeyed a leader of a later one. */
  private void overtakeOrRestart(ClusterMessage.LogStatus winner, String failure) {
    if (!failover.overtake(winner.node(), winner.epoch(), failure)) {
      logStatusExchange.restartWithOwnLog(failure);
    }
  }

  private void restartWhenIdle(ClusterMessage.LogStatus winner) {
    Instant now = context.monotonicClock().instant();
    NodeReport report = nodeWorker.createReport();
    if (!report.runningOperations().isEmpty() || !Objects.equals(report.lastSerial(), lastSerial)) {
      lastSerial = report.lastSerial();
      restartAt = now.plus(IDLE_TIME);
    }
    if (now.isBefore(restartAt) && now.isBefore(yieldedAt.plus(MAX_DELAY))) {
      logStatusExchange.send(winner.node());
    } else {
      logStatusExchange.statusReceived(winner.node(), winner);
    }
  }
}
