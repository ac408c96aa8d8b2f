package dev.drover.raft.model;

import dev.drover.format.DurableFiles;
import dev.drover.raft.RaftMember;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.engine.GroupView;
import dev.drover.raft.engine.RaftEngine;
import dev.drover.raft.engine.RaftNode;
import dev.drover.raft.log.DamagedLogException;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.LogOrigin;
import dev.drover.raft.log.LogIdentity;
import dev.drover.virtual.VirtualProcess;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds the logs of all members, and carries their messages. {@code RaftContractTest} checks that
 * this model behaves like Ratis.
 */
public final class ModelRaft {
  private static final Comparator<ModelLog> BY_LAST_ENTRY =
      Comparator.comparingLong(ModelLog::lastTerm).thenComparingInt(ModelLog::lastIndex);

  /** Port: the machines on which the logs are. */
  public interface Machines {
    /** Returns whether a message gets from one member to another now. */
    boolean canReplicate(String from, String to);

    /** Returns whether writes to a member's disk fail. */
    default boolean rejectsWrites(String member) {
      return false;
    }

    /** Returns whether writes to a member's disk block. */
    default boolean isDiskHung(String member) {
      return false;
    }

    /** Returns whether a sync takes a tenth of a second or so, as on a busy machine. */
    default boolean hasSlowDisks() {
      return false;
    }

    /** Returns how long each sync takes on a saturated disk; zero on any other. */
    default Duration syncTime(String member) {
      return Duration.ZERO;
    }

    /** Returns whether a member's state machine is held up, so that it applies no entry. */
    default boolean isApplyingPaused(String member) {
      return false;
    }

    /** Reports an entry for the state machine when it is committed for the first time. */
    default void committed(LogIdentity log, byte[] content) {}

    /** Reports that a member continues alone with a copy of a log. */
    default void logCopied(LogIdentity original, LogIdentity copy) {}

    default void electionStarted(String candidate) {}

    /** Reports that a leader begins to add or remove a voter. */
    default void voterChanging(String member) {}
  }

  /** The voters that receive heartbeats but no entries, as on a busy machine. */
  public final Set<String> stalledVoters = new HashSet<>();

  final VirtualTime time;
  final Machines machines;
  final int entriesPerSnapshot;
  private final Map<String, Map<UUID, ModelLog>> disks = new TreeMap<>();

  /**
   * All logs that ever existed. A group's directory contains a directory named after its number.
   */
  private final List<ModelLog> storedLogs = new ArrayList<>();

  private final Map<String, ModelNode> nodes = new HashMap<>();
  private final Map<String, VirtualProcess> openers = new HashMap<>();
  private final Map<String, Long> lastArrivals = new HashMap<>();
  private final Map<UUID, Integer> commitIndexes = new HashMap<>();

  public ModelRaft(VirtualTime time, Machines machines, int entriesPerSnapshot) {
    this.time = time;
    this.machines = machines;
    this.entriesPerSnapshot = entriesPerSnapshot;
  }

  /** Returns the engine of one process. */
  public RaftEngine engine(String member, VirtualProcess process) {
    return new Engine(member, process);
  }

  Map<UUID, ModelLog> disk(String member) {
    return disks.computeIfAbsent(member, first -> new LinkedHashMap<>());
  }

  /** Deletes all logs of a member. */
  public void wipe(String member) {
    disk(member).clear();
  }

  /** Damages the snapshots of a member, so that its log cannot be opened. */
  public void damageSnapshot(String member) {
    disk(member).values().forEach(log -> log.isDamaged = true);
  }

  /** Returns whether members are a majority of the latest voters, counting those with the log. */
  public boolean isMajority(Set<String> members) {
    return latestLog()
        .map(latest ->
            latest.voters().isMajority(name -> members.contains(name) && hasLatestLog(name)))
        .orElse(false);
  }

  /**
   * Returns whether members are a majority of the voters in one member's copy of the latest log.
   */
  public boolean isMajorityKnownTo(String member, Set<String> members) {
    return votersKnownTo(member).filter(voters -> voters.isMajority(members::contains)).isPresent();
  }

  /** Returns whether a member is a voter of the latest log. */
  public boolean hasVote(String member) {
    return latestLog().filter(latest -> latest.voters().contains(member)).isPresent();
  }

