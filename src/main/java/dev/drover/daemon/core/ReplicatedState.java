package dev.drover.daemon.core;

import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.ReplicatedStateMachine;
import dev.drover.raft.engine.GroupView;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.LogEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Holds this member's copy of the replicated state: the Raft log updates it, any thread reads it.
 */
public final class ReplicatedState implements ReplicatedStateMachine {
  /** The state after one log entry, both as it is stored and as the rules read it. */
  public record View(ClusterStateSnapshot snapshot, ClusterState state) {

    /** Whether this view has further entries, other than empty ones. */
    public boolean hasChangedSince(View earlier) {
      ClusterStateSnapshot before = earlier.snapshot;
      ClusterStateSnapshot afterEmptyEntries =
          before.withStatus(
              snapshot.index(), before.status(), before.events(), before.fencingRecords());
      return snapshot.index() > before.index() && !snapshot.equals(afterEmptyEntries);
    }
  }

  /** Port: handles entries of the log, on a thread of the replication. */
  @FunctionalInterface
  public interface EntryListener {
    /**
     * Handles an entry after it was applied.
     *
     * @param before the state before the entry
     */
    void entryApplied(LogEntry entry, ClusterState before);
  }

  private final ClusterStateMachine stateMachine;
  private final ClusterStateMachine.ConfigurationReader reader;
  private final EntryListener listener;
  private volatile View current;

  /** The state after entries that are not known to be committed; null if none are assumed. */
  private volatile @Nullable View assumed;

  /** Whether the last applied entry has replaced an earlier configuration file. */
  private boolean hasReplacedFile;

  /** Creates an empty state. */
  public ReplicatedState(ClusterStateMachine.ConfigurationReader reader, EntryListener listener) {
    this.stateMachine = new ClusterStateMachine(reader);
    this.reader = reader;
    this.listener = listener;
    this.current = new View(stateMachine.snapshot(), stateMachine.state());
  }

  /** Creates a copy that takes further changes of the status, and reports them to nobody. */
  public static ReplicatedState copyOf(View original) {
    ReplicatedState copy =
        new ReplicatedState((name, text) -> original.state.configuration(), (entry, before) -> {});
    copy.stateMachine.restore(original.snapshot);
    copy.publish();
    return copy;
  }

  /** Returns the latest state. */
  public View current() {
    View tentative = assumed;
    return tentative == null ? current : tentative;
  }

  /** Returns the state after the committed entries that were applied, without assumed ones. */
  public ClusterStateSnapshot applied() {
    return current.snapshot();
  }

  /** Returns the configuration after the committed entries, without assumed ones. */
  public Configuration appliedConfiguration() {
    return current.state().configuration();
  }

  public ClusterStateMachine.ConfigurationReader configurationReader() {
    return reader;
  }

  /**
   * Assumes that all entries of this member's log are committed, until another one is applied or a
   * leader is found. Without a leader, a member cannot know that. After a restart it would know
   * nothing beyond its snapshot.
   */
  public void assumeEntriesOf(@Nullable RaftReplica replica, DaemonLogger logger) {
    try {
      if (replica != null && assumed == null) {
        assumeEntriesOf(replica);
      }
    } catch (IOException e) {
      logger.warn("the log cannot be read: " + e.getMessage());
    }
  }

  private void assumeEntriesOf(RaftReplica replica) throws IOException {
    View applied = current;
    List<GroupView.Entry> entries = replica.entriesAfter(applied.snapshot().index());
    if (!entries.isEmpty()) {
      ClusterStateMachine copy = new ClusterStateMachine(reader);
      copy.restore(applied.snapshot());
      for (GroupView.Entry entry : entries) {
        copy.apply(entry.index(), MessageCodec.decodeEntry(entry.content()));
      }
      synchronized (this) {
        // The replication may have applied later entries meanwhile.
        if (current.snapshot().index() == applied.snapshot().index()) {
          assumed = new View(copy.snapshot(), copy.state());
        }
      }
    }
  }

  /** Returns to the state after the applied entries. */
  public void dropAssumedEntries() {
    assumed = null;
  }

  @Override
  public byte[] apply(long index, byte[] bytes) {
    LogEntry entry;
    try {
      entry = MessageCodec.decodeEntry(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("the log has an invalid entry at index " + index, e);
    }
    byte[] reply = MessageCodec.encode(stateMachine.apply(index, entry));
    String formerFile = current.snapshot().configurationText();
    hasReplacedFile =
        !formerFile.isEmpty() && !formerFile.equals(stateMachine.snapshot().configurationText());
    ClusterState before = current.state();
    publish();
    listener.entryApplied(entry, before);
    return reply;
  }

  /**
   * Requests a snapshot when the configuration file was replaced, so that no later start reads the
   * former file. After a downgrade, that file may be invalid. In a snapshot, it would prevent the
   * start. In the log, it would be rejected, and so would each edit that expects its index.
   */
  @Override
  public boolean needsSnapshot() {
    return hasReplacedFile;
  }

  @Override
  public byte[] snapshot() {
    return MessageCodec.encode(current.snapshot);
  }

  @Override
  public void restore(byte[] snapshot) {
    try {
      stateMachine.restore(MessageCodec.decodeSnapshot(snapshot));
    } catch (IOException e) {
      throw new UncheckedIOException("a snapshot cannot be read", e);
    }
    publish();
  }

  private synchronized void publish() {
    current = new View(stateMachine.snapshot(), stateMachine.state());
    assumed = null;
  }

  /**
   * Combines configuration and rule changes that arrive together into one update. At startup, for
   * example, a member applies its whole log again. On the event loop only.
   */
  public static final class AppliedConfigurationNotifier {
    /** Port: uses the current configuration and rules. */
    @FunctionalInterface
    public interface UpdateListener {
      /**
       * Handles a changed configuration.
       *
       * @param rulesChanged whether the rules changed as well
       */
      void configurationChanged(boolean rulesChanged);
    }

    private final Executor loop;
    private final UpdateListener listener;
    private boolean isScheduled;
    private boolean rulesChanged;

    public AppliedConfigurationNotifier(Executor loop, UpdateListener listener) {
      this.loop = loop;
      this.listener = listener;
    }

    /** Handles an entry of the replicated log after it was applied. */
    public void entryApplied(LogEntry entry) {
      if (entry instanceof LogEntry.StatusChange) {
        return;
      }
      rulesChanged |= entry instanceof LogEntry.RulesChange;
      if (!isScheduled) {
        isScheduled = true;
        loop.execute(this::update);
      }
    }

    private void update() {
      boolean ruled = rulesChanged;
      isScheduled = false;
      rulesChanged = false;
      listener.configurationChanged(ruled);
    }
  }
}
