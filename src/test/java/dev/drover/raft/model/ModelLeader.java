package dev.drover.raft.model;

import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendException.UncertainAppendException;
import dev.drover.raft.AppendResult;
import dev.drover.raft.RaftMember;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leader of the model in one term: replicates entries, and changes voters by joint consensus.
 */
final class ModelLeader {
  private static final class Follower {
    private int nextIndex;
    private int matchIndex;
    private long lastResponseMillis;
  }

  private record VoterChange(
      List<RaftMember> voters, long deadlineMillis, CompletableFuture<Void> done) {}

  private final ModelNode node;
  private final ModelLog log;
  private final VirtualTime time;
  private final Map<String, Follower> followers = new TreeMap<>();
  private final Map<Long, CompletableFuture<AppendResult>> pendingAppends = new TreeMap<>();
  private @Nullable VoterChange change;
  private @Nullable String successor;
  private long transferDeadlineMillis;
  private boolean hasEnded;

  ModelLeader(ModelNode node) {
    this.node = node;
    this.log = node.log;
    this.time = node.raft.time;
  }

  void start() {
    updateFollowers();
    add(null, log.voters());
    sendHeartbeats();
  }

  private void updateFollowers() {
    Set<String> names = new TreeSet<>();
    Stream.concat(log.voters().all(), change == null ? Stream.of() : change.voters().stream())
        .forEach(member -> names.add(member.name()));
    names.remove(node.name);
    followers.keySet().retainAll(names);
    for (String name : names) {
      followers.computeIfAbsent(
          name,
          added -> {
            Follower follower = new Follower();
            follower.nextIndex = log.lastIndex() + 1;
            // As in Ratis, a follower counts as having responded when it is added.
            follower.lastResponseMillis = time.millis();
            return follower;
          });
    }
  }

  private void sendHeartbeats() {
    Duration timeout = node.settings.maxElectionTimeout();
    if (hasEnded) {
      return;
    }
    if (!log.voters()
        .isMajority(name ->
            name.equals(node.name) || hasResponded(name, timeout.multipliedBy(3).dividedBy(2)))) {
      node.stepDownWithoutMajority();
      return;
    }
    if (time.millis() >= transferDeadlineMillis) {
      successor = null;
    }
    followers.forEach(this::replicate);
    continueVoterChange();
    node.thread.after(node.settings.minElectionTimeout().dividedBy(2), this::sendHeartbeats);
  }

  private void replicate(String name, Follower follower) {
    int previous = follower.nextIndex - 1;
    boolean isStalled = node.raft.stalledVoters.contains(name) && log.voters().isCurrent(name);
    ModelNode.AppendRequest request =
        new ModelNode.AppendRequest(
            node.name,
            log.term,
            previous,
            log.get(previous).term(),
            isStalled ? List.of() : log.from(previous + 1),
            node.commitIndex);
    follower.nextIndex = isStalled ? follower.nextIndex : log.lastIndex() + 1;
    node.raft.send(node, name, other -> other.appendEntries(request));
  }

  CompletableFuture<AppendResult> append(byte[] content) {
    if (successor != null || node.ownTerm().isEmpty()) {
      return CompletableFuture.failedFuture(new NotLeaderAppendException(null));
    }
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    pendingAppends.put(log.lastIndex() + 1L, result);
    add(content, null);
    return result;
  }

  private void add(byte @Nullable [] content, ModelLog.@Nullable Voters voters) {
    if (node.mayWrite()) {
      log.add(new ModelLog.Entry(log.term, content, voters));
      followers.forEach(this::replicate);
      node.afterSync(this::advanceCommit);
    }
  }

  void responseReceived(String name, boolean isSuccess, int index) {
    Follower follower = followers.get(name);
    if (follower == null) {
      return;
    }
    follower.lastResponseMillis = time.millis();
    if (!isSuccess) {
      // As in Ratis, entries that a follower has acknowledged are not sent again if it loses them.
      if (index >= follower.matchIndex) {
        follower.nextIndex = index + 1;
        replicate(name, follower);
      }
      return;
    }
    if (index > follower.matchIndex) {
      follower.matchIndex = index;
      advanceCommit();
    }
    boolean replacesWitness = node.self.isWitness() && log.voters().isCurrent(name);
    if (!hasEnded && index == log.lastIndex() && (name.equals(successor) || replacesWitness)) {
      long term = log.term;
      node.raft.send(
          node,
          name,
          other -> {
            if (other.log.term == term) {
              other.takeOver();
            }
          });
    }
  }

