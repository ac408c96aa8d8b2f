package dev.drover.daemon.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.PauseDetector;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Decides on member a of a, b and c whether unreachable nodes are lost. Times are in milliseconds.
 */
class NodeLossConfirmationTest {
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(1);
  private final Map<String, Long> reachableSince = new HashMap<>();
  private long now;
  private final InstantSource clock = () -> Instant.EPOCH.plusMillis(now);
  private final PauseDetector pauses = new PauseDetector(clock);
  private final NodeLossConfirmation contact =
      new NodeLossConfirmation(
          "a",
          new NodeLossConfirmation.Voters() {
            @Override
            public List<String> names() {
              return List.of("a", "b", "c");
            }

            @Override
            public boolean isMajority(Set<String> names) {
              return names.size() >= 2;
            }

            @Override
            public Duration reachableTime(String voter) {
              return Duration.ofMillis(now - reachableSince.getOrDefault(voter, now));
            }
          },
          () -> Duration.ofSeconds(20),
          clock,
          pauses);

  @BeforeEach
  void allNodesAreReachable() {
    nodeReachable("b", 500);
    nodeReachable("c", 500);
    nodeReachable("worker", 500);
    now = 60_000;
  }

  private void nodeReachable(String node, long at) {
    now = at;
    reachableSince.put(node, at);
    contact.nodeReachable(node);
  }

  /** Reports that heartbeats have been missing for the heartbeat timeout. */
  private void nodeUnreachable(String node) {
    reachableSince.remove(node);
    contact.nodeUnreachable(node, HEARTBEAT_TIMEOUT);
  }

  @Test
  void unreachableNodeIsLostWhileMajorityIsReachable() {
    nodeUnreachable("b");
    assertTrue(contact.confirmsLossOf("b"));
    nodeUnreachable("worker");
    assertTrue(contact.confirmsLossOf("worker"));
  }

  @Test
  void nodeThatHasJustConnectedHasTimeToTryItsOtherLinks() {
    nodeReachable("late", 70_000);
    now = 71_500;
    nodeUnreachable("late");
    assertFalse(contact.confirmsLossOf("late"));
    now = 73_000;
    assertTrue(contact.confirmsLossOf("late"));
  }

  @Test
  void pauseOfThisMemberIsNoTimeToConnect() {
    now = 1_000;
    pauses.tick();
    now = 60_000;
    nodeUnreachable("worker");
    assertFalse(contact.hadTimeToConnect("d"));
    assertFalse(contact.confirmsLossOf("worker"));
    for (; now < 78_000; now += 1_000) {
      pauses.tick();
      assertFalse(contact.confirmsLossOf("d"));
    }
    assertTrue(contact.confirmsLossOf("worker"));
    now = 78_000;
    assertTrue(contact.confirmsLossOf("d"));
  }

  @Test
  void lossIsUnconfirmedAfterOwnOutage() {
    nodeUnreachable("b");
    nodeUnreachable("c");
    nodeUnreachable("worker");
    assertFalse(contact.confirmsLossOf("b"));
    nodeReachable("c", 66_000);
    assertFalse(contact.confirmsLossOf("b"), "b had no time to reconnect");
    assertFalse(contact.confirmsLossOf("worker"));
    now = 600_000;
    assertFalse(contact.confirmsLossOf("b"), "b has not been reachable since");
  }

  @Test
  void laterLossIsConfirmedAgain() {
    nodeUnreachable("b");
    nodeUnreachable("c");
    nodeReachable("b", 66_000);
    nodeReachable("c", 66_100);
    now = 70_000;
    nodeUnreachable("b");
    assertTrue(contact.confirmsLossOf("b"));
  }

  @Test
  void unknownNodeHasBootTimeout() {
    assertTrue(contact.confirmsLossOf("d"));
    nodeReachable("c", 70_000);
    nodeReachable("b", 70_000);
    now = 89_999;
    assertFalse(contact.confirmsLossOf("d"), "this member was cut off 20 s ago");
    now = 90_000;
    assertTrue(contact.confirmsLossOf("d"));
  }
}
