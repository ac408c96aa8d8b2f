package dev.drover.raft.model;

import dev.drover.raft.RaftMember;
import dev.drover.raft.engine.GroupView;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entries, vote and snapshot of one log on one disk. The commit index is not stored. */
final class ModelLog {
  /**
   * The voters of a group.
   *
   * @param previous empty unless this is the joint configuration of a membership change
   */
  record Voters(List<RaftMember> current, List<RaftMember> previous) {
    boolean contains(String name) {
      return all().anyMatch(voter -> voter.name().equals(name));
    }

    boolean isCurrent(String name) {
      return current.stream().anyMatch(voter -> voter.name().equals(name));
    }

    Stream<RaftMember> all() {
      return Stream.concat(current.stream(), previous.stream());
    }

    boolean isMajority(Predicate<String> agrees) {
      return isMajority(current, agrees) && (previous.isEmpty() || isMajority(previous, agrees));
    }

    private static boolean isMajority(List<RaftMember> voters, Predicate<String> agrees) {
      int count = 0;
      for (RaftMember voter : voters) {
        count += agrees.test(voter.name()) ? 1 : 0;
      }
      return 2 * count > voters.size();
    }
  }

  /** An entry for the state machine, or a change of the voters. */
  @SuppressWarnings("ArrayRecordComponent") // compared by identity
  record Entry(long term, byte @Nullable [] content, @Nullable Voters voters) {}

  final LogIdentity identity;
  long term;
  @Nullable String votedFor;

  /** The entries up to this index survive the end of the process. */
  int syncedIndex;

  boolean isDamaged;
  int snapshotIndex;
  byte[] snapshot = {};

  private final List<Entry> entries = new ArrayList<>();
  private int votersIndex;

  /** Creates a log whose entry 0 names the founding members, or none for a member that joins. */
  ModelLog(LogIdentity identity, List<RaftMember> founders) {
    this.identity = identity;
    entries.add(new Entry(0, null, new Voters(founders, List.of())));
  }

  /** Returns a copy in which one member is the only voter. */
  ModelLog copyFor(LogOrigin origin) {
    ModelLog copy = new ModelLog(origin.logIdentity(), List.of());
    entries.subList(1, entries.size()).forEach(copy::add);
    copy.add(new Entry(term, null, new Voters(origin.initialMembers(), List.of())));
    copy.term = term;
    copy.syncedIndex = copy.lastIndex();
    copy.snapshotIndex = snapshotIndex;
    copy.snapshot = snapshot;
    return copy;
  }

  void adoptVoteIfLater(ModelLog other) {
    if (other.term > term) {
      term = other.term;
      votedFor = other.votedFor;
    }
  }

  int lastIndex() {
    return entries.size() - 1;
  }

  long lastTerm() {
    return get(lastIndex()).term();
  }

  Entry get(int index) {
    return entries.get(index);
  }

  List<Entry> from(int index) {
    return List.copyOf(entries.subList(index, entries.size()));
  }

  List<GroupView.Entry> contents() {
    return IntStream.rangeClosed(1, lastIndex())
        .filter(index -> get(index).content() != null)
        .mapToObj(index -> new GroupView.Entry(index, get(index).content()))
        .toList();
  }

  /** Returns the latest voters, which count even before they are committed. */
  Voters voters() {
    return Objects.requireNonNull(get(votersIndex).voters());
  }

  int votersIndex() {
    return votersIndex;
  }

  void add(Entry entry) {
    entries.add(entry);
    if (entry.voters() != null) {
      votersIndex = lastIndex();
    }
  }

  void truncateAfter(int index) {
    entries.subList(index + 1, entries.size()).clear();
    syncedIndex = Math.min(syncedIndex, index);
    votersIndex = Math.min(votersIndex, index);
    while (get(votersIndex).voters() == null) {
      votersIndex--;
    }
  }

  /** Compares this log with another one, as an election does. */
  int compareTo(long otherLastTerm, int otherLastIndex) {
    return lastTerm() != otherLastTerm
        ? Long.compare(lastTerm(), otherLastTerm)
        : Integer.compare(lastIndex(), otherLastIndex);
  }
}
