package dev.drover.daemon.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.execution.OperationExecutor;
import dev.drover.daemon.execution.TestExecutors;
import dev.drover.daemon.watchdog.WatchdogLease.LeaseRequirement;
import dev.drover.executor.FakeProcessTable;
import dev.drover.executor.MonitorChecks;
import dev.drover.executor.ProcessWatch;
import dev.drover.executor.RecurringMonitors;
import dev.drover.fencing.KernelWatchdog.DeviceOpener;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.fencing.ManualTimer;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node that requires a lease, with a file instead of a watchdog device. */
class WatchdogFeederTest {
  /** Results in a feed each second, a lease of 5 s, and a reset within 25 s. */
  private static final WatchdogProperties PROPERTIES =
      new WatchdogProperties(Optional.of(Duration.ofSeconds(10)), false);

  private static final LeaderToken LEADER = new LeaderToken(1, 4, 0);
  private static final LeaderToken NEXT = new LeaderToken(1, 5, 0);

  @TempDir Path folder;
  private final StringWriter log = new StringWriter();
  private final DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log, true));
  private final ManualTimer clock = new ManualTimer();
  private final LeaseClock leaseClock = new LeaseClock(clock, new Random(1));
  private final List<ClusterMessage.LeaseRequest> requests = new ArrayList<>();
  private Path device;
  private WatchdogFeeder watchdogFeeder;
  private WatchdogLeaseRequester leaseRequester;
  private boolean isFollowing = true;
  private long lastSentAt;

  private WatchdogFeeder watchdogFeeder() {
    return new WatchdogFeeder(
        timeout -> () -> true,
        () -> false,
        new LeaseRequirement(folder.resolve("promise"), "boot"),
        leaseClock,
        daemonLogger,
        clock);
  }

  private WatchdogLeaseRequester leaseRequester() {
    OperationExecutor operationExecutor =
        TestExecutors.create(
            "a",
            "a-1",
            (call, ended) -> () -> {},
            new RecurringMonitors(
                Executors.newSingleThreadScheduledExecutor(),
                (monitored, onChange) -> MonitorChecks.NONE),
            new ProcessWatch(new FakeProcessTable(), new ManualTimer(), Duration.ZERO),
            Runnable::run,
            report -> {});
    return new WatchdogLeaseRequester(
        "a",
        () -> operationExecutor,
        watchdogFeeder,
        leaseClock,
        (leader, token) -> isFollowing,
        (to, message) -> requests.add((ClusterMessage.LeaseRequest) message));
  }

  /** Starts a daemon that finds the files of the previous one. */
  private void startDaemon() throws Exception {
    watchdogFeeder = watchdogFeeder();
    leaseRequester = leaseRequester();
    watchdogFeeder.arm(device, DeviceOpener.KERNEL, PROPERTIES);
  }

  @BeforeEach
  void createDevice() throws Exception {
    device = Files.createFile(folder.resolve("watchdog"));
    startDaemon();
  }

  private void receiveGrant(LeaderToken token, long answeredRequest, boolean demanded) {
    leaseRequester.handleMessage(
        "b", new ClusterMessage.LeaseGrant(token, ++lastSentAt, answeredRequest, demanded));
  }

  private ClusterMessage.LeaseRequest lastRequest() {
    return requests.get(requests.size() - 1);
  }

  private void requireLease() {
    receiveGrant(LEADER, 0, true);
    receiveGrant(LEADER, lastRequest().sentAt(), true);
  }

  private long feedCount() throws Exception {
    return Files.size(device);
  }

  @Test
  void feedsWithoutLeaseUntilRequired() throws Exception {
    clock.advance(60_000);
    assertEquals(61, feedCount());
  }

  @Test
  void requiresLeaseOnlyAfterFirstGrant() {
    receiveGrant(LEADER, 0, true);
    assertFalse(
        lastRequest().isLeaseRequired(), "a node that is being fenced also gets this message");
    assertEquals(25_000, lastRequest().maxResetTimeMs());
    receiveGrant(LEADER, lastRequest().sentAt(), true);
    assertTrue(lastRequest().isLeaseRequired());
    assertTrue(Files.exists(folder.resolve("promise")));
    assertEquals(lastSentAt, lastRequest().followedGrant());
  }

  @Test
  void feedsWhileLeaseIsValid() throws Exception {
    requireLease();
    for (int beat = 0; beat < 20; beat++) {
      clock.advance(500);
      receiveGrant(LEADER, lastRequest().sentAt(), true);
    }
    assertEquals(11, feedCount());
    clock.advance(5_000);
    assertEquals(15, feedCount(), "the last lease was requested half a second earlier");
    clock.advance(3_000);
    receiveGrant(LEADER, lastRequest().sentAt(), true);
    clock.advance(1_000);
    assertEquals(15, feedCount(), "an old request gives no lease");
    assertTrue(log.toString().contains("watchdog lease: expired"), log::toString);
    receiveGrant(LEADER, leaseClock.now(), true);
    clock.advance(60_000);
    assertEquals(20, feedCount(), "a new lease lasts as long as any other");
  }

  @Test
  void messageWithoutGrantDoesNotExtendLease() throws Exception {
    requireLease();
    for (int beat = 0; beat < 20; beat++) {
      clock.advance(500);
      receiveGrant(LEADER, 0, true);
    }
    assertEquals(6, feedCount());
  }

  @Test
  void restartedDaemonFeedsOnlyAfterGrant() throws Exception {
    requireLease();
    clock.advance(1_000);
    watchdogFeeder.close();
    Files.write(device, new byte[0]);
    startDaemon();
    clock.advance(4_000);
    assertEquals(0, feedCount());
    leaseRequester.handleMessage("b", new ClusterMessage.LeaderAnnouncement(LEADER));
    assertTrue(lastRequest().isLeaseRequired(), "the leader must know immediately");
    receiveGrant(LEADER, 0, true);
    assertEquals(0, feedCount());
    receiveGrant(LEADER, lastRequest().sentAt(), true);
    assertEquals(1, feedCount());
  }

  @Test
  void feedsWithoutLeaseWhenNoLongerRequired() throws Exception {
    requireLease();
    receiveGrant(LEADER, lastRequest().sentAt(), false);
    assertFalse(lastRequest().isLeaseRequired());
    assertFalse(Files.exists(folder.resolve("promise")));
    clock.advance(60_000);
    assertEquals(61, feedCount());
  }

  @Test
  void onlyNewLeasePreventsResetAfterExpiry() throws Exception {
    requireLease();
    clock.advance(8_000);
    long feeds = feedCount();

    receiveGrant(LEADER, 0, false);
    clock.advance(60_000);

    assertEquals(feeds, feedCount());
  }

  @Test
  void outdatedMessageDoesNotDropRequirement() {
    receiveGrant(NEXT, 0, true);
    receiveGrant(NEXT, lastRequest().sentAt(), true);
    int answeredRequest = requests.size();
    receiveGrant(LEADER, lastRequest().sentAt(), false);
    leaseRequester.handleMessage(
        "b", new ClusterMessage.LeaseGrant(NEXT, 1, lastRequest().sentAt(), false));
    assertTrue(watchdogFeeder.isLeaseRequired());
    assertEquals(answeredRequest, requests.size());
  }

  @Test
  void nodeThatFollowsOtherLeaderConfirmsNoGrant() {
    isFollowing = false;
    receiveGrant(LEADER, 0, true);
    assertEquals(0, lastRequest().followedGrant());
  }

  @Test
  void watchdogWithUnknownTimeoutRequiresNoLease() throws Exception {
    watchdogFeeder = watchdogFeeder();
    leaseRequester = leaseRequester();
    watchdogFeeder.arm(
        device, DeviceOpener.KERNEL, new WatchdogProperties(Optional.empty(), false));
    requireLease();
    assertEquals(0, lastRequest().maxResetTimeMs());
    assertFalse(lastRequest().isLeaseRequired());
  }
}
