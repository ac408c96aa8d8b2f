package dev.drover.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.raft.AppendException.TooManyAppendsException;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class RaftReplicaLimitsTest {
  @TempDir Path root;

  @Test
  void rejectsEntryThatIsTooLong() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      cluster.createCluster();
      RaftReplica replica = cluster.leader().replica();
      IllegalArgumentException failure =
          assertThrows(
              IllegalArgumentException.class, () -> replica.append(new byte[(1 << 20) + 1]));
      assertEquals("an entry of `1048577` bytes: expected at most 1048576", failure.getMessage());
      assertTrue(replica.append(new byte[1 << 20]).get(10, SECONDS).index() > 0);
    }
  }

  @Test
  void reportsPortInUseAndOpensLater() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      TestNode node = cluster.nodes.get(0);
      try (ServerSocket portHolder =
          new ServerSocket(node.member.port(), 1, InetAddress.getLoopbackAddress())) {
        IOException failure =
            assertThrows(
                IOException.class,
                () -> node.createCluster(cluster.members()),
                portHolder::toString);
        assertTrue(
            failure
                .getMessage()
                .startsWith("replication cannot listen at `127.0.0.1:" + node.member.port() + "`"),
            failure::getMessage);
      }
      node.open();
      cluster.leader().appendAndWait("one");
    }
  }

  @Test
  void limitsPendingAppends() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      leader.stateMachine.applyLock().lock();
      List<CompletableFuture<AppendResult>> pending = new ArrayList<>();
      for (int i = 0; i < 256; i++) {
        pending.add(leader.append("entry " + i));
      }
      ExecutionException failure =
          assertThrows(ExecutionException.class, () -> leader.append("more").get(10, SECONDS));
      assertInstanceOf(TooManyAppendsException.class, failure.getCause());
      leader.stateMachine.applyLock().unlock();
      for (CompletableFuture<AppendResult> append : pending) {
        assertTrue(append.get(10, SECONDS).index() > 0);
      }
      leader.appendAndWait("there is room again");
    }
  }

  @Test
  void reportsFailureOfStateMachine() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      cluster.createCluster();
      TestNode node = cluster.leader();
      node.appendAndWait("one");
      CompletableFuture<AppendResult> poison = node.append("poison");
      assertThrows(ExecutionException.class, () -> poison.get(10, SECONDS));
      cluster.changeSignal.await("it says so", () -> node.leadershipListener.failure().isPresent());
      assertEquals(
          "java.lang.IllegalStateException: poisoned",
          node.leadershipListener.failure().orElseThrow());
      assertEquals("follows null", node.leadershipListener.lastNotification());
    }
  }

  @Test
  void rejectsInvalidSettings() {
    RaftSettings defaults = RaftSettings.defaults(root);
    IllegalArgumentException failure =
        assertThrows(
            IllegalArgumentException.class,
            () ->
                new RaftSettings(
                    root,
                    defaults.minElectionTimeout(),
                    Duration.ofMillis(500),
                    defaults.electionPauseAfterStepDown(),
                    defaults.entriesPerSnapshot(),
                    defaults.maxEntryBytes(),
                    defaults.maxPendingAppends()));
    assertEquals(
        "maxElectionTimeout `PT0.5S`: expected more than the minimum", failure.getMessage());
    IllegalArgumentException port =
        assertThrows(IllegalArgumentException.class, () -> new RaftMember("a", "host", 0, false));
    assertEquals("member `a`: port `0`: expected 1 to 65535", port.getMessage());
  }
}