  /** Returns whether a member is a voter of the latest log, and has a copy of it. */
  public boolean hasLatestLog(String member) {
    return latestLog()
        .filter(latest -> latest.voters().contains(member))
        .map(latest -> disk(member).get(latest.identity.id()))
        .filter(own -> own.lastIndex() > 0 && !own.isDamaged)
        .isPresent();
  }

  /** Returns whether a member's copy of the latest log has the latest voters. */
  public boolean hasLatestVoters(String member) {
    return hasLatestLog(member) && votersKnownTo(member).equals(latestLog().map(ModelLog::voters));
  }

  /** Returns whether a member knows a candidate as a voter, and has no newer entries than it. */
  public boolean canVoteFor(String member, String candidate) {
    return votersKnownTo(member).filter(voters -> voters.contains(candidate)).isPresent()
        && BY_LAST_ENTRY.compare(copyOf(member).orElseThrow(), copyOf(candidate).orElseThrow())
            <= 0;
  }

  /** Returns whether a member was elected, and has committed an entry since. */
  public boolean leads(String member) {
    return openLog(member).flatMap(ModelNode::ownTerm).isPresent();
  }

  public boolean leadsOrFollows(String member) {
    return leads(member)
        || openLog(member)
            .map(ModelNode::leader)
            .filter(leader -> !leader.equals(member))
            .isPresent();
  }

  /** Returns whether a member's open log has no other voter. */
  public boolean isOnlyVoter(String member) {
    return openLog(member)
        .map(node -> node.log.voters())
        .filter(voters -> voters.current().size() == 1 && voters.isCurrent(member))
        .isPresent();
  }

  /** Returns whether a member's open log is amid a change between this pair and three voters. */
  public boolean isChangingPair(String member, String partner) {
    return openLog(member).stream()
        .map(node -> node.log.voters())
        .filter(voters -> voters.current().size() + voters.previous().size() == 5)
        .flatMap(voters -> Stream.of(voters.current(), voters.previous()))
        .filter(voters -> voters.size() == 2 && voters.stream().noneMatch(RaftMember::isWitness))
        .anyMatch(pair ->
            pair.stream().map(RaftMember::name).allMatch(List.of(member, partner)::contains));
  }

  /** Returns which log a member has open. */
  public Optional<LogIdentity> identityOfOpenLog(String member) {
    return openLog(member).map(node -> node.log.identity);
  }

  /** Returns the entries for the state machine in a member's open log. */
  public List<GroupView.Entry> entriesOf(String member) {
    return openLog(member).map(node -> node.log.contents()).orElse(List.of());
  }

  /**
   * Lets a joining member count itself as a voter, by a snapshot whose voters are never committed.
   */
  public void sendUncommittedVoters(String leader, String member) {
    openLog(member).orElseThrow().adoptVoters(leader, openLog(leader).orElseThrow().voters());
  }

  private Optional<ModelNode> openLog(String member) {
    return Optional.ofNullable(nodes.get(member))
        .filter(node -> node.isAlive() && openers.get(member).isAlive());
  }

  private Optional<ModelLog> copyOf(String member) {
    return latestLog().map(latest -> disk(member).get(latest.identity.id()));
  }

  private Optional<ModelLog.Voters> votersKnownTo(String member) {
    return copyOf(member).map(ModelLog::voters);
  }

  private Optional<ModelLog> latestLog() {
    return disks.values().stream()
        .flatMap(disk -> disk.values().stream())
        .max(
            Comparator.<ModelLog>comparingLong(log -> log.identity.epoch())
                .thenComparing(BY_LAST_ENTRY));
  }

  /** Delivers a message to the open log of a member, in order, unless it is lost. */
  void send(ModelNode sender, String to, Consumer<ModelNode> message) {
    ModelNode receiver = nodes.get(to);
    if (receiver == null || !machines.canReplicate(sender.name, to)) {
      return;
    }
    Duration latency = time.random("replication", sender.name, to).between(0, 2);
    long arrival = lastArrivals.merge(to, time.nanos() + latency.toNanos(), Math::max);
    UUID group = sender.log.identity.id();
    receiver.thread.after(
        Duration.ofNanos(arrival - time.nanos()),
        () -> {
          if (receiver.isAlive() && receiver.log.identity.id().equals(group)) {
            message.accept(receiver);
          }
        });
  }

  void committed(ModelLog log, int index) {
    for (int next = commitIndexes.getOrDefault(log.identity.id(), 0) + 1; next <= index; next++) {
      byte[] content = log.get(next).content();
      if (content != null) {
        machines.committed(log.identity, content);
      }
    }
    commitIndexes.merge(log.identity.id(), index, Math::max);
  }

