package dev.drover.raft.engine;

import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LogPosition;
import dev.drover.raft.LogProgress;
import dev.drover.raft.RaftMember;
import dev.drover.raft.log.LogIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Port: this member's view of an open Raft group. */
public interface GroupView {
  /** An entry of the log, as it was appended. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Entry(long index, byte[] content) {}

  /** Returns the identity of the group's log. */
  LogIdentity logIdentity();

  /** Checks that the group has not closed because of a failure. */
  boolean isAlive();

  /** Returns the latest term that this member knows, which may not be on its disk yet. */
  long term();

  /** Returns the term in which this member leads, after its first own entry was committed. */
  Optional<EpochAndTerm> ownTerm();

  /**
   * Returns the leader that this member knows, which may be itself. A witness is never returned. It
   * can lead for a short time if it has the longest log, but accepts no appends.
   */
  @Nullable String leader();

  /** Checks whether a member leads in a term, and this member has not voted in a later one. */
  boolean isLeader(String name, long term);

  /** Checks whether a follower of this leader has responded within a time. */
  boolean hasResponded(String name, Duration within);

  /** Returns the current voters. */
  List<RaftMember> voters();

  /**
   * Checks whether this member has all entries that it knows to be committed. A member that
   * receives the log again may already see itself as a voter, long before it has the latest
   * entries.
   */
  boolean hasAllCommittedEntries();

  /**
   * Checks whether this member leads, or has learnt from a leader how far the log is committed. A
   * request that does not fit this member's log tells it nothing.
   */
  boolean knowsCommitOfLeader();

  /** Returns the position of the last entry that this member has applied. */
  LogPosition applied();

  /** Returns the previous voters during a membership change, and otherwise none. */
  List<RaftMember> previousVoters();

  /**
   * Checks whether this member had contact with a majority or another leader since the group was
   * opened. Before that it does not know which entries are committed.
   */
  boolean hasMajorityContact();

  /** Returns how far this member has written and committed its log; null if it is closed. */
  @Nullable LogProgress progress();

  /** Reads the entries after an index, whether they are committed or not. */
  List<Entry> entriesAfter(long index) throws IOException;

  /** Returns the current voters, and the previous ones during a membership change. */
  default Set<RaftMember> currentAndPreviousVoters() {
    Set<RaftMember> all = new LinkedHashSet<>(voters());
    all.addAll(previousVoters());
    return all;
  }

  /**
   * Checks whether members are a majority of the voters, and also of the previous voters during a
   * membership change.
   */
  default boolean isMajority(Set<String> names) {
    List<RaftMember> previous = previousVoters();
    return isMajority(names, voters()) && (previous.isEmpty() || isMajority(names, previous));
  }

  private static boolean isMajority(Set<String> names, List<RaftMember> voters) {
    return 2 * voters.stream().filter(voter -> names.contains(voter.name())).count()
        > voters.size();
  }
}
