package dev.drover.daemon.membership;

import dev.drover.analysis.observation.UnopenedLog;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.LeadershipListener;
import dev.drover.raft.RaftMember;
import dev.drover.raft.RaftSettings;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.ReplicatedStateMachine;
import dev.drover.raft.log.DamagedLogException;
import dev.drover.raft.log.LogFolder.PeerContactSinceBoot;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.LogStore;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares log epochs with the other members at startup, then opens, joins or creates a log, as
 * {@link LogSituation} chooses.
 */
public final class StartupLogSelection implements OpenLog {
  private final Supplier<SiteConfiguration> site;
  private final LogStore store;
  private final DaemonLogger daemonLogger;
  private final MemberLogStates otherMembers = new MemberLogStates();
  private @Nullable RaftReplica replica;
  private boolean joining;
  private boolean createdCluster;
  private boolean isWaiting;
  private boolean continuesKilledProcess;
  private @Nullable UnopenedLog unopenedLog;

  /** Whether this member's log has ever contained an entry. */
  private boolean hasEntry;

  /** Whether this member keeps a dropped log, because no other one has replaced it yet. */
  private boolean hasPreviousLog;

  /** Whether this member has set a log aside as damaged, and no other one has replaced it yet. */
  private boolean hasDamagedLog;

  /** Whether the log is damaged, and stays in place because no other member could replace it. */
  private boolean isDamagedInPlace;

  /** The result of the next {@link #takeMembersMetAfterAbsence}. */
  private Set<String> metAfterAbsence = Set.of();

  /** The state before the first entry of a log. */
  private final byte[] emptyState;

  /** Creates a selection that has opened no log yet. */
  public StartupLogSelection(
      Supplier<SiteConfiguration> site, LogStore store, DaemonLogger daemonLogger) {
    this.site = site;
    this.store = store;
    this.daemonLogger = daemonLogger;
    this.emptyState = store.dependencies().stateMachine().snapshot();
  }

  @Override
  public @Nullable RaftReplica replica() {
    return replica;
  }

  @Override
  public Set<String> takeMembersMetAfterAbsence() {
    Set<String> met = metAfterAbsence;
    metAfterAbsence = Set.of();
    return replica != null && replica.isOnlyVoter() ? met : Set.of();
  }

  /**
   * Returns why the log is not open or not complete; null if it is, or before the first attempt.
   */
  public @Nullable UnopenedLog unopenedLog() {
    if (needsSalvage()) {
      return UnopenedLog.damaged(store.folder().folder().toString());
    }
    List<String> others = otherNames();
    if (others.size() == 1
        && store.hasOvertakenLog()
        && otherMembers.hasDamagedLog(others.get(0))) {
      return UnopenedLog.overtakenBy(others.get(0));
    }
    if (others.size() == 1 && needsPreviousLogWithout(others.get(0))) {
      if (otherMembers.lacksLog(others.get(0))) {
        return UnopenedLog.lastCopy(others.get(0));
      }
      return joining ? UnopenedLog.incomplete(others.get(0)) : UnopenedLog.maybeOutdated(others);
    }
    return replica == null ? unopenedLog : null;
  }

  /** Returns whether this member has set its log aside as damaged, and waits for a new copy. */
  public boolean replacesDamagedLog() {
    return hasDamagedLog && !needsSalvage();
  }

  /** Returns whether this is the only member, and its log is damaged. */
  public boolean needsSalvage() {
    boolean isSetAside = hasDamagedLog && (!store.folder().hasLog() || store.folder().isDropped());
    return replica == null && (isDamagedInPlace || isSetAside) && otherNames().isEmpty();
  }

  /** Continues from the readable part of a log that {@link #needsSalvage}. */
  public void salvage(Instant now) throws IOException {
    if (isDamagedInPlace) {
      store.folder().damagedLogs().setAside();
      isDamagedInPlace = false;
      hasDamagedLog = true;
    }
    continueFromPreviousLog(0, now);
  }

  /** Returns the status of this member's log for the other members. Writes nothing. */
  ClusterMessage.LogStatus logStatus() throws IOException {
    if (replica == null) {
      findKeptLogs();
    }
    Optional<LogIdentity> ownLog = ownLog();
    return new ClusterMessage.LogStatus(
        site.get().node(),
        ownLog.map(LogIdentity::epoch).orElse(-1L),
        ownLog.map(logIdentity -> logIdentity.id().toString()).orElse(""),
        replica != null,
        isJoining(),
        createdCluster,
        MessageCodec.VERSION,
        hasPreviousLog || hasEntry(),
        null,
        hasDamagedLog ? store.latestDamagedEpoch() : null);
  }

