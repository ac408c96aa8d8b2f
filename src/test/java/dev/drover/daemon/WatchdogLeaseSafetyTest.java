package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.watchdog.LeaseClock;
import dev.drover.daemon.watchdog.WatchdogLease;
import dev.drover.daemon.watchdog.WatchdogLeaseGranter;
import dev.drover.fencing.ManualTimer;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * Checks with random delays that no lease is valid for too long. Leader a grants leases while b and
 * c elect another leader, or while b is fenced.
 */
class WatchdogLeaseSafetyTest {
  private static final Duration LEASE = Duration.ofSeconds(5);
  private static final LeaderToken LEADER_TOKEN = new LeaderToken(1, 1, 0);
  private static final long STEP = 10;

  private final ManualTimer clock = new ManualTimer();
  private final Map<String, LeaseClock> leaseClock = new TreeMap<>();
  private final Map<String, WatchdogLease> leases = new TreeMap<>();
  private boolean isDeposed;
  private boolean isFenced;
  private long pausedUntil;
  private Random random = new Random(0);
  private boolean isNetworkFast = true;

  private final class Leader implements WatchdogLeaseGranter.Leader {
    @Override
    public boolean requiresLeases() {
      return true;
    }

    @Override
    public boolean isLeader() {
      return true;
    }

    @Override
    public Set<String> voters() {
      return Set.of("a", "b", "c");
    }

    @Override
    public boolean isMajority(Set<String> members) {
      return members.size() >= 2;
    }

    @Override
    public Set<String> reachableNodes() {
      return voters();
    }

    @Override
    public boolean mayRenewLease(String node) {
      return !(isFenced && node.equals("b"));
    }

    @Override
    public Set<String> nodesWithLease() {
      return voters();
    }

    @Override
    public void send(String node, ClusterMessage message) {
      deliver(() -> grantReceived(node, (ClusterMessage.LeaseGrant) message));
    }
  }

  private WatchdogLeaseGranter leaseGranter =
      new WatchdogLeaseGranter("a", LEADER_TOKEN, new LeaseClock(clock, random), new Leader());

  private void deliver(Runnable task) {
    clock.schedule(Duration.ofMillis(isNetworkFast ? 5 : random.nextInt(4_000)), task);
  }

  private void grantReceived(String node, ClusterMessage.LeaseGrant grant) {
    if (grant.answeredRequest() != 0) {
      leaseOf(node).renew(grant.answeredRequest());
    }
    long answers = isDeposed && !node.equals("a") ? 0 : grant.sentAt();
    ClusterMessage.LeaseRequest request =
        new ClusterMessage.LeaseRequest(node, "1", clockOf(node).now(), answers, 25_000, true);
    deliver(() -> runOnLeader(() -> leaseGranter.leaseRequested(request)));
  }

  /**
   * Runs a task on the leader; while the leader's process is paused, tasks wait until it continues.
   */
  private void runOnLeader(Runnable task) {
    long waits = pausedUntil - clock.now().toMillis();
    if (waits > 0) {
      clock.schedule(Duration.ofMillis(waits), task);
    } else {
      task.run();
    }
  }

  private LeaseClock clockOf(String node) {
    return leaseClock.computeIfAbsent(node, name -> new LeaseClock(clock, random));
  }

  private WatchdogLease leaseOf(String node) {
    return leases.computeIfAbsent(node, name -> new WatchdogLease(clockOf(name), LEASE));
  }

  private void sendLeasesRepeatedly() {
    runOnLeader(leaseGranter::sendLeases);
    clock.schedule(WatchdogLeaseGranter.INTERVAL, this::sendLeasesRepeatedly);
  }

  private void startCluster(RepetitionInfo repetition) {
    random = new Random(repetition.getCurrentRepetition());
    leaseGranter =
        new WatchdogLeaseGranter("a", LEADER_TOKEN, new LeaseClock(clock, random), new Leader());
    sendLeasesRepeatedly();
    clock.advance(3_000);
    for (String node : Set.of("a", "b", "c")) {
      assertTrue(leaseOf(node).isValid(), node);
    }
    isNetworkFast = false;
    clock.advance(random.nextInt(3_000));
  }

  private void pauseSometimes() {
    if (random.nextInt(100) == 0) {
      pausedUntil = clock.now().toMillis() + random.nextInt(8_000);
    }
  }

  @RepeatedTest(50)
  void leasesExpireSoonAfterLeaderWasDeposed(RepetitionInfo repetition) {
    startCluster(repetition);
    isDeposed = true;
    long end = clock.now().plus(WatchdogLeaseGranter.MAX_STALE_LEADERSHIP).plus(LEASE).toMillis();
    while (clock.now().toMillis() <= end + 30_000) {
      pauseSometimes();
      clock.advance(STEP);
      for (String node : clock.now().toMillis() > end ? Set.of("a", "b", "c") : Set.<String>of()) {
        assertFalse(leaseOf(node).isValid(), () -> node + " at " + clock.now());
      }
    }
  }

  @RepeatedTest(50)
  void leaseOfFencedNodeExpires(RepetitionInfo repetition) {
    startCluster(repetition);
    isFenced = true;
    long end = clock.now().plus(LEASE).toMillis();
    while (clock.now().toMillis() <= end + 30_000) {
      pauseSometimes();
      clock.advance(STEP);
      if (clock.now().toMillis() > end) {
        assertFalse(leaseOf("b").isValid(), () -> "at " + clock.now());
      }
    }
  }
}