  private final class Engine implements RaftEngine {
    private final String member;
    private final VirtualProcess process;

    private Engine(String member, VirtualProcess process) {
      this.member = member;
      this.process = process;
    }

    @Override
    public void initialize(LogFolder folder, LogOrigin origin) throws IOException {
      ModelLog log = new ModelLog(origin.logIdentity(), origin.initialMembers());
      for (LogFolder damaged : folder.damagedLogs().unreplaced()) {
        find(damaged, log.identity.id()).ifPresent(log::adoptVoteIfLater);
      }
      store(folder, log);
      wipe(member);
      disk(member).put(origin.logIdentity().id(), log);
    }

    private void store(LogFolder folder, ModelLog log) throws IOException {
      Path group = folder.groupFolder(log.identity.id());
      DurableFiles.delete(group);
      Files.createDirectories(group.resolve(Integer.toString(storedLogs.size())));
      storedLogs.add(log);
    }

    private Optional<ModelLog> find(LogFolder folder, UUID group) {
      Path directory = folder.groupFolder(group);
      return IntStream.range(0, storedLogs.size())
          .filter(number -> Files.exists(directory.resolve(Integer.toString(number))))
          .mapToObj(storedLogs::get)
          .findFirst();
    }

    @Override
    public void check(
        ReplicaDependencies dependencies,
        LogFolder folder,
        LogOrigin origin,
        Consumer<String> shortened)
        throws IOException {
      if (find(folder, origin.storedGroup()).orElseThrow().isDamaged) {
        throw new DamagedLogException(folder.groupFolder(origin.storedGroup()), "wrong checksum");
      }
    }

    @Override
    public void salvage(
        ReplicaDependencies dependencies, LogFolder damaged, UUID group, LogFolder target)
        throws IOException {
      // The model damages only snapshots, and purges no entry.
      store(target, find(damaged, group).orElseThrow());
    }

    @Override
    public long readLastIndex(LogFolder folder, UUID group) {
      return find(folder, group).map(ModelLog::lastIndex).orElse(-1);
    }

    @Override
    public RaftNode open(
        ReplicaDependencies dependencies,
        LogFolder folder,
        LogOrigin origin,
        RaftNode.Listener listener)
        throws IOException {
      ModelLog log =
          origin.copiedFrom() == null
              ? disk(member).get(origin.logIdentity().id())
              : copy(folder, origin);
      if (log.isDamaged) {
        throw new DamagedLogException(folder.groupFolder(log.identity.id()), "wrong checksum");
      }
      // Some of the entries that were not synced are lost.
      log.truncateAfter(
          time.random("unsynced entries", member).nextInt(log.syncedIndex, log.lastIndex() + 1));
      log.syncedIndex = log.lastIndex();
      Files.createDirectories(folder.groupFolder(log.identity.id()));
      ModelNode node =
          new ModelNode(
              ModelRaft.this, process, dependencies, log, next -> copy(folder, next), listener);
      nodes.put(member, node);
      openers.put(member, process);
      return node;
    }

    private ModelLog copy(LogFolder folder, LogOrigin origin) throws IOException {
      UUID id = origin.logIdentity().id();
      ModelLog copy = find(folder, origin.storedGroup()).orElseThrow().copyFor(origin);
      store(folder, copy);
      folder.writeOrigin(new LogOrigin(origin.logIdentity(), origin.initialMembers(), null));
      wipe(member);
      disk(member).put(id, copy);
      folder.deleteOtherGroups(id);
      return copy;
    }

    @Override
    public boolean hasEntry(LogFolder folder, LogIdentity identity) {
      return disk(member).get(identity.id()).lastIndex() > 0;
    }

    @Override
    public Optional<Long> readTerm(LogFolder folder, LogIdentity identity) {
      return Optional.ofNullable(disk(member).get(identity.id())).map(log -> log.term);
    }

    @Override
    public Set<String> readVoters(LogFolder folder, LogIdentity identity) {
      return Stream.ofNullable(disk(member).get(identity.id()))
          .flatMap(log -> log.voters().all())
          .map(RaftMember::name)
          .collect(Collectors.toSet());
    }

    @Override
    public long nanoTime() {
      return time.nanos();
    }

    @Override
    public ScheduledExecutorService newThread(String name) {
      return process.newThread(name);
    }
  }
}
