package dev.drover.raft.ratis;

import dev.drover.raft.log.InitialSnapshot;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.raft.log.ReceivedSnapshotFile;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/** Prepares a follower's log for the snapshot that the leader has sent. */
final class SnapshotInstallation {
  /** Ratis pauses the state machine on the thread of the request, but does not pass it on. */
  private static final ThreadLocal<InstallSnapshotRequestProto> REQUEST = new ThreadLocal<>();

  private SnapshotInstallation() {}

  /** Passes a part of a snapshot to Ratis. */
  static InstallSnapshotReplyProto receive(RaftServer server, InstallSnapshotRequestProto request)
      throws IOException {
    RaftGroupId group = RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
    if (request.getLeaderTerm() < server.getDivision(group).getInfo().getCurrentTerm()) {
      // Ratis rejects the snapshot of a former leader, but would still adopt its voters.
      return server.installSnapshot(
          request.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
    }
    commitIfContained(server.getDivision(group).getRaftLog(), request);
    REQUEST.set(request);
    try {
      return server.installSnapshot(request);
    } finally {
      REQUEST.remove();
    }
  }

  /**
   * Commits a log up to a snapshot that it reaches beyond, so that Ratis answers that it has the
   * snapshot already. An installation would move the writer's position back, and the next write
   * would close the log. The later entries must stay, because they may be acknowledged.
   */
  private static void commitIfContained(RaftLog log, InstallSnapshotRequestProto request) {
    TermIndex snapshot = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
    if (log.getNextIndex() > snapshot.getIndex() + 1 && log.contains(snapshot)) {
      PendingWrites.await(log, RatisStateMachine.MAX_WAIT_FOR_WRITES);
      log.updateCommitIndex(snapshot.getIndex(), request.getLeaderTerm(), false);
    }
  }

  /**
   * Prepares the log after Ratis has accepted the whole snapshot, and before it moves that into
   * place. Ratis holds its lock meanwhile.
   */
  static void prepare(RaftLog log, RatisLogFiles files, Duration timeout) throws IOException {
    InstallSnapshotRequestProto request = REQUEST.get();
    if (request == null) {
      return;
    }
    TermIndex snapshot = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
    if (snapshot.getIndex() > InitialSnapshot.INDEX) {
      truncateConflict(log, snapshot, timeout);
      // This also syncs the directory of the truncated segments.
      new ReceivedSnapshotFile(files).write(request);
    }
  }

  /**
   * Makes a log that conflicts with the snapshot end before it, so that Ratis deletes all of it.
   * Ratis would keep a segment that reaches beyond the snapshot. As a leader, it would then send
   * the uncommitted entries of that segment as committed ones.
   *
   * <p>Earlier entries may be committed, so they must stay until the snapshot is in place.
   */
  private static void truncateConflict(RaftLog log, TermIndex snapshot, Duration timeout)
      throws IOException {
    TermIndex stored = log.getTermIndex(snapshot.getIndex());
    if (stored == null || stored.getTerm() == snapshot.getTerm()) {
      return;
    }
    try {
      log.truncate(snapshot.getIndex())
          .copy()
          .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } catch (CompletionException e) {
      throw new IOException("cannot truncate the log: " + e.getCause(), e);
    }
  }
}
