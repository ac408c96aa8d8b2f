package dev.drover.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.raft.log.DamagedLogException;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.log.LogSegmentReader;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.waiting.Waiting;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests how a member receives the entries that it missed while it was stopped. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class MemberCatchUpTest {
  @TempDir Path root;

  @Test
  void restartedMemberReceivesMissingEntries() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 3)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode stopped = cluster.followers().get(0);
      leader.appendAndWait("one");
      stopped.awaitEntries(List.of("one"));
      stopped.stop();
      leader.appendAndWait("two");
      stopped.open();
      stopped.awaitEntries(List.of("one", "two"));
      assertEquals(0, stopped.stateMachine.restoreCount());
    }
  }

  @Test
  void restartedMemberAppliesNoEntryBeforeRequestedSnapshot() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 3)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode follower = cluster.followers().get(0);
      String request = RecordingStateMachine.NEEDS_SNAPSHOT;
      List<String> entries = List.of("one", request, request);
      for (String entry : entries) {
        leader.appendAndWait(entry);
      }
      for (TestNode member : List.of(leader, follower)) {
        Waiting.await().ignoreExceptions().until(() -> readSnapshot(member).equals(entries));
      }
      follower.stop();
      leader.appendAndWait("two");
      follower.open();
      follower.awaitEntries(List.of("one", request, request, "two"));
      assertEquals(List.of("two"), List.copyOf(follower.stateMachine.appliedByIndex().values()));
    }
  }

  @Test
  void memberThatWasKilledBeforeItWroteAChecksumAppliesNoEntryTwice() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 3)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode follower = cluster.followers().get(0);
      String request = RecordingStateMachine.NEEDS_SNAPSHOT;
      leader.appendAndWait("one");
      leader.appendAndWait(request);
      Waiting.await().ignoreExceptions().until(() -> readSnapshot(follower).contains(request));
      follower.stop();
      Path snapshot = ratisLogFiles(follower).lastSnapshot().orElseThrow();
      Files.delete(snapshot.resolveSibling(snapshot.getFileName() + ".md5"));
      leader.appendAndWait("two");

      follower.open();

      cluster.changeSignal.await(
          "it has the last", () -> follower.stateMachine.entries().contains("two"));
      assertEquals(List.of("one", request, "two"), follower.stateMachine.entries());
    }
  }

  private static List<String> readSnapshot(TestNode member) throws Exception {
    return Files.readAllLines(ratisLogFiles(member).lastSnapshot().orElseThrow());
  }

  @Test
  void memberFarBehindReceivesSnapshot() throws Exception {
    TestCluster cluster = new TestCluster(root, 90);
    for (int i = 0; i < 3; i++) {
      cluster.add(false);
    }
    try (cluster) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode stopped = cluster.followers().get(0);
      stopped.stop();
      // fills more than one segment of the log
      String padding = "x".repeat(100_000);
      for (int i = 0; i < 100; i++) {
        leader.appendAndWait(i + padding);
      }
      Path log = ratisLogFiles(leader).currentFolder();
      cluster.changeSignal.await("the old log goes", () -> !holdsFirstEntry(log));
      leader.appendAndWait("last");
      stopped.open();
      cluster.changeSignal.await(
          "it has the last", () -> stopped.stateMachine.entries().contains("last"));
      assertEquals(leader.stateMachine.entries(), stopped.stateMachine.entries());
      assertTrue(stopped.stateMachine.restoreCount() > 0, "a snapshot was installed");
      requireVerifiedSnapshot(stopped);
    }
  }

  /** One changed bit leaves a snapshot that the state machine could read. */
  private static void requireVerifiedSnapshot(TestNode member) throws Exception {
    Path snapshot = ratisLogFiles(member).lastSnapshot().orElseThrow();
    member.stop();
    assertTrue(RatisLogFiles.verifySnapshot(snapshot));
    byte[] bytes = Files.readAllBytes(snapshot);
    bytes[10] ^= 1;
    Files.write(snapshot, bytes);
    DamagedLogException damaged = assertThrows(DamagedLogException.class, member::open);
    assertTrue(damaged.getMessage().contains("does not match its checksum"), damaged.getMessage());

    Files.delete(snapshot.resolveSibling(snapshot.getFileName() + ".md5"));
    member.open();
    assertTrue(member.stateMachine.restoreCount() > 0, "a snapshot without a checksum opens");
  }

  @Test
  void truncatesTornEntry() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 3)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode stopped = cluster.followers().get(0);
      leader.appendAndWait("one");
      leader.appendAndWait("two");
      stopped.awaitEntries(List.of("one", "two"));
      stopped.stop();
      // as a power failure leaves an entry: its length and few bytes
      Path segment = findSegment(stopped, "log_inprogress_*", "");
      LogSegmentReader.Result complete = new LogSegmentReader(segment).read(Long.MAX_VALUE);
      byte[] bytes = Arrays.copyOf(Files.readAllBytes(segment), complete.endPosition() + 4096);
      bytes[complete.endPosition()] = 100;
      bytes[complete.endPosition() + 1] = 10;
      Files.write(segment, bytes);
      leader.appendAndWait("three");
      stopped.open();
      stopped.awaitEntries(List.of("one", "two", "three"));
    }
  }

  @Test
  void memberWithDamagedLogJoinsEmpty() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 3)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode stopped = cluster.followers().get(0);
      leader.appendAndWait("one");
      leader.appendAndWait("two");
      stopped.awaitEntries(List.of("one", "two"));
      stopped.stop();
      Path segment = findSegment(stopped, "log_*", "one");
      byte[] bytes = Files.readAllBytes(segment);
      bytes[indexOf(segment, "one")] ^= 1;
      Files.write(segment, bytes);
      DamagedLogException damaged = assertThrows(DamagedLogException.class, stopped::open);
      assertTrue(
          damaged.getMessage().contains("an entry does not match its checksum"),
          damaged.getMessage());

      new LogFolder(stopped.folder).delete();
      stopped.join(leader.replica().logIdentity());
      addMember(leader, stopped.member);
      stopped.awaitEntries(List.of("one", "two"));
      assertEquals(3, leader.replica().members().size());
      assertFalse(stopped.leadershipListener.failure().isPresent());
      leader.stop();
      cluster.changeSignal.await(
          "the old leader has lost its leadership",
          () -> leader.leadershipListener.epochAndTerm().isEmpty());
      // needs the vote of the member that has joined again
      cluster.leader().appendAndWait("three");
      stopped.awaitEntries(List.of("one", "two", "three"));
    }
  }

  /** Ratis lets a voter that is adding the second one win unless that one rejects it. */
  @Test
  void logThatEndsInAFormerAdditionOverwritesNothing() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode joined = cluster.leader();
      TestNode other = cluster.followers().get(0);
      long addition = rejoin(joined, other, "one") + 1;
      joined.replica().transferLeadership(Set.of(other.name())).get(15, SECONDS);
      cluster.changeSignal.await("the other one leads", other::leads);
      rejoin(other, joined, "two");
      cluster.forEachInParallel(TestNode::stop);
      loseEntriesAfter(joined, addition);

      other.minElectionTimeout = Duration.ofMinutes(1);
      other.maxElectionTimeout = Duration.ofMinutes(2);
      other.open();
      joined.open();

      cluster.changeSignal.assertNever(
          "it is elected", Duration.ofSeconds(2), () -> other.replica().leader() != null);
      assertEquals(List.of("two"), other.entriesAfter(addition));
    }
  }

  @Test
  void contactDoesNotCountIfTheReceivedEntriesWereNotStored() throws Exception {
    try (TestCluster cluster = TestCluster.of(root, 2)) {
      cluster.createCluster();
      TestNode leader = cluster.leader();
      TestNode joined = cluster.followers().get(0);
      long together = leader.appendAndWait("one").index();
      rejoin(leader, joined, "two");
      joined.replica().recordContact(false);
      cluster.forEachInParallel(TestNode::stop);
      joined.open();
      assertEquals(Optional.empty(), joined.replica().continueAloneProblem());

      joined.stop();
      loseEntriesAfter(joined, together);
      joined.open();

      assertTrue(joined.replica().isTwoMemberCluster());
      assertTrue(joined.replica().continueAloneProblem().isPresent());
    }
  }

  /** Commits an entry without the other member, adds that again, and returns the entry's index. */
  private static long rejoin(TestNode leader, TestNode other, String entry) throws Exception {
    leader.replica().removeOther(other.name()).get(15, SECONDS);
    long index = leader.appendAndWait(entry).index();
    other.rejoinEmpty(leader.replica().logIdentity());
    addMember(leader, other.member);
    return index;
  }

  /** Leaves the log of a stopped member as if the later entries had not reached its disk. */
  private static void loseEntriesAfter(TestNode node, long index) throws Exception {
    Path folder = ratisLogFiles(node).currentFolder();
    Files.deleteIfExists(folder.resolve("raft-meta.conf"));
    Files.deleteIfExists(folder.resolve("commit-mark"));
    for (String name : folder.toFile().list((parent, file) -> file.startsWith("log_"))) {
      Path segment = folder.resolve(name);
      long first = Long.parseLong(name.split("\\D+", -1)[1]);
      long kept = Math.max(0, index - first + 1);
      LogSegmentReader.Result part = new LogSegmentReader(segment).read(kept);
      if (kept == 0) {
        Files.delete(segment);
      } else if (part.entryCount() == kept) {
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), part.endPosition()));
        Files.move(segment, folder.resolve("log_inprogress_" + first));
      }
    }
  }

  /**
   * Adds a member like the daemon, which tries again: Ratis gives up if the leader has not
   * connected to the member again after a few seconds.
   */
  private static void addMember(TestNode leader, RaftMember member) {
    Waiting.await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptionsMatching(
            problem -> problem.getCause() instanceof ReconfigurationTimeoutException)
        .until(() -> {
          leader.replica().addMember(member).get(15, SECONDS);
          return true;
        });
  }

  private static RatisLogFiles ratisLogFiles(TestNode node) throws Exception {
    LogIdentity logIdentity = new LogFolder(node.folder).readIdentity().orElseThrow();
    return new RatisLogFiles(new LogFolder(node.folder).groupFolder(logIdentity.id()));
  }

  private static boolean holdsFirstEntry(Path log) {
    String[] files = Objects.requireNonNull(log.toFile().list());
    return Arrays.stream(files).anyMatch(file -> file.matches("log_(1-.*|inprogress_1)"));
  }

  /** Finds a segment. A leader change closes the open one, so its name may vary. */
  private static Path findSegment(TestNode node, String glob, String text) throws Exception {
    Path folder = ratisLogFiles(node).currentFolder();
    try (DirectoryStream<Path> segments = Files.newDirectoryStream(folder, glob)) {
      for (Path segment : segments) {
        if (new String(Files.readAllBytes(segment), ISO_8859_1).contains(text)) {
          return segment;
        }
      }
    }
    throw new AssertionError("no segment `" + glob + "` with `" + text + "`");
  }

  private static int indexOf(Path file, String text) throws Exception {
    String bytes = new String(Files.readAllBytes(file), ISO_8859_1);
    int found = bytes.indexOf(text);
    assertTrue(found > 0, text);
    return found;
  }
}
