package dev.drover.raft.ratis;

import dev.drover.format.DurableFiles;
import dev.drover.raft.ReplicatedStateMachine;
import dev.drover.raft.engine.RaftNode;
import dev.drover.raft.log.InitialSnapshot;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.raft.log.VoteFile;
import dev.drover.raft.log.VotersFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Connects the state machine to one Ratis group. */
public final class RatisStateMachine extends BaseStateMachine {
  /** A disk that takes longer has stalled, and the member must not be blocked with it. */
  static final Duration MAX_WAIT_FOR_WRITES = Duration.ofSeconds(30);

  /** Without this, Ratis ignores a request for a snapshot that closely follows another one. */
  private static final long MIN_ENTRIES_PER_SNAPSHOT = 1;

  private final IndexedStateMachine stateMachine;
  private final RaftNode.Listener groupListener;

  /** Decides by its call id whether an append enters this member's log. */
  private final LongPredicate admission;

  private final SimpleStateMachineStorage snapshotStorage = new SimpleStateMachineStorage();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final SnapshotRequester snapshotRequester =
      new SnapshotRequester(this::requestSnapshot, this::latestSnapshotIndex);
  private volatile boolean hasMajorityContact;
  private volatile @Nullable RaftStorage raftStorage;

  /** The last entry with voters that was applied since the group was opened. */
  private volatile @Nullable LogEntryProto appliedVoters;

  public RatisStateMachine(
      IndexedStateMachine stateMachine, RaftNode.Listener groupListener, LongPredicate admission) {
    this.admission = admission;
    this.stateMachine = stateMachine;
    this.groupListener = groupListener;
  }

  /**
   * Checks whether this member had contact with a majority or another leader since the group was
   * opened. Before that it does not know which entries are committed.
   */
  public boolean hasMajorityContact() {
    return hasMajorityContact;
  }

  /**
   * Returns a future that completes when no more entries are applied and all pending appends have
   * ended. The log closes after that.
   */
  public CompletableFuture<Void> closed() {
    return closed;
  }

  @Override
  public void close() {
    snapshotRequester.close();
    closed.complete(null);
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    this.raftStorage = storage;
    new VoteFile(files()).keep();
    getLifeCycle()
        .startAndTransition(
            () -> {
              snapshotStorage.init(storage);
              loadSnapshot();
            },
            IOException.class);
  }

