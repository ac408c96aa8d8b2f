package dev.drover.daemon.pair;

import dev.drover.daemon.membership.DaemonRestarts;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.messaging.NodeConnections;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.raft.replica.RaftReplica;
import java.util.List;

/**
 * Decides whether one of two members keeps serving clients while the other one restarts its daemon.
 * The pair has no leader then, but no service can start elsewhere: as long as this member has its
 * vote, the other one continues alone only after it has cut the power of this machine. On the event
 * loop only.
 */
final class PartnerRestart {

  private final Membership membership;
  private final NodeConnections connections;
  private final DaemonRestarts restarts;
  private final TwoMemberFailover failover;
  private final PausableLeadership leadership;
  private final PowerFencingCheck powerFencing;

  PartnerRestart(
      Membership membership,
      NodeConnections connections,
      DaemonRestarts restarts,
      TwoMemberFailover failover,
      PausableLeadership leadership,
      PowerFencingCheck powerFencing) {
    this.membership = membership;
    this.connections = connections;
    this.restarts = restarts;
    this.failover = failover;
    this.leadership = leadership;
    this.powerFencing = powerFencing;
  }

  /** Keeps what is known of the pair up to date. Called once a second. */
  void check() {
    List<String> voters = membership.voters().names();
    if (!failover.isTwoMemberCluster() || voters.size() != 2) {
      return;
    }
    if (leadership.leader() != null) {
      powerFencing.update(voters);
    } else {
      voters.stream()
          .filter(membership.reachableNodes()::sendsHeartbeats)
          .forEach(restarts::electionPending);
    }
  }

  /** Returns whether the roles on this node are valid even without a leader or a majority. */
  boolean keepsRolesValid() {
    RaftReplica replica = membership.log().replica();
    String formerVoter = failover.memberGivingUpVote();
    if (formerVoter != null) {
      // The new daemon cannot elect a leader, so this member is about to lead alone.
      return powerFencing.isAvailable() && restarts.isRestarting(formerVoter);
    }
    return replica != null
        && powerFencing.isAvailable()
        && failover.isTwoMemberCluster()
        && !failover.isTakingOver()
        && membership.voters().names().stream().anyMatch(this::isRestarting)
        && replica.continueAloneProblem().isEmpty();
  }

  private boolean isRestarting(String voter) {
    return membership.reachableNodes().contains(voter)
        && (restarts.isRestarting(voter) || mayHaveJustExited(voter));
  }

  /** A link goes down one event before the end of its connection shows that the daemon exited. */
  private boolean mayHaveJustExited(String voter) {
    return leadership.leader() != null
        && connections.peers().stream().anyMatch(peer -> peer.name().equals(voter));
  }
}
