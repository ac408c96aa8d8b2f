package dev.drover.raft.engine;

import dev.drover.raft.AppendResult;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LogPosition;
import dev.drover.raft.RaftMember;
import dev.drover.raft.log.LogFolder.LogOrigin;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Port: one member's open log. The futures complete on any thread. */
public interface RaftNode extends Closeable {
  /** Receives the events of a log, on any thread. */
  interface Listener {
    /** Reports that a member may have gained or lost leadership. */
    void leaderChanged();

    /** Reports that the log or the state machine has failed. The group closes. */
    void failed(Throwable cause);

    /**
     * Reports that the remains of a crash were removed from the end of the log as it was opened.
     */
    default void shortened(String description) {}

    /** Reports a leader's term and commit index. If this fails, its request must be dropped. */
    void beforeAppend(UUID group, LogPosition committed) throws IOException;

    /** Checks whether a vote may be granted or requested for a log that ends at a position. */
    boolean mayElect(LogPosition last);

    /** Returns the pacer of elections, which knows the present term. */
    ElectionPacer elections();
  }

  /**
   * Returns the open group; null while a survivor switches its log, and after the log was closed.
   */
  @Nullable GroupView group();

  /**
   * Appends an entry. The future completes when this member has applied it, or with an {@link
   * AppendException}.
   *
   * @param requiredTerm the only term in which the entry may enter the log; null for any term
   */
  CompletableFuture<AppendResult> append(byte[] entry, @Nullable EpochAndTerm requiredTerm);

  /** Changes the voters. The future completes when that is committed. */
  CompletableFuture<Void> setVoters(List<RaftMember> voters);

  /** Makes another voter the leader. The future completes when it leads. */
  CompletableFuture<Void> transferLeadership(RaftMember successor);

  /** Makes this leader a follower, even if it has not committed its first entry. */
  CompletableFuture<Void> stepDown();

  /**
   * Closes the group, and opens a copy of its log in which this member is the only voter. Blocks.
   *
   * @param origin the origin of the copy, which is on disk already
   */
  void continueAsCopy(LogOrigin origin) throws IOException;

  /** Returns own addresses at which this member does not listen, as {@code HOST:PORT}. */
  List<String> missingListenAddresses();
}