  private void advanceCommit() {
    for (int index = log.lastIndex();
        !hasEnded && index > node.commitIndex && log.get(index).term() == log.term;
        index--) {
      int candidate = index;
      if (log.syncedIndex >= index
          && log.voters().isMajority(name -> matchIndex(name) >= candidate)) {
        node.raft.committed(log, index);
        node.commit(index);
      }
    }
    continueVoterChange();
  }

  private int matchIndex(String name) {
    return name.equals(node.name) ? log.syncedIndex : followers.get(name).matchIndex;
  }

  void applied(AppendResult result) {
    CompletableFuture<AppendResult> pending = pendingAppends.remove(result.index());
    if (pending != null) {
      pending.complete(result);
    }
  }

  boolean isChangingVoters() {
    return change != null
        || log.votersIndex() > node.commitIndex
        || !log.voters().previous().isEmpty();
  }

  CompletableFuture<Void> setVoters(List<RaftMember> voters) {
    if (isChangingVoters()) {
      return CompletableFuture.failedFuture(
          new IOException("another change of voters is in progress"));
    }
    Stream.concat(voters.stream(), log.voters().all())
        .filter(member -> voters.contains(member) != log.voters().contains(member.name()))
        .forEach(member -> node.raft.machines.voterChanging(member.name()));
    CompletableFuture<Void> done = new CompletableFuture<>();
    change =
        new VoterChange(
            voters, time.millis() + 3 * node.settings.maxElectionTimeout().toMillis(), done);
    updateFollowers();
    continueVoterChange();
    return done;
  }

  private void continueVoterChange() {
    if (hasEnded || log.votersIndex() > node.commitIndex) {
      return;
    }
    ModelLog.Voters voters = log.voters();
    VoterChange running = change;
    if (!voters.previous().isEmpty()) {
      // As in Ratis, the joint configuration is the last entry that a removed member receives.
      followers.keySet().removeIf(name -> !voters.isCurrent(name));
      add(null, new ModelLog.Voters(voters.current(), List.of()));
    } else if (running == null) {
      return;
    } else if (Set.copyOf(running.voters()).equals(Set.copyOf(voters.current()))) {
      endVoterChange();
      running.done().complete(null);
    } else if (running.voters().stream()
        .allMatch(member ->
            voters.contains(member.name()) || matchIndex(member.name()) >= log.votersIndex())) {
      add(null, new ModelLog.Voters(running.voters(), voters.current()));
    } else if (time.millis() >= running.deadlineMillis() && !isAnyStoringSlowly(running)) {
      endVoterChange();
      running.done().completeExceptionally(new IOException("a new voter does not catch up"));
    }
  }

  /** As in Ratis, a new voter has more time while it answers heartbeats. */
  private boolean isAnyStoringSlowly(VoterChange running) {
    return running.voters().stream()
        .map(RaftMember::name)
        .filter(name -> !log.voters().contains(name) && !node.raft.machines.syncTime(name).isZero())
        .anyMatch(name -> hasResponded(name, node.settings.maxElectionTimeout()));
  }

  private void endVoterChange() {
    change = null;
    updateFollowers();
  }

  void transferTo(String member) {
    successor = member;
    transferDeadlineMillis = time.millis() + node.roundMillis();
    followers.forEach(this::replicate);
  }

  boolean hasResponded(String name, Duration within) {
    Follower follower = followers.get(name);
    return follower != null && time.millis() - follower.lastResponseMillis <= within.toMillis();
  }

  void end() {
    hasEnded = true;
    pendingAppends
        .values()
        .forEach(pending ->
            pending.completeExceptionally(
                new UncertainAppendException("the leader has stepped down")));
    if (change != null) {
      change.done().completeExceptionally(new IOException("the leader has stepped down"));
    }
  }
}
