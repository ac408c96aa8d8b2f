package dev.drover.raft.model;

import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendResult;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LogPosition;
import dev.drover.raft.LogProgress;
import dev.drover.raft.RaftMember;
import dev.drover.raft.RaftSettings;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.ReplicatedStateMachine;
import dev.drover.raft.engine.GroupView;
import dev.drover.raft.engine.RaftNode;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogIdentity;
import dev.drover.virtual.RandomStream;
import dev.drover.virtual.VirtualProcess;
import dev.drover.virtual.VirtualThread;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One open log of the model: a follower and candidate of Raft, with pre-vote. */
final class ModelNode implements RaftNode, GroupView {
  @FunctionalInterface
  interface LogCopier {
    ModelLog copy(LogOrigin origin) throws IOException;
  }

  private record VoteRequest(
      RaftMember candidate, long term, long lastTerm, int lastIndex, Ballot ballot) {}

  private enum Ballot {
    PRE_VOTE,
    VOTE,
    TRANSFER
  }

  record AppendRequest(
      String leader,
      long term,
      int previousIndex,
      long previousTerm,
      List<ModelLog.Entry> entries,
      int commitIndex) {}

  final ModelRaft raft;
  final VirtualThread thread;
  final String name;
  final RaftMember self;
  final RaftSettings settings;
  ModelLog log;
  int commitIndex;
  int appliedIndex;

  private final VirtualTime time;
  private final ReplicatedStateMachine stateMachine;
  private boolean isSnapshotRequested;
  private List<RaftMember> adoptedVoters = List.of();
  private final LogCopier copier;
  private final Listener listener;
  private final List<Runnable> syncsOfHungDisk = new ArrayList<>();
  private @Nullable ModelLeader leadership;
  private @Nullable String leader;
  private @Nullable VoteRequest election;
  private long lastLeaderMillis;
  private long electionMillis;
  private long electionTimeoutMillis;
  private long votesAwaitedMillis;

  /** Whether this member has won, and is syncing its own vote before it leads. */
  private boolean isAboutToLead;

  private int knownCommitIndex;
  private boolean hasMajorityContact;
  private boolean isOpen = true;
  private boolean hasFailed;
  private boolean hasBeenVoter;

  ModelNode(
      ModelRaft raft,
      VirtualProcess process,
      ReplicaDependencies dependencies,
      ModelLog log,
      LogCopier copier,
      Listener listener) {
    this.raft = raft;
    this.time = raft.time;
    this.thread = process.newThread("raft");
    this.self = dependencies.self();
    this.name = self.name();
    this.settings = dependencies.settings();
    this.stateMachine = dependencies.stateMachine();
    this.log = log;
    this.copier = copier;
    this.listener = listener;
    if (log.snapshotIndex > 0) {
      stateMachine.restore(log.snapshot);
    }
    commitIndex = log.snapshotIndex;
    appliedIndex = log.snapshotIndex;
    hasBeenVoter = log.voters().isCurrent(name);
    postponeElection();
    checkElectionTimeout();
  }

  /** A member can be elected while its vote is being removed. */
  private boolean hasCommittedOwnRemoval() {
    return !log.voters().contains(name) && log.votersIndex() <= commitIndex;
  }

  private void postponeElection() {
    // A timeout is kept until it expires, so that it does not depend on the number of messages.
    if (time.millis() >= electionMillis) {
      electionTimeoutMillis =
          time.random("election", name)
              .nextLong(
                  settings.minElectionTimeout().toMillis(),
                  settings.maxElectionTimeout().toMillis());
    }
    electionMillis = time.millis() + electionTimeoutMillis;
  }

  private boolean awaitsVotes() {
    return election != null
        && election.ballot() != Ballot.PRE_VOTE
        && time.millis() < votesAwaitedMillis;
  }