  /** Pauses before Ratis installs the leader's snapshot, and calls {@link #reinitialize}. */
  @Override
  public void pause() {
    RaftLog log;
    try {
      log = getServer().join().getDivision(getGroupId()).getRaftLog();
    } catch (IOException groupIsClosed) {
      // A survivor may be copying the files, so they must stay as they are.
      throw new UncheckedIOException(groupIsClosed);
    }
    PendingWrites.await(log, MAX_WAIT_FOR_WRITES);
    prepareInstallation(log);
    syncReceivedSnapshot();
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /** Throws if the log cannot be prepared, so that Ratis does not install the snapshot. */
  private void prepareInstallation(RaftLog log) {
    try {
      SnapshotInstallation.prepare(log, files(), MAX_WAIT_FOR_WRITES);
    } catch (IOException e) {
      groupListener.failed(e);
      throw new UncheckedIOException(e);
    }
  }

  /** Ratis replaces the log by the leader's snapshot without syncing that file. */
  private void syncReceivedSnapshot() {
    try (Stream<Path> received = Files.walk(storageDirectory().getTmpDir().toPath())) {
      for (Path path : received.toList()) {
        try (FileChannel channel = FileChannel.open(path)) {
          channel.force(true);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      groupListener.failed(e);
    }
  }

  private RatisLogFiles files() {
    return new RatisLogFiles(storageDirectory().getRoot().toPath());
  }

  private RaftStorageDirectory storageDirectory() {
    return Objects.requireNonNull(raftStorage).getStorageDir();
  }

  @Override
  public void reinitialize() throws IOException {
    getLifeCycle()
        .startAndTransition(
            () -> {
              DurableFiles.syncFolder(storageDirectory().getRoot().toPath());
              snapshotStorage.loadLatestSnapshot();
              loadSnapshot();
            },
            IOException.class);
  }

  private void loadSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = snapshotStorage.getLatestSnapshot();
    if (snapshot == null) {
      return;
    }
    if (stateMachine.isOlderThan(snapshot.getIndex())) {
      stateMachine.restore(snapshot.getIndex(), readSnapshot(snapshot));
    }
    setLastAppliedTermIndex(snapshot.getTermIndex());
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshotStorage;
  }

  @Override
  public long takeSnapshot() throws IOException {
    TermIndex lastApplied = getLastAppliedTermIndex();
    // after a survivor has copied the log, the state machine is ahead of this group
    if (lastApplied == null
        || lastApplied.getIndex() < 0
        || !stateMachine.hasAppliedAtMost(lastApplied.getIndex())) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    LogEntryProto voters = appliedVoters;
    if (voters != null) {
      // The snapshot lets Ratis purge that entry.
      new VotersFile(files()).store(voters);
    }
    writeSnapshot(snapshotStorage, lastApplied, stateMachine.snapshot());
    return lastApplied.getIndex();
  }

  /** Admits or rejects an append. Ratis holds its lock, so the term cannot change meanwhile. */
  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction)
      throws StateMachineException {
    if (!admission.test(transaction.getClientRequest().getCallId())) {
      throw new StateMachineException(
          "the term of the entry has ended", /* leaderShouldStepDown= */ false);
    }
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    hasMajorityContact = true;
    LogEntryProto entry = Objects.requireNonNull(transaction.getLogEntry());
    byte[] content = entry.getStateMachineLogEntry().getLogData().toByteArray();
    byte[] reply;
    try {
      reply = stateMachine.apply(entry.getIndex(), content);
    } catch (RuntimeException | Error e) {
      groupListener.failed(e);
      throw e;
    }
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    if (stateMachine.needsSnapshotAt(entry.getIndex())) {
      snapshotRequester.require(entry.getIndex());
    }
    return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(reply)));
  }

  private long latestSnapshotIndex() {
    SingleFileSnapshotInfo snapshot = snapshotStorage.getLatestSnapshot();
    return snapshot == null ? RaftLog.INVALID_LOG_INDEX : snapshot.getIndex();
  }

  private void requestSnapshot() throws IOException {
    SnapshotManagementRequest request =
        SnapshotManagementRequest.newCreate(
            ClientId.randomId(),
            getId(),
            getGroupId(),
            /* callId= */ 0,
            MAX_WAIT_FOR_WRITES.toMillis(),
            MIN_ENTRIES_PER_SNAPSHOT);
    getServer().join().snapshotManagement(request);
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto voters) {
    // Voters without a term came with a snapshot, and are in the ReceivedSnapshotFile.
    if (term > 0) {
      appliedVoters =
          LogEntryProto.newBuilder()
              .setTerm(term)
              .setIndex(index)
              .setConfigurationEntry(voters)
              .build();
    }
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    hasMajorityContact = true;
    super.notifyTermIndexUpdated(term, index);
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
    try {
      new VoteFile(files()).keep();
    } catch (IOException e) {
      groupListener.failed(e);
    }
    if (!self.getPeerId().equals(leader)) {
      hasMajorityContact = true;
    } else {
      syncVote();
    }
    groupListener.leaderChanged();
  }

  /** Syncs the vote that a new leader has given itself, before any entry is acknowledged. */
  private void syncVote() {
    RaftStorage currentStorage = raftStorage;
    if (currentStorage != null) {
      try {
        DurableFiles.syncFolder(currentStorage.getStorageDir().getCurrentDir().toPath());
      } catch (IOException e) {
        groupListener.failed(e);
      }
    }
  }

  @Override
  public void notifyLeaderReady() {
    groupListener.leaderChanged();
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    groupListener.leaderChanged();
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
    groupListener.failed(cause);
  }

  /** Writes a snapshot completely or not at all. */
  private static void writeSnapshot(
      SimpleStateMachineStorage storage, TermIndex appliedIndex, byte[] content)
      throws IOException {
    Path file = storage.getSnapshotFile(appliedIndex.getTerm(), appliedIndex.getIndex()).toPath();
    DurableFiles.write(file, content);
    MD5Hash checksum = RatisLogFiles.writeChecksum(file);
    storage.updateLatestSnapshot(
        new SingleFileSnapshotInfo(
            new FileInfo(file, checksum), appliedIndex.getTerm(), appliedIndex.getIndex()));
  }

  /**
   * Reads a snapshot.
   *
   * @throws IOException if its checksum is wrong
   */
  private static byte[] readSnapshot(SingleFileSnapshotInfo snapshot) throws IOException {
    Path file = snapshot.getFile().getPath();
    RatisLogFiles.verifySnapshot(file);
    return Files.readAllBytes(file);
  }

  /**
   * Applies each log entry to the state machine only once, and remembers the last index. When a
   * survivor continues with a copy of the log, the new Raft group uses the same instance.
   */
  public static final class IndexedStateMachine {
    private static final byte[] EMPTY_REPLY = {};

    private final ReplicatedStateMachine stateMachine;
    private long lastIndex = InitialSnapshot.INDEX;

    public IndexedStateMachine(ReplicatedStateMachine stateMachine) {
      this.stateMachine = stateMachine;
    }

    /** Applies an entry. If it was applied before, the reply is empty. */
    synchronized byte[] apply(long index, byte[] entry) {
      if (index <= lastIndex) {
        return EMPTY_REPLY;
      }
      byte[] reply = stateMachine.apply(index, entry);
      lastIndex = index;
      return reply;
    }

    /** Checks that no entry after the index was applied. */
    synchronized boolean hasAppliedAtMost(long index) {
      return lastIndex <= index;
    }

    synchronized boolean needsSnapshotAt(long index) {
      return index == lastIndex && stateMachine.needsSnapshot();
    }

    synchronized byte[] snapshot() {
      return stateMachine.snapshot();
    }

    /** Checks whether a snapshot at the index contains entries that were not applied. */
    synchronized boolean isOlderThan(long index) {
      return lastIndex < index;
    }

    synchronized void restore(long index, byte[] snapshot) {
      stateMachine.restore(snapshot);
      lastIndex = index;
    }
  }
}
