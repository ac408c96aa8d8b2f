package dev.drover.raft.replica;

import dev.drover.format.DurableFiles;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.RaftMember;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.engine.RaftEngine;
import dev.drover.raft.log.DamagedLogException;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Examines, creates and opens the log of one member. */
public final class LogStore {

  private final RaftEngine engine;
  private final ReplicaDependencies dependencies;

  /**
   * Says why the member must not continue alone with a log, whatever that contains; called on any
   * thread.
   */
  private final Function<LogIdentity, Optional<String>> obstacle;

  /** A log of this member that the other member is known to have continued alone. */
  private volatile @Nullable LogIdentity overtakenLog;

  /**
   * A log of this member that the other member may have continued alone, before it lost its own.
   */
  private volatile @Nullable LogIdentity doubtedLog;

  /** Receives what the operator must know about a log that was shortened or set aside. */
  private final Consumer<String> warnings;

  public LogStore(
      RaftEngine engine,
      ReplicaDependencies dependencies,
      Consumer<String> warnings,
      Function<LogIdentity, Optional<String>> obstacle) {
    this.warnings = warnings;
    this.engine = engine;
    this.dependencies = dependencies;
    this.obstacle = obstacle;
  }

  public RaftEngine engine() {
    return engine;
  }

  public ReplicaDependencies dependencies() {
    return dependencies;
  }

  public Function<LogIdentity, Optional<String>> obstacle() {
    return this::findObstacle;
  }

  private Optional<String> findObstacle(LogIdentity log) {
    if (log.equals(overtakenLog)) {
      return Optional.of("the other member has continued without it");
    }
    return log.equals(doubtedLog)
        ? Optional.of("the other member may have continued alone before it lost its log")
        : obstacle.apply(log);
  }

  /** Sets the log that the other member may have continued alone; null if there is none. */
  public void setDoubtedLog(@Nullable LogIdentity log) {
    doubtedLog = log;
  }

  /** Sets the log that the other member has continued alone; null if there is none. */
  public void setOvertakenLog(@Nullable LogIdentity log) {
    overtakenLog = log;
  }

  public boolean hasOvertakenLog() {
    return overtakenLog != null;
  }

  /** Returns the directory of the log. */
  public LogFolder folder() {
    return new LogFolder(dependencies.settings().folder());
  }

  /**
   * Creates a new cluster. Every founding member calls this once, with the same identity and
   * members. All others {@link #join}, and so does a founding member that has lost its log.
   *
   * @param members all founding members, including this one
   * @throws IOException if the directory already has a log, or cannot be written
   */
  public RaftReplica createCluster(LogIdentity identity, List<RaftMember> members)
      throws IOException {
    if (!members.contains(dependencies.self())) {
      throw new IllegalArgumentException(
          "`" + dependencies.self().name() + "`: not one of " + members);
    }
    return create(new LogOrigin(identity, List.copyOf(members), null));
  }

  /**
   * Opens an empty log. This member has no vote until the leader calls {@link
   * RaftReplica#addMember}.
   *
   * @throws IOException if the directory already has a log, or cannot be written
   */
  public RaftReplica join(LogIdentity identity) throws IOException {
    return create(new LogOrigin(identity, List.of(), null));
  }

  private RaftReplica create(LogOrigin origin) throws IOException {
    LogFolder folder = folder();
    Optional<LogIdentity> existing = folder.readIdentity();
    if (existing.isPresent()) {
      throw new IOException(
          "%s: already has a log of epoch `%d`; open it or delete it first"
              .formatted(folder.folder(), existing.get().epoch()));
    }
    keepDroppedLog();
    // an earlier deletion may have been interrupted
    folder.delete();
    engine.initialize(folder, origin);
    if (origin.initialMembers().isEmpty()) {
      folder.setCatchingUp(true);
    }
    folder.writeOrigin(origin);
    return new RaftReplica(this, origin);
  }

  /**
   * Opens the existing log. Before that, this member must compare its identity with all reachable
   * members, and none of them may have a higher epoch.
   *
   * @throws DamagedLogException if the log is damaged
   * @throws IOException if there is no log, or it cannot be read
   */
  public RaftReplica open() throws IOException {
    return new RaftReplica(
        this,
        folder()
            .readOrigin()
            .orElseThrow(() ->
                new IOException(
                    folder().folder() + ": no log; create a cluster or join one first")));
  }

