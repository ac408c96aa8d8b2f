package dev.drover.daemon.leader;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.noquorum.PairFailover;
import dev.drover.protocol.ClusterMessage;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds members to the replication that ask for it, and notifies members that were removed. Only the
 * leader does so. On the event loop only.
 */
public final class MemberAdmission {
  private final NodeContext context;
  private final OpenLog log;
  private final MessageSender messageSender;
  private final LeadershipManager leadershipManager;
  private final PairFailover failover;
  private final Predicate<String> hasDiskProblem;
  private final Set<String> membersBeingAdded = new HashSet<>();

  /** The members that did not receive the log at the last attempt. */
  private final Set<String> membersWithoutLog = new HashSet<>();

  public MemberAdmission(
      NodeContext context,
      OpenLog log,
      MessageSender messageSender,
      LeadershipManager leadershipManager,
      PairFailover failover,
      Predicate<String> hasDiskProblem) {
    this.hasDiskProblem = hasDiskProblem;
    this.context = context;
    this.log = log;
    this.messageSender = messageSender;
    this.leadershipManager = leadershipManager;
    this.failover = failover;
  }

  /** Handles the status of another member's log. */
  public void statusReceived(String from, ClusterMessage.LogStatus status) {
    if (failover.logStatusReceived(from, status.asksToJoin(), membersBeingAdded.contains(from))) {
      return;
    }
    ActiveLeader activeLeader = leadershipManager.activeLeader();
    RaftReplica replica = log.replica();
    if (activeLeader == null || replica == null) {
      return;
    }
    // It keeps that log until its disk has been fast for a while.
    boolean hasOlderLog = status.isLogOpen() && status.epoch() < replica.epoch();
    if (isVoter(replica, status)
        || hasDiskProblem.test(from)
        || status.asksToJoin()
        || hasOlderLog) {
      // The member's own copy of the log does not show which member leads.
      activeLeader.announceLeadership(from);
    }
    Optional<SiteConfiguration.Member> member = context.site().member(from);
    if (member.isEmpty()) {
      return;
    }
    if (isRemovedMember(replica, status)) {
      context.logger().log(from + " was removed from the members, and is notified again");
      messageSender.send(from, new ClusterMessage.ShutdownConfirmation(from, true));
    }
    if (status.asksToJoin()
        && !hasDiskProblem.test(from)
        && mayVote(from)
        && membersBeingAdded.add(from)) {
      addMember(replica, member.get());
    }
  }

  /**
   * After a reboot, this member must know from its disk of each member that may have had a vote.
   */
  private boolean mayVote(String member) {
    NodeList nodes = context.site().nodeList();
    return (!nodes.isChanging(member) || nodes.isIn(NodeList.Phase.JOINING, member))
        && context.nodes().ensureStored();
  }

  private static boolean isVoter(RaftReplica replica, ClusterMessage.LogStatus status) {
    return status.isLogOpen()
        && !status.asksToJoin()
        && replica.members().stream().anyMatch(voter -> voter.name().equals(status.node()));
  }

  /**
   * Returns whether a member has this log but no vote, and does not ask for one. It was removed, or
   * has restarted while it was being added.
   */
  private boolean isRemovedMember(RaftReplica replica, ClusterMessage.LogStatus status) {
    return !status.asksToJoin()
        && status.groupId().equals(replica.logIdentity().id().toString())
        && !membersBeingAdded.contains(status.node())
        && !replica.members().isEmpty()
        && !replica.hasVote(status.node());
  }

  private void addMember(RaftReplica replica, SiteConfiguration.Member member) {
    String name = member.name();
    if (!membersWithoutLog.contains(name)) {
      context.logger().log(name + " is being added to the members");
    }
    var unused =
        replica
            .addMember(StartupLogSelection.raftMember(member))
            .whenComplete(
                (done, problem) -> context.loop().execute(() -> additionEnded(name, problem)));
  }

  private void additionEnded(String name, @Nullable Throwable problem) {
    membersBeingAdded.remove(name);
    if (problem == null) {
      membersWithoutLog.remove(name);
      failover.memberAdded();
      context.logger().log(name + " is a member");
    } else if (membersWithoutLog.add(name)) {
      context.logger().warn(name + " is not a member yet: " + problem.getMessage());
    }
  }
}