  private void checkElectionTimeout() {
    if (!isAlive()) {
      return;
    }
    if (time.millis() >= electionMillis) {
      postponeElection();
      if (leadership == null && log.voters().isCurrent(name)) {
        if (!isAboutToLead && !awaitsVotes()) {
          startElection(Ballot.PRE_VOTE);
        }
      } else if (leadership == null ? hasBeenVoter : hasCommittedOwnRemoval()) {
        // Ratis closes the log of a member that was removed while the log was open.
        hasFailed = true;
        becomeFollower();
      }
    }
    thread.after(Duration.ofMillis(electionMillis - time.millis()), this::checkElectionTimeout);
  }

  /** Runs a task after some syncs. Only those of a saturated disk take time. */
  private void afterSlowSyncs(int count, Runnable task) {
    if (syncTime().isZero()) {
      task.run();
      return;
    }
    ModelLog written = log;
    thread.after(
        syncTime().multipliedBy(count),
        () -> {
          if (isAlive() && log == written) {
            task.run();
          }
        });
  }

  private Duration syncTime() {
    return raft.machines.syncTime(name);
  }

  /** Returns how long an election, and so a transfer of the leadership, may take. */
  long roundMillis() {
    return listener.elections().roundTime().toMillis();
  }

  private void startElection(Ballot ballot) {
    setLeader(null);
    if (ballot != Ballot.PRE_VOTE) {
      if (!mayStoreVote()) {
        return;
      }
      log.term++;
      log.votedFor = name;
      raft.machines.electionStarted(name);
    }
    VoteRequest request = new VoteRequest(self, log.term, log.lastTerm(), log.lastIndex(), ballot);
    election = request;
    if (ballot == Ballot.PRE_VOTE) {
      requestVotes(request);
    } else {
      votesAwaitedMillis =
          electionMillis + syncTime().plus(listener.elections().extraVoteTime()).toMillis();
      afterSlowSyncs(1, () -> requestVotes(request));
    }
  }

  private void requestVotes(VoteRequest request) {
    Set<String> votes = new HashSet<>();
    log.voters()
        .all()
        .map(RaftMember::name)
        .distinct()
        .filter(voter -> !voter.equals(name) && mayElect(request) && !isTooEarly(request))
        .forEach(voter -> raft.send(this, voter, other -> other.answer(request, votes)));
    countVote(request, votes, name);
  }

  private void answer(VoteRequest request, Set<String> votes) {
    if (isTooEarly(request)) {
      return;
    }
    boolean isGranted = vote(request);
    long term = log.term;
    Runnable respond =
        () ->
            raft.send(
                this,
                request.candidate().name(),
                candidate -> {
                  candidate.seeTerm(term);
                  if (isGranted) {
                    candidate.countVote(request, votes, name);
                  }
                });
    if (request.ballot() == Ballot.PRE_VOTE) {
      respond.run();
    } else {
      afterSlowSyncs(2, respond);
    }
  }

  private boolean isTooEarly(VoteRequest request) {
    return request.ballot() == Ballot.PRE_VOTE && listener.elections().isAwaitingResult();
  }

  @SuppressWarnings("ReferenceEquality") // two pre-votes may have equal requests
  private void countVote(VoteRequest request, Set<String> votes, String voter) {
    if (election == request && votes.add(voter) && log.voters().isMajority(votes::contains)) {
      election = null;
      if (request.ballot() == Ballot.PRE_VOTE) {
        startElection(Ballot.VOTE);
      } else {
        isAboutToLead = true;
        afterSlowSyncs(1, () -> lead(request.term()));
      }
    }
  }

  private void lead(long term) {
    if (isAboutToLead && term == log.term) {
      isAboutToLead = false;
      leadership = new ModelLeader(this);
      setLeader(name);
      leadership.start();
    }
  }

  private boolean mayElect(VoteRequest request) {
    return listener.mayElect(new LogPosition(request.lastTerm(), request.lastIndex()));
  }

