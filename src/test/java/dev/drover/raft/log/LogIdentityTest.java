package dev.drover.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.raft.RaftMember;
import dev.drover.raft.TestCluster;
import dev.drover.raft.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class LogIdentityTest {
  @TempDir Path root;

  @Test
  void foundingMembersShareIdentityAndSurvivorsDoNot() {
    LogIdentity first = LogIdentity.initial("shop");
    assertEquals(first, LogIdentity.initial("shop"));
    assertNotEquals(first, LogIdentity.initial("other"));
    assertEquals(2, first.afterFailover("a").epoch());
    assertNotEquals(first.afterFailover("a"), first.afterFailover("b"));
    assertNotEquals(first.id(), first.afterFailover("a").id());
  }

  @Test
  void readsWrittenOrigin() throws Exception {
    LogFolder logFolder = new LogFolder(root.resolve("a"));
    assertEquals(Optional.empty(), logFolder.readOrigin());
    LogFolder.LogOrigin origin =
        new LogFolder.LogOrigin(
            LogIdentity.initial("shop"),
            List.of(
                new RaftMember("a", "10.0.0.1", 7000, false),
                new RaftMember("w", "fd00::1", 7001, true)),
            new UUID(1, 2));
    logFolder.writeOrigin(origin);
    assertEquals(Optional.of(origin), logFolder.readOrigin());
    assertEquals(
        Optional.of(origin.logIdentity()), new LogFolder(root.resolve("a")).readIdentity());
  }

  @Test
  void deletesWholeLog() throws Exception {
    LogFolder logFolder = new LogFolder(root);
    logFolder.writeOrigin(new LogFolder.LogOrigin(LogIdentity.initial("shop"), List.of(), null));
    Files.createDirectories(logFolder.groupFolder(new UUID(1, 2)).resolve("current"));
    new LogFolder(root).delete();
    assertEquals(Optional.empty(), new LogFolder(root).readIdentity());
    assertFalse(Files.exists(logFolder.groupsFolder()));
    new LogFolder(root).delete();
  }

  @Test
  void rejectsInvalidOriginFile() throws Exception {
    Files.writeString(root.resolve("lineage"), "epoch 1\nsurprise\n");
    IOException failure = assertThrows(IOException.class, () -> new LogFolder(root).readIdentity());
    assertTrue(
        failure.getMessage().contains("lineage: at byte `0`: `surprise`: unknown line"),
        failure.getMessage());
    Files.writeString(root.resolve("lineage"), "epoch 1\nid " + new UUID(1, 2));
    IOException truncated =
        assertThrows(IOException.class, () -> new LogFolder(root).readIdentity());
    assertTrue(
        truncated.getMessage().contains("the file may be incomplete"), truncated.getMessage());
  }

  @Test
  void createsLogOnceAndOpensIt() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      TestNode node = cluster.nodes.get(0);
      IOException empty = assertThrows(IOException.class, node::open);
      assertTrue(empty.getMessage().endsWith("no log; create a cluster or join one first"));
      cluster.createCluster();
      cluster.leader().appendAndWait("one");
      node.stop();
      IOException again =
          assertThrows(IOException.class, () -> node.join(LogIdentity.initial("other")));
      assertThat(again.getMessage()).contains("already has a log of epoch `1`");
      node.open();
      node.awaitEntries(List.of("one"));
    }
  }

  @Test
  void memberThatAFailoverLeftBehindNeverOutranksTheSurvivor() {
    LogIdentity log = LogIdentity.initial("ring").afterTakeoverWithoutFencing("a", "b", true);

    for (int failovers = 1; failovers < 100; failovers++) {
      LogIdentity survivor = log.afterFailover("a");
      assertFalse(log.outranksLoneStart(survivor.epoch(), true), "failover " + failovers);
      assertTrue(log.outranksLoneStart(log.afterLoneStart("b", "a", false).epoch(), true));
      log = survivor;
    }
  }

  @Test
  void laterAcceptedLossWinsAgainstTwoEarlierOnes() {
    LogIdentity shared = LogIdentity.initial("ring");
    Instant start = Instant.parse("2026-05-04T10:00:00Z");
    LogIdentity earlier =
        shared.afterLossyFailover("a", start).afterLossyFailover("a", start.plusSeconds(60));

    LogIdentity later = shared.afterLossyFailover("b", start.plusSeconds(120));

    assertThat(later.epoch()).isGreaterThan(earlier.epoch());
  }
}
