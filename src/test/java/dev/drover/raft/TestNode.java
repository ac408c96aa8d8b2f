package dev.drover.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.ratis.RatisEngine;
import dev.drover.raft.replica.LogStore;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A member of a test cluster: its files, and its replica if it is running. */
public final class TestNode {
  public final RaftMember member;
  final Path folder;
  public final SiteConfiguration.TlsFiles tlsFiles;
  private final long entriesPerSnapshot;
  private final ChangeSignal changeSignal;
  private final Predicate<PeerIdentity> isListed;
  public RecordingStateMachine stateMachine;
  public RecordingLeadershipListener leadershipListener;
  Duration electionPauseAfterStepDown = Duration.ofSeconds(1);

  private @Nullable RaftReplica replica;
  private final Map<RaftMember, List<String>> additionalHosts = new LinkedHashMap<>();

  TestNode(
      RaftMember member,
      Path folder,
      SiteConfiguration.TlsFiles tlsFiles,
      long entriesPerSnapshot,
      ChangeSignal changeSignal,
      Predicate<PeerIdentity> isListed) {
    this.member = member;
    this.folder = folder;
    this.tlsFiles = tlsFiles;
    this.entriesPerSnapshot = entriesPerSnapshot;
    this.changeSignal = changeSignal;
    this.isListed = isListed;
    this.stateMachine = new RecordingStateMachine(changeSignal);
    this.leadershipListener = new RecordingLeadershipListener(changeSignal);
  }

  private LogStore store() throws IOException {
    stateMachine = new RecordingStateMachine(changeSignal);
    leadershipListener = new RecordingLeadershipListener(changeSignal);
    RaftSettings settings =
        new RaftSettings(
            folder,
            Duration.ofMillis(300),
            Duration.ofMillis(600),
            electionPauseAfterStepDown,
            entriesPerSnapshot,
            1 << 20,
            256);
    return new LogStore(
        new RatisEngine(TlsCredentials.read(tlsFiles)),
        new ReplicaDependencies(
            member,
            settings,
            stateMachine,
            leadershipListener,
            isListed,
            additionalHosts,
            "boot 1"));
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

  public void stop() throws IOException {
    if (replica != null) {
      replica.close();
      replica = null;
    }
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
    return append(entry).get(10, SECONDS);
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
}
