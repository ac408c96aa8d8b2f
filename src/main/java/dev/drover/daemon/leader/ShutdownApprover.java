package dev.drover.daemon.leader;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.NodeReport;
import dev.drover.raft.RaftMember;
import dev.drover.raft.replica.RaftReplica;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms the shutdown of nodes on which nothing runs any more. The leader itself stops last,
 * because it needs a majority to replicate what it stops. It also stays until no member is being
 * removed. On the event loop only.
 */
final class ShutdownApprover {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final ActiveLeader.Dependencies dependencies;
  private final RaftReplica replica;
  private final Supplier<ClusterState> currentState;
  private final BooleanSupplier isClosed;
  private final Set<String> membersBeingRemoved = new LinkedHashSet<>();
  private final Set<String> waitingNodes = new LinkedHashSet<>();

  /** The start ids of the daemons that may shut down, by node. */
  private final Map<String, String> approvedDaemons = new HashMap<>();

  private boolean isLeaderShuttingDown;
  private boolean isLeaderStopped;

  /**
   * Creates an approver for which no node has stopped yet.
   *
   * @param isClosed whether this member does not lead any more
   */
  ShutdownApprover(
      ActiveLeader.Dependencies dependencies,
      RaftReplica replica,
      Supplier<ClusterState> currentState,
      BooleanSupplier isClosed) {
    this.dependencies = dependencies;
    this.replica = replica;
    this.currentState = currentState;
    this.isClosed = isClosed;
  }

  /** Notes the leader's own request, which the state lacks during a {@link SuccessorWait}. */
  void leaderShutdownRequested() {
    isLeaderShuttingDown = true;
  }

  /** Notes that the present daemon of a node may shut down, which is not committed yet. */
  void approve(String node) {
    approvedDaemons.put(node, presentDaemon(node).orElse(""));
  }

  private Optional<String> presentDaemon(String node) {
    Optional<NodeState> recorded = currentState.get().status().findNode(node);
    return recorded.map(state -> state.get(NodeFlag.DAEMON_START_ID));
  }

  /** Whether another daemon has joined since the approval, which may run resources again. */
  private boolean hasRestarted(String node) {
    return presentDaemon(node)
        .filter(daemon -> !daemon.equals(approvedDaemons.get(node)))
        .isPresent();
  }

  /**
   * Returns whether a report comes from a daemon that may shut down, and so may exit at any moment.
   */
  boolean isApproved(NodeReport report) {
    return report.daemonStartId().equals(approvedDaemons.get(report.node()));
  }

  /** Handles that nothing runs on a node any more. */
  void nodeStopped(String node) {
    if (hasRestarted(node)) {
      return;
    }
    if (membersBeingRemoved.contains(node)) {
      // Its vote is needed until the removal ends.
      return;
    }
    if (currentState.get().status().nodes().stream()
        .anyMatch(each -> each.remote() && each.name().equals(node))) {
      // It has no vote, and the stop of a guest's machine on the leader may wait for its daemon.
      dependencies.messageSender().send(node, new ClusterMessage.ShutdownConfirmation(node, false));
    } else if (node.equals(dependencies.node())) {
      isLeaderStopped = true;
      stopLeaderLast();
    } else if (isLeaderStopped
        || isLeaderShuttingDown
        || LeadershipTransfer.nodesShuttingDown(currentState.get()).contains(dependencies.node())) {
      waitingNodes.add(node);
      stopLeaderLast();
    } else if (isTwoMemberCluster()) {
      removeFromTwoMembers(node);
    } else {
      dependencies.messageSender().send(node, new ClusterMessage.ShutdownConfirmation(node, false));
    }
  }

  private boolean isTwoMemberCluster() {
    return replica.members().size() == 2
        && replica.members().stream().noneMatch(RaftMember::isWitness);
  }

  private void stopLeaderLast() {
    if (isLeaderStopped && membersBeingRemoved.isEmpty()) {
      waitingNodes.removeIf(this::hasRestarted);
      waitingNodes.forEach(node ->
          dependencies
              .messageSender()
              .send(node, new ClusterMessage.ShutdownConfirmation(node, false)));
      waitingNodes.clear();
      dependencies
          .messageSender()
          .send(
              dependencies.node(),
              new ClusterMessage.ShutdownConfirmation(dependencies.node(), false));
    }
  }

  /** Removes one of two members, because the other one would have no majority without its vote. */
  private void removeFromTwoMembers(String node) {
    membersBeingRemoved.add(node);
    var unused =
        replica
            .removeOther(node)
            .whenComplete(
                (done, problem) -> dependencies.loop().execute(() -> removalEnded(node, problem)));
  }

  private void removalEnded(String node, @Nullable Throwable problem) {
    membersBeingRemoved.remove(node);
    if (problem == null) {
      dependencies.messageSender().send(node, new ClusterMessage.ShutdownConfirmation(node, true));
    } else if (!isClosed.getAsBoolean()) {
      dependencies
          .daemonLogger()
          .warn(node + " cannot be removed from the members yet: " + problem.getMessage());
      dependencies.loop().schedule(RETRY_INTERVAL, () -> retryRemoval(node));
    }
    stopLeaderLast();
  }

  private void retryRemoval(String node) {
    if (!isClosed.getAsBoolean() && dependencies.reachableNodes().get().contains(node)) {
      nodeStopped(node);
    }
  }
}
