package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.membership.VoterReachability;
import dev.drover.daemon.noquorum.PausableLeadership;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles an operator's confirmation that the other of two members is off while the cluster has no
 * leader. On the event loop only.
 */
public final class PowerOffConfirmation {
  private final NodeContext context;
  private final StartupLogSelection logSelection;
  private final VoterReachability voters;
  private final ReachableNodes reachableNodes;
  private final FencingService fencingService;
  private final TwoMemberFailover failover;
  private final PausableLeadership leadership;

  public PowerOffConfirmation(
      NodeContext context,
      Membership membership,
      FencingService fencingService,
      TwoMemberFailover failover,
      PausableLeadership leadership) {
    this.context = context;
    this.logSelection = membership.log();
    this.voters = membership.voters();
    this.reachableNodes = membership.reachableNodes();
    this.fencingService = fencingService;
    this.failover = failover;
    this.leadership = leadership;
  }

  /**
   * Continues alone if the confirmation allows it.
   *
   * @param isLossAccepted whether this member may continue although the node may know more changes
   * @return the response; null if this member cannot decide it
   * @throws IllegalArgumentException if the confirmation does not allow this member to continue
   */
  public ClusterMessage.@Nullable CommandResponse confirm(
      String node, String by, boolean isLossAccepted) {
    if (failover.isContinuingWithout(node)) {
      return null; // this member records it as soon as it leads
    }
    if (reachableNodes.sendsHeartbeats(node)) {
      throw notDown(node);
    }
    if (failover.confirmMemberOff(node, by)) {
      return CommandResponse.ok("");
    }
    if (failover.hasTakenOverFrom(node)) {
      // It may have continued alone too. From now on, the log of this member must win.
      return continueAlone(node, by, true);
    }
    boolean isOtherMember =
        !node.equals(context.node())
            && (context.site().member(node).isPresent() || voters.isUnlistedVoter(node));
    if (!isOtherMember
        || leadership.leader() != null
        || context.site().role() == PeerRole.WITNESS) {
      return null;
    }
    requireUnreachable(node, reachableNodes);
    if (logSelection.needsPreviousLogWithout(node)) {
      return continueFromPreviousLog(node, by, isLossAccepted);
    }
    if (logSelection.replica() == null && !logSelection.awaitedNames().equals(List.of(node))) {
      return null;
    }
    boolean wasOpen = logSelection.replica() != null;
    RaftReplica replica = isLossAccepted ? openLogWithoutOthers() : logSelection.replica();
    if (replica == null && logSelection.needsPreviousLogWithout(node)) {
      // The log has turned out to be damaged.
      return continueFromPreviousLog(node, by, isLossAccepted);
    }
    if (replica == null) {
      return CommandResponse.unavailable(
          rejectionMessage(
              node,
              "`%s` has been unreachable since this machine booted, and may have continued alone before"
                  .formatted(node)));
    }
    if (isLossAccepted && replica.isOnlyVoter()) {
      // The open log lets this member lead, unless the other one is still losing its vote. That one
      // may have had a later log.
      boolean canLead = wasOpen && !replica.hasVote(node);
      return canLead ? CommandResponse.ok("") : continueAlone(node, by, true);
    }
    boolean isChangingPair = replica.isChangingPairWith(node);
    if (!isChangingPair && (!replica.isTwoMemberCluster() || !replica.hasVote(node))) {
      return null;
    }
    Optional<String> problem =
        isChangingPair
            ? Optional.of("it failed while a third member was gaining or losing its vote")
            : replica.continueAloneProblem();
    if (problem.isPresent() && !isLossAccepted) {
      throw new IllegalArgumentException(rejectionMessage(node, problem.get()));
    }
    return continueAlone(node, by, problem.isPresent());
  }

  /** Returns whether the confirmation for a node is handled here even while this member leads. */
  public boolean needsNewLog(String node) {
    return failover.hasTakenOverFrom(node);
  }

  private CommandResponse continueAlone(String node, String by, boolean mayLose) {
    fencingService.confirmNodeOff(node, by);
    leadership.stopDeciding();
    failover.continueAlone(node, reason(node, by, mayLose), mayLose);
    return CommandResponse.ok("");
  }

  private CommandResponse continueFromPreviousLog(String node, String by, boolean isLossAccepted) {
    if (!isLossAccepted) {
      String problem =
          logSelection.replacesDamagedLog()
              ? "the log of this member is damaged"
              : "`%s` has continued without this member".formatted(node);
      return CommandResponse.unavailable(rejectionMessage(node, problem));
    }
    try {
      failover.continueFromPreviousLog(node, reason(node, by, true));
    } catch (IOException e) {
      throw new IllegalArgumentException("the log cannot be opened: " + e.getMessage(), e);
    }
    fencingService.confirmNodeOff(node, by);
    return CommandResponse.ok("");
  }

  static String reason(String node, String by, boolean isLossAccepted) {
    return "%s confirms that %s is down%s"
        .formatted(
            by, node, isLossAccepted ? ", and accepts the loss of changes that only it has" : "");
  }

  /**
   * Rejects the confirmation for a node that is reachable.
   *
   * @throws IllegalArgumentException if heartbeats of the node arrive
   */
  public static void requireUnreachable(String node, ReachableNodes reachableNodes) {
    if (reachableNodes.contains(node) || reachableNodes.sendsHeartbeats(node)) {
      throw notDown(node);
    }
  }

  private static IllegalArgumentException notDown(String node) {
    return new IllegalArgumentException(
        "`%s` is reachable, so it is not down%nhint: check the name, or stop that node first"
            .formatted(node));
  }

  private @Nullable RaftReplica openLogWithoutOthers() {
    try {
      logSelection.openWithoutOthers();
    } catch (IOException e) {
      throw new IllegalArgumentException("the log cannot be opened: " + e.getMessage(), e);
    }
    return logSelection.replica();
  }

  private String rejectionMessage(String node, String problem) {
    return "`%1$s` does not continue alone, even if `%2$s` is down: %3$s%nhint: start `%2$s`; if it will never return, run `drover stonith confirm --it-is-off --accept-data-loss %2$s`"
        .formatted(context.node(), node, problem);
  }
}
