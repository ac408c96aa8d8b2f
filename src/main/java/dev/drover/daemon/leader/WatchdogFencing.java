package dev.drover.daemon.leader;

import dev.drover.controller.ClusterController;
import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.daemon.watchdog.WatchdogLeaseGranter;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fences a node by waiting until its own watchdog has reset it, if it has no fencing device, or as
 * its last fencing level. For that, the leader grants leases to nodes with a watchdog, and stops
 * renewing the lease of a node to be fenced. On the event loop only.
 *
 * <p>The cluster must have recorded that the node uses leases. So a node that is lost before its
 * first lease cannot be fenced in this way. The wait of a last level begins when the earlier levels
 * have failed. A new leader tries those levels again first.
 */
final class WatchdogFencing implements WatchdogLeaseGranter.Leader {
  /** Port: receives the result of a fencing. */
  @FunctionalInterface
  interface ResultListener {
    void fencingEnded(FencingAssignment assignment, boolean succeeded, String reason);
  }

  private final ActiveLeader.Dependencies dependencies;
  private final RaftReplica replica;
  private final ClusterController clusterController;
  private final ResultListener listener;
  private final WatchdogLeaseGranter leaseGranter;

  /**
   * The assignments that wait for a watchdog, each with the boot of the node that promised to reset
   * itself.
   */
  private final Map<FencingAssignment, String> awaitedResets = new LinkedHashMap<>();

  /** The committed status, followed by those that are being appended. */
  private final List<ReportedClusterStatus> statuses = new ArrayList<>();

  /** The assignments for which it is unknown yet whether a device can fence the node. */
  private final Set<FencingAssignment> awaitedLookups = new HashSet<>();

  /** The assignments that wait for the watchdog if their devices fail. */
  private final Set<FencingAssignment> fallbacks = new HashSet<>();

  private String lastQuorumProblem = "";
  private boolean isClosed;

  /** Creates an instance that has granted no lease. */
  WatchdogFencing(
      ActiveLeader.Dependencies dependencies,
      RaftReplica replica,
      ClusterController clusterController,
      ResultListener listener) {
    this.dependencies = dependencies;
    this.replica = replica;
    this.clusterController = clusterController;
    this.listener = listener;
    this.statuses.add(clusterController.state().status());
    LeaderToken now = clusterController.token();
    LeaderToken term = new LeaderToken(now.epoch(), now.term(), 0);
    this.leaseGranter =
        new WatchdogLeaseGranter(dependencies.node(), term, dependencies.leaseClock(), this);
  }

  /** Sends leases regularly until this member does not lead any more. */
  void start() {
    if (!isClosed) {
      leaseGranter.sendLeases();
      dependencies.loop().schedule(WatchdogLeaseGranter.INTERVAL, this::start);
    }
  }

  /**
   * Handles a node's request for a lease.
   *
   * @return whether {@link #replicateLeases} has something to replicate
   */
  boolean leaseRequested(ClusterMessage.LeaseRequest leaseRequest) {
    leaseGranter.leaseRequested(leaseRequest);
    NodeState state = nodeState(leaseRequest.node());
    return state != null && !leaseGranter.changedResetTimes(List.of(state)).isEmpty();
  }

  /** Replicates which nodes have promised to reset themselves. */
  void replicateLeases() {
    Map<String, Long> changes =
        leaseGranter.changedResetTimes(clusterController.state().status().nodes());
    for (FencingAssignment assignment : List.copyOf(awaitedResets.keySet())) {
      if (Long.valueOf(0).equals(changes.get(assignment.target()))
          && awaitedResets.remove(assignment) != null) {
        listener.fencingEnded(assignment, false, "it no longer needs a lease");
      }
    }
    if (!changes.isEmpty()) {
      clusterController.changeStatus(
          status -> changes.forEach((node, resetMillis) -> setResetTime(status, node, resetMillis)),
          changes.entrySet().stream()
              .map(WatchdogFencing::describe)
              .collect(Collectors.joining("; ")),
          dependencies.clock().instant());
    }
  }

  private static void setResetTime(StatusDraft status, String node, long resetMillis) {
    status.node(node).set(NodeFlag.SELF_FENCING_TIME, resetMillis == 0 ? null : resetMillis);
  }

  private static String describe(Map.Entry<String, Long> change) {
    return change.getValue() == 0
        ? "fencing no longer relies on the watchdog of " + change.getKey()
        : "%s resets itself within %d ms when its lease expires"
            .formatted(change.getKey(), change.getValue());
  }

  /** Handles that a status is being appended. */
  void statusAppended(ReportedClusterStatus status) {
    statuses.add(status);
  }

  /** Handles that a status is committed, with all statuses before it. */
  void statusCommitted(ReportedClusterStatus status) {
    for (int i = statuses.size() - 1; i > 0; i--) {
      if (statuses.get(i) == status) {
        statuses.subList(0, i).clear();
        return;
      }
    }
  }

  /** Handles a node's report before any other class does. */
  void nodeReported(NodeReport report) {
    for (Map.Entry<FencingAssignment, String> timeout :
        new LinkedHashMap<>(awaitedResets).entrySet()) {
      FencingAssignment assignment = timeout.getKey();
      if (assignment.target().equals(report.node())
          && !report.daemonStartId().equals(timeout.getValue())) {
        // The node has restarted, and may not have repeated its promise.
        awaitedResets.remove(assignment);
        listener.fencingEnded(assignment, false, "it has restarted meanwhile");
      }
    }
  }

