package dev.drover.raft.ratis;

import dev.drover.format.DurableFiles;
import dev.drover.raft.RaftMember;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.raft.log.ReceivedSnapshotFile;
import dev.drover.raft.log.VoteFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;

/**
 * Turns the log of two members into the log of the survivor, with a new identity. Ratis has no
 * operation for this. So the group is copied, and gets a member list that is later than any in the
 * log.
 *
 * <p>First the new identity is written to disk, together with the group to copy. From then on every
 * step can be repeated after a power failure. The new log is opened only after the last step.
 */
final class SurvivorLog {
  private SurvivorLog() {}

  /**
   * Copies the old log if that is still to be done. The old log is kept, so that this can be
   * repeated.
   */
  static LogFolder.LogOrigin copyLog(LogFolder logFolder, LogFolder.LogOrigin origin)
      throws IOException {
    UUID oldIdentity = origin.copiedFrom();
    if (oldIdentity == null) {
      return origin;
    }
    Path groupFolder = logFolder.groupFolder(origin.logIdentity().id());
    Path temporaryFolder = groupFolder.resolveSibling("draft");
    DurableFiles.delete(temporaryFolder);
    DurableFiles.delete(groupFolder);
    RatisLogFiles copy = new RatisLogFiles(temporaryFolder);
    new RatisLogFiles(logFolder.groupFolder(oldIdentity)).copyTo(copy);
    new VoteFile(copy).undoFailedWrite();
    copy.recoverLastSegment();
    new ReceivedSnapshotFile(copy).completeInstallation();
    DurableFiles.write(
        copy.votersFile(),
        toConfigurationEntry(origin.initialMembers(), copy.lastIndex() + 1).toByteArray());
    DurableFiles.replace(temporaryFolder, groupFolder);
    LogFolder.LogOrigin completeOrigin =
        new LogFolder.LogOrigin(origin.logIdentity(), origin.initialMembers(), null);
    logFolder.writeOrigin(completeOrigin);
    return completeOrigin;
  }

  /**
   * Copies the old log while it is being closed, and repeats that after it is closed if necessary.
   */
  static LogFolder.LogOrigin copyLog(
      LogFolder logFolder, LogFolder.LogOrigin origin, CompletableFuture<Void> closed)
      throws IOException {
    try {
      return copyLog(logFolder, origin);
    } catch (IOException e) {
      // the old log may have changed while it was copied
      closed.join();
      return copyLog(logFolder, origin);
    }
  }

  /** Deletes the old log after it was closed. */
  static void deleteOldLog(LogFolder logFolder, LogIdentity oldIdentity) {
    try {
      DurableFiles.delete(logFolder.groupFolder(oldIdentity.id()));
    } catch (IOException e) {
      // it is deleted when the log is opened the next time
    }
  }

  private static LogEntryProto toConfigurationEntry(List<RaftMember> members, long index) {
    RaftConfigurationProto.Builder peers = RaftConfigurationProto.newBuilder();
    members.forEach(member -> peers.addPeers(RatisConversions.toPeer(member).getRaftPeerProto()));
    return LogEntryProto.newBuilder().setIndex(index).setConfigurationEntry(peers).build();
  }
}
