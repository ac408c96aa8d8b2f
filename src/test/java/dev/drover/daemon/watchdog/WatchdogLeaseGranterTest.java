package dev.drover.daemon.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.fencing.ManualTimer;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests to which nodes leader a grants leases: b and the witness w are voters, agent is a worker
 * node.
 */
class WatchdogLeaseGranterTest implements WatchdogLeaseGranter.Leader {
  private final ManualTimer clock = new ManualTimer();
  private final LeaseClock leaseClock = new LeaseClock(clock, new Random(1));
  private final WatchdogLeaseGranter leaseGranter =
      new WatchdogLeaseGranter("a", new LeaderToken(1, 4, 0), leaseClock, this);
  private final Set<String> fenced = new TreeSet<>();
  private final Set<String> recordedLeases = new TreeSet<>();
  private final Set<String> silent = new TreeSet<>();
  private final Map<String, ClusterMessage.LeaseGrant> sent = new TreeMap<>();
  private final Map<String, Boolean> leaseRequired =
      new HashMap<>(Map.of("a", true, "agent", true));
  private boolean requiresLeases = true;
  private boolean isLeader = true;

  @Override
  public boolean requiresLeases() {
    return requiresLeases;
  }

  @Override
  public boolean isLeader() {
    return isLeader;
  }

  @Override
  public Set<String> voters() {
    return Set.of("a", "b", "w");
  }

  @Override
  public boolean isMajority(Set<String> members) {
    return members.stream().filter(voters()::contains).count() >= 2;
  }

  @Override
  public Set<String> reachableNodes() {
    return Set.of("a", "b", "agent", "plain");
  }

  @Override
  public boolean mayRenewLease(String node) {
    return !fenced.contains(node) && !node.equals("w");
  }

  @Override
  public Set<String> nodesWithLease() {
    return recordedLeases;
  }

  @Override
  public void send(String node, ClusterMessage message) {
    sent.put(node, (ClusterMessage.LeaseGrant) message);
  }

  /** Sends leases, and lets every node answer that is not silent. */
  private void exchangeMessages() {
    clock.advance(500);
    sent.clear();
    leaseGranter.sendLeases();
    Map<String, ClusterMessage.LeaseGrant> grants = new TreeMap<>(sent);
    grants.forEach((node, grant) -> {
      if (!silent.contains(node)) {
        leaseGranter.leaseRequested(request(node, grant.sentAt()));
      }
    });
  }

  private ClusterMessage.LeaseRequest request(String node, long answers) {
    boolean hasWatchdog = leaseRequired.containsKey(node);
    return new ClusterMessage.LeaseRequest(
        node,
        node + "-1",
        leaseClock.now(),
        answers,
        hasWatchdog ? 25_000 : 0,
        leaseRequired.getOrDefault(node, false));
  }

  private Set<String> nodesWithGrant() {
    Set<String> counted = new TreeSet<>();
    sent.forEach((node, grant) -> {
      if (grant.answeredRequest() != 0) {
        counted.add(node);
      }
    });
    return counted;
  }

  private static NodeState state(
      String node, String startId, boolean isInCluster, long maxResetTimeMs) {
    Map<String, String> flags = new HashMap<>(Map.of(NodeFlag.DAEMON_START_ID.name(), startId));
    if (maxResetTimeMs > 0) {
      flags.put(NodeFlag.SELF_FENCING_TIME.name(), Long.toString(maxResetTimeMs));
    }
    return new NodeState(
        node,
        node,
        false,
        Boolean.toString(isInCluster),
        "online",
        "member",
        "member",
        flags,
        Map.of(),
        Map.of(),
        List.of(),
        Map.of());
  }

  @Test
  void grantsLeasesWhenMajorityFollows() {
    exchangeMessages();
    assertEquals(Set.of("a", "agent", "b", "plain", "w"), sent.keySet());
    assertEquals(
        Set.of("a", "b", "agent"), nodesWithGrant(), "without waiting for the next interval");
    exchangeMessages();
    assertEquals(Set.of("a", "b", "agent"), nodesWithGrant());
    assertEquals(
        Set.of("a", "agent", "b", "w"),
        sent.keySet(),
        "a worker without a watchdog gets no message");
  }

  @Test
  void grantsNoLeaseWithoutMajority() {
    exchangeMessages();
    exchangeMessages();
    silent.addAll(Set.of("b", "w"));
    for (int i = 0; i < 6; i++) {
      exchangeMessages();
      assertEquals(Set.of("a", "b", "agent"), nodesWithGrant());
    }
    exchangeMessages();
    assertEquals(Set.of(), nodesWithGrant());
    silent.remove("w");
    exchangeMessages();
    exchangeMessages();
    assertEquals(Set.of("a", "b", "agent"), nodesWithGrant(), "a witness makes a majority");
  }

  @Test
  void pausedLeaderIgnoresOldRequests() {
    exchangeMessages();
    long before = sent.get("b").sentAt();
    clock.advance(WatchdogLeaseGranter.MAX_STALE_LEADERSHIP.toMillis() + 1);
    leaseGranter.leaseRequested(request("b", before));
    leaseGranter.leaseRequested(request("w", before));
    sent.clear();
    leaseGranter.sendLeases();
    assertEquals(Set.of(), nodesWithGrant());
  }

  @Test
  void deposedLeaderNeedsMajorityOfOthers() {
    isLeader = false;
    exchangeMessages();
    exchangeMessages();
    assertEquals(Set.of("a", "agent", "b"), nodesWithGrant(), "b and w are a majority");
    silent.add("b");
    clock.advance(WatchdogLeaseGranter.MAX_STALE_LEADERSHIP.toMillis());
    exchangeMessages();
    exchangeMessages();
    assertEquals(Set.of(), nodesWithGrant());
  }

  @Test
  void fencedNodeGetsNoLease() {
    exchangeMessages();
    fenced.add("agent");
    exchangeMessages();
    assertEquals(Set.of("a", "b"), nodesWithGrant());
  }

  @Test
  void recordsResetTimeOfCurrentStart() {
    exchangeMessages();
    assertEquals(
        Map.of("a", 25_000L),
        leaseGranter.changedResetTimes(
            List.of(
                state("a", "a-1", true, 0),
                state("agent", "agent-2", true, 0),
                state("b", "b-1", true, 0))));
    assertEquals(
        Map.of("b", 0L),
        leaseGranter.changedResetTimes(
            List.of(
                state("a", "a-1", true, 25_000),
                state("agent", "agent-1", false, 25_000),
                state("b", "b-1", true, 25_000),
                state("x", "x-1", true, 25_000))),
        "a node without a current request keeps its recorded time");
  }

  @Test
  void dropsRequirementOnlyAfterRecordIsRemoved() {
    exchangeMessages();
    requiresLeases = false;
    recordedLeases.add("agent");
    assertEquals(
        Map.of("agent", 0L),
        leaseGranter.changedResetTimes(List.of(state("agent", "agent-1", false, 25_000))));
    exchangeMessages();
    assertEquals(true, sent.get("agent").isLeaseRequired());
    assertEquals(false, sent.get("a").isLeaseRequired());
    assertEquals(Set.of("a", "b", "agent"), nodesWithGrant());
    recordedLeases.clear();
    exchangeMessages();
    assertEquals(false, sent.get("agent").isLeaseRequired());
    leaseRequired.replaceAll((node, is) -> false);
    exchangeMessages();
    exchangeMessages();
    assertEquals(Set.of(), sent.keySet(), "no node requires a lease");
  }
}
