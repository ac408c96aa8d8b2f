package dev.drover.daemon.leader;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.RaftMember;
import dev.drover.raft.replica.RaftReplica;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests of nodes to shut down. If the leader itself shuts down or restarts, it transfers
 * leadership to a member that stays, even to one that returns during the shutdown. If none stays,
 * the leader's resources are stopped like those of any other node. On the event loop only.
 */
public final class LeadershipTransfer {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final OpenLog log;
  private final ReachableNodes reachableNodes;
  private final LeadershipManager leadershipManager;
  private final SuccessorWait successorWait;

  /** The latest term in which this member tried to transfer its leadership. */
  private @Nullable EpochAndTerm transferredTerm;

  private long repeatCount;

  public LeadershipTransfer(
      NodeContext context,
      ReplicatedState replicatedState,
      OpenLog log,
      ReachableNodes reachableNodes,
      LeadershipManager leadershipManager,
      SuccessorWait successorWait) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.log = log;
    this.reachableNodes = reachableNodes;
    this.leadershipManager = leadershipManager;
    this.successorWait = successorWait;
  }

  /** Handles a node's request to shut down, which the node repeats until it has done so. */
  public void shutdownRequested(ActiveLeader leader, String node) {
    boolean isLeaderItself = node.equals(context.node());
    if (isLeaderItself) {
      leader.shutdownApprover().leaderShutdownRequested();
    }
    boolean isMarked = nodesShuttingDown(leader.state()).contains(node);
    if (isLeaderItself && !isMarked && awaitsSuccessor(leader)) {
      // Its resources keep running meanwhile.
      repeatWhileLeading(leader, () -> shutdownRequested(leader, node));
      return;
    }
    if (isLeaderItself
        && leadershipManager.activeLeader() == leader
        && !wasTransferredIn(leadershipManager.epochAndTerm())
        && !successors().isEmpty()) {
      // Otherwise this node would confirm its own shutdown before another member leads.
      leader.pausePlanning();
    } else if (isUnused(leader.clusterController().state(), node)) {
      allowShutdownOfUnusedNode(leader, node);
      return;
    }
    // The next leader must know that it cannot transfer leadership back to this node.
    if (!isMarked) {
      markShuttingDown(leader, node);
    }
    if (isLeaderItself) {
      transferOnceCommitted(leader);
    }
  }

  private boolean awaitsSuccessor(ActiveLeader leader) {
    return !canTransfer() && successorWait.keepWaiting(leader);
  }

  /**
   * A new member is listed before its vote is committed, but Ratis refuses a transfer until then.
   */
  private boolean canTransfer() {
    RaftReplica replica = log.replica();
    return replica != null && !replica.isChangingVoters() && !successors().isEmpty();
  }

  /** Runs a step after a pause, in place of any step that is still due. */
  private void repeatWhileLeading(ActiveLeader leader, Runnable step) {
    long count = ++repeatCount;
    context
        .loop()
        .schedule(
            POLL_INTERVAL,
            () -> {
              if (count == repeatCount && leadershipManager.activeLeader() == leader) {
                step.run();
              }
            });
  }

  /** Allows a shutdown that the rules never would, because they do not know the node. */
  private void allowShutdownOfUnusedNode(ActiveLeader leader, String node) {
    leader.confirmShutdown(node);
    leader
        .clusterController()
        .changeStatus(
            status -> status.node(node).markShutDown(Set.of()),
            node + ": shutdown allowed (the configuration does not have this node)",
            context.clock().instant());
  }

  /** Whether a node is not in the configuration, if there is one yet, and runs no resource. */
  private static boolean isUnused(ClusterState state, String name) {
    return state.configuration().findNode(name).isEmpty()
        && state.status().findNode(name).stream()
            .allMatch(node -> node.session() == null && node.activeResources().isEmpty());
  }

  /** Has the resources of a node moved elsewhere. */
  private void markShuttingDown(ActiveLeader leader, String node) {
    String now = Long.toString(context.clock().instant().getEpochSecond());
    leader
        .clusterController()
        .changeStatus(
            status -> status.node(node).attributes().put("shutdown", now),
            node + " requests its shutdown",
            context.clock().instant());
  }

  private boolean wasTransferredIn(@Nullable EpochAndTerm term) {
    return Objects.equals(term, transferredTerm);
  }

  /** Transfers leadership once per term, after it is replicated that this node shuts down. */
  private void transferOnceCommitted(ActiveLeader leader) {
    RaftReplica replica = log.replica();
    EpochAndTerm term = leadershipManager.epochAndTerm();
    if (leadershipManager.activeLeader() != leader
        || replica == null
        || term == null
        || wasTransferredIn(term)) {
      return;
    }
    if (!nodesShuttingDown(replicatedState.current().state()).contains(context.node())) {
      repeatWhileLeading(leader, () -> transferOnceCommitted(leader));
      return;
    }
    if (!nodesShuttingDown(leader.state()).contains(context.node())) {
      return; // The shutdown has just been allowed.
    }
    if (!canTransfer()) {
      if (successorWait.keepWaiting(leader)) {
        leader.pausePlanning();
      } else {
        resumeDeciding(leader);
      }
      repeatWhileLeading(leader, () -> transferOnceCommitted(leader));
      return;
    }
    transferredTerm = term;
    leader.pausePlanning();
    context.logger().log(context.node() + " transfers leadership before it shuts down");
    var unused =
        replica
            .transferLeadership(successors())
            .exceptionally(problem -> {
              context.loop().execute(() -> transferFailed(leader, problem));
              return null;
            });
  }

  /**
   * Transfers leadership before a new process takes over from this one. The node and its resources
   * stay in the cluster.
   *
   * @return completes when this member does not lead any more, or no other one can lead
   */
  public CompletableFuture<Void> transferBeforeRestart() {
    ActiveLeader leader = leadershipManager.activeLeader();
    RaftReplica replica = log.replica();
    Set<String> successors = successors();
    if (leader == null || replica == null || successors.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    leader.pausePlanning();
    context.logger().log(context.node() + " transfers leadership before it restarts");
    return replica
        .transferLeadership(successors)
        .exceptionally(problem -> {
          context.loop().execute(() -> transferFailed(leader, problem));
          return null;
        });
  }

  private void transferFailed(ActiveLeader leader, Throwable problem) {
    context.logger().warn("leadership was not transferred: " + problem.getMessage());
    resumeDeciding(leader);
  }

  private void resumeDeciding(ActiveLeader leader) {
    if (leadershipManager.activeLeader() == leader) {
      leader.resumePlanning();
      ClusterState state = leader.clusterController().state();
      if (isUnused(state, context.node()) && nodesShuttingDown(state).contains(context.node())) {
        allowShutdownOfUnusedNode(leader, context.node());
      }
    }
  }

  private Set<String> successors() {
    RaftReplica replica = log.replica();
    return replica == null
        ? Set.of()
        : successors(
            replica.members(),
            reachableNodes.names(),
            context.node(),
            replicatedState.current().state().status());
  }

  /**
   * Returns the members that can lead instead of one that shuts down: reachable voters that are
   * online and stay. A node that was shut down is reachable until its daemon exits.
   */
  static Set<String> successors(
      List<RaftMember> members,
      Set<String> reachable,
      String leavingMember,
      ReportedClusterStatus status) {
    Set<String> staying =
        status.nodes().stream()
            .filter(NodeState::belongsToCluster)
            .filter(node -> !node.attributes().containsKey("shutdown"))
            .map(NodeState::name)
            .collect(Collectors.toSet());
    return members.stream()
        .filter(voter -> !voter.isWitness())
        .map(RaftMember::name)
        .filter(name -> !name.equals(leavingMember))
        .filter(name -> reachable.contains(name) && staying.contains(name))
        .collect(Collectors.toSet());
  }

  /** Returns the nodes that have requested to shut down. */
  public static Set<String> nodesShuttingDown(ClusterState state) {
    return state.status().nodes().stream()
        .filter(node -> node.attributes().containsKey("shutdown"))
        .map(NodeState::name)
        .collect(Collectors.toSet());
  }
}
