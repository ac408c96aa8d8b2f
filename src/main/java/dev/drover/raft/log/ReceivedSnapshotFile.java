package dev.drover.raft.log;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * A file with the index of the last received snapshot, and the voters that came with it.
 *
 * <p>Ratis moves a snapshot into place first. Only then does it delete the replaced entries and
 * store the voters. A member that is killed in between would never catch up, or could win an
 * election among outdated voters.
 */
public final class ReceivedSnapshotFile {
  private final RatisLogFiles log;
  private final Path file;

  public ReceivedSnapshotFile(RatisLogFiles log) {
    this.log = log;
    this.file = log.currentFolder().resolve("received-snapshot");
  }

  /** Stores the leader's request, without the snapshot's content. Ratis may have the log open. */
  public void write(InstallSnapshotRequestProto request) throws IOException {
    InstallSnapshotRequestProto.Builder header = request.toBuilder();
    header.getSnapshotChunkBuilder().clearFileChunks();
    DurableFiles.write(file, header.build().toByteArray());
  }

  /**
   * Does what Ratis has left undone if the snapshot is in place, and deletes this file. The log
   * must be closed. Every step can be repeated after a power failure.
   */
  public void completeInstallation() throws IOException {
    if (!Files.exists(file)) {
      return;
    }
    try {
      var request = InstallSnapshotRequestProto.parseFrom(Files.readAllBytes(file));
      long snapshotIndex = request.getSnapshotChunk().getTermIndex().getIndex();
      if (log.lastSnapshotIndex() >= snapshotIndex) {
        storeVoters(request.getLastRaftConfigurationLogEntryProto(), snapshotIndex);
        log.deleteSupersededSegments(snapshotIndex);
      }
    } catch (InvalidProtocolBufferException votersAreUnknown) {
      // The segments stay. The log is not called damaged, because it is almost always complete.
    }
    DurableFiles.delete(file);
  }

  /** Stores the voters, unless Ratis has stored them or those of an entry after the snapshot. */
  private void storeVoters(LogEntryProto voters, long snapshotIndex) throws IOException {
    long storedIndex =
        new VotersFile(log).read().map(LogEntryProto::getIndex).orElse(InitialSnapshot.INDEX);
    if (storedIndex < voters.getIndex() && storedIndex <= snapshotIndex) {
      DurableFiles.write(log.votersFile(), voters.toByteArray());
    }
  }
}
