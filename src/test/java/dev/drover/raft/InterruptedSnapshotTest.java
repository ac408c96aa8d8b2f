package dev.drover.raft;

import static dev.drover.raft.RecordingStateMachine.NEEDS_SNAPSHOT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Starts members with the files that a kill or a full disk leaves during a snapshot. */
@ResourceLock(TestCluster.LOCK)
class InterruptedSnapshotTest {
  @TempDir Path root;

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