  private void keepDroppedLog() throws IOException {
    store.keepDroppedLog();
    findKeptLogs();
  }

  private void findKeptLogs() throws IOException {
    hasDamagedLog = !store.folder().damagedLogs().unreplaced().isEmpty();
    hasPreviousLog = store.hasPreviousLog();
  }

  /** Deletes the previous log once its replacement is complete. A log with a leader is current. */
  void deleteReplacedLog() throws IOException {
    if (hasLeader()) {
      store.setOvertakenLog(null);
    }
    if (replica == null || !replica.recordCompletion()) {
      return;
    }
    if (hasDamagedLog) {
      store.folder().damagedLogs().markReplaced();
      hasDamagedLog = false;
    }
    if (hasPreviousLog) {
      hasPreviousLog = false;
      store.folder().previous().delete();
    }
  }

  /**
   * Returns whether only the previous log lets this member continue without the only other one. A
   * log in which this member has lost its vote is about to become that.
   */
  public boolean needsPreviousLogWithout(String member) {
    boolean isRemoved = replica != null && !joining && !isMember() && replica.hasVote(member);
    return (hasPreviousLog || hasDamagedLog || isRemoved)
        && otherNames().equals(List.of(member))
        && (replica == null || replica.continueAloneProblem().isPresent());
  }

  /**
   * Gives up the log that this member was receiving, and makes it the only voter of the previous
   * one.
   *
   * @param knownEpoch the epoch of the latest leader that this node has obeyed
   */
  public void continueFromPreviousLog(long knownEpoch, Instant now) throws IOException {
    continueFromPreviousLog(knownEpoch, log -> log.afterLossyFailover(site.get().node(), now));
  }

  /** Does the same with a function that gives the identity of the new log. */
  public void continueFromPreviousLog(long knownEpoch, UnaryOperator<LogIdentity> successor)
      throws IOException {
    RaftReplica incomplete = replica;
    replica = null;
    if (incomplete != null) {
      incomplete.close();
      store.dependencies().leadershipListener().leaderChanged(null);
      store.dependencies().stateMachine().restore(emptyState);
    }
    joining = false;
    open(store.continueFromPreviousLog(knownEpoch, successor));
    store.folder().damagedLogs().markReplaced();
    hasDamagedLog = false;
    hasPreviousLog = false;
  }

  private boolean hasEntry() throws IOException {
    hasEntry = hasEntry || store.hasEntry();
    return hasEntry;
  }

  /** Returns the token of the latest leader that this member's log knows. */
  public LeaderToken latestLeaderToken() {
    try {
      return store
          .readLatestTerm()
          .map(latest -> new LeaderToken(latest.epoch(), latest.term(), 0))
          .orElse(LeaderToken.NONE);
    } catch (IOException e) {
      // The problem is reported when the log is opened.
      return LeaderToken.NONE;
    }
  }

  private Optional<LogIdentity> ownLog() throws IOException {
    return replica == null ? store.folder().readIdentity() : Optional.of(replica.logIdentity());
  }

  /** Returns whether this member is a voter according to its own log. */
  boolean isMember() {
    return replica != null
        && replica.members().stream().anyMatch(member -> member.name().equals(site.get().node()));
  }

  /**
   * Returns whether this member has no other log than the given one, and does not lead it alone.
   */
  public boolean mayGiveUpVoteIn(String logId) throws IOException {
    return ownLog().map(own -> own.id().toString().equals(logId)).orElse(true)
        && (replica == null || !replica.isOnlyVoter());
  }

  /** Returns whether this member waits to be added to the cluster. */
  boolean isJoining() {
    return joining && !isMember();
  }

  /** Returns whether this member has joined a log, and has not stored yet that it is in contact. */
  public boolean isCatchingUp() {
    return joining && replica != null && !replica.hasRecordedContact();
  }

  /** Returns whether the last status of another member has said that it has no complete log. */
  public boolean lacksLog(String member) {
    return otherMembers.lacksLog(member);
  }

  /** Handles the status of another member's log, and opens this member's log if that decides it. */
  void logStatusReceived(ClusterMessage.LogStatus other) throws IOException {
    otherMembers.update(other);
    forgetContactIfOvertaken(other);
    openIfDecided();
  }