  /**
   * Keeps a dropped log, which must not be open, as the previous one. If this member was still
   * receiving it, and the previous one reaches further, it is deleted instead.
   */
  public void keepDroppedLog() throws IOException {
    LogFolder folder = folder();
    folder.damagedLogs().finishSettingAside();
    if (!folder.isDropped()) {
      return;
    }
    try {
      checkIfNotEmpty(folder.previous());
    } catch (DamagedLogException e) {
      reportSetAside(e, folder.damagedLogs().setPreviousAside());
    }
    long lastIndex;
    try {
      if (!folder.previous().hasLog()) {
        // Otherwise such entries are the rest of an interrupted deletion.
        requireOriginOfEntries();
      } else {
        // A damaged log must not replace an intact one.
        checkIfNotEmpty(folder);
      }
      lastIndex = readLastIndex(folder);
    } catch (DamagedLogException e) {
      reportSetAside(e, folder.damagedLogs().setAside());
      return;
    }
    if (lastIndex >= Math.max(1, lastIndex(folder.previous()))) {
      folder.previous().delete();
      folder.moveTo(folder.previous(), folder.readStoredOrigin().orElseThrow());
    } else {
      folder.delete();
    }
  }

  private void checkIfNotEmpty(LogFolder log) throws IOException {
    if (readLastIndex(log) > 0) {
      engine.check(dependencies, log, log.readStoredOrigin().orElseThrow(), this::reportShortening);
    }
  }

  private void reportSetAside(DamagedLogException damage, Path copy) {
    warnings.accept("%s%nThe log is moved to `%s`".formatted(damage.getMessage(), copy));
  }

  void reportShortening(String description) {
    warnings.accept(
        description
            + "\nhint: this is normal after a crash; otherwise check the disk, which may have lost changes");
  }

  /** Checks whether there is a previous log, or will be after {@link #keepDroppedLog}. */
  public boolean hasPreviousLog() throws IOException {
    return folder().previous().hasLog() || (folder().isDropped() && lastIndex(folder()) > 0);
  }

  /** Returns the index of the last entry in a directory; at most 0 if it has no usable one. */
  private long lastIndex(LogFolder folder) throws IOException {
    try {
      return readLastIndex(folder);
    } catch (DamagedLogException e) {
      return 0;
    }
  }

  private long readLastIndex(LogFolder folder) throws IOException {
    Optional<LogOrigin> origin = folder.readStoredOrigin();
    return origin.isEmpty() ? 0 : engine.readLastIndex(folder, origin.get().storedGroup());
  }

  /**
   * Checks that no entries lie in a directory without an origin, where a new log would replace
   * them.
   *
   * @throws DamagedLogException if some do
   */
  public void requireOriginOfEntries() throws IOException {
    LogFolder folder = folder();
    if (folder.readStoredOrigin().isEmpty()) {
      for (UUID group : folder.listGroups()) {
        if (engine.readLastIndex(folder, group) > 0) {
          throw new DamagedLogException(folder.folder(), "the file `lineage` is missing");
        }
      }
    }
  }

  /** Makes the readable part of a damaged log the previous log, if it reaches further than that. */
  private void salvage(LogFolder damaged) throws IOException {
    LogFolder salvaged = folder().salvaged();
    LogFolder previous = folder().previous();
    for (UUID group : damaged.listGroups()) {
      salvaged.delete();
      engine.salvage(dependencies, damaged, group, salvaged);
      if (engine.readLastIndex(salvaged, group) > Math.max(0, lastIndex(previous))) {
        LogIdentity identity =
            new LogIdentity(Math.max(readableEpoch(damaged), readableEpoch(previous)), group);
        previous.delete();
        salvaged.moveTo(previous, new LogOrigin(identity, List.of(), null));
      }
    }
    DurableFiles.delete(salvaged.folder());
  }

  /** Returns the latest epoch of the damaged logs that are not replaced; 0 if one is unreadable. */
  public long latestDamagedEpoch() throws IOException {
    long latest = 0;
    for (LogFolder damaged : folder().damagedLogs().unreplaced()) {
      Optional<Long> epoch = readEpoch(damaged);
      if (epoch.isEmpty()) {
        return 0;
      }
      latest = Math.max(latest, epoch.get());
    }
    return latest;
  }

  private static long readableEpoch(LogFolder folder) throws IOException {
    return readEpoch(folder).orElse(1L);
  }

  private static Optional<Long> readEpoch(LogFolder folder) throws IOException {
    try {
      return folder.readStoredOrigin().map(LogOrigin::logIdentity).map(LogIdentity::epoch);
    } catch (DamagedLogException e) {
      return Optional.empty();
    }
  }

  /**
   * Opens the previous log, the present one or the readable part of a damaged one, whichever
   * reaches furthest, under a later epoch in which this member is the only voter. No log may be
   * open. The other member must be off, and entries that only it has are lost.
   *
   * @param knownEpoch the latest epoch that this member has heard of otherwise
   */
  public RaftReplica continueFromPreviousLog(long knownEpoch, Instant now) throws IOException {
    String self = dependencies.self().name();
    return continueFromPreviousLog(knownEpoch, log -> log.afterLossyFailover(self, now));
  }

