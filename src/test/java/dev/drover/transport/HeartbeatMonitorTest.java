package dev.drover.transport;

import static dev.drover.transport.HeartbeatMonitor.State.DOWN;
import static dev.drover.transport.HeartbeatMonitor.State.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.transport.HeartbeatMonitor.StateChange;
import dev.drover.transport.peer.PeerIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeartbeatMonitorTest {
  private static final PeerIdentity BOB = TestCertificates.member("bob");

  /** Has an interval of 1 s and a timeout of 3 s. */
  private final HeartbeatMonitor monitor = new HeartbeatMonitor(Duration.ofSeconds(1), 3);

  @Test
  void linkIsUpUntilThreeHeartbeatsAreMissing() {
    monitor.addLink("a", BOB);
    assertEquals(DOWN, monitor.linkState("a", at(0)));
    monitor.recordMessage("a", at(0));
    assertEquals(UP, monitor.linkState("a", at(2999)));
    assertEquals(DOWN, monitor.linkState("a", at(3000)));
    monitor.recordMessage("a", at(3500));
    assertEquals(UP, monitor.linkState("a", at(6499)));
  }

  @Test
  void nodeExpiresWithItsLastLink() {
    monitor.addLink("a", BOB);
    monitor.addLink("b", BOB);
    monitor.recordMessage("a", at(0));
    monitor.recordMessage("b", at(700));
    assertEquals(Optional.of(at(3700)), monitor.nextExpiry());
    monitor.takeChanges(at(3700));
    assertEquals(Optional.empty(), monitor.nextExpiry());
  }

  @Test
  void nodeIsUpWhileOneLinkIsUp() {
    monitor.addLink("a", BOB);
    monitor.addLink("b", BOB);
    monitor.recordMessage("a", at(0));
    monitor.recordMessage("b", at(0));
    assertEquals(
        List.of(
            new StateChange(BOB, "a", UP),
            new StateChange(BOB, "b", UP),
            new StateChange(BOB, null, UP)),
        monitor.takeChanges(at(1)));
    monitor.recordMessage("b", at(2000));
    assertEquals(List.of(new StateChange(BOB, "a", DOWN)), monitor.takeChanges(at(3000)));
    assertEquals(List.of(), monitor.takeChanges(at(4999)));
    assertEquals(
        List.of(new StateChange(BOB, "b", DOWN), new StateChange(BOB, null, DOWN)),
        monitor.takeChanges(at(5000)));
    assertEquals(List.of(), monitor.takeChanges(at(6000)));
  }

  @Test
  void timeWithoutGapEndsAfterHalfTheTimeout() {
    monitor.addLink("a", BOB);
    assertEquals(Duration.ZERO, monitor.timeWithoutGap(BOB, at(0)));
    monitor.recordMessage("a", at(0));
    monitor.recordMessage("a", at(1400));
    assertEquals(Duration.ofMillis(2000), monitor.timeWithoutGap(BOB, at(2000)));
    assertEquals(Duration.ZERO, monitor.timeWithoutGap(BOB, at(2900)), "there is a gap now");
    monitor.recordMessage("a", at(2950));
    assertEquals(Duration.ofMillis(50), monitor.timeWithoutGap(BOB, at(3000)), "there was a gap");
  }

  @Test
  void nodeStaysUpWhileLinkReconnectsInTime() {
    monitor.addLink("a", BOB);
    monitor.recordMessage("a", at(0));
    monitor.takeChanges(at(0));
    assertEquals(List.of(new StateChange(BOB, "a", DOWN)), monitor.removeLink("a"));
    assertEquals(List.of(), monitor.removeLink("a"));
    monitor.recordMessage("a", at(1500));
    monitor.addLink("b", BOB);
    monitor.recordMessage("b", at(2000));
    assertEquals(List.of(new StateChange(BOB, "b", UP)), monitor.takeChanges(at(3000)));
    assertEquals(List.of(), monitor.takeChanges(at(4999)));
    assertEquals(
        List.of(new StateChange(BOB, "b", DOWN), new StateChange(BOB, null, DOWN)),
        monitor.takeChanges(at(5000)));
  }

  @Test
  void lateReportOfOlderMessageChangesNothing() {
    monitor.addLink("a", BOB);
    monitor.recordMessage("a", at(2000));
    monitor.recordMessage("a", at(1000));
    assertEquals(UP, monitor.linkState("a", at(4500)));
  }

  @Test
  void monitorsNodesSeparately() {
    PeerIdentity carol = TestCertificates.member("carol");
    monitor.addLink("a", BOB);
    monitor.addLink("c", carol);
    monitor.recordMessage("c", at(0));
    assertEquals(
        List.of(new StateChange(carol, "c", UP), new StateChange(carol, null, UP)),
        monitor.takeChanges(at(0)));
  }

  @Test
  void rejectsZeroIntervalAndZeroMissedHeartbeats() {
    assertThrows(IllegalArgumentException.class, () -> new HeartbeatMonitor(Duration.ZERO, 3));
    assertThrows(
        IllegalArgumentException.class, () -> new HeartbeatMonitor(Duration.ofSeconds(1), 0));
  }

  private static Instant at(long millis) {
    return Instant.EPOCH.plusMillis(millis);
  }
}