  /**
   * Keeps this member from continuing alone if the other one has set a later log aside. If an
   * operator has confirmed it as off, its machine may not have rebooted, and still remembers its
   * contact.
   */
  private void forgetContactIfOvertaken(ClusterMessage.LogStatus other) throws IOException {
    Long damagedEpoch = other.damagedEpoch();
    if (damagedEpoch == null
        || hasLeader()
        || store.hasOvertakenLog()
        || !otherNames().equals(List.of(other.node()))) {
      return;
    }
    LogIdentity outdated = findLogOvertakenBy(damagedEpoch).orElse(null);
    if (outdated != null) {
      store.setOvertakenLog(outdated);
      daemonLogger.warn(
          "`%s` has continued without this member, and its log is damaged: this member does not continue alone%nhint: run `drover status`"
              .formatted(other.node()));
      forgetContactIf(outdated::equals);
    }
  }

  /** Keeps this process, and later ones, from continuing alone with a log. */
  public void doubtOwnLog(LogIdentity log) throws IOException {
    store.setDoubtedLog(log);
    forgetContactIf(log::equals);
  }

  /** Ends that doubt in this process. The next contact is stored again. */
  public void trustOwnLog() {
    store.setDoubtedLog(null);
  }

  private boolean hasLeader() {
    return replica != null && replica.leader() != null;
  }

  /** A takeover without fencing does not count, because its changes may be discarded. */
  private Optional<LogIdentity> findLogOvertakenBy(long epoch) throws IOException {
    try {
      return ownLog()
          .filter(
              own -> own.epoch() < epoch && !LogIdentity.followsOtherTakeover(epoch, own.epoch()));
    } catch (DamagedLogException e) {
      // The attempt to open this log sets it aside.
      return Optional.empty();
    }
  }

  /**
   * Returns whether this member waits to join a cluster that cannot elect a leader, because no
   * member has an entry yet. It must create the cluster together with them instead.
   */
  boolean joinsClusterWithoutEntry() throws IOException {
    return replica != null
        && isJoining()
        && LogSituation.mayCreateCluster(site.get(), hasFormerLog(), otherMembers)
        && !hasEntry();
  }

  private boolean hasFormerLog() {
    return store.folder().damagedLogs().exist() || hasPreviousLog;
  }

  /** Returns whether another member has continued without this one, whose log is open. */
  boolean isOlderThan(ClusterMessage.LogStatus other) {
    return replica != null && other.epoch() > replica.logIdentity().epoch();
  }

  /** Returns whether this member's log must win against a later one; it need not be open. */
  public boolean outranksLoneStart(long epoch) throws IOException {
    LogIdentity own = LogIdentity.isLoneStart(epoch) ? ownLog().orElse(null) : null;
    if (own == null || own.epoch() >= epoch || store.folder().isCatchingUp()) {
      return false;
    }
    boolean isOnlyVoter = replica == null ? store.isOnlyVoterOf(own) : replica.isOnlyVoter();
    return own.outranksLoneStart(epoch, isOnlyVoter || otherNames().size() > 1);
  }

  /** Returns whether this member has a log, or a previous one, and knows of no damage. */
  public boolean hasUndamagedLog() throws IOException {
    return !hasDamagedLog && (hasPreviousLog || ownLog().isPresent());
  }

  /** Forgets the status of a member that was removed or replaced. */
  public void forget(String member) {
    otherMembers.forget(member);
  }

  /** Marks this member's log as invalid, so that the next process joins without a log. */
  void markLogDropped() throws IOException {
    store.folder().markDropped();
  }

  /**
   * Opens the log if it is certain which one counts. A damaged log is moved away, and this member
   * joins again without a log, if there are other members.
   */
  public void openIfDecided() throws IOException {
    if (replica != null || needsSalvage()) {
      return;
    }
    try {
      openChosenLog();
    } catch (DamagedLogException e) {
      if (otherNames().isEmpty()) {
        isDamagedInPlace = true;
        daemonLogger.warn(
            "the log cannot be opened: %s%nhint: no other member has a copy; run `drover status` for the ways to continue"
                .formatted(e.getMessage()));
        return;
      }
      long epoch = latestLeaderToken().epoch();
      setAside(e);
      if (LogIdentity.followsTakeoverWithoutFencing(epoch)) {
        // This process would reject a leader of a lower epoch.
        throw new IOException("the other member may lead a log that would have lost the split", e);
      }
      openChosenLog();
    } catch (BindException e) {
      unopenedLog = UnopenedLog.withoutAddress(String.valueOf(e.getMessage()));
      throw e;
    }
  }

