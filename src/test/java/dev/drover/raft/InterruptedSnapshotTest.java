package dev.drover.raft;

import static dev.drover.raft.RecordingStateMachine.NEEDS_SNAPSHOT;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.drover.levels.TestLevel;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Starts members with the files that a kill, a full disk or a lost leadership leaves around a
 * snapshot.
 */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class InterruptedSnapshotTest {
  /** Enough to reach beyond the snapshot, even after unplanned elections. */
  private static final int UNCOMMITTED_ENTRIES = 30;

  @TempDir Path root;

  @Test
  void formerLeaderPassesOnNoEntryThatAReceivedSnapshotHasReplaced() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 5)) {
      cluster.addRelays();
      cluster.createCluster();
      TestNode lagging = stopFollowerAfter("one", cluster);
      TestNode former = cluster.leader();
      cluster.isolate(former);
      for (int i = 0; i < UNCOMMITTED_ENTRIES; i++) {
        var unused = former.append("uncommitted " + i);
      }
      Waiting.await()
          .ignoreExceptions()
          .until(() -> former.hasOnDisk("uncommitted " + (UNCOMMITTED_ENTRIES - 1)));
      former.stop();
      cluster.changeSignal.await("its leadership ends", () -> !former.leads());
      cluster.endIsolation();
      replaceLogBySnapshot(cluster);
      former.open();
      cluster.leader().appendAndWait("two");
      List<String> committed = List.of("one", NEEDS_SNAPSHOT, "two");
      former.awaitEntries(committed);
      makeLeader(former, cluster);

      lagging.open();

      cluster.changeSignal.await(
          "it has the last", () -> lagging.stateMachine.entries().contains("two"));
      assertEquals(committed, lagging.stateMachine.entries());
      assertFalse(former.hasOnDisk("uncommitted"));
    }
  }

  @Test
  void memberThatKeptItsLogBesideAReceivedSnapshotKnowsTheVotersAndCatchesUp() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 4)) {
      cluster.createCluster();
      TestNode follower = stopFollowerAfter("one", cluster);
      RatisLogFiles before = new RatisLogFiles(root.resolve("before"));
      files(follower).copyTo(before);
      TestNode removed = cluster.followers().get(0);
      cluster.changeSignal.result(cluster.leader().replica().remove(removed.name()));
      removed.stop();
      replaceLogBySnapshot(cluster);
      follower.open();
      follower.awaitEntries(List.of("one", NEEDS_SNAPSHOT));
      follower.stop();
      restoreLogAndVoters(before, files(follower));
      cluster.leader().appendAndWait("two");

      follower.open();

      assertEquals(3, follower.replica().members().size());
      follower.awaitEntries(List.of("one", NEEDS_SNAPSHOT, "two"));
    }
  }

  @Test
  void survivorCopiesTheSnapshotsThatWereMovedAside() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      cluster.createCluster();
      TestNode member = cluster.leader();
      Path snapshots = takeSnapshot(member).getParent();
      member.appendAndWait("one");
      UUID group = member.replica().logIdentity().id();
      member.stop();
      Files.move(snapshots, snapshots.resolveSibling("sm.tmp20260102-120000_000"));
      LogIdentity next = new LogIdentity(2, new UUID(0, 2));
      new LogFolder(member.folder)
          .writeOrigin(new LogFolder.LogOrigin(next, List.of(member.member), group));

      member.open();

      assertEquals(1, member.stateMachine.restoreCount());
      member.awaitEntries(List.of(NEEDS_SNAPSHOT, "one"));
    }
  }

  @Test
  void memberThatHadMovedItsSnapshotsAsideUsesThemAgain() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      cluster.createCluster();
      TestNode member = cluster.leader();
      Path folder = takeSnapshot(member).getParent();
      member.appendAndWait("one");
      member.stop();
      Files.move(folder, folder.resolveSibling("sm.tmp20260102-120000_000"));
      Files.createDirectory(folder.resolveSibling("sm.tmp20260103-120000_000"));

      member.open();

      member.awaitEntries(List.of(NEEDS_SNAPSHOT, "one"));
    }
  }

  @Test
  void emptyChecksumCountsAsMissing() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 1)) {
      cluster.createCluster();
      TestNode member = cluster.leader();
      Path older = files(member).lastSnapshot().orElseThrow();
      Path latest = takeSnapshot(member);
      for (Path snapshot : List.of(older, latest)) {
        member.stop();
        Files.writeString(checksumOf(snapshot), "");

        member.open();

        assertEquals(List.of(NEEDS_SNAPSHOT), member.stateMachine.entries());
      }
    }
  }

  private static TestNode stopFollowerAfter(String entry, TestCluster cluster) throws Exception {
    TestNode follower = cluster.followers().get(0);
    cluster.leader().appendAndWait(entry);
    follower.awaitEntries(List.of(entry));
    follower.stop();
    return follower;
  }

  /** Makes stopped members need a snapshot. Only a segment that a new term has closed is purged. */
  private static void replaceLogBySnapshot(TestCluster cluster) throws Exception {
    makeLeader(cluster.followers().get(0), cluster);
    takeSnapshot(cluster.leader());
    for (TestNode member : cluster.nodes) {
      if (member.isRunning()) {
        Waiting.await().until(() -> list(files(member), "log_*-*").isEmpty());
      }
    }
  }

  /** Repeats the transfer, because it can time out on a busy machine. */
  private static void makeLeader(TestNode successor, TestCluster cluster) {
    Waiting.await()
        .ignoreExceptions()
        .until(() -> {
          TestNode leader = cluster.leader();
          if (leader != successor) {
            leader.replica().transferLeadership(Set.of(successor.name())).get(15, SECONDS);
          }
          return leader == successor;
        });
  }

  /** Undoes what Ratis does after it has moved a received snapshot into place. */
  private static void restoreLogAndVoters(RatisLogFiles from, RatisLogFiles to) throws IOException {
    String glob = "{log_*,raft-meta.conf}";
    for (Path file : list(to, glob)) {
      Files.delete(file);
    }
    for (Path file : list(from, glob)) {
      Files.copy(file, to.currentFolder().resolve(file.getFileName()));
    }
  }

  private static List<Path> list(RatisLogFiles files, String glob) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> matches = Files.newDirectoryStream(files.currentFolder(), glob)) {
      matches.forEach(found::add);
    }
    return found;
  }

  private static Path takeSnapshot(TestNode leader) throws Exception {
    long index = leader.appendAndWait(NEEDS_SNAPSHOT).index();
    return Waiting.await()
        .until(
            () -> files(leader).lastSnapshot().orElseThrow(),
            file -> file.toString().endsWith("_" + index) && Files.exists(checksumOf(file)));
  }

  private static Path checksumOf(Path snapshot) {
    return snapshot.resolveSibling(snapshot.getFileName() + ".md5");
  }

  private static RatisLogFiles files(TestNode member) throws IOException {
    LogFolder folder = new LogFolder(member.folder);
    return new RatisLogFiles(folder.groupFolder(folder.readIdentity().orElseThrow().id()));
  }
}
