package dev.drover.controller.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WatchdogFencingTimeoutTest {
  private static String rejectionReason(long withinMs, long configuredMs) {
    WatchdogFencingTimeout wait =
        WatchdogFencingTimeout.of("b", withinMs, Duration.ofMillis(configuredMs));
    assertEquals(Duration.ZERO, wait.duration());
    return wait.rejectionReason();
  }

  @Test
  void negativeTimeoutWaitsForMinimum() {
    assertEquals(
        new WatchdogFencingTimeout(Duration.ofSeconds(28), ""),
        WatchdogFencingTimeout.of("b", 25_000, Duration.ofMillis(-1)));
  }

  @Test
  void configuredTimeoutMustReachMinimum() {
    assertEquals(
        new WatchdogFencingTimeout(Duration.ofSeconds(28), ""),
        WatchdogFencingTimeout.of("b", 25_000, Duration.ofSeconds(28)));
    assertEquals(
        "`fencing-watchdog-timeout` is `27999` ms, expected 28000 or more: `b` is reset within 25000 ms after its lease expires, and a leader may grant leases for 3000 ms too long; hint: use `-1` to wait as long as necessary",
        rejectionReason(25_000, 27_999));
  }

  @Test
  void rejectsNodeWithoutWatchdog() {
    assertEquals(
        "`b` has no known watchdog; hint: set `watchdog` in its site file", rejectionReason(0, -1));
  }

  @Test
  void requiresThreeVotes() {
    String problem = WatchdogFencingTimeout.quorumProblem(2);
    assertTrue(problem.contains("two members would wait for each other"), problem);
    assertEquals("", WatchdogFencingTimeout.quorumProblem(3));
  }
}