  private void setAside(DamagedLogException damage) throws IOException {
    Path damagedLog = store.folder().damagedLogs().setAside();
    hasDamagedLog = true;
    daemonLogger.warn(
        "%s%nThe log is moved to `%s`: this member joins again without a log as soon as another member leads"
            .formatted(damage.getMessage(), damagedLog));
  }

  private void openChosenLog() throws IOException {
    keepDroppedLog();
    store.requireOriginOfEntries();
    if (store.deleteIfEmpty()) {
      daemonLogger.log(
          "this member had joined the cluster but received no entry: it starts without a log");
    }
    LogChoice choice = readSituation().choose();
    if (choice instanceof LogChoice.Open open) {
      // This is the cause that `status` gives if the log cannot be opened.
      unopenedLog = UnopenedLog.maybeOutdated(awaitedNames());
      continuesKilledProcess = open.continuesKilledProcess();
      metAfterAbsence = open.metAfterAbsence();
      open(store.open());
    } else if (choice instanceof LogChoice.Create) {
      createCluster();
    } else if (choice instanceof LogChoice.Join join) {
      join(join.other());
    } else if (choice instanceof LogChoice.Wait wait) {
      await(wait.cause());
    }
  }

  private LogSituation readSituation() throws IOException {
    LogIdentity identity = ownLog().orElse(null);
    LogSituation.OwnLog own =
        identity == null
            ? null
            : new LogSituation.OwnLog(
                identity,
                storedPeerContact(),
                Files.exists(openedMarker()) && hasEntry(),
                hasLedAlone(identity),
                store.hasOvertakenLog() && store.isOnlyVoterOf(identity));
    return new LogSituation(site.get(), store.folder().folder(), own, hasFormerLog(), otherMembers);
  }

  private void createCluster() throws IOException {
    daemonLogger.log("creating a new cluster of " + LogSituation.names(site.get()));
    createdCluster = true;
    List<RaftMember> members =
        LogSituation.members(site.get()).stream().map(StartupLogSelection::raftMember).toList();
    open(store.createCluster(LogIdentity.initial(site.get().cluster()), members));
  }

  private void await(UnopenedLog cause) throws IOException {
    unopenedLog = cause;
    switch (cause.reason()) {
      case DIFFERENT_ORIGIN ->
          daemonLogger.warn(
              "`%s` has a different log of the same epoch `%d`: no log is opened%nhint: if one of them was restored from a backup, empty its directory `%s`"
                  .formatted(
                      cause.members().get(0), ownLog().orElseThrow().epoch(), cause.detail()));
      case MAYBE_OUTDATED, LED_ALONE -> {
        if (!isWaiting) {
          isWaiting = true;
          daemonLogger.log(
              "waiting for one of %s: another member may have continued while this one was down"
                  .formatted(awaitedNames()));
        }
      }
      default -> {
        // `status` explains the others.
      }
    }
  }

  private boolean hasLedAlone(LogIdentity ownLog) {
    try {
      return store.hasLedAlone(ownLog);
    } catch (IOException reportedWhenTheLogIsOpened) {
      return false;
    }
  }

  /**
   * Is missing in data of release 0.3.0 or earlier, in which a member deleted its log at a
   * shutdown.
   */
  private Path openedMarker() {
    return site.get().dataFolder().resolve("log-opened");
  }

  /**
   * Returns whether the process before this one was killed while it reached the other of two
   * members.
   */
  public boolean continuesKilledProcess() {
    return continuesKilledProcess;
  }

  /** Reads what earlier processes stored about the other of two members. */
  private PeerContactSinceBoot storedPeerContact() throws IOException {
    return ownLog().flatMap(store.obstacle()).isPresent()
        ? PeerContactSinceBoot.NONE
        : store.folder().readContact(store.dependencies().bootId());
  }

  /** Returns whether this member's log has the beginning of its removal from a pair. */
  public boolean isBeingRemovedFromPair() {
    return replica != null
        && replica.isTwoMemberCluster()
        && intendedVoters() == 2
        && !isMember()
        && !isJoining();
  }

  /** Stores that the other of two members has not continued a log without this one. */
  public void recordContactIn(String logId) throws IOException {
    LogIdentity own =
        ownLog()
            .filter(
                log -> log.id().toString().equals(logId) && store.obstacle().apply(log).isEmpty())
            .orElse(null);
    String bootId = store.dependencies().bootId();
    if (own != null
        && isMember()
        && !bootId.isEmpty()
        && storedPeerContact() == PeerContactSinceBoot.NONE) {
      store.folder().writeContact(PeerContactSinceBoot.ESTABLISHED, own.id(), bootId);
    }
  }

