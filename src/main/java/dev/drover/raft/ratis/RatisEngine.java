package dev.drover.raft.ratis;

import dev.drover.format.DaemonThreads;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.engine.RaftEngine;
import dev.drover.raft.engine.RaftNode;
import dev.drover.raft.log.DamagedLogException;
import dev.drover.raft.log.InitialSnapshot;
import dev.drover.raft.log.LogCheck;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.log.LogSalvage;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.raft.log.ReceivedSnapshotFile;
import dev.drover.raft.log.VoteFile;
import dev.drover.raft.log.VotersFile;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** Keeps logs with Apache Ratis. */
public final class RatisEngine implements RaftEngine {

  /** A certificate with the role {@code member} or {@code witness}; can be reloaded. */
  private final TlsCredentials credentials;

  public RatisEngine(TlsCredentials credentials) {
    this.credentials = credentials;
  }

  @Override
  public void initialize(LogFolder folder, LogOrigin origin) throws IOException {
    if (!origin.initialMembers().isEmpty()) {
      InitialSnapshot.write(files(folder, origin.logIdentity()));
    }
    // Otherwise the member could vote twice in a term, or follow a former leader.
    VoteFile vote = new VoteFile(files(folder, origin.logIdentity()));
    for (LogFolder damaged : folder.damagedLogs().unreplaced()) {
      vote.adoptIfLater(new VoteFile(files(damaged, origin.logIdentity())));
    }
  }

  @Override
  public RaftNode open(
      ReplicaDependencies dependencies,
      LogFolder folder,
      LogOrigin origin,
      RaftNode.Listener listener)
      throws IOException {
    recoverLastWrites(
        new RatisLogFiles(folder.groupFolder(origin.storedGroup())), listener::shortened);
    LogOrigin complete = SurvivorLog.copyLog(folder, origin);
    RatisLogFiles files = files(folder, complete.logIdentity());
    recoverSnapshots(files, dependencies);
    new LogCheck(files, complete).run(!folder.isCatchingUp());
    folder.deleteOtherGroups(complete.logIdentity().id());
    try {
      return new RatisNode(dependencies, credentials, folder, complete, listener);
    } catch (CompletionException e) {
      // Ratis reads its files on another thread.
      throw new IOException(folder.folder() + ": " + e.getCause(), e);
    }
  }

  @Override
  public void check(
      ReplicaDependencies dependencies,
      LogFolder folder,
      LogOrigin origin,
      Consumer<String> shortened)
      throws IOException {
    RatisLogFiles files = new RatisLogFiles(folder.groupFolder(origin.storedGroup()));
    recoverLastWrites(files, shortened);
    recoverSnapshots(files, dependencies);
    new LogCheck(files, origin).run(/* isComplete= */ false);
  }

  private static void recoverLastWrites(RatisLogFiles files, Consumer<String> shortened)
      throws IOException {
    new VoteFile(files).undoFailedWrite();
    files.recoverLastSegment().ifPresent(shortened);
  }

  private static void recoverSnapshots(RatisLogFiles files, ReplicaDependencies dependencies)
      throws IOException {
    files.restoreSnapshotFolder();
    files.deleteEmptyFiles();
    Optional<Path> snapshot = files.lastSnapshot();
    if (snapshot.isPresent() && !RatisLogFiles.verifySnapshot(snapshot.get())) {
      requireReadable(snapshot.get(), dependencies);
      // Otherwise Ratis would prefer an older snapshot, and apply the entries since then again.
      RatisLogFiles.writeChecksum(snapshot.get());
    }
    new ReceivedSnapshotFile(files).completeInstallation();
  }

  /** A snapshot with the right checksum is never called damaged: a later release may read it. */
  private static void requireReadable(Path snapshot, ReplicaDependencies dependencies)
      throws IOException {
    if (!InitialSnapshot.is(snapshot) && !isReadable(Files.readAllBytes(snapshot), dependencies)) {
      throw new DamagedLogException(snapshot, "the snapshot has no checksum, and cannot be read");
    }
  }

  /** Tries a snapshot, and leaves the state as it was, because another log may be opened next. */
  private static boolean isReadable(byte[] snapshot, ReplicaDependencies dependencies) {
    byte[] before = dependencies.stateMachine().snapshot();
    try {
      dependencies.stateMachine().restore(snapshot);
    } catch (UncheckedIOException e) {
      return false;
    }
    dependencies.stateMachine().restore(before);
    return true;
  }

  @Override
  public void salvage(
      ReplicaDependencies dependencies, LogFolder damaged, UUID group, LogFolder target)
      throws IOException {
    new LogSalvage(
            new RatisLogFiles(damaged.groupFolder(group)),
            new RatisLogFiles(target.groupFolder(group)),
            snapshot -> isReadable(snapshot, dependencies))
        .run();
  }

  @Override
  public boolean hasEntry(LogFolder folder, LogIdentity identity) throws IOException {
    return files(folder, identity).hasEntry();
  }

  @Override
  public long readLastIndex(LogFolder folder, UUID group) throws IOException {
    return new RatisLogFiles(folder.groupFolder(group)).lastIndex();
  }

  @Override
  public Optional<Long> readTerm(LogFolder folder, LogIdentity identity) throws IOException {
    return new VoteFile(files(folder, identity)).readLastStoredTerm();
  }

  @Override
  public Set<String> readVoters(LogFolder folder, LogIdentity identity) throws IOException {
    return new VotersFile(files(folder, identity)).readLatestNames();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public ScheduledExecutorService newThread(String name) {
    return Executors.newSingleThreadScheduledExecutor(DaemonThreads.named(name));
  }

  private static RatisLogFiles files(LogFolder folder, LogIdentity identity) {
    return new RatisLogFiles(folder.groupFolder(identity.id()));
  }
}
