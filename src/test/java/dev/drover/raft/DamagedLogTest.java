package dev.drover.raft;

import static dev.drover.raft.RecordingStateMachine.NEEDS_SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.format.DurableFiles;
import dev.drover.levels.TestLevel;
import dev.drover.raft.log.CommitMark;
import dev.drover.raft.log.DamagedLogException;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.log.LogSegmentReader;
import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens real Ratis on a log with a snapshot and several segments, after changing its files. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class DamagedLogTest {
  private static final List<String> ENTRIES =
      List.of("one", NEEDS_SNAPSHOT, "two", "three", "x".repeat(6000));
  private static final String OPEN_SEGMENT = "log_inprogress_.*";
  private static final int PAGE_BYTES = 4096;

  private static TestCluster cluster;
  private static TestNode member;
  private static LogFolder folder;
  private static FolderImage intact;

  enum Change {
    DELETE,
    EMPTY,
    ZEROS,
    GARBAGE
  }

  @BeforeAll
  static void writeLog(@TempDir Path root) throws Exception {
    cluster = TestCluster.of(root, 1);
    member = cluster.nodes.get(0);
    folder = new LogFolder(member.folder);
    cluster.createCluster();
    for (String entry : ENTRIES) {
      cluster.leader().appendAndWait(entry);
      if (entry.equals(NEEDS_SNAPSHOT)) {
        member.awaitPurge();
      } else {
        member.stop();
        intact = FolderImage.of(member.folder);
        member.open();
      }
    }
  }

  @BeforeEach
  void restoreLog() throws IOException {
    member.stop();
    intact.restore(member.folder);
    member.warnings.clear();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "raft-meta, 0, DELETE, 5",
    "raft-meta, 0, GARBAGE, 5",
    "raft-meta.conf, 0, ZEROS, 5",
    "log_.*, 0, DELETE, 2",
    "log_.*, 1, DELETE, 3",
    "log_.*, 1, EMPTY, 3",
    "log_inprogress_.*, 0, DELETE, 4",
    "log_inprogress_.*, 0, ZEROS, 4",
    ".*md5, 0, ZEROS, 5",
    ".*md5, 1, ZEROS, 5"
  })
  void damageIsFoundAndTheReadablePartStaysUsable(
      String name, int number, Change change, int readableEntries) throws Exception {
    apply(change, member.find(name).get(number));
    assertThatThrownBy(member::open).isInstanceOf(DamagedLogException.class);
    Path copy = folder.damagedLogs().setAside();
    FolderImage setAside = FolderImage.of(copy);

    member.continueFromPreviousLog(1);

    requireLeaderWith(readableEntries);
    assertThat(FolderImage.of(copy)).isEqualTo(setAside);
  }

  @Test
  void missingSnapshotIsDamage() throws Exception {
    Files.delete(member.files().lastSnapshot().orElseThrow());
    assertThatThrownBy(member::open).isInstanceOf(DamagedLogException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"DELETE", "GARBAGE"})
  void entriesOutlastTheirOrigin(Change change) throws Exception {
    apply(change, member.folder.resolve("lineage"));
    assertThatThrownBy(member.store()::requireOriginOfEntries)
        .isInstanceOf(DamagedLogException.class);
    folder.damagedLogs().setAside();
    member.continueFromPreviousLog(1);
    requireLeaderWith(5);
  }

  @ParameterizedTest
  @CsvSource({"log_inprogress_.*, 4", "raft-meta, 5"})
  void droppedLogStaysUsableDespiteDamage(String name, int readableEntries) throws Exception {
    apply(Change.GARBAGE, member.find(name).get(0));
    folder.markDropped();
    member.continueFromPreviousLog(1);
    requireLeaderWith(readableEntries);
  }

  @Test
  void voteAndOnlyCopyOutlastRepeatedDamage() throws Exception {
    LogIdentity identity = folder.readIdentity().orElseThrow();
    String vote = Files.readString(member.find("raft-meta").get(0));
    Files.delete(member.find("raft-meta").get(0));
    for (int attempt = 0; attempt < 4; attempt++) {
      folder.damagedLogs().setAside();
      member.join(identity);
      assertThat(member.replica().members()).isEmpty();
      member.stop();
      assertThat(member.find("raft-meta").get(0)).hasContent(vote);
    }
    member.continueFromPreviousLog(1);
    requireLeaderWith(5);
  }

  @ParameterizedTest
  @EnumSource(names = {"DELETE", "EMPTY"})
  void votersInTheLogSuffice(Change change) throws Exception {
    apply(change, member.files().votersFile());
    member.open();
    requireLeaderWith(5);
    assertThat(member.warnings).isEmpty();
  }

  @Test
  void voteOutlastsAFullDiskButNotTheLossOfItsContent() throws Exception {
    Path vote = member.find("raft-meta").get(0);
    // On a full disk, Ratis moves an empty file into place.
    DurableFiles.write(vote, new byte[0]);
    member.open();
    requireLeaderWith(5);
    member.stop();

    apply(Change.EMPTY, vote);
    assertThatThrownBy(member::open).isInstanceOf(DamagedLogException.class);
  }

  @Test
  void busyPortIsNoDamage() throws Exception {
    try (ServerSocket busy =
        new ServerSocket(member.member.port(), 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(member::open)
          .isInstanceOf(BindException.class)
          .hasMessageContaining(":" + busy.getLocalPort());
    }
    member.open();
    requireLeaderWith(5);
  }

  @Test
  void failureToReadIsNoDamage() throws Exception {
    Path vote = member.find("raft-meta").get(0);
    Files.delete(vote);
    // Unlike a missing permission, a loop also stops root.
    Files.createSymbolicLink(vote, vote);
    assertThatThrownBy(member::open)
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(DamagedLogException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void lostPageIsATornWriteOnlyIfItsEntriesWereNotCommitted(int page) throws Exception {
    member.open();
    cluster.leader().appendAndWait("y".repeat(3 * PAGE_BYTES));
    member.appendAndWait("later");
    member.stop();
    long lastIntact = member.files().lastIndex() - 2;
    Path segment = member.find(OPEN_SEGMENT).get(0);
    byte[] bytes = Files.readAllBytes(segment);
    int synced = new LogSegmentReader(segment).read(1).endPosition();
    Arrays.fill(bytes, Math.max(synced, page * PAGE_BYTES), (page + 1) * PAGE_BYTES, (byte) 0);
    Files.write(segment, bytes);

    assertThatThrownBy(member::open).isInstanceOf(DamagedLogException.class);
    // Without the mark, nothing says that the entries were not acknowledged.
    Files.delete(commitMark());
    assertThatThrownBy(member::open).isInstanceOf(DamagedLogException.class);
    assertThat(segment).hasBinaryContent(bytes);

    setCommitMark(lastIntact);
    member.open();
    requireLeaderWith(5);
    assertThat(member.warnings).singleElement().asString().contains("incomplete write");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 9})
  void lostEndOfACommittedLogIsDamage(int remainingBytes) throws Exception {
    Path segment = member.find(OPEN_SEGMENT).get(0);
    DurableFiles.truncate(
        segment, new LogSegmentReader(segment).read(1).endPosition() + remainingBytes);
    assertThatThrownBy(member::open)
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining("was committed");
  }

  @Test
  void logWithoutACommitMarkOpensAndGetsOne() throws Exception {
    Files.delete(commitMark());
    member.open();
    requireLeaderWith(5);
    long index = member.appendAndWait("later").index();
    Waiting.await().until(() -> new CommitMark(member.files()).read().orElse(0) >= index);
  }

  @Test
  void logThatHasLostAllEntriesIsNoNewLog() throws Exception {
    for (Path file : member.find("log_.*|snapshot.*")) {
      Files.delete(file);
    }
    assertThat(member.store().hasEntry()).isTrue();
  }

  @Test
  void droppedLogOutlastsItsOrigin() throws Exception {
    folder.markDropped();
    Files.delete(member.folder.resolve("lineage"));
    member.continueFromPreviousLog(1);
    requireLeaderWith(5);
  }

  @Test
  void shortSegmentIsAnInterruptedTruncationOnlyInALaterTerm() throws Exception {
    Path segment = member.find(OPEN_SEGMENT).get(0);
    long last = member.files().lastIndex();
    DurableFiles.truncate(segment, new LogSegmentReader(segment).read(1).endPosition());
    Files.move(segment, segment.resolveSibling("log_" + (last - 1) + "-" + last));
    setCommitMark(last - 1);
    assertThatThrownBy(member::open).isInstanceOf(DamagedLogException.class);

    Files.writeString(member.find("raft-meta").get(0), "term=99\nvotedFor=\n");
    member.open();

    requireLeaderWith(4);
    assertThat(member.warnings).singleElement().asString().contains("interrupted truncation");
  }

  @Test
  void votersThatRatisCouldNotWriteOutlastAPurge() throws Exception {
    member.open();
    cluster.leader();
    Path obstacle = member.files().currentFolder().resolve("raft-meta.conf.tmp");
    Files.createDirectories(obstacle.resolve("occupied"));
    TestNode partner = cluster.add(false);
    partner.setPassive(true);
    partner.join(member.replica().logIdentity());
    try {
      Waiting.await()
          .ignoreExceptions()
          .untilAsserted(
              () -> cluster.changeSignal.result(member.replica().addMember(partner.member)));
      // Fills the segment with the change.
      for (int i = 0; i < 3; i++) {
        cluster.leader().appendAndWait("x".repeat(900_000));
      }
      cluster.leader().appendAndWait(NEEDS_SNAPSHOT);
      member.awaitPurge();
    } finally {
      cluster.forEachInParallel(TestNode::stop);
    }
    DurableFiles.delete(obstacle);

    member.open();

    assertThat(member.replica().members()).hasSize(2);
  }

  @Test
  void damagedPreviousLogOutlastsItsSalvage() throws Exception {
    apply(Change.GARBAGE, member.find(OPEN_SEGMENT).get(0));
    FolderImage damaged = FolderImage.of(folder.groupsFolder());
    folder.moveTo(folder.previous(), folder.readOrigin().orElseThrow());

    member.continueFromPreviousLog(1);

    requireLeaderWith(4);
    assertThat(FolderImage.of(member.folder.resolve("damaged-1/log"))).isEqualTo(damaged);
  }

  @ParameterizedTest
  @CsvSource({"log_inprogress_.*, true", "snapshot.[0-9_]*, true", "snapshot.[0-9_]*, false"})
  void neitherOfTwoLogsIsDeletedIfTheLongerIsDamaged(String name, boolean isPreviousDamaged)
      throws Exception {
    LogOrigin origin = folder.readOrigin().orElseThrow();
    Files.delete(member.find(OPEN_SEGMENT).get(0));
    Files.delete(member.files().votersFile());
    Files.delete(commitMark());
    FolderImage shorter = FolderImage.of(folder.groupsFolder());
    intact.restore(member.folder);
    for (Path file : member.find(name)) {
      apply(Change.GARBAGE, file);
    }
    FolderImage damaged = FolderImage.of(folder.groupsFolder());
    folder.previous().writeOrigin(origin);
    (isPreviousDamaged ? damaged : shorter).restore(folder.previous().groupsFolder());
    (isPreviousDamaged ? shorter : damaged).restore(folder.groupsFolder());
    folder.markDropped();

    member.store().keepDroppedLog();

    assertThat(FolderImage.of(folder.previous().groupsFolder())).isEqualTo(shorter);
    assertThat(FolderImage.of(member.folder.resolve("damaged-1/log"))).isEqualTo(damaged);
    assertThat(member.warnings).singleElement().asString().contains("damaged-1");
  }

  @Test
  void holeBeforeIntactEntriesIsDamageAmongThreeVoters() throws Exception {
    member.open();
    long lost = cluster.leader().appendAndWait("y".repeat(3 * PAGE_BYTES)).index();
    member.appendAndWait("later");
    member.stop();
    Path segment = member.find(OPEN_SEGMENT).get(0);
    byte[] bytes = Files.readAllBytes(segment);
    Arrays.fill(bytes, PAGE_BYTES, 2 * PAGE_BYTES, (byte) 0);
    Files.write(segment, bytes);
    setCommitMark(lost - 1);
    var voters =
        LogEntryProto.parseFrom(Files.readAllBytes(member.files().votersFile())).toBuilder();
    for (String name : List.of("b", "c")) {
      voters.getConfigurationEntryBuilder().addPeersBuilder().setId(ByteString.copyFromUtf8(name));
    }
    Files.write(member.files().votersFile(), voters.build().toByteArray());

    assertThatThrownBy(member.files()::recoverLastSegment)
        .hasMessageContaining("missing before later ones");
    assertThat(segment).hasBinaryContent(bytes);
  }

  @Test
  void shorteningIsReportedEvenIfTheLogDoesNotOpen() throws Exception {
    Path segment = member.find(OPEN_SEGMENT).get(0);
    setCommitMark(member.files().lastIndex() - 1);
    DurableFiles.truncate(segment, PAGE_BYTES);

    try (ServerSocket busy =
        new ServerSocket(member.member.port(), 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(member::open).hasMessageContaining(":" + busy.getLocalPort());
    }

    assertThat(member.warnings).singleElement().asString().contains("incomplete write");
  }

  @Test
  void entriesOfATermThatAFullDiskDidNotStoreAreNoDamage() throws Exception {
    EpochAndTerm known = member.store().readLatestTerm().orElseThrow();
    Files.writeString(member.find("kept-vote").get(0), "term=1\nvotedFor=\n");
    DurableFiles.write(member.find("raft-meta").get(0), new byte[0]);

    member.open();

    requireLeaderWith(5);
    assertThat(member.leadershipListener.epochAndTerm().orElseThrow().term())
        .isGreaterThan(known.term());
  }

  @Test
  void termIsKnownAfterAFailedWriteAndAfterTheLogIsSetAside() throws Exception {
    EpochAndTerm known = member.store().readLatestTerm().orElseThrow();

    DurableFiles.write(member.find("raft-meta").get(0), new byte[0]);
    assertThat(member.store().readLatestTerm()).contains(known);

    folder.damagedLogs().setAside();
    assertThat(member.store().readLatestTerm()).contains(known);
  }

  @Test
  void joinedLogNeedsVotersOnceItIsComplete() throws Exception {
    folder.writeOrigin(new LogOrigin(folder.readIdentity().orElseThrow(), List.of(), null));
    for (Path file : member.find("log_.*|raft-meta.conf|commit-mark")) {
      Files.delete(file);
    }
    assertThatThrownBy(member::open).hasMessageContaining("the voters are missing");

    folder.setCatchingUp(true);
    member.open();
    assertThat(member.replica().members()).isEmpty();
  }

  @Test
  void damageThatTheSnapshotCoversCostsNoEntry() throws Exception {
    Path segment = member.find("log_.*").get(0);
    byte[] bytes = Files.readAllBytes(segment);
    bytes[new LogSegmentReader(segment).read(1).endPosition() - 6] ^= 1;
    Files.write(segment, bytes);
    assertThatThrownBy(member::open).isInstanceOf(DamagedLogException.class);
    folder.damagedLogs().setAside();

    member.continueFromPreviousLog(1);

    requireLeaderWith(5);
  }

  @Test
  void interruptedSettingAsideIsFinished() throws Exception {
    LogOrigin origin = folder.readOrigin().orElseThrow();
    FolderImage entries = FolderImage.of(folder.groupsFolder());
    Path moved = folder.damagedLogs().setAside().resolve("log");
    Files.move(moved, folder.groupsFolder());
    folder.previous().writeOrigin(origin);
    folder.markDropped();

    member.store().keepDroppedLog();

    assertThat(FolderImage.of(moved)).isEqualTo(entries);
  }

  @Test
  void copyThatAnEarlierReleaseSetAsideIsUsedOnceItIsMarked() throws Exception {
    Path marker = folder.damagedLogs().setAside().resolve("unreplaced");
    Files.delete(marker);
    assertThatThrownBy(() -> member.continueFromPreviousLog(1))
        .isInstanceOf(DamagedLogException.class);

    Files.createFile(marker);
    member.continueFromPreviousLog(1);

    requireLeaderWith(5);
  }

  private static Path commitMark() throws IOException {
    return member.files().currentFolder().resolve("commit-mark");
  }

  private static void setCommitMark(long index) throws IOException {
    Files.deleteIfExists(commitMark());
    new CommitMark(member.files()).advanceTo(index);
  }

  private static void requireLeaderWith(int entries) {
    assertThat(cluster.leader().stateMachine.entries()).isEqualTo(ENTRIES.subList(0, entries));
  }

  private static void apply(Change change, Path file) throws IOException {
    byte[] bytes = new byte[(int) Files.size(file)];
    switch (change) {
      case DELETE -> Files.delete(file);
      case EMPTY -> Files.write(file, new byte[0]);
      case ZEROS -> Files.write(file, bytes);
      case GARBAGE -> {
        Arrays.fill(bytes, (byte) 0xfe);
        Files.write(file, bytes);
      }
    }
  }
}
