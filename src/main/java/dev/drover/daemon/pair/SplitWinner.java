package dev.drover.daemon.pair;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.gate.LostChanges;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.LogStatusExchange;
import dev.drover.daemon.membership.Membership;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a split on the member that has taken over without fencing, and whose log wins. It reports
 * what is lost, and announces its addresses again. The rules stop the extra copies. On the event
 * loop only.
 *
 * <p>The winner is the member on which an operator has last confirmed that the other is off.
 * Otherwise it is the only one that has taken over, then the one that ran the services before the
 * split, and then the first by name.
 */
public final class SplitWinner {
  private static final int MAX_LISTED_CHANGES = 10;
  private static final int MAX_CHANGE_LENGTH = 200;

  private final ReplicatedState replicatedState;
  private final Membership membership;
  private final LeadershipManager leadershipManager;
  private final LogStatusExchange logStatusExchange;
  private final NodeWorker nodeWorker;
  private final NodeContext context;

  /** The last status in which the other member had a log of its own; null before the first. */
  private ClusterMessage.@Nullable LogStatus losingLog;

  /** The index at which the split began that the other fields describe; null if there is none. */
  private @Nullable Long splitIndex;

  /** The epoch in which this member has led since then. */
  private long splitEpoch;

  private boolean isLossReported;
  private boolean areAddressesAnnounced;

  public SplitWinner(
      NodeContext context,
      ReplicatedState replicatedState,
      Membership membership,
      LeadershipManager leadershipManager,
      LogStatusExchange logStatusExchange,
      NodeWorker nodeWorker) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.membership = membership;
    this.leadershipManager = leadershipManager;
    this.logStatusExchange = logStatusExchange;
    this.nodeWorker = nodeWorker;
  }

  /** Describes the changes since a member has taken over without fencing; null if it has not. */
  public static @Nullable List<String> changesAlone(ReplicatedState.View view, String member) {
    NodeState other = LostChanges.findSplitMember(view.state()).orElse(null);
    if (other == null || other.name().equals(member)) {
      return null;
    }
    List<String> changes =
        view.snapshot().events().stream()
            .filter(event -> event.index() > other.get(NodeFlag.SPLIT_INDEX, 0L))
            .filter(event -> event.change() != null || event.author() != null)
            .map(ClusterEvent::text)
            .map(text -> text.substring(0, Math.min(text.length(), MAX_CHANGE_LENGTH)))
            .toList();
    int omitted = changes.size() - MAX_LISTED_CHANGES;
    return omitted <= 0
        ? changes
        : Stream.concat(changes.stream().limit(MAX_LISTED_CHANGES), Stream.of(omitted + " more"))
            .toList();
  }

  /** Handles the status of the other member's log. */
  public void statusReceived(ClusterMessage.LogStatus status) {
    RaftReplica replica = membership.log().replica();
    boolean isOwnLog = status.epoch() > 0 && !status.asksToJoin();
    if (isOwnLog && (replica == null || status.epoch() < replica.epoch())) {
      losingLog = status;
    }
  }

  /** Takes the next step. Called once a second. */
  public void check() {
    ActiveLeader leader = leadershipManager.activeLeader();
    if (leader == null) {
      return;
    }
    NodeState other = LostChanges.findSplitMember(leader.state()).orElse(null);
    Long index = other == null ? null : other.get(NodeFlag.SPLIT_INDEX);
    long epoch = leader.token().epoch();
    if (index == null || !index.equals(splitIndex) || epoch != splitEpoch) {
      splitIndex = index;
      splitEpoch = epoch;
      losingLog = null;
      isLossReported = false;
      areAddressesAnnounced = false;
    }
    if (other == null) {
      noteMemberLostWithoutVote(leader);
    } else if (other.name().equals(context.node())) {
      // This member has lost the split, and was elected before the winner had ended it.
      if (isIdle(leader)) {
        endSplit(leader, other.name());
      }
    } else if (membership.reachableNodes().sendsHeartbeats(other.name())) {
      proceed(leader, other);
    } else {
      areAddressesAnnounced = false;
    }
  }

  /** The only voter needs no new log to take over, but the other member may keep its copies. */
  private void noteMemberLostWithoutVote(ActiveLeader leader) {
    ClusterState state = leader.state();
    NodeState lost =
        state.status().nodes().stream().filter(NodeState::wasLost).findFirst().orElse(null);
    if (lost != null
        && !lost.isTakeoverWithheld()
        && context.site().members().size() == 2
        && !membership.log().hasVote(lost.name())
        && SafeToRunTwice.permitsTakeover(state.configuration())) {
      long index = replicatedState.applied().index();
      leader
          .clusterController()
          .changeStatus(
              status -> status.node(lost.name()).set(NodeFlag.SPLIT_INDEX, index),
              EventLine.problem(
                  lost.name() + ": not fenced, because every service is safe to run twice"),
              context.clock().instant());
    }
  }

  private void proceed(ActiveLeader leader, NodeState other) {
    String name = other.name();
    boolean hasVote = membership.log().hasVote(name);
    if (!hasVote) {
      // Both members may lead, and their connection may have outlasted the split.
      logStatusExchange.send(name);
    }
    if (!other.belongsToCluster()) {
      return;
    }
    if (!isLossReported && (losingLog != null || hasVote)) {
      isLossReported = true;
      leader.addEvent(describeLoss(name));
    }
    if (!isIdle(leader)) {
      return;
    }
    if (!areAddressesAnnounced) {
      areAddressesAnnounced = true;
      nodeWorker.executor().announceAddresses();
    }
    RaftReplica replica = membership.log().replica();
    if (hasVote && replica != null && !replica.isChangingVoters()) {
      endSplit(leader, name);
    }
  }

  /** Whether the leader has stopped all extra copies that it can stop. */
  private static boolean isIdle(ActiveLeader leader) {
    return !leader.clusterController().isBusy() && leader.isDeciding();
  }

  private void endSplit(ActiveLeader leader, String loser) {
    leader
        .clusterController()
        .changeStatus(
            status -> status.node(loser).remove(NodeFlag.SPLIT_INDEX),
            loser + ": has its vote again, so the split is over",
            context.clock().instant());
  }

  private EventLine describeLoss(String other) {
    String back = "%s: back after a takeover without fencing; ".formatted(other);
    RaftReplica replica = Objects.requireNonNull(membership.log().replica());
    EventLine unknown =
        EventLine.problem(back + "if it has continued alone, its changes since then are lost");
    if (losingLog == null) {
      return unknown;
    }
    long lossesSince =
        LogIdentity.latestLoss(replica.epoch()) - LogIdentity.latestLoss(losingLog.epoch());
    // A takeover from the log of both members adds one loss, and overtaking adds more.
    if (!LogIdentity.followsOtherTakeover(losingLog.epoch(), replica.epoch()) || lossesSince == 1) {
      return EventLine.info(back + "it has not continued alone, so no change is lost");
    }
    List<String> changes = losingLog.changesAlone();
    if (changes == null && lossesSince > 1) {
      return unknown;
    }
    String kept =
        back
            + "it has continued alone too, and the history of %s is kept; lost are its events and failures since then"
                .formatted(context.node());
    if (changes == null) {
      return EventLine.problem(kept + ", and all changes that operators have made there");
    }
    return EventLine.problem(
        changes.isEmpty()
            ? kept + ", but no change by an operator"
            : kept + ", and these changes: " + String.join("; ", changes));
  }
}
