package dev.drover.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.log.RatisLogFiles;
import dev.drover.raft.replica.LogStore;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member of a test cluster: its files, and its replica if it is running. */
public final class TestNode {
  /**
   * A leader steps down if its process stands still, or no majority responds, for this time. Tests
   * count on the leader that they have found, and share their process and its collector with
   * others.
   */
  static final Duration TOLERATED_STALL = Duration.ofSeconds(3);

  public final RaftMember member;
  final Path folder;
  public final SiteConfiguration.TlsFiles tlsFiles;
  private final long entriesPerSnapshot;
  private final ChangeSignal changeSignal;
  private final TestCluster cluster;
  public RecordingStateMachine stateMachine;
  public RecordingLeadershipListener leadershipListener;
  Duration minElectionTimeout = Duration.ofMillis(500);
  Duration maxElectionTimeout = TOLERATED_STALL;
  Duration electionPauseAfterStepDown = TOLERATED_STALL;

  final List<String> warnings = new ArrayList<>();
  private @Nullable RaftReplica replica;
  private final Map<RaftMember, List<String>> additionalHosts = new LinkedHashMap<>();

  TestNode(
      RaftMember member,
      Path folder,
      SiteConfiguration.TlsFiles tlsFiles,
      long entriesPerSnapshot,
      TestCluster cluster) {
    this.member = member;
    this.folder = folder;
    this.tlsFiles = tlsFiles;
    this.entriesPerSnapshot = entriesPerSnapshot;
    this.changeSignal = cluster.changeSignal;
    this.cluster = cluster;
    this.stateMachine = new RecordingStateMachine(changeSignal);
    this.leadershipListener = new RecordingLeadershipListener(changeSignal);
  }

  LogStore store() throws IOException {
    stateMachine = new RecordingStateMachine(changeSignal);
    leadershipListener = new RecordingLeadershipListener(changeSignal);
    RaftSettings settings =
        new RaftSettings(
            folder,
            minElectionTimeout,
            maxElectionTimeout,
            electionPauseAfterStepDown,
            entriesPerSnapshot,
            1 << 20,
            256);
    return new LogStore(
        cluster.newEngine(this),
        new ReplicaDependencies(
            member,
            settings,
            stateMachine,
            leadershipListener,
            (peer, certificateTime) -> cluster.admits(this, peer),
            () -> Map.copyOf(additionalHosts),
            "boot 1"),
        warnings::add,
        log -> Optional.empty());
  }

  /** Adds an address of a member, perhaps of this one. Must be called before this node starts. */
  void addHost(RaftMember other, String host) {
    additionalHosts.put(other, List.of(host));
  }

  void createCluster(List<RaftMember> members) throws IOException {
    replica = store().createCluster(LogIdentity.initial(TestCluster.CLUSTER_NAME), members);
  }

  public void join(LogIdentity logIdentity) throws IOException {
    replica = store().join(logIdentity);
  }

  public void open() throws IOException {
    replica = store().open();
  }

  void continueFromPreviousLog(long knownEpoch) throws IOException {
    replica = store().continueFromPreviousLog(knownEpoch, Instant.EPOCH);
  }

  public void stop() throws IOException {
    if (replica != null) {
      replica.close();
      replica = null;
    }
  }

  /** Stops this member, deletes its log, and opens an empty one. */
  void rejoinEmpty(LogIdentity logIdentity) throws IOException {
    stop();
    new LogFolder(folder).delete();
    join(logIdentity);
  }

  String name() {
    return member.name();
  }

  boolean leads() {
    return leadershipListener.epochAndTerm().isPresent();
  }

  /** Returns the entries of the log after an index, whether they are committed or not. */
  List<String> entriesAfter(long index) throws IOException {
    return replica().entriesAfter(index).stream()
        .map(entry -> new String(entry.content(), UTF_8))
        .toList();
  }

  public RaftReplica replica() {
    if (replica == null) {
      throw new AssertionError(member.name() + " is not running");
    }
    return replica;
  }

  boolean isRunning() {
    return replica != null;
  }

  CompletableFuture<AppendResult> append(String entry) {
    return replica().append(entry.getBytes(UTF_8));
  }

  public AppendResult appendAndWait(String entry) throws Exception {
    return changeSignal.result(append(entry));
  }

  /** Checks whether the log on disk contains a text, committed or not. */
  boolean hasOnDisk(String text) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (new String(Files.readAllBytes(file), ISO_8859_1).contains(text)) {
          return true;
        }
      }
    }
    return false;
  }

  public void awaitEntries(List<String> entries) {
    changeSignal.await(
        member.name() + " has " + entries, () -> stateMachine.entries().equals(entries));
  }

  void awaitNotification(String notification) {
    changeSignal.await(
        member.name() + " receives `" + notification + "`",
        () -> leadershipListener.lastNotification().equals(notification));
  }

  RatisLogFiles files() throws IOException {
    LogFolder log = new LogFolder(folder);
    return new RatisLogFiles(log.groupFolder(log.readIdentity().orElseThrow().id()));
  }

  /** Lists the files of the log whose names match an expression, in the order of the names. */
  List<Path> find(String name) throws IOException {
    try (Stream<Path> files = Files.walk(new LogFolder(folder).groupsFolder())) {
      return files.filter(file -> file.getFileName().toString().matches(name)).sorted().toList();
    }
  }

  /** Waits until a snapshot has replaced all closed segments. */
  void awaitPurge() {
    Waiting.await().ignoreExceptions().until(() -> find("log_\\d+-\\d+").isEmpty());
  }

  /** Makes the next processes of this member leave the first election to others, or not. */
  void setPassive(boolean isPassive) {
    minElectionTimeout = isPassive ? Duration.ofSeconds(20) : Duration.ofMillis(500);
    maxElectionTimeout = isPassive ? Duration.ofSeconds(25) : TOLERATED_STALL;
  }
}
