package dev.drover.raft;

import dev.drover.raft.engine.RaftEngine;
import dev.drover.raft.ratis.RatisEngine;
import dev.drover.transport.TestPorts;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

/** Members {@code a}, {@code b} and so on, with certificates of one authority. */
public class TestCluster implements AutoCloseable {
  static final String CLUSTER_NAME = "shop";

  /**
   * Tests lock this, so that only one cluster runs at a time. On a busy machine it would lose its
   * leader.
   */
  public static final String LOCK = "a cluster of members";

  /** Some classes wait in the shorter queue of the daemons, so that all queues end together. */
  static final String SECOND_LOCK = dev.drover.daemon.TestCluster.LOCK;

  private static final int MAX_NODES = 8;
  private static final String HOST_BEHIND_RELAY = "127.0.1.1";

  final ChangeSignal changeSignal;
  public final List<TestNode> nodes = new ArrayList<>();
  private final Path root;
  private final long entriesPerSnapshot;
  private final CertificateIssuer issuer =
      new CertificateIssuer(Clock.systemUTC(), new SecureRandom());
  private final Credential authority;
  private final List<TcpRelay> relays = new ArrayList<>();
  private int nextPort;
  private volatile String isolated = "";

  public TestCluster(Path root, long entriesPerSnapshot)
      throws IOException, GeneralSecurityException {
    this(root, entriesPerSnapshot, new ChangeSignal());
  }

  TestCluster(Path root, long entriesPerSnapshot, ChangeSignal changeSignal)
      throws IOException, GeneralSecurityException {
    this.changeSignal = changeSignal;
    this.nextPort = TestPorts.reserve(MAX_NODES);
    this.root = root;
    this.entriesPerSnapshot = entriesPerSnapshot;
    this.authority = issuer.createAuthority(CLUSTER_NAME, Duration.ofDays(2));
  }

  public static TestCluster of(Path root, int count) throws IOException, GeneralSecurityException {
    TestCluster cluster = new TestCluster(root, 10_000);
    for (int i = 0; i < count; i++) {
      cluster.add(false);
    }
    return cluster;
  }

  /** Adds a member that is not running yet. */
  public TestNode add(boolean isWitness) throws IOException, GeneralSecurityException {
    String name = String.valueOf((char) ('a' + nodes.size()));
    RaftMember member = new RaftMember(name, "127.0.0.1", nextPort++, isWitness);
    PeerRole role = isWitness ? PeerRole.WITNESS : PeerRole.MEMBER;
    TestNode node =
        new TestNode(
            member,
            root.resolve(name),
            issueFiles(new PeerIdentity(CLUSTER_NAME, role, name)),
            entriesPerSnapshot,
            this);
    nodes.add(node);
    return node;
  }

  /** Returns the engine for a new process of a member. */
  RaftEngine newEngine(TestNode node) throws IOException {
    return new RatisEngine(TlsCredentials.read(node.tlsFiles));
  }

  /** Makes {@link #isolate} possible. Must be called before any member starts. */
  void addRelays() throws IOException {
    for (TestNode node : nodes) {
      node.addHost(node.member, HOST_BEHIND_RELAY);
      relays.add(new TcpRelay(node.member.host(), HOST_BEHIND_RELAY, node.member.port()));
    }
  }

  /** Cuts a member off from all others, which reject its new connections. */
  void isolate(TestNode node) {
    isolated = node.name();
    relays.forEach(TcpRelay::restoreConnections);
  }

  void endIsolation() {
    isolated = "";
  }

  boolean isConnected(String one, String other) {
    return !isolated.equals(one) && !isolated.equals(other);
  }

  /** Keeps a member from applying entries, and returns what lets it continue. */
  Runnable pauseApplying(TestNode node) {
    Lock lock = node.stateMachine.applyLock();
    lock.lock();
    return lock::unlock;
  }

  boolean admits(TestNode receiver, PeerIdentity peer) {
    return isConnected(receiver.name(), peer.name())
        && nodes.stream()
            .map(node -> node.member)
            .anyMatch(member ->
                member.name().equals(peer.name())
                    && member.isWitness() == (peer.role() == PeerRole.WITNESS));
  }

  /** Issues a new certificate of the authority. */
  public SiteConfiguration.TlsFiles issueFiles(PeerIdentity peer)
      throws IOException, GeneralSecurityException {
    Path folder = Files.createTempDirectory(root, "keys-" + peer.name());
    PemFiles files = new PemFiles(folder);
    files.writeAuthority(authority.certificate());
    files.writeNode(
        peer.name(), issuer.issue(authority, peer, List.of("127.0.0.1"), Duration.ofDays(1)));
    return new SiteConfiguration.TlsFiles(
        folder.resolve("authority.pem"),
        folder.resolve(peer.name() + ".pem"),
        folder.resolve(peer.name() + ".key"));
  }

  List<RaftMember> members() {
    return nodes.stream().map(node -> node.member).toList();
  }

  /** Creates a cluster of all members. */
  public void createCluster() throws IOException {
    List<RaftMember> members = members();
    forEachInParallel(node -> node.createCluster(members));
  }

  /** Waits for a leader. */
  public TestNode leader() {
    changeSignal.await(
        "a leader",
        () -> nodes.stream().anyMatch(node -> node.leadershipListener.epochAndTerm().isPresent()));
    return nodes.stream()
        .filter(node -> node.leadershipListener.epochAndTerm().isPresent())
        .findFirst()
        .orElseGet(this::leader);
  }

  /** Returns the running members that know the leader. */
  List<TestNode> followers() {
    TestNode leader = leader();
    List<TestNode> others =
        nodes.stream().filter(node -> node.isRunning() && node != leader).toList();
    others.forEach(node -> node.awaitNotification("follows " + leader.member.name()));
    return others;
  }

  @Override
  public void close() throws IOException {
    forEachInParallel(TestNode::stop);
    for (TcpRelay relay : relays) {
      relay.close();
    }
  }

  interface NodeAction {
    void run(TestNode node) throws IOException;
  }

  /** Runs in parallel, because each member may need a second to start or stop. */
  void forEachInParallel(NodeAction step) throws IOException {
    nodes.stream()
        .map(node ->
            CompletableFuture.runAsync(
                () -> {
                  try {
                    step.run(node);
                  } catch (IOException e) {
                    throw new UncheckedIOException(e);
                  }
                },
                task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }
}