  private boolean vote(VoteRequest request) {
    boolean hasLeader =
        leadership != null
            || (leader != null
                && time.millis() - lastLeaderMillis < settings.minElectionTimeout().toMillis());
    // A member that joined has no voters until it gets entries, so it does not vote.
    if (!log.voters().contains(request.candidate().name())
        || !mayElect(request)
        || request.term() < log.term
        || (hasLeader && request.ballot() != Ballot.TRANSFER)) {
      return false;
    }
    int comparison = log.compareTo(request.lastTerm(), request.lastIndex());
    boolean isSuitable =
        comparison < 0
            || (comparison == 0 && (self.isWitness() || !request.candidate().isWitness()));
    if (request.ballot() == Ballot.PRE_VOTE) {
      return isSuitable;
    }
    seeTerm(request.term());
    if (!isSuitable || log.votedFor != null || !mayStoreVote()) {
      return false;
    }
    log.votedFor = request.candidate().name();
    postponeElection();
    return true;
  }

  void takeOver() {
    startElection(Ballot.TRANSFER);
  }

  void seeTerm(long term) {
    if (term > log.term) {
      log.term = term;
      log.votedFor = null;
      becomeFollower();
    }
  }

  void becomeFollower() {
    isAboutToLead = false;
    election = null;
    ModelLeader ended = leadership;
    leadership = null;
    setLeader(null);
    if (ended != null) {
      postponeElection();
      ended.end();
    }
  }

  void stepDownWithoutMajority() {
    becomeFollower();
    electionMillis += settings.electionPauseAfterStepDown().toMillis();
  }

  private void setLeader(@Nullable String next) {
    if (!Objects.equals(leader, next)) {
      leader = next;
      listener.leaderChanged();
    }
  }

  void appendEntries(AppendRequest request) {
    try {
      listener.beforeAppend(
          log.identity.id(), new LogPosition(request.term(), request.commitIndex()));
    } catch (IOException e) {
      return;
    }
    if (request.term() < log.term) {
      respond(request, false, 0);
      return;
    }
    seeTerm(request.term());
    election = null;
    adoptedVoters = List.of();
    hasMajorityContact = true;
    lastLeaderMillis = time.millis();
    postponeElection();
    setLeader(request.leader());
    int index = request.previousIndex();
    if (index > log.lastIndex() || log.get(index).term() != request.previousTerm()) {
      respond(request, false, Math.min(index - 1, log.lastIndex()));
      return;
    }
    knownCommitIndex = Math.max(knownCommitIndex, request.commitIndex());
    if (!request.entries().isEmpty() && !mayWrite()) {
      return;
    }
    for (ModelLog.Entry entry : request.entries()) {
      index++;
      if (index <= log.lastIndex() && log.get(index).term() != entry.term()) {
        if (index <= commitIndex) {
          throw new AssertionError(name + " loses the committed entry " + index);
        }
        log.truncateAfter(index - 1);
      }
      if (index > log.lastIndex()) {
        log.add(entry);
      }
    }
    hasBeenVoter |= log.voters().isCurrent(name);
    int matchIndex = index;
    boolean awaitsDisk =
        !syncsOfHungDisk.isEmpty() || (!syncTime().isZero() && log.syncedIndex < log.lastIndex());
    if (awaitsDisk && request.entries().isEmpty()) {
      // As in Ratis, the response to a heartbeat does not wait for the disk.
      respond(request, true, Math.min(matchIndex, log.syncedIndex));
      return;
    }
    afterSync(() -> {
      if (log.term == request.term()) {
        commit(Math.min(request.commitIndex(), matchIndex));
        respond(request, true, matchIndex);
      }
    });
  }

  private void respond(AppendRequest request, boolean isSuccess, int index) {
    long term = log.term;
    raft.send(
        this,
        request.leader(),
        other -> {
          other.seeTerm(term);
          if (other.leadership != null && other.log.term == request.term()) {
            other.leadership.responseReceived(name, isSuccess, index);
          }
        });
  }

