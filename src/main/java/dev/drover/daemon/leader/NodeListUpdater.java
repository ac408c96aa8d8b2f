package dev.drover.daemon.leader;

import dev.drover.controller.signer.SignerRecords;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.daemon.membership.WorkingVotes;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.StopDaemon;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.AppendResult;
import dev.drover.raft.RaftMember;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateMachine.EntryResult;
import dev.drover.state.LogEntry;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.NodeList.Change;
import dev.drover.transport.peer.NodeList.Phase;
import dev.drover.transport.peer.PeerRole;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the change of nodes that is in progress, while this member leads. Each step follows
 * from the replicated state, so the next leader continues it. On the event loop only.
 */
public final class NodeListUpdater {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final OpenLog log;
  private final Messaging messaging;
  private final WorkingVotes workingVotes;
  private final LeadershipManager leadershipManager;

  /** The leader whose entry is not applied yet; null if there is none. */
  private @Nullable ActiveLeader appendingLeader;

  public NodeListUpdater(
      NodeContext context,
      ReplicatedState replicatedState,
      OpenLog log,
      Messaging messaging,
      WorkingVotes workingVotes,
      LeadershipManager leadershipManager) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.log = log;
    this.messaging = messaging;
    this.workingVotes = workingVotes;
    this.leadershipManager = leadershipManager;
  }

  /**
   * What a change waits for, and the step that this member can take.
   *
   * @param command helps if the wait does not end; null if the cluster ends it
   */
  private record Step(String obstacle, Remedy remedy, Runnable action) {
    static Step waitFor(String obstacle, Remedy remedy) {
      return new Step(obstacle, remedy, () -> {});
    }
  }

  /** Takes the next step, if one is possible. */
  public void proceed() {
    ActiveLeader leader = leadershipManager.activeLeader();
    RaftReplica replica = log.replica();
    NodeList list = context.site().replicatedNodes();
    if (leader == null || replica == null || list == null || leader == appendingLeader) {
      return;
    }
    long logged = replicatedState.applied().nodesVersion();
    if (list.version() > logged) {
      // Entries were lost, or the cluster was created again.
      append(
          leader,
          logged,
          list,
          "the list of nodes is restored from " + context.node(),
          response -> {});
      return;
    }
    deleteStatusOfRemovedNodes(leader, list);
    Change change = list.change();
    if (change != null) {
      nextStep(leader, replica, list, change).action().run();
    }
  }

  /** Describes the change in progress, and what it waits for; empty if there is none. */
  public Optional<ClusterProblem> describeChange() {
    NodeList list = context.site().nodeList();
    Change change = list.change();
    ActiveLeader leader = leadershipManager.activeLeader();
    RaftReplica replica = log.replica();
    if (change == null) {
      return Optional.empty();
    }
    Step step =
        leader == null || replica == null
            ? Step.waitFor("a leader", Remedy.NONE)
            : nextStep(leader, replica, list, change);
    return Optional.of(
        ClusterProblem.warning(
            ProblemId.NODE_CHANGING,
            change.node(),
            "%s (requested by %s). The change waits for %s"
                .formatted(change.describe(), change.author(), step.obstacle()),
            step.remedy().followedBy(RemedyKind.CANCEL_NODE_CHANGE.of())));
  }

  private Step nextStep(ActiveLeader leader, RaftReplica replica, NodeList list, Change change) {
    String node = change.node();
    boolean isWitness = list.roleOf(node) == PeerRole.WITNESS;
    if (change.phase() == Phase.LEAVING) {
      return isWitness || runsNothing(leader.state(), node)
          ? nextRemovalStep(leader, replica, list, change)
          : nextDrainStep(leader, node);
    }
    boolean hasArrived = isConnected(node) && (isWitness || belongsToCluster(leader.state(), node));
    boolean isVoter = list.member(node).isPresent();
    boolean hasVote = replica.hasVote(node) && !replica.isChangingVoters();
    if (hasVote || (hasArrived && !isVoter)) {
      return commit(leader, list, list.withChange(null), node + " was added to the cluster");
    }
    if (!hasArrived) {
      return Step.waitFor("its daemon", RemedyKind.INSTALL_NODE.of(node));
    }
    return change.phase() == Phase.AWAITED
        ? commit(
            leader,
            list,
            list.withChange(change.next(Phase.JOINING, node)),
            node + " has arrived, and gets its vote")
        : Step.waitFor(
            "it to receive the log: if that does not end, check that no firewall blocks "
                + list.member(node).orElseThrow().replicationAddress(),
            Remedy.NONE);
  }

  private static boolean belongsToCluster(ClusterState state, String node) {
    return state.status().findNode(node).filter(NodeState::belongsToCluster).isPresent();
  }

  private Step nextDrainStep(ActiveLeader leader, String node) {
    Optional<NodeState> status = leader.state().status().findNode(node);
    Remedy confirm = RemedyKind.CONFIRM_FENCING.of(node);
    if (status.filter(NodeState::wentOffline).isPresent() && !runsNothing(leader.state(), node)) {
      return Step.waitFor(
          "the end of the unmanaged services that it may have left running", confirm);
    }
    if (!isConnected(node) || status.filter(NodeState::belongsToCluster).isEmpty()) {
      return Step.waitFor("it to be fenced", confirm);
    }
    if (LeadershipTransfer.nodesShuttingDown(leader.state()).contains(node)) {
      return Step.waitFor("its services to stop", Remedy.NONE);
    }
    return findQuorumProblem(leader, node)
        .map(NodeListUpdater::waitForVoters)
        .orElseGet(() -> new Step("its daemon to stop", Remedy.NONE, () -> requestStop(node)));
  }

  private void requestStop(String node) {
    messaging
        .pendingRequests()
        .send(node, new StopDaemon(node).sentFor(context.node()), response -> {});
  }

  private static Step waitForVoters(String problem) {
    return Step.waitFor("the other members, because " + problem, Remedy.NONE);
  }

  private Step nextRemovalStep(
      ActiveLeader leader, RaftReplica replica, NodeList list, Change change) {
    String node = change.node();
    if (node.equals(context.node())) {
      return Step.waitFor("another leader", Remedy.NONE);
    }
    if (replica.isChangingVoters()) {
      return Step.waitFor("a change of the votes", Remedy.NONE);
    }
    if (replica.hasVote(node)) {
      return findQuorumProblem(leader, node)
          .map(NodeListUpdater::waitForVoters)
          .orElseGet(() ->
              new Step(
                  "the removal of its vote", Remedy.NONE, () -> removeVote(leader, replica, node)));
    }
    if (leader.runningFencing().keySet().stream()
        .anyMatch(fencing -> fencing.target().equals(node))) {
      return Step.waitFor("the end of its fencing", Remedy.NONE);
    }
    if (isTrustedWithSignatures(node)) {
      // Whatever gets the name lacks the node's record of signatures, even under the same boot id.
      return new Step(
          "its next step to be committed", Remedy.NONE, () -> recordReboot(leader, node));
    }
    NodeList.NewNode successor = change.successor();
    String event = node + " was removed from the cluster";
    return successor == null
        ? commit(leader, list, list.without(node).withChange(null), event)
        : commit(
            leader,
            list,
            list.without(node)
                .with(successor)
                .withChange(change.next(Phase.AWAITED, successor.name())),
            event + "; " + successor.name() + " is being added");
  }

  /**
   * The node's shutdown or fencing must be committed first, because it may know of nothing else.
   */
  private void removeVote(ActiveLeader leader, RaftReplica replica, String node) {
    leader.whenCommitted(isCommitted -> {
      if (isCommitted && mayRemoveVote(replica, node)) {
        requestVoteRemoval(replica, node);
      }
    });
  }

  private boolean isTrustedWithSignatures(String node) {
    return replicatedState.current().state().status().memory().signerRecords().values().stream()
        .anyMatch(record -> record.mayHaveSigned(node) && !record.hasRebooted(node));
  }

  private void recordReboot(ActiveLeader leader, String node) {
    Instant now = context.clock().instant();
    leader
        .clusterController()
        .changeStatus(
            status -> SignerRecords.recordReboot(status, node, leader.readClocks(now)),
            List.of(),
            now);
  }

  private boolean mayRemoveVote(RaftReplica replica, String node) {
    return replica.hasVote(node)
        && !replica.isChangingVoters()
        && context.site().nodeList().isIn(Phase.LEAVING, node);
  }

  private void requestVoteRemoval(RaftReplica replica, String node) {
    var unused =
        replica
            .remove(node)
            .whenComplete(
                (done, problem) -> context.loop().execute(() -> voteRemovalEnded(node, problem)));
  }

  private void voteRemovalEnded(String node, @Nullable Throwable problem) {
    if (problem == null) {
      proceed();
    } else {
      context.logger().warn(node + " keeps its vote for now: " + problem.getMessage());
    }
  }

  /** Explains why the cluster could lose its quorum without a node; empty if it could not. */
  public Optional<String> findQuorumProblem(ActiveLeader leader, String node) {
    RaftReplica replica = log.replica();
    if (replica == null || !replica.hasVote(node)) {
      return Optional.empty();
    }
    Set<String> stopping = LeadershipTransfer.nodesShuttingDown(leader.state());
    List<RaftMember> others =
        replica.members().stream().filter(voter -> !voter.name().equals(node)).toList();
    List<RaftMember> present =
        others.stream()
            .filter(
                voter -> !stopping.contains(voter.name()) && workingVotes.contains(voter.name()))
            .toList();
    String missing = workingVotes.describeMissing(others.stream().map(RaftMember::name).toList());
    if (present.stream().allMatch(RaftMember::isWitness)) {
      return Optional.of("no other member could lead without " + node + missing);
    }
    // A witness, and one of a pair, vote for their own removal.
    boolean votesToTheEnd =
        replica.isTwoMemberCluster()
            || (context.site().nodeList().roleOf(node) == PeerRole.WITNESS
                && workingVotes.contains(node));
    int needed = (others.size() + (votesToTheEnd ? 0 : 1)) / 2 + 1;
    return present.size() >= needed
        ? findMissingVote(replica)
        : Optional.of(
            "the cluster would lose its quorum without %s: it needs %d other votes, and has %d%s"
                .formatted(node, needed, present.size(), missing));
  }

  /**
   * Finds a listed member that has no vote. The log does not count it, so the removal of another
   * vote would leave fewer than the list suggests, and a crash meanwhile could leave no leader.
   */
  private Optional<String> findMissingVote(RaftReplica replica) {
    return context.site().memberNames().stream()
        .filter(member -> !replica.hasVote(member))
        .findFirst()
        .map(member -> member + " has no vote, so no other vote may be removed");
  }

  /** Returns whether a node is this one, or has a link to it. */
  public boolean isConnected(String node) {
    return node.equals(context.node()) || messaging.linkStates().isAnyUp(node);
  }

  /** Returns whether a node was shut down, fenced or confirmed off, or was never used. */
  public static boolean runsNothing(ClusterState state, String node) {
    Optional<NodeState> status = state.status().findNode(node);
    return status
            .filter(known ->
                (known.wentOffline() && !known.hasLeftWithRunningResources())
                    || wasLostAfterItsStops(known))
            .filter(known -> known.activeOrClaimedResources(state.configuration()).isEmpty())
            .isPresent()
        || (state.configuration().findNode(node).isEmpty()
            && status
                .filter(known -> known.belongsToCluster() || !known.history().isEmpty())
                .isEmpty());
  }

  /** Such a node is not fenced, and will never be. */
  private static boolean wasLostAfterItsStops(NodeState node) {
    return node.wasLost() && node.attributes().containsKey("shutdown");
  }

  private void deleteStatusOfRemovedNodes(ActiveLeader leader, NodeList list) {
    for (NodeState status : leader.state().status().nodes()) {
      String node = status.name();
      if (list.wasRemoved(node) && leader.state().configuration().findNode(node).isEmpty()) {
        leader
            .clusterController()
            .changeStatusWithoutPlanning(
                draft -> draft.removeNode(node), context.clock().instant());
      }
    }
  }

  private Step commit(ActiveLeader leader, NodeList present, NodeList next, String event) {
    return new Step(
        "its next step to be committed",
        Remedy.NONE,
        () -> append(leader, present.version(), next, event, response -> {}));
  }

  /**
   * Replaces the list of nodes, after all changes of the status that it relies on are committed.
   */
  public void append(
      ActiveLeader leader,
      long expectedVersion,
      NodeList next,
      String event,
      Consumer<CommandResponse> respond) {
    appendingLeader = leader;
    Change change = next.change();
    if (change != null
        && change.phase() == Phase.AWAITED
        && next.roleOf(change.node()) != PeerRole.WITNESS
        && leader.state().status().findNode(change.node()).isEmpty()) {
      // The rules fence a node that they know nothing about.
      leader
          .clusterController()
          .changeStatus(
              status -> status.node(change.node()).markOffline(),
              change.node() + ": offline until its first start",
              context.clock().instant());
    }
    Consumer<CommandResponse> finish =
        response -> {
          if (appendingLeader == leader) {
            appendingLeader = null;
          }
          if (response.succeeded()) {
            context.logger().log(event);
            context.nodes().adopt(next);
          }
          respond.accept(response);
        };
    leader.whenCommitted(isCommitted -> {
      RaftReplica replica = log.replica();
      if (!isCommitted || replica == null || leadershipManager.activeLeader() != leader) {
        finish.accept(toResponse(null));
        return;
      }
      LogEntry entry =
          new LogEntry.NodeListChange(expectedVersion, next, event, context.currentTimeMillis());
      appendEntry(replica, entry, finish);
    });
  }

  private void appendEntry(RaftReplica replica, LogEntry entry, Consumer<CommandResponse> finish) {
    var unused =
        replica
            .append(MessageCodec.encode(entry))
            .whenComplete((result, problem) ->
                context.loop().execute(() -> finish.accept(toResponse(result))));
  }

  private static CommandResponse toResponse(@Nullable AppendResult result) {
    if (result == null) {
      return CommandResponse.unavailable(
          "the leader has changed, so the change may not have begun\nhint: run the command again");
    }
    try {
      EntryResult entryResult = MessageCodec.decodeEntryResult(result.reply());
      return entryResult.applied()
          ? CommandResponse.ok("")
          : CommandResponse.unavailable(entryResult.message());
    } catch (IOException e) {
      return CommandResponse.unavailable("the reply cannot be read: " + e.getMessage());
    }
  }
}
