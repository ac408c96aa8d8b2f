package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.protocol.ClusterMessage;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.time.Instant;

/**
 * Keeps a member from continuing with an outdated log after an operator has confirmed it as off.
 * Its machine may not have rebooted, so it still remembers its contact. Only the other member's log
 * shows what has happened. If that log is gone after the two were apart, this member must assume
 * the worst. On the event loop only.
 */
final class PartnerSilence {
  /** The replication may still name a leader at the first check after a gap. */
  private static final int CHECKS_TOGETHER = 2;

  private final NodeContext context;
  private final StartupLogSelection log;
  private final TwoMemberFailover failover;

  /** A new process cannot know how long no daemon has run, so this needs no file. */
  private boolean mayHaveBeenConfirmedOff = true;

  private int checksTogether;
  private Instant lastCheck;

  PartnerSilence(NodeContext context, StartupLogSelection log, TwoMemberFailover failover) {
    this.context = context;
    this.log = log;
    this.failover = failover;
    this.lastCheck = context.monotonicClock().instant();
  }

  /** Notes that the two are apart. A daemon that restarts in time is no reason for this. */
  void begin() {
    mayHaveBeenConfirmedOff = true;
    checksTogether = 0;
  }

  /** Ends the silence once both members replicate the same log. Called once a second. */
  void check() {
    update();
    RaftReplica replica = log.replica();
    String partner = replica == null ? null : replica.otherVoterOfPair();
    boolean isTogether =
        replica != null
            && replica.leader() != null
            && replica.isComplete()
            && (partner == null || failover.sendsHeartbeats(partner));
    checksTogether = isTogether ? Math.min(checksTogether + 1, CHECKS_TOGETHER) : 0;
    if (checksTogether == CHECKS_TOGETHER) {
      end();
    }
  }

  private void update() {
    if (context.pauses().hadLongPauseSince(lastCheck)) {
      begin();
    }
    lastCheck = context.monotonicClock().instant();
    RaftReplica replica = log.replica();
    if (replica != null && replica.isOnlyVoter()) {
      end();
    }
  }

  private void end() {
    mayHaveBeenConfirmedOff = false;
    log.trustOwnLog();
  }

  /** Handles the status of another member's log. */
  void statusReceived(String from, ClusterMessage.LogStatus status) {
    if (!hasForgottenItsEpoch(status) || !failover.isPartner(from)) {
      return;
    }
    update();
    checksTogether = 0;
    RaftReplica replica = log.replica();
    if (!mayHaveBeenConfirmedOff
        || replica == null
        || replica.takeVoteProblem().isPresent()
        || failover.needsNoFencing()) {
      return;
    }
    context
        .logger()
        .warn(
            "`%s` has lost its log, and may have continued alone before: this member does not continue alone%nhint: run `drover status`"
                .formatted(from));
    try {
      log.doubtOwnLog(replica.logIdentity());
    } catch (IOException e) {
      context.logger().warn("cannot store that the log may be outdated: " + e.getMessage());
    }
  }

  private static boolean hasForgottenItsEpoch(ClusterMessage.LogStatus status) {
    if (status.epoch() > 0 && !status.asksToJoin()) {
      return false;
    }
    Long damagedEpoch = status.damagedEpoch();
    return damagedEpoch == null ? Boolean.FALSE.equals(status.hasEntry()) : damagedEpoch == 0;
  }
}