  /** Runs a task once all present entries are on disk. */
  void afterSync(Runnable task) {
    if (log.syncedIndex == log.lastIndex()) {
      task.run();
      return;
    }
    // As in Ratis, the first entry of a term begins a new file.
    int syncs = log.get(log.syncedIndex).term() == log.lastTerm() ? 1 : 3;
    ModelLog written = log;
    RandomStream disk = time.random("disk", name);
    thread.after(
        disk.between(1, raft.machines.hasSlowDisks() || disk.chance(0.02) ? 200 : 8)
            .plus(syncTime().multipliedBy(syncs)),
        () -> {
          if (isAlive() && log == written && raft.machines.isDiskHung(name)) {
            syncsOfHungDisk.add(task);
            if (syncsOfHungDisk.size() == 1) {
              awaitDisk();
            }
          } else if (isAlive() && log == written) {
            log.syncedIndex = log.lastIndex();
            task.run();
          }
        });
  }

  private void awaitDisk() {
    if (raft.machines.isDiskHung(name)) {
      thread.after(Duration.ofMillis(100), this::awaitDisk);
    } else {
      List.copyOf(syncsOfHungDisk).forEach(this::afterSync);
      syncsOfHungDisk.clear();
    }
  }

  /** A vote counts only once it is on disk. */
  private boolean mayStoreVote() {
    return !raft.machines.isDiskHung(name) && mayWrite();
  }

  boolean mayWrite() {
    if (raft.machines.rejectsWrites(name)) {
      hasFailed = true;
      becomeFollower();
      listener.failed(new IOException("No space left on device"));
    }
    return !hasFailed;
  }

  void commit(int index) {
    if (index > commitIndex) {
      commitIndex = index;
      RandomStream delays = time.random("state machine", name);
      thread.after(delays.between(0, delays.chance(0.02) ? 200 : 2), this::apply);
    }
  }

  private void apply() {
    while (isAlive() && appliedIndex < commitIndex) {
      if (raft.machines.isApplyingPaused(name)) {
        thread.after(Duration.ofMillis(10), this::apply);
        return;
      }
      hasMajorityContact = true;
      byte[] content = log.get(++appliedIndex).content();
      byte[] reply = content == null ? new byte[0] : stateMachine.apply(appliedIndex, content);
      isSnapshotRequested |= content != null && stateMachine.needsSnapshot();
      if (leadership != null) {
        leadership.applied(new AppendResult(appliedIndex, reply));
      }
      if (content == null) {
        listener.leaderChanged();
      }
    }
    boolean isSnapshotDue = appliedIndex - log.snapshotIndex >= raft.entriesPerSnapshot;
    if ((isSnapshotDue || isSnapshotRequested) && appliedIndex <= log.syncedIndex) {
      isSnapshotRequested = false;
      log.snapshot = stateMachine.snapshot();
      log.snapshotIndex = appliedIndex;
    }
  }

  @Override
  public @Nullable GroupView group() {
    return isOpen ? this : null;
  }

  @Override
  public CompletableFuture<AppendResult> append(byte[] entry, @Nullable EpochAndTerm requiredTerm) {
    return leadership == null || (requiredTerm != null && requiredTerm.term() != log.term)
        ? CompletableFuture.failedFuture(new NotLeaderAppendException(leader))
        : leadership.append(entry);
  }

