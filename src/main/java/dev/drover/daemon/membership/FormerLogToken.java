package dev.drover.daemon.membership;

import dev.drover.daemon.execution.NodeWorker;
import dev.drover.protocol.LeaderToken;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.replica.RaftReplica;

/**
 * Makes this node reject the leaders that its log knew to be outdated when the process began. If
 * that log is damaged, the one that replaces it may be earlier, as after the other member has
 * started alone. The node would then reject its true leader, so the process restarts. On the event
 * loop only.
 */
public final class FormerLogToken {
  private final StartupLogSelection log;
  private final NodeWorker nodeWorker;
  private final LeaderToken token;

  /** Reads the token from the log, which is not open yet, and gives it to the worker. */
  public FormerLogToken(StartupLogSelection log, NodeWorker nodeWorker) {
    this.log = log;
    this.nodeWorker = nodeWorker;
    this.token = log.latestLeaderToken();
    // A leader that was deposed while this member was down may announce itself first.
    nodeWorker.executor().acceptLeader(token);
  }

  /** Restarts the daemon if the token outranks the true leader. Called once a second. */
  public void check(LogStatusExchange exchange) {
    if (outranksLeader()
        && !nodeWorker.isChangingResources()
        && !nodeWorker.isShutdownRequested()) {
      exchange.restartWithOwnLog("a log of an earlier epoch or term has replaced the former one");
    }
  }

  /** Only a leader that has given this member its vote and all entries is certainly not deposed. */
  private boolean outranksLeader() {
    RaftReplica replica = log.replica();
    if (replica == null
        || replica.leader() == null
        || !replica.isComplete()
        || log.replacesDamagedLog()) {
      return false;
    }
    EpochAndTerm present = replica.latestTerm();
    return present != null && present.compareTo(new EpochAndTerm(token.epoch(), token.term())) < 0;
  }
}
