package dev.drover.raft.replica;

import dev.drover.raft.AppendException.NotLeaderAppendException;
import dev.drover.raft.AppendException.UncertainAppendException;
import dev.drover.raft.AppendResult;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LogPosition;
import dev.drover.raft.LogProgress;
import dev.drover.raft.RaftMember;
import dev.drover.raft.RaftSettings;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.engine.ElectionPacer;
import dev.drover.raft.engine.GroupView;
import dev.drover.raft.engine.RaftNode;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogFolder.PeerContactSinceBoot;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.LeadershipNotifier.LeadershipStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member's copy of the replicated log.
 *
 * <p>Apache Ratis replicates it by Raft (Ongaro and Ousterhout, "In Search of an Understandable
 * Consensus Algorithm", 2014). Before a member opens its log, it must compare its {@link
 * LogIdentity} with the other members.
 */
public final class RaftReplica implements AutoCloseable {
  private static final int CHECKS_PER_ELECTION_TIMEOUT = 10;
  private static final String CLOSED_MESSAGE = "this member is closed or has failed";

  private final ReplicaDependencies replicaDependencies;
  private final LogFolder logFolder;
  private final Function<LogIdentity, Optional<String>> obstacle;

  private final LeadershipNotifier leadershipNotifier;
  private final ElectionPacer elections;

  /** Null only while the constructor runs, which starts threads that read it. */
  private volatile @Nullable RaftNode node;

  /**
   * The write lock is held while a survivor switches to its new log, so that no append gets into
   * the old one.
   */
  private final ReadWriteLock logSwitchLock = new ReentrantReadWriteLock();

  private volatile LogIdentity logIdentity;

  /** Whether this member has joined, and its disk may hold only the beginning of the log. */
  private volatile boolean isCatchingUp;

  /** A log that reaches this has every entry that was committed before this member joined. */
  private volatile LogPosition catchUpTarget;

  /** Whether this member may have acknowledged entries in a log that it has set aside. */
  private final boolean replacesDamagedLog;

  private final Consumer<String> shorteningListener;

  private record RecordedContact(LogIdentity log, PeerContactSinceBoot contact) {}

  private @Nullable RecordedContact recordedContact;

  /** The log whose voters this member is changing; null if there is none. */
  private final AtomicReference<@Nullable LogIdentity> changingLog = new AtomicReference<>();

  RaftReplica(LogStore store, LogOrigin origin) throws IOException {
    this.replicaDependencies = store.dependencies();
    this.logFolder = store.folder();
    this.shorteningListener = store::reportShortening;
    this.obstacle = store.obstacle();
    this.logIdentity = origin.logIdentity();
    this.isCatchingUp = origin.initialMembers().isEmpty() && logFolder.isCatchingUp();
    this.catchUpTarget = isCatchingUp ? logFolder.readCatchUpTarget() : LogPosition.UNKNOWN;
    this.replacesDamagedLog = isCatchingUp && !logFolder.damagedLogs().unreplaced().isEmpty();
    this.elections =
        new ElectionPacer(
            replicaDependencies.settings().maxElectionTimeout(), store.engine()::nanoTime);
    this.leadershipNotifier =
        new LeadershipNotifier(
            store.engine().newThread("raft-watch-" + replicaDependencies.self().name()),
            replicaDependencies.leadershipListener(),
            replicaDependencies
                .settings()
                .minElectionTimeout()
                .dividedBy(CHECKS_PER_ELECTION_TIMEOUT),
            this::leadershipStatus);
    try {
      this.node = store.engine().open(replicaDependencies, logFolder, origin, new GroupListener());
    } catch (IOException | RuntimeException e) {
      leadershipNotifier.close();
      throw e;
    }
  }

  private RaftNode node() {
    return Objects.requireNonNull(node);
  }

  private @Nullable GroupView group() {
    RaftNode openNode = node;
    return openNode == null ? null : openNode.group();
  }

