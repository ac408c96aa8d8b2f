package dev.drover.daemon.watchdog;

import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Grants watchdog leases to nodes while a majority follows this leader. If no majority has followed
 * it for {@link #MAX_STALE_LEADERSHIP}, it grants none, not even to itself.
 *
 * <p>A new leader needs a vote from every majority, and a member that voted for it no longer
 * confirms the grants of this one. Each confirmation repeats the timestamp of its grant. So this
 * leader stops granting at most {@link #MAX_STALE_LEADERSHIP} after another one was elected, even
 * if messages are late or this process was paused.
 *
 * <p>Ratis has no such limit: a leader without a majority steps down within two of its longest
 * election timeouts, but only after it had nothing to append during one of them ({@code
 * LeaderStateImpl.EventProcessor} in 3.3.0).
 *
 * <p>All methods must be called on the event loop.
 */
public final class WatchdogLeaseGranter {
  /**
   * How often leases are sent. It is the same on every member, whatever heartbeat is configured.
   */
  public static final Duration INTERVAL = Duration.ofMillis(500);

  /** The longest time that a leader may grant leases after another leader was elected. */
  public static final Duration MAX_STALE_LEADERSHIP = WatchdogFencingTimeout.MAX_STALE_LEADERSHIP;

  /** Port: provides what the leader knows. */
  public interface Leader {
    /** Whether nodes must reset themselves when their lease expires. */
    boolean requiresLeases();

    /** Whether this member is the leader according to its replicated log. */
    boolean isLeader();

    /** Returns the members that have a vote. */
    Set<String> voters();

    /** Whether these members are a majority of the voters. */
    boolean isMajority(Set<String> members);

    /** Returns the reachable nodes, including this one. */
    Set<String> reachableNodes();

    /** Whether a node is in the cluster, not unclean, and not being fenced. */
    boolean mayRenewLease(String node);

    /**
     * Returns the nodes whose lease requirement is recorded in the replicated state, or is about to
     * be.
     */
    Set<String> nodesWithLease();

    /** Sends a message, which may be lost. */
    void send(String node, ClusterMessage message);
  }

  private final String node;
  private final LeaderToken token;
  private final LeaseClock leaseClock;
  private final Leader leader;
  private final Map<String, ClusterMessage.LeaseRequest> latestRequests = new HashMap<>();
  private final Map<String, Long> followedGrants = new HashMap<>();

  /**
   * Creates a granter that has received no requests.
   *
   * @param node the name of the leader
   * @param token the epoch and term of the leader
   */
  public WatchdogLeaseGranter(
      String node, LeaderToken token, LeaseClock leaseClock, Leader leader) {
    this.node = node;
    this.token = token;
    this.leaseClock = leaseClock;
    this.leader = leader;
  }

  /**
   * Grants or denies a lease to every voter and every node with a watchdog, as long as any node
   * requires a lease or should.
   */
  public void sendLeases() {
    boolean requiresLeases = leader.requiresLeases();
    Set<String> nodesWithLease = leader.nodesWithLease();
    if (!requiresLeases
        && nodesWithLease.isEmpty()
        && latestRequests.values().stream()
            .noneMatch(ClusterMessage.LeaseRequest::isLeaseRequired)) {
      return;
    }
    Set<String> voters = leader.voters();
    Set<String> nodes = new TreeSet<>(voters);
    nodes.addAll(leader.reachableNodes());
    boolean hasMajority = hasMajority();
    for (String target : nodes) {
      ClusterMessage.LeaseRequest request = latestRequests.get(target);
      if (voters.contains(target) || request == null || request.maxResetTimeMs() > 0) {
        long answeredRequest =
            request != null && hasMajority && leader.mayRenewLease(target) ? request.sentAt() : 0;
        leader.send(
            target,
            new ClusterMessage.LeaseGrant(
                token,
                leaseClock.now(),
                answeredRequest,
                requiresLeases || nodesWithLease.contains(target)));
      }
    }
  }

  private boolean hasMajority() {
    Set<String> followers = new HashSet<>();
    followedGrants.forEach((member, sentAt) -> {
      if (leaseClock.isNotOlderThan(MAX_STALE_LEADERSHIP, sentAt)) {
        followers.add(member);
      }
    });
    followers.remove(node);
    if (leader.isLeader()) {
      followers.add(node);
    }
    return leader.isMajority(followers);
  }

  /** Handles the request of a node. If it completes a majority, leases are sent at once. */
  public void leaseRequested(ClusterMessage.LeaseRequest request) {
    boolean hadMajority = hasMajority();
    recordRequest(request);
    if (!hadMajority && hasMajority()) {
      sendLeases();
    }
  }

  private void recordRequest(ClusterMessage.LeaseRequest request) {
    ClusterMessage.LeaseRequest previous = latestRequests.get(request.node());
    boolean isOutdated =
        previous != null
            && previous.daemonStartId().equals(request.daemonStartId())
            && request.sentAt() < previous.sentAt();
    if (!isOutdated) {
      latestRequests.put(request.node(), request);
    }
    if (leaseClock.isNotOlderThan(MAX_STALE_LEADERSHIP, request.followedGrant())) {
      followedGrants.merge(request.node(), request.followedGrant(), Math::max);
    }
  }

  /**
   * Returns the reset times that must be recorded for nodes, in milliseconds, by node name. 0
   * removes the recorded time. If a node does not answer, its recorded time remains.
   *
   * @param states the recorded states of one or all nodes
   */
  public Map<String, Long> changedResetTimes(List<NodeState> states) {
    boolean requiresLeases = leader.requiresLeases();
    Map<String, Long> changes = new LinkedHashMap<>();
    for (NodeState state : states) {
      long resetTimeMs = requiresLeases ? resetTimeMs(state) : 0;
      if (resetTimeMs != state.selfFencingTimeMs()) {
        changes.put(state.name(), resetTimeMs);
      }
    }
    return changes;
  }

  private long resetTimeMs(NodeState state) {
    ClusterMessage.LeaseRequest request = latestRequests.get(state.name());
    boolean isCurrentStart =
        request != null && request.daemonStartId().equals(state.get(NodeFlag.DAEMON_START_ID));
    if (request == null || !isCurrentStart || !state.belongsToCluster()) {
      return state.selfFencingTimeMs();
    }
    return request.isLeaseRequired() ? request.maxResetTimeMs() : 0;
  }
}