  /**
   * Fences a node.
   *
   * @param deviceFencing fences the node by the configured devices
   */
  void fence(FencingAssignment assignment, Consumer<FencingAssignment> deviceFencing) {
    if (assignment.action().equals("on") || watchdogTime().isZero()) {
      deviceFencing.accept(assignment);
      return;
    }
    ExecutionPolicy policy = clusterController.executionPolicy().orElseThrow();
    if (policy.watchdogFallbacks().contains(assignment.target())) {
      fallbacks.add(assignment);
    }
    awaitedLookups.add(assignment);
    var unused =
        dependencies
            .deviceLookup()
            .hasDeviceFor(assignment, clusterController.state())
            .thenAccept(hasDevice ->
                dependencies
                    .loop()
                    .execute(() -> {
                      if (!awaitedLookups.remove(assignment)) {
                        return;
                      }
                      if (hasDevice && !isClosed) {
                        deviceFencing.accept(assignment);
                      } else {
                        waitForReset(assignment, "no fencing device for " + assignment.target());
                      }
                    }));
  }

  /**
   * Cancels a fencing, and renews the node's lease again.
   *
   * @param deviceFencing cancels a fencing by devices
   */
  void cancel(FencingAssignment assignment, Consumer<FencingAssignment> deviceFencing) {
    fallbacks.remove(assignment);
    if (awaitedLookups.remove(assignment) | awaitedResets.remove(assignment) != null) {
      listener.fencingEnded(assignment, false, "the rules no longer request it");
    } else {
      deviceFencing.accept(assignment);
    }
  }

  /** Handles the result of the devices, which a member may repeat, or send after its timeout. */
  void devicesEnded(FencingAssignment assignment, boolean succeeded, String reason) {
    if (fallbacks.remove(assignment) && !succeeded) {
      waitForReset(
          assignment, "the devices of %s failed (%s)".formatted(assignment.target(), reason));
    } else if (succeeded || !awaitedResets.containsKey(assignment)) {
      awaitedResets.remove(assignment);
      listener.fencingEnded(assignment, succeeded, reason);
    }
  }

  /**
   * Waits for the reset. The lease was not renewed since the controller requested the fencing. The
   * time that devices took does not count, because the node's promise is only checked now.
   */
  private void waitForReset(FencingAssignment assignment, String cause) {
    fallbacks.remove(assignment);
    NodeState target = nodeState(assignment.target());
    if (isClosed) {
      return;
    }
    WatchdogFencingTimeout timeout =
        WatchdogFencingTimeout.of(
                assignment.target(),
                target == null ? 0 : target.selfFencingTimeMs(),
                watchdogTime())
            .withVotes(voteCount());
    if (target == null || !timeout.rejectionReason().isEmpty()) {
      listener.fencingEnded(assignment, false, cause + ": " + timeout.rejectionReason());
      return;
    }
    dependencies
        .daemonLogger()
        .warn(
            "%s: its lease is not renewed for %d ms, until its watchdog has reset it"
                .formatted(cause, timeout.duration().toMillis()));
    awaitedResets.put(assignment, target.get(NodeFlag.DAEMON_START_ID, ""));
    dependencies
        .loop()
        .schedule(
            timeout.duration(), () -> resetTimeElapsed(assignment, timeout.duration(), cause));
  }

  private void resetTimeElapsed(FencingAssignment assignment, Duration resetTime, String cause) {
    if (awaitedResets.remove(assignment) != null && !isClosed) {
      listener.fencingEnded(
          assignment,
          true,
          "its watchdog has reset it: its lease was not renewed for %d ms; %s"
              .formatted(resetTime.toMillis(), cause));
    }
  }

  private @Nullable NodeState nodeState(String node) {
    return clusterController.state().status().findNode(node).orElse(null);
  }

  private Duration watchdogTime() {
    return clusterController
        .executionPolicy()
        .map(ExecutionPolicy::watchdogTimeout)
        .orElse(Duration.ZERO);
  }

  /** Counts also members that have lost their log, and get their vote back. */
  private int voteCount() {
    return Math.max(voters().size(), dependencies.nodes().get().intendedVoters(replica::hasVote));
  }

  /** Returns whether leases are required. Until the first decision, that stays as it was. */
  @Override
  public boolean requiresLeases() {
    if (clusterController.executionPolicy().isEmpty()) {
      return !nodesWithLease().isEmpty();
    }
    if (watchdogTime().isZero()) {
      return false;
    }
    String quorumProblem = WatchdogFencingTimeout.quorumProblem(voteCount());
    if (!quorumProblem.isEmpty() && !quorumProblem.equals(lastQuorumProblem)) {
      dependencies.daemonLogger().warn(quorumProblem);
    }
    lastQuorumProblem = quorumProblem;
    return quorumProblem.isEmpty();
  }

  @Override
  public boolean isLeader() {
    LeaderToken token = clusterController.token();
    return replica.isLeader(dependencies.node(), new EpochAndTerm(token.epoch(), token.term()));
  }

  @Override
  public Set<String> voters() {
    return replica.members().stream().map(member -> member.name()).collect(Collectors.toSet());
  }

  @Override
  public boolean isMajority(Set<String> members) {
    return replica.isMajority(members);
  }

  @Override
  public Set<String> reachableNodes() {
    return dependencies.reachableNodes().get();
  }

  @Override
  public boolean mayRenewLease(String node) {
    return clusterController.mayRenewLease(node);
  }

  /** Includes nodes whose promise is in an entry that may be the last committed one. */
  @Override
  public Set<String> nodesWithLease() {
    return statuses.stream()
        .flatMap(status -> status.nodes().stream())
        .filter(node -> node.selfFencingTimeMs() > 0)
        .map(NodeState::name)
        .collect(Collectors.toSet());
  }

  @Override
  public void send(String node, ClusterMessage message) {
    dependencies.messageSender().send(node, message);
  }

  /** Grants no more leases, and ends no fencing. */
  void close() {
    isClosed = true;
    awaitedResets.clear();
    awaitedLookups.clear();
  }
}