  @Override
  public CompletableFuture<Void> setVoters(List<RaftMember> voters) {
    return leadership == null ? notLeader() : leadership.setVoters(voters);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(RaftMember successor) {
    if (leadership == null) {
      return notLeader();
    }
    if (leadership.isChangingVoters()) {
      return CompletableFuture.failedFuture(new IOException("a change of voters is in progress"));
    }
    leadership.transferTo(successor.name());
    CompletableFuture<Void> done = new CompletableFuture<>();
    awaitLeader(successor.name(), time.millis() + roundMillis(), done);
    return done;
  }

  @Override
  public CompletableFuture<Void> stepDown() {
    if (leadership == null) {
      return notLeader();
    }
    stepDownWithoutMajority();
    return CompletableFuture.completedFuture(null);
  }

  private void awaitLeader(String successor, long deadline, CompletableFuture<Void> done) {
    if (successor.equals(leader)) {
      done.complete(null);
    } else if (time.millis() >= deadline) {
      done.completeExceptionally(new IOException(successor + " has not taken over"));
    } else {
      thread.after(Duration.ofMillis(10), () -> awaitLeader(successor, deadline, done));
    }
  }

  private CompletableFuture<Void> notLeader() {
    return CompletableFuture.failedFuture(new IOException(name + " is not the leader"));
  }

  @Override
  public void continueAsCopy(LogOrigin origin) throws IOException {
    becomeFollower();
    raft.machines.logCopied(log.identity, origin.logIdentity());
    log = copier.copy(origin);
    hasMajorityContact = false;
    thread.after(
        time.random("leadership", name).between(50, 170),
        () -> {
          if (isAlive() && leadership == null) {
            startElection(Ballot.VOTE);
          }
        });
  }

  @Override
  public List<String> missingListenAddresses() {
    return List.of();
  }

  @Override
  public void close() {
    isOpen = false;
    becomeFollower();
  }

  @Override
  public LogIdentity logIdentity() {
    return log.identity;
  }

  @Override
  public boolean isAlive() {
    return isOpen && !hasFailed;
  }

  @Override
  public long term() {
    return log.term;
  }

  @Override
  public Optional<EpochAndTerm> ownTerm() {
    return leadership != null && log.get(appliedIndex).term() == log.term
        ? Optional.of(new EpochAndTerm(log.identity.epoch(), log.term))
        : Optional.empty();
  }

  @Override
  public @Nullable String leader() {
    for (RaftMember voter : voters()) {
      if (voter.isWitness() && voter.name().equals(leader)) {
        return null;
      }
    }
    return leader;
  }

  @Override
  public boolean isLeader(String member, long term) {
    return isAlive() && member.equals(leader) && term == log.term;
  }

  @Override
  public boolean hasResponded(String member, Duration within) {
    return leadership != null && leadership.hasResponded(member, within);
  }

  @Override
  public List<RaftMember> voters() {
    return adoptedVoters.isEmpty() ? log.voters().current() : adoptedVoters;
  }

  /** Adopts the voters of a snapshot. As in Ratis, no election timer runs until entries arrive. */
  void adoptVoters(String sender, List<RaftMember> others) {
    adoptedVoters = Stream.concat(others.stream(), Stream.of(self)).toList();
    setLeader(sender);
  }

  @Override
  public List<RaftMember> previousVoters() {
    return log.voters().previous();
  }

  @Override
  public LogPosition applied() {
    return new LogPosition(log.get(appliedIndex).term(), appliedIndex);
  }

  @Override
  public boolean knowsCommitOfLeader() {
    return ownTerm().isPresent() || knownCommitIndex > 0;
  }

  @Override
  public boolean hasAllCommittedEntries() {
    return adoptedVoters.isEmpty() && knownCommitIndex <= log.lastIndex();
  }

  @Override
  public LogProgress progress() {
    return new LogProgress(log.lastIndex(), log.syncedIndex, commitIndex);
  }

  @Override
  public boolean hasMajorityContact() {
    return hasMajorityContact;
  }

  @Override
  public List<GroupView.Entry> entriesAfter(long index) {
    List<GroupView.Entry> entries = new ArrayList<>();
    for (int next = (int) index + 1; next <= log.lastIndex(); next++) {
      byte[] content = log.get(next).content();
      if (content != null) {
        entries.add(new GroupView.Entry(next, content));
      }
    }
    return entries;
  }
}