  /** Runs one change at a time, because each computes the new voters from those at its start. */
  private CompletableFuture<Void> changeVoters(
      Function<MembershipChanges, CompletableFuture<Void>> change) {
    try {
      // Others have elected this member, and it may be about to become the only voter.
      if (leadershipStatus().ownTerm() != null) {
        endCatchingUp();
      }
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    LogIdentity log = logIdentity;
    if (log.equals(changingLog.getAndSet(log))) {
      return CompletableFuture.failedFuture(
          new IOException("another change of voters is in progress"));
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    var unused =
        change(change)
            .whenComplete((result, failure) -> {
              changingLog.compareAndSet(log, null);
              if (failure == null) {
                done.complete(null);
              } else {
                done.completeExceptionally(failure);
              }
            });
    return done;
  }

  /** Checks whether a member is gaining or losing its vote. */
  public boolean isChangingVoters() {
    GroupView openGroup = group();
    return logIdentity.equals(changingLog.get())
        || (openGroup != null && !openGroup.previousVoters().isEmpty());
  }

  /**
   * Checks whether a change of voters has not ended, before or after which this member and another
   * one are a pair.
   */
  public boolean isChangingPairWith(String member) {
    GroupView openGroup = group();
    return openGroup != null
        && ContinueAloneCheck.isChangingPair(openGroup, replicaDependencies.self(), member);
  }

  private CompletableFuture<Void> change(
      Function<MembershipChanges, CompletableFuture<Void>> change) {
    GroupView openGroup = group();
    if (openGroup == null) {
      return CompletableFuture.failedFuture(new IOException(CLOSED_MESSAGE));
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    var unused =
        change
            .apply(new MembershipChanges(node(), openGroup, replicaDependencies.self()))
            .whenComplete((result, failure) -> {
              if (failure == null) {
                done.complete(null);
              } else {
                // Callers show the message, which a wrapper would begin with a class name.
                done.completeExceptionally(
                    failure instanceof CompletionException ? failure.getCause() : failure);
              }
            });
    return done;
  }

  /**
   * Appends an entry if this member leads. The future completes when a majority has the entry on
   * disk and this member has applied it. Otherwise it completes with an {@link AppendException}.
   * Code that depends on the future must not block, because it runs in a thread of Ratis.
   *
   * @throws IllegalArgumentException if the entry is longer than {@link
   *     RaftSettings#maxEntryBytes()}
   */
  public CompletableFuture<AppendResult> append(byte[] entry) {
    return append(entry, null);
  }

  private CompletableFuture<AppendResult> append(
      byte[] entry, @Nullable EpochAndTerm requiredTerm) {
    int maxBytes = replicaDependencies.settings().maxEntryBytes();
    if (entry.length > maxBytes) {
      throw new IllegalArgumentException(
          "an entry of `" + entry.length + "` bytes: expected at most " + maxBytes);
    }
    // must not wait, because the log switch may wait for this thread
    if (!logSwitchLock.readLock().tryLock()) {
      return CompletableFuture.failedFuture(new NotLeaderAppendException(null));
    }
    try {
      if (replicaDependencies.self().isWitness()) {
        return CompletableFuture.failedFuture(new NotLeaderAppendException(leader()));
      }
      return node().append(entry, requiredTerm);
    } finally {
      logSwitchLock.readLock().unlock();
    }
  }

  /**
   * Appends an entry that builds on the state of a term. If this member has been elected again
   * since then, the append fails: another leader may have changed the state meanwhile.
   */
  public CompletableFuture<AppendResult> appendInTerm(EpochAndTerm term, byte[] entry) {
    String self = replicaDependencies.self().name();
    // The log checks the term too, but each rejection there lowers the limit of pending appends
    // in Ratis until the next election.
    if (!isLeader(self, term)) {
      String leader = leader();
      return CompletableFuture.failedFuture(
          new NotLeaderAppendException(self.equals(leader) ? null : leader));
    }
    return append(entry, term);
  }

  /** Returns the leader that this member knows, which may be itself, or null if it is unknown. */
  public @Nullable String leader() {
    GroupView openGroup = group();
    return openGroup == null ? null : openGroup.leader();
  }

  /**
   * Returns own addresses at which this member does not listen, as {@code HOST:PORT}. This machine
   * did not have them when the log was opened, or another process used them.
   */
  public List<String> missingListenAddresses() {
    return node().missingListenAddresses();
  }

  /** Adapts elections to the time of a sync on the slowest voter; zero if all are fast. */
  public void expectSyncsOf(Duration time) {
    elections.expectSyncsOf(time);
  }

  /** Returns the epoch of this member's log. */
  public long epoch() {
    return logIdentity.epoch();
  }

  /** Returns the latest term that this member knows; null if its log is closed. */
  public @Nullable EpochAndTerm latestTerm() {
    GroupView openGroup = group();
    return openGroup == null
        ? null
        : new EpochAndTerm(openGroup.logIdentity().epoch(), openGroup.term());
  }

  /** Returns the identity of this member's log. */
  public LogIdentity logIdentity() {
    return logIdentity;
  }

  /** Returns the members that vote, or an empty list if they are unknown. */
  public List<RaftMember> members() {
    GroupView openGroup = group();
    return openGroup == null ? List.of() : openGroup.voters();
  }

  /**
   * Checks whether a member leads in a term, as far as this member knows. If so, this member has
   * not voted in a later term.
   */
  public boolean isLeader(String leader, EpochAndTerm epochAndTerm) {
    GroupView openGroup = group();
    return openGroup != null
        && epochAndTerm.epoch() == openGroup.logIdentity().epoch()
        && openGroup.isLeader(leader, epochAndTerm.term());
  }

  /** Checks whether a follower of this leader has responded within a time. */
  public boolean hasResponded(String member, Duration within) {
    GroupView openGroup = group();
    return openGroup != null && openGroup.hasResponded(member, within);
  }

  /** Checks whether members are a majority of the voters, also during a membership change. */
  public boolean isMajority(Set<String> names) {
    GroupView openGroup = group();
    return openGroup != null && openGroup.isMajority(names);
  }

  /**
   * Transfers leadership to another member before a shutdown. Does nothing if this member does not
   * lead.
   *
   * @param candidates names of the members that may lead next
   * @return completes with an {@link IOException} if no candidate has taken over
   */
  public CompletableFuture<Void> transferLeadership(Set<String> candidates) {
    return change(changes -> changes.transferLeadership(candidates));
  }

  /** Transfers the leadership if possible, and otherwise steps down. */
  public CompletableFuture<Void> resign(Set<String> candidates) {
    return change(changes -> changes.resign(candidates));
  }

  /**
   * Adds a member that has {@linkplain LogStore#join joined} with an empty log. Only the leader can
   * do this, and it may repeat it.
   *
   * @return completes when the new member votes, or exceptionally with an {@link IOException}
   */
  public CompletableFuture<Void> addMember(RaftMember member) {
    return changeVoters(changes -> changes.add(member));
  }

  /**
   * Removes a member that never returns. Only the leader can do this.
   *
   * @return completes when the removal is committed, or exceptionally with an {@link IOException}
   */
  public CompletableFuture<Void> remove(String member) {
    return changeVoters(changes -> changes.remove(member));
  }

  /**
   * Removes the other one of two members before its shutdown, so that this leader continues alone
   * in the same epoch. Does nothing if the other one is no longer a member. The removed member must
   * {@linkplain LogFolder#markDropped drop} its log, and join again with an empty one.
   *
   * @param member name of the other member
   * @return completes when the removal is committed; or exceptionally with an {@link IOException},
   *     or with an {@link IllegalStateException} if the members are not these two
   */
  public CompletableFuture<Void> removeOther(String member) {
    return changeVoters(changes -> changes.removeOther(member));
  }

  /** Checks whether the only voters are this member and another one, and neither is a witness. */
  public boolean isTwoMemberCluster() {
    GroupView openGroup = group();
    return openGroup != null
        && ContinueAloneCheck.isTwoMemberCluster(openGroup, replicaDependencies.self());
  }

  /** Returns the other member if this {@link #isTwoMemberCluster}; otherwise null. */
  public @Nullable String otherVoterOfPair() {
    GroupView openGroup = group();
    RaftMember self = replicaDependencies.self();
    return openGroup != null && ContinueAloneCheck.isTwoMemberCluster(openGroup, self)
        ? ContinueAloneCheck.otherMember(openGroup, self).name()
        : null;
  }

  /** Checks whether a member has a vote, which it keeps until its removal is complete. */
  public boolean hasVote(String member) {
    GroupView openGroup = group();
    return openGroup != null
        && openGroup.currentAndPreviousVoters().stream()
            .anyMatch(voter -> voter.name().equals(member));
  }

  /** Checks whether no other member has a vote. */
  public boolean isOnlyVoter() {
    return members().equals(List.of(replicaDependencies.self()));
  }

  /** Returns how far this member has written and committed its log; null if it is closed. */
  public @Nullable LogProgress progress() {
    GroupView openGroup = group();
    return openGroup == null ? null : openGroup.progress();
  }

  /** Reads the entries after an index, whether they are committed or not. */
  public List<GroupView.Entry> entriesAfter(long index) throws IOException {
    GroupView openGroup = group();
    return openGroup == null ? List.of() : openGroup.entriesAfter(index);
  }

  /**
   * Writes to disk that this member has contact with a majority. Until the machine is booted, the
   * next process may then open the log at once, and may continue alone if it is one of two members.
   *
   * @param isShuttingDown whether this process was asked to stop
   */
  public void recordContact(boolean isShuttingDown) throws IOException {
    GroupView openGroup = group();
    PeerContactSinceBoot contact =
        isShuttingDown ? PeerContactSinceBoot.ENDED_BY_SHUTDOWN : PeerContactSinceBoot.ESTABLISHED;
    if (openGroup == null
        || replicaDependencies.bootId().isEmpty()
        || obstacle.apply(logIdentity).isPresent()) {
      return;
    }
    RecordedContact next = new RecordedContact(openGroup.logIdentity(), contact);
    if (!next.equals(recordedContact)
        && (isShuttingDown ? hadContact(openGroup) : hasContact(openGroup))) {
      logFolder.writeContact(contact, openGroup.logIdentity().id(), replicaDependencies.bootId());
      recordedContact = next;
    }
  }

  /** Checks whether {@link #recordContact} has written in this process. */
  public boolean hasRecordedContact() {
    return recordedContact != null;
  }

  /** Makes {@link #recordContact} write again, because the disk no longer has its record. */
  public void contactErased() {
    recordedContact = null;
  }

  /**
   * Checks whether this member votes, has contact with a majority, and lacks no committed entry.
   */
  public boolean isComplete() {
    GroupView openGroup = group();
    return openGroup != null && hasVote(replicaDependencies.self().name()) && hasContact(openGroup);
  }

  /** Stores that a joined log is complete on disk. Returns whether this log is complete. */
  public boolean recordCompletion() throws IOException {
    GroupView openGroup = group();
    boolean hasReachedTarget =
        isCatchingUp && openGroup != null && openGroup.applied().reaches(catchUpTarget);
    LogProgress progress = hasReachedTarget && isComplete() ? progress() : null;
    if (progress != null && progress.synced() >= progress.last()) {
      endCatchingUp();
    }
    return !isCatchingUp && isComplete();
  }

  private void endCatchingUp() throws IOException {
    if (isCatchingUp) {
      logFolder.setCatchingUp(false);
      isCatchingUp = false;
    }
  }

  /**
   * Checks whether a joined log ends at a time when this member was the only voter, or was adding
   * the second. Ratis would let it elect itself beside the real leader.
   */
  private boolean endsInFormerSoleVote(GroupView openGroup) {
    // Ratis knows voters by name; this member may have had another address then.
    List<String> self = List.of(replicaDependencies.self().name());
    // A leader clears the flag before it changes the voters, so the flag is read last.
    return Stream.of(openGroup.voters(), openGroup.previousVoters())
            .anyMatch(voters -> voters.stream().map(RaftMember::name).toList().equals(self))
        && isCatchingUp;
  }

  private void dropUnfinishedLog() {
    try {
      logFolder.markDropped();
      leadershipNotifier.failed("the transfer of the log was interrupted, and must begin again");
    } catch (IOException e) {
      leadershipNotifier.failed("an incomplete log cannot be dropped: " + e.getMessage());
    }
  }

  private boolean hasContact(GroupView openGroup) {
    return !endsInFormerSoleVote(openGroup)
        && openGroup.hasMajorityContact()
        && openGroup.hasAllCommittedEntries()
        && (!isCatchingUp || openGroup.knowsCommitOfLeader());
  }

  private boolean hadContact(GroupView openGroup) throws IOException {
    // An earlier process may have stored the contact, and died before it stored the entries.
    LogProgress progress = openGroup.progress();
    if (isCatchingUp && (progress == null || progress.last() < catchUpTarget.index())) {
      return false;
    }
    return hasContact(openGroup)
        || logFolder.readContact(openGroup.logIdentity().id(), replicaDependencies.bootId())
            != PeerContactSinceBoot.NONE;
  }

  /**
   * Checks whether this member of two may continue alone after the other machine has certainly been
   * powered off.
   *
   * @return the reason if it may not, otherwise empty
   */
  public Optional<String> continueAloneProblem() {
    return takeVoteProblem()
        .or(() ->
            Optional.ofNullable(group())
                .flatMap(
                    open -> ContinueAloneCheck.additionProblem(open, replicaDependencies.self())));
  }

  /**
   * Checks the same if the other member gives up its vote. If this one still follows it, that
   * confirms an addition which has not ended.
   */
  public Optional<String> takeVoteProblem() {
    GroupView openGroup = group();
    if (openGroup == null) {
      return Optional.of(CLOSED_MESSAGE);
    }
    try {
      return ContinueAloneCheck.problem(
              openGroup, replicaDependencies.self(), hadContact(openGroup))
          .or(() -> obstacle.apply(logIdentity))
          .or(() ->
              openGroup.leader() != null && openGroup.hasAllCommittedEntries()
                  ? Optional.empty()
                  : ContinueAloneCheck.additionProblem(openGroup, replicaDependencies.self()));
    } catch (IOException e) {
      return Optional.of("the log directory cannot be read: " + e.getMessage());
    }
  }

  /**
   * Continues alone with a log of the next epoch. Pending appends end with an {@link
   * UncertainAppendException}. The listener is notified when this member leads.
   *
   * @param fenced the other member, whose machine has <em>certainly</em> been powered off; a lost
   *     connection is not enough
   * @param isLossAccepted whether to continue even if the other member may have continued alone
   *     before; its entries since then are lost
   * @return identity of the new log
   * @throws IllegalStateException if {@link #takeVoteProblem()} has a reason
   * @throws IOException if the disk fails; replication has ended on this member then
   */
  public LogIdentity continueAlone(String fenced, boolean isLossAccepted, Instant now)
      throws IOException {
    String self = replicaDependencies.self().name();
    return continueAlone(
        fenced,
        isLossAccepted,
        log -> isLossAccepted ? log.afterLossyFailover(self, now) : log.afterFailover(self));
  }

  /**
   * Does the same although the other member may still run, and continue alone as well. This member
   * must have every committed entry.
   *
   * @param runsServices whether this member's log should win if both continue
   */
  public LogIdentity continueWithoutFencing(String other, boolean runsServices) throws IOException {
    String self = replicaDependencies.self().name();
    return continueAlone(
        other, false, log -> log.afterTakeoverWithoutFencing(self, other, runsServices));
  }

  /**
   * Does the same with a log that wins against that of the other member, which has taken over
   * without fencing, or may have begun to. This member may be the only voter already.
   *
   * @param otherEpoch the latest known epoch of the other member
   */
  public LogIdentity overtake(String other, long otherEpoch) throws IOException {
    String self = replicaDependencies.self().name();
    return continueAlone(other, isOnlyVoter(), log -> log.afterOvertaking(self, other, otherEpoch));
  }

  /** Does the same after a start alone, although this member may lack entries. */
  public LogIdentity continueAfterLoneStart(String other) throws IOException {
    String self = replicaDependencies.self().name();
    boolean hasVote = members().contains(replicaDependencies.self());
    return continueAlone(other, true, log -> log.afterLoneStart(self, other, hasVote));
  }

  /** Does the same as {@link #overtake} against a member that has started alone. */
  public LogIdentity outrank(String other, long otherEpoch) throws IOException {
    String self = replicaDependencies.self().name();
    return continueAlone(other, true, log -> log.afterOvertaking(self, other, otherEpoch));
  }

  private synchronized LogIdentity continueAlone(
      String fenced, boolean isLossAccepted, UnaryOperator<LogIdentity> successor)
      throws IOException {
    logSwitchLock.writeLock().lock();
    try {
      GroupView previousGroup = group();
      Optional<String> problem = takeVoteProblem();
      boolean isAnyOtherAccepted = isLossAccepted && (isOnlyVoter() || isChangingPairWith(fenced));
      if (isAnyOtherAccepted) {
        problem = Optional.empty();
      } else if (previousGroup != null && problem.isPresent() && isLossAccepted) {
        problem = ContinueAloneCheck.problemDespiteLoss(previousGroup, replicaDependencies.self());
      }
      if (previousGroup == null || problem.isPresent()) {
        throw new IllegalStateException(problem.orElse(CLOSED_MESSAGE));
      }
      String otherMember =
          isAnyOtherAccepted
              ? fenced
              : ContinueAloneCheck.otherMember(previousGroup, replicaDependencies.self()).name();
      if (!otherMember.equals(fenced)) {
        throw new IllegalStateException(
            "`" + fenced + "` was fenced, expected `" + otherMember + "`");
      }
      switchToSurvivorLog(successor.apply(previousGroup.logIdentity()));
    } finally {
      logSwitchLock.writeLock().unlock();
    }
    leadershipNotifier.checkNow();
    return logIdentity;
  }

  private void switchToSurvivorLog(LogIdentity newIdentity) throws IOException {
    try {
      logFolder.writeSurvivor(newIdentity.id(), replicaDependencies.bootId());
      // From here on, every step can be repeated after a power failure.
      LogOrigin origin =
          new LogOrigin(newIdentity, List.of(replicaDependencies.self()), logIdentity.id());
      logFolder.writeOrigin(origin);
      logIdentity = newIdentity;
      isCatchingUp = false;
      node().continueAsCopy(origin);
    } catch (IOException | RuntimeException e) {
      leadershipNotifier.failed(
          "switching to a log without the other member failed: " + e.getMessage());
      throw e;
    }
  }

  private LeadershipStatus leadershipStatus() {
    GroupView openGroup = group();
    if (openGroup == null) {
      return LeadershipStatus.NO_LEADER;
    }
    if (!openGroup.isAlive()) {
      leadershipNotifier.failed("the log was closed; the disk may be full or failing");
      return LeadershipStatus.NO_LEADER;
    }
    Optional<EpochAndTerm> epochAndTerm = openGroup.ownTerm();
    elections.termSeen(openGroup.term());
    epochAndTerm.ifPresent(own -> elections.leaderSeen(own.term()));
    String leader = openGroup.leader();
    boolean isElected =
        epochAndTerm.isPresent() || replicaDependencies.self().name().equals(leader);
    if (isElected && endsInFormerSoleVote(openGroup)) {
      dropUnfinishedLog();
    } else if (epochAndTerm.isPresent() && !replicaDependencies.self().isWitness()) {
      return new LeadershipStatus(epochAndTerm.get(), null);
    }
    return isElected ? LeadershipStatus.NO_LEADER : new LeadershipStatus(null, leader);
  }

  /**
   * Closes the log. Pending appends end with an {@link UncertainAppendException}. Leadership is not
   * transferred.
   */
  @Override
  public synchronized void close() throws IOException {
    leadershipNotifier.close();
    node().close();
  }

  private final class GroupListener implements RaftNode.Listener {
    @Override
    public synchronized void beforeAppend(UUID group, LogPosition committed) throws IOException {
      if (group.equals(logIdentity.id())) {
        elections.leaderSeen(committed.term());
      }
      if (isCatchingUp
          && catchUpTarget.equals(LogPosition.UNKNOWN)
          && group.equals(logIdentity.id())
          && !mayBeFormerLeader(committed.term())) {
        logFolder.writeCatchUpTarget(committed);
        catchUpTarget = committed;
      }
    }

    @Override
    public boolean mayElect(LogPosition last) {
      return !isCatchingUp || (last.reaches(catchUpTarget) && !abstains());
    }

    /** A leader from before the term that this member has kept does not know what is committed. */
    private boolean mayBeFormerLeader(long term) {
      GroupView openGroup = group();
      return replacesDamagedLog && (openGroup == null || term < openGroup.term());
    }

    /**
     * Checks whether this member still lacks entries of its damaged log. In a pair, the other
     * member has them all, and needs this vote to send the rest.
     */
    private boolean abstains() {
      GroupView openGroup = group();
      if (!replacesDamagedLog
          || (openGroup != null && openGroup.currentAndPreviousVoters().size() <= 2)) {
        return false;
      }
      // After a restart, nothing is applied until there is a leader.
      LogProgress progress = progress();
      return progress == null || progress.synced() < catchUpTarget.index();
    }

    @Override
    public ElectionPacer elections() {
      GroupView openGroup = group();
      if (openGroup != null) {
        elections.termSeen(openGroup.term());
      }
      return elections;
    }

    @Override
    public void leaderChanged() {
      leadershipNotifier.checkNow();
    }

    @Override
    public void shortened(String description) {
      shorteningListener.accept(description);
    }

    @Override
    public void failed(Throwable cause) {
      leadershipNotifier.failed(String.valueOf(cause));
    }
  }
}