  /** Does the same with a function that gives the identity of the new log. */
  public RaftReplica continueFromPreviousLog(long knownEpoch, UnaryOperator<LogIdentity> successor)
      throws IOException {
    try {
      return continueFromLongestLog(knownEpoch, successor);
    } catch (DamagedLogException e) {
      if (!folder().hasLog()) {
        throw e;
      }
      // Most damage shows only when a log is opened.
      reportSetAside(e, folder().damagedLogs().setAside());
      return continueFromLongestLog(knownEpoch, successor);
    }
  }

  private RaftReplica continueFromLongestLog(long knownEpoch, UnaryOperator<LogIdentity> successor)
      throws IOException {
    LogFolder folder = folder();
    long presentEpoch = folder.readIdentity().map(LogIdentity::epoch).orElse(0L);
    folder.markDropped();
    keepDroppedLog();
    if (lastIndex(folder.previous()) <= 0 && !folder.previous().listGroups().isEmpty()) {
      // It may only have lost its origin.
      folder.damagedLogs().setPreviousAside();
    }
    for (LogFolder damaged : folder.damagedLogs().unreplaced()) {
      salvage(damaged);
    }
    if (lastIndex(folder.previous()) <= 0) {
      throw new DamagedLogException(folder.previous().folder(), "no entry can be read");
    }
    LogOrigin previous = folder.previous().readStoredOrigin().orElseThrow();
    long epoch = Math.max(Math.max(knownEpoch, presentEpoch), previous.logIdentity().epoch());
    RaftMember self = dependencies.self();
    LogIdentity identity = successor.apply(new LogIdentity(epoch, previous.logIdentity().id()));
    // The new origin counts only when its entries have arrived.
    folder.markDropped();
    folder
        .previous()
        .moveTo(folder, new LogOrigin(identity, List.of(self), previous.storedGroup()));
    folder.writeSurvivor(identity.id(), dependencies.bootId());
    folder.unmarkDropped();
    return open();
  }

  /** Checks whether the log has ever had an entry. The log may be open. */
  public boolean hasEntry() throws IOException {
    Optional<LogOrigin> origin = folder().readOrigin();
    return origin.isPresent()
        && (origin.get().copiedFrom() != null
            || engine.hasEntry(folder(), origin.get().logIdentity()));
  }

  /**
   * Deletes a log that this member joined, if it has never received an entry. After that, the
   * member may create the cluster together with others that have no log. The log must not be open.
   *
   * @return whether a log was deleted
   */
  public boolean deleteIfEmpty() throws IOException {
    Optional<LogOrigin> origin = folder().readOrigin();
    if (origin.isEmpty() || !origin.get().initialMembers().isEmpty() || hasEntry()) {
      return false;
    }
    folder().delete();
    return true;
  }

  /**
   * Reads the latest term that the log knows, even if it was set aside. A node must not obey
   * leaders of earlier terms.
   *
   * @return empty if there is no log, or if the member has never voted
   */
  public Optional<EpochAndTerm> readLatestTerm() throws IOException {
    List<LogFolder> damaged = folder().damagedLogs().unreplaced();
    if (folder().hasLog() || damaged.isEmpty()) {
      return readTerm(folder());
    }
    // After a split, the remaining log may have the lower epoch.
    return readTerm(damaged.get(0))
        .filter(term -> !LogIdentity.followsTakeoverWithoutFencing(term.epoch()));
  }

  /**
   * Checks whether this member had the only vote in its closed log, so that no other one can have
   * continued by itself. After a takeover without fencing, both may have led alone.
   */
  public boolean hasLedAlone(LogIdentity log) throws IOException {
    return !LogIdentity.followsTakeoverWithoutFencing(log.epoch())
        && !folder().isCatchingUp()
        && !hasOvertakenLog()
        && isOnlyVoterOf(log);
  }

  /** Checks whether this member has the only vote in its closed log. */
  public boolean isOnlyVoterOf(LogIdentity log) throws IOException {
    return engine.readVoters(folder(), log).equals(Set.of(dependencies().self().name()));
  }

  private Optional<EpochAndTerm> readTerm(LogFolder log) throws IOException {
    Optional<LogIdentity> identity = log.readIdentity();
    return identity.isEmpty()
        ? Optional.empty()
        : engine
            .readTerm(log, identity.get())
            .map(term -> new EpochAndTerm(identity.get().epoch(), term));
  }
}