  /** Stores that this member has had no contact, if its log meets a condition. */
  public void forgetContactIf(Predicate<LogIdentity> condition) throws IOException {
    LogIdentity own = ownLog().filter(condition).orElse(null);
    String bootId = store.dependencies().bootId();
    if (own != null && store.folder().readContact(own.id(), bootId) != PeerContactSinceBoot.NONE) {
      if (replica != null) {
        replica.contactErased();
      }
      store.folder().writeContact(PeerContactSinceBoot.NONE, own.id(), bootId);
    }
  }

  /**
   * Opens this member's log although no other member has sent its status.
   *
   * @return false if this member has no log, or has set it aside as damaged
   */
  public boolean openWithoutOthers() throws IOException {
    if (replica == null && ownLog().isPresent()) {
      try {
        open(store.open());
      } catch (DamagedLogException e) {
        setAside(e);
      }
    }
    return replica != null;
  }

  private void join(ClusterMessage.LogStatus highestStatus) throws IOException {
    if (ownLog().isPresent()) {
      daemonLogger.warn(
          "`%s` has a later log, of epoch `%d`: this member sets its own aside"
              .formatted(highestStatus.node(), highestStatus.epoch()));
      markLogDropped();
      keepDroppedLog();
    }
    hasEntry = false;
    joining = true;
    open(
        store.join(
            new LogIdentity(highestStatus.epoch(), UUID.fromString(highestStatus.groupId()))));
  }

  private void open(RaftReplica openedReplica) {
    replica = openedReplica;
    try {
      Files.createFile(openedMarker());
    } catch (IOException existsOrIsReportedAsDiskProblem) {
      // The next start tries again.
    }
    if (!openedReplica.missingListenAddresses().isEmpty()) {
      daemonLogger.warn(
          "replication cannot listen at %s: it is unreachable over that link until the daemon restarts%nhint: check that this machine has the address, and that no other process uses the port"
              .formatted(openedReplica.missingListenAddresses()));
    }
  }

  /** Returns the members for whose status this one waits before it opens its log. */
  public List<String> awaitedNames() {
    return LogSituation.awaitedNames(site.get());
  }

  /** Counts the voters that the cluster should have now. */
  public int intendedVoters() {
    return site.get().nodeList().intendedVoters(this::hasVote);
  }

  /** Returns whether a member has a vote according to the open log. */
  public boolean hasVote(String member) {
    return replica != null && replica.hasVote(member);
  }

  private List<String> otherNames() {
    return LogSituation.otherNames(site.get());
  }

  /** Collects what the replication of a member needs. */
  public static ReplicaDependencies replicaDependencies(
      Supplier<SiteConfiguration> present,
      ReplicatedStateMachine stateMachine,
      LeadershipListener leadershipListener,
      String bootId) {
    SiteConfiguration site = present.get();
    RaftSettings defaults = RaftSettings.defaults(site.dataFolder().resolve("log"));
    RaftSettings settings =
        new RaftSettings(
            defaults.folder(),
            site.electionTimeout().min(),
            site.electionTimeout().max(),
            site.electionTimeout().max(),
            defaults.entriesPerSnapshot(),
            defaults.maxEntryBytes(),
            defaults.maxPendingAppends());
    RaftMember self = raftMember(site.member(site.node()).orElseThrow());
    return new ReplicaDependencies(
        self,
        settings,
        stateMachine,
        leadershipListener,
        (peer, certificateTime) ->
            present.get().isVoter(peer) && !present.get().revokes(peer, certificateTime),
        () -> otherHosts(present.get()),
        bootId);
  }

  /** Returns the further hosts of each member. Replication uses all links, with the same port. */
  private static Map<RaftMember, List<String>> otherHosts(SiteConfiguration site) {
    Map<RaftMember, List<String>> otherHosts = new LinkedHashMap<>();
    for (SiteConfiguration.Member each : site.members()) {
      Address first = each.replicationAddress();
      List<String> hosts =
          each.addresses().stream()
              .map(Address::host)
              .filter(host -> !each.addresses().contains(new Address(host, first.port())))
              .filter(host -> !host.equals(first.host()))
              .distinct()
              .toList();
      otherHosts.put(raftMember(each), hosts);
    }
    return otherHosts;
  }

  public static RaftMember raftMember(SiteConfiguration.Member member) {
    return new RaftMember(
        member.name(),
        member.replicationAddress().host(),
        member.replicationAddress().port(),
        member.isWitness());
  }
}
