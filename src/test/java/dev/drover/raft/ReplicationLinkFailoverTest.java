package dev.drover.raft;

import static dev.drover.waiting.Waiting.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests members with two addresses each. A {@link TcpRelay} listens at the first one, so that a
 * test can drop all traffic of this link. The member itself listens only at the second one.
 */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class ReplicationLinkFailoverTest {
  private static final String SECOND = "127.0.1.1";
  private static final String THIRD = "127.0.2.1";

  private final List<TcpRelay> relays = new ArrayList<>();

  @TempDir Path root;

  @AfterEach
  void closeRelays() throws IOException {
    for (TcpRelay link : relays) {
      link.close();
    }
  }

  private TestCluster createClusterWithRelays(int count) throws Exception {
    TestCluster cluster = TestCluster.of(root, count);
    for (TestNode node : cluster.nodes) {
      cluster.nodes.forEach(other -> node.addHost(other.member, SECOND));
      relays.add(new TcpRelay("127.0.0.1", SECOND, node.member.port()));
    }
    return cluster;
  }

  private void cutFirstLinks() {
    relays.forEach(TcpRelay::dropAllTraffic);
  }

  private static void assertEntryReachesAll(TestCluster cluster, String line) {
    await()
        .atMost(ChangeSignal.TIMEOUT)
        .until(() -> {
          try {
            cluster.leader().append(line).get(5, SECONDS);
            return true;
          } catch (ExecutionException | TimeoutException e) {
            // the leader may have changed
            return false;
          }
        });
    for (TestNode node : cluster.nodes) {
      cluster.changeSignal.await(
          node.member.name() + " has " + line, () -> node.stateMachine.entries().contains(line));
    }
  }

  /** Creates two members that reach each other only over relays. */
  private TestCluster createTwoMembersBehindRelays() throws Exception {
    TestCluster cluster = TestCluster.of(root, 2);
    for (TestNode node : cluster.nodes) {
      cluster.nodes.forEach(other -> node.addHost(other.member, other == node ? SECOND : THIRD));
      relays.add(new TcpRelay("127.0.0.1", SECOND, node.member.port()));
      relays.add(new TcpRelay(THIRD, SECOND, node.member.port()));
    }
    return cluster;
  }

  /** Cuts the link in use. Which one that is depends on which answers faster. */
  @Test
  void twoMembersContinueOverOtherLink() throws Exception {
    try (TestCluster cluster = createTwoMembersBehindRelays()) {
      cluster.createCluster();
      cluster.leader().appendAndWait("one");
      assertTrue(relays.stream().anyMatch(link -> link.bytesRelayed() > 0), "a relay has traffic");
      for (int i = 0; i < relays.size(); i += 2) {
        TcpRelay first = relays.get(i);
        TcpRelay other = relays.get(i + 1);
        (first.bytesRelayed() >= other.bytesRelayed() ? first : other).dropAllTraffic();
      }
      assertEntryReachesAll(cluster, "two");
      assertEquals(1, cluster.leader().replica().epoch(), "no member has continued alone");
    }
  }

  /** Appends only one entry after the lost response, because a later one would commit both. */
  @Test
  void commitsLastEntryAfterLostResponse() throws Exception {
    try (TestCluster cluster = createTwoMembersBehindRelays()) {
      for (TestNode node : cluster.nodes) {
        // The leader must not step down while it gets no responses.
        node.maxElectionTimeout = Duration.ofSeconds(12);
        node.electionPauseAfterStepDown = Duration.ofMinutes(1);
      }
      cluster.createCluster();
      cluster.leader().appendAndWait("one");
      TestNode follower = cluster.followers().get(0);
      relays.forEach(TcpRelay::dropResponses);
      CompletableFuture<AppendResult> two = cluster.leader().append("two");
      await().atMost(ChangeSignal.TIMEOUT).until(() -> follower.hasOnDisk("two"));
      relays.forEach(TcpRelay::restoreConnections);
      cluster.changeSignal.result(two);
      assertEquals(List.of("one", "two"), cluster.leader().stateMachine.entries());
    }
  }

  @Test
  void memberWithCutLinkReceivesEntries() throws Exception {
    try (TestCluster cluster = createClusterWithRelays(3)) {
      cluster.createCluster();
      cluster.leader().appendAndWait("one");
      TestNode cut = cluster.followers().get(0);
      relays.get(cluster.nodes.indexOf(cut)).dropAllTraffic();
      assertEntryReachesAll(cluster, "two");
    }
  }

  @Test
  void connectsWhenFirstLinkIsCutFromStart() throws Exception {
    try (TestCluster cluster = createClusterWithRelays(2)) {
      cutFirstLinks();
      cluster.createCluster();
      assertEntryReachesAll(cluster, "one");
    }
  }

  @Test
  void reportsMissingListenAddresses() throws Exception {
    try (TestCluster cluster = createClusterWithRelays(2)) {
      cluster.createCluster();
      TestNode node = cluster.leader();
      assertEquals(
          List.of("127.0.0.1:" + node.member.port()), node.replica().missingListenAddresses());
    }
  }
}
