package dev.drover.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the files of an interrupted installation of a snapshot are read and repaired. */
class SnapshotFilesTest {
  private static final long RECEIVED_INDEX = 10;

  @TempDir Path group;

  @Test
  void snapshotThatWasMovedAsideCounts() throws IOException {
    Path snapshot = createFile("sm.tmp20260102-120000_000", "snapshot.2_7");
    RatisLogFiles log = new RatisLogFiles(group);

    assertTrue(log.hasEntry());
    assertEquals(7, log.lastIndex());
    assertTrue(Files.exists(snapshot));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "snapshot is not in place,    snapshot.1_0,  log_1-5,    1,  8,  1, true",
    "only snapshot is in place,   snapshot.2_10, log_1-5,    1,  8,  8, false",
    "voters are stored,           snapshot.2_10, log_1-5,    8,  8,  8, false",
    "log reaches beyond snapshot, snapshot.2_10, log_9-12,   1,  8,  8, true",
    "voters have changed since,   snapshot.2_10, log_11-15, 12,  8, 12, true",
    "sent voters were replaced,   snapshot.2_10, log_11-15, 12, 14, 12, true"
  })
  void completesOnlyWhatIsLeftUndone(
      String state,
      String snapshotName,
      String segmentName,
      long storedVoters,
      long sentVoters,
      long expectedVoters,
      boolean keepsSegment)
      throws IOException {
    createFile("sm", snapshotName);
    Path segment = createFile("current", segmentName);
    RatisLogFiles log = new RatisLogFiles(group);
    Files.write(log.votersFile(), votersAt(storedVoters).toByteArray());
    var request = InstallSnapshotRequestProto.newBuilder();
    request.setLastRaftConfigurationLogEntryProto(votersAt(sentVoters));
    request.getSnapshotChunkBuilder().getTermIndexBuilder().setIndex(RECEIVED_INDEX);
    new ReceivedSnapshotFile(log).write(request.build());

    new ReceivedSnapshotFile(log).completeInstallation();

    LogEntryProto voters = LogEntryProto.parseFrom(Files.readAllBytes(log.votersFile()));
    assertEquals(votersAt(expectedVoters), voters, state);
    assertEquals(keepsSegment, Files.exists(segment), state);
  }

  private static LogEntryProto votersAt(long index) {
    return LogEntryProto.newBuilder().setIndex(index).build();
  }

  private Path createFile(String folder, String name) throws IOException {
    return Files.createFile(Files.createDirectories(group.resolve(folder)).resolve(name));
  }
}
