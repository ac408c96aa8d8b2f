package dev.drover.daemon;

import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.protocol.ClusterMessage;
import dev.drover.transport.TestPorts;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A whole cluster in this process, with real replication, connections, resource agents and fence
 * agents. A running service is a file; a machine loses its power when its daemon is closed.
 */
public final class TestCluster extends LoggedCluster implements AutoCloseable {
  /**
   * The lock that lets only one class at a time run clusters, because leaders lose their leadership
   * on a busy machine. Half of the classes use {@link #SECOND_LOCK}, so that two clusters may run.
   */
  public static final String LOCK = "a cluster of daemons";

  public static final String SECOND_LOCK = "a second cluster of daemons";

  final List<SiteConfiguration.Member> members = new ArrayList<>();
  private final List<String> workerNames;
  private @Nullable TestNetwork network;
  private SiteConfiguration.Heartbeat heartbeat = SiteConfiguration.Heartbeat.DEFAULT;
  private boolean monitorsReadiness;
  private SiteConfiguration.ElectionTimeout electionTimeout =
      SiteConfiguration.ElectionTimeout.DEFAULT;
  private SiteConfiguration.Timeouts timeouts = SiteConfiguration.Timeouts.DEFAULT;
  private final Map<String, Daemon> daemons = new LinkedHashMap<>();
  private @Nullable SimulatedAgents simulatedAgents;

  /** Zero, because most services are files without a process. */
  private Duration processCheckInterval = Duration.ZERO;

  /** Where each daemon answers monitoring programs; empty if none does. */
  private final Map<String, Address> metricsAddresses = new LinkedHashMap<>();

  private final String clusterName;
  private Credential authority;
  private final CertificateIssuer issuer =
      new CertificateIssuer(Clock.systemUTC(), new SecureRandom());

  /**
   * Creates the files of all nodes, but starts none.
   *
   * @param names names that begin with {@code w} belong to witnesses, names that begin with {@code
   *     agent} to worker nodes, and all others to members
   */
  public TestCluster(Path folder, String... names) throws Exception {
    this("ring", folder, names);
  }

  /** Creates a cluster of another name, whose checkpoints no other test shares. */
  public TestCluster(String clusterName, Path folder, String... names) throws Exception {
    super(folder);
    this.clusterName = clusterName;
    workerNames = Stream.of(names).filter(name -> name.startsWith("agent")).toList();
    int port = TestPorts.reserve(2 * names.length);
    for (String name : names) {
      if (workerNames.contains(name)) {
        continue;
      }
      members.add(
          new SiteConfiguration.Member(
              name,
              List.of(new Address("127.0.0.1", port++)),
              new Address("127.0.0.1", port++),
              name.startsWith("w")));
    }
    authority = issuer.createAuthority(clusterName, Duration.ofDays(100));
    new PemFiles(folder).writeAuthority(authority.certificate());
    for (SiteConfiguration.Member member : members) {
      writeCertificate(member.name(), member.role());
    }
    for (String agent : workerNames) {
      writeCertificate(agent, PeerRole.WORKER);
    }
    writeCertificate("ann", PeerRole.OPERATOR);
    TestScripts.write(folder, "ocf/resource.d/test/service", TestScripts.SERVICE_AGENT);
    TestScripts.write(folder, "sbin/fence_ring", TestScripts.FENCE_AGENT);
    TestScripts.write(folder, "sbin/fence_ipmilan", TestScripts.FENCE_AGENT);
    Files.createDirectories(folder.resolve("services"));
    Files.createDirectories(folder.resolve("power"));
  }

  /** Changes the heartbeats of nodes that are started from now on. */
  TestCluster withHeartbeat(Duration interval, int missed) {
    heartbeat = new SiteConfiguration.Heartbeat(interval, missed);
    return this;
  }

  /**
   * Lets links and leadership survive the stalls of a busy machine, for tests that are not about
   * failures.
   */
  public TestCluster withSlowFailureDetection() {
    electionTimeout =
        new SiteConfiguration.ElectionTimeout(Duration.ofMillis(1500), Duration.ofSeconds(3));
    return withHeartbeat(heartbeat.interval(), 20);
  }

  /** Watches the processes of resources on nodes that are started from now on. */
  TestCluster withProcessWatch() {
    processCheckInterval = SiteConfiguration.ResourceAgents.DEFAULT.processCheckInterval();
    return this;
  }

  /**
   * Sends replication through relays, which can be cut. Must be called before any member starts.
   */
  TestCluster withRelays() throws IOException {
    network = new TestNetwork(members);
    return this;
  }

  /** Returns the relays; only after {@link #withRelays}. */
  TestNetwork network() {
    return Objects.requireNonNull(network);
  }

  private SiteConfiguration.Member listenAddress(SiteConfiguration.Member member) {
    return network == null ? member : network.hiddenMember(member);
  }

  /** Changes how long {@link #waitUntil} waits. */
  public TestCluster withTimeout(Duration longer) {
    timeout = longer;
    return this;
  }

  /**
   * Lets a member count as lost as soon as its port is closed. Usually, the others wait for some
   * time, because its daemon may be restarting. Must be called before any member starts.
   */
  public TestCluster withoutRestarts() {
    SiteConfiguration.Timeouts usual = SiteConfiguration.Timeouts.DEFAULT;
    timeouts =
        new SiteConfiguration.Timeouts(
            Duration.ZERO, usual.unresponsive(), usual.boot(), Duration.ZERO);
    return this;
  }

  /** Changes how long daemons that are started from now on wait for a machine to boot. */
  TestCluster withBootTimeout(Duration boot) {
    timeouts =
        new SiteConfiguration.Timeouts(
            timeouts.restart(), timeouts.unresponsive(), boot, Duration.ZERO);
    return this;
  }

  /** Lets the daemons that are started from now on answer monitoring programs. */
  TestCluster withMetrics() throws IOException {
    List<String> names =
        Stream.concat(members.stream().map(SiteConfiguration.Member::name), workerNames.stream())
            .toList();
    int port = TestPorts.reserve(names.size());
    for (String name : names) {
      metricsAddresses.put(name, new Address("127.0.0.1", port++));
    }
    return this;
  }

  /** Returns where a daemon answers monitoring programs; only after {@link #withMetrics}. */
  Address metricsAddress(String name) {
    return Objects.requireNonNull(metricsAddresses.get(name));
  }

  /** Replaces the resource agents by simulated ones. Must be called before any member starts. */
  TestCluster withSimulatedAgents(SimulatedAgents pretended) {
    simulatedAgents = pretended;
    return this;
  }

  private void writeCertificate(String name, PeerRole role) throws Exception {
    new PemFiles(folder).writeNode(name, issueCertificate(name, role));
  }

  /** Creates the certificate of another operator than {@code ann}, who may do everything. */
  public void addOperator(String name, OperatorRole role) throws Exception {
    writeCertificate(name, role.certificateRole());
  }

  /** Issues a certificate of the cluster's certificate authority. */
  Credential issueCertificate(String name, PeerRole role) throws Exception {
    return issuer.issue(
        authority,
        new PeerIdentity(clusterName, role, name),
        List.of("127.0.0.1"),
        Duration.ofDays(60));
  }

  /** Replaces the authority by one that has expired. All certificates must be issued again. */
  void useExpiredAuthority() throws Exception {
    authority = issuerAt(Duration.ofDays(-1000)).createAuthority(clusterName, Duration.ofDays(900));
    Files.delete(tls("").authority());
    new PemFiles(folder).writeAuthority(authority.certificate());
  }

  /** Replaces a certificate by one that was issued at another time, and is valid for 730 days. */
  void reissue(String name, PeerRole role, Duration fromNow) throws Exception {
    Files.deleteIfExists(tls(name).certificate());
    Files.deleteIfExists(tls(name).key());
    PeerIdentity peer = new PeerIdentity(clusterName, role, name);
    new PemFiles(folder)
        .writeNode(
            name,
            issuerAt(fromNow).issue(authority, peer, List.of("127.0.0.1"), Duration.ofDays(730)));
  }

  private static CertificateIssuer issuerAt(Duration fromNow) {
    return new CertificateIssuer(Clock.offset(Clock.systemUTC(), fromNow), new SecureRandom());
  }

  Credential authority() {
    return authority;
  }

  /** Returns the TLS files of a node. */
  public SiteConfiguration.TlsFiles tls(String name) {
    return new SiteConfiguration.TlsFiles(
        folder.resolve("authority.pem"),
        folder.resolve(name + ".pem"),
        folder.resolve(name + ".key"));
  }

  public SiteConfiguration.Member member(String name) {
    return members.stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
  }

  /** Replaces the certificate and key of a member. */
  public void renewCertificate(String name) throws Exception {
    Files.delete(tls(name).certificate());
    Files.delete(tls(name).key());
    writeCertificate(name, member(name).role());
  }

  public SiteConfiguration site(String name, PeerRole role) {
    return site(
        name,
        role,
        members.stream()
            .map(each -> each.name().equals(name) ? listenAddress(each) : each)
            .toList());
  }

  private SiteConfiguration site(String name, PeerRole role, List<SiteConfiguration.Member> all) {
    return new SiteConfiguration(
        clusterName,
        name,
        role,
        folder.resolve("data-" + name),
        all,
        tls(name),
        heartbeat,
        electionTimeout,
        timeouts,
        new SiteConfiguration.ResourceAgents(
            folder.resolve("ocf"),
            folder.resolve("init.d"),
            List.of(folder.resolve("sbin")),
            8,
            processCheckInterval),
        List.of(),
        null,
        workerNames,
        metricsAddresses.get(name),
        SiteConfiguration.RecordingLimits.DEFAULT,
        null);
  }

  /** Lets the leader monitor the readiness, as it does outside of tests. */
  public TestCluster withReadiness() {
    monitorsReadiness = true;
    return this;
  }

  /** Starts the daemons of these nodes. */
  public TestCluster start(String... names) throws IOException {
    for (String name : names) {
      DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(logWriter, true));
      SiteConfiguration site = site(name, role(name));
      TestEnvironment environment = new TestEnvironment(site, simulatedAgents, daemonLogger);
      environment.monitorsReadiness = monitorsReadiness;
      daemons.put(
          name,
          workerNames.contains(name)
              ? new WorkerDaemon(site, environment, null, daemonLogger)
              : environment.startMember(daemonLogger));
    }
    return this;
  }

  private PeerRole role(String name) {
    if (workerNames.contains(name)) {
      return PeerRole.WORKER;
    }
    return members.stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow().role();
  }

  /** Cuts a node's power. Its services keep running until the node is fenced. */
  public void powerOff(String name) throws Exception {
    stopDaemon(name);
    TestEnvironment.changeMachineBoot(site(name, role(name)).dataFolder());
  }

  /** Stops the daemon of a node; its machine and services keep running. */
  public void stopDaemon(String name) throws Exception {
    daemons.remove(name).close();
  }

  /** Shuts down a node gracefully. */
  void shutDown(String name) throws Exception {
    CompletableFuture<Void> shutdown = daemons.get(name).shutDownGracefully(timeout);
    shutdown.get(timeout.toSeconds(), TimeUnit.SECONDS);
    powerOff(name);
  }

  /** Restarts the daemon of a member as systemd does. */
  void restart(String name) throws Exception {
    daemon(name).prepareRestart().get(timeout.toSeconds(), TimeUnit.SECONDS);
    stopDaemon(name);
    start(name);
  }

  /** Shuts down several nodes gracefully at the same time. */
  void shutDownTogether(String... names) throws Exception {
    Map<String, CompletableFuture<Void>> leaving = new LinkedHashMap<>();
    for (String name : names) {
      leaving.put(name, daemon(name).shutDownGracefully(timeout));
    }
    long end = System.nanoTime() + timeout.toNanos();
    while (!leaving.isEmpty()) {
      long remaining = end - System.nanoTime();
      try {
        CompletableFuture.anyOf(leaving.values().toArray(new CompletableFuture<?>[0]))
            .get(remaining, TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        throw new AssertionError(leaving.keySet() + " did not leave\n" + logWriter, e);
      }
      for (String name : List.copyOf(leaving.keySet())) {
        if (leaving.get(name).isDone()) {
          leaving.remove(name);
          powerOff(name);
        }
      }
    }
  }

  public MemberDaemon daemon(String name) {
    return (MemberDaemon) daemons.get(name);
  }

  /** Waits for a leader, and returns its name. */
  public String awaitLeader() throws Exception {
    String[] found = {""};
    waitUntil(
        "a leader decides",
        () -> {
          found[0] = leader();
          return !found[0].isEmpty();
        });
    return found[0];
  }

  /** Whether the leader has no pending operations. */
  boolean isIdle() throws Exception {
    CompletableFuture<Boolean> isIdle = new CompletableFuture<>();
    ClusterMember leader = daemon(awaitLeader()).member();
    leader
        .loop()
        .execute(() -> {
          ActiveLeader activeLeader = leader.activeLeader();
          isIdle.complete(activeLeader != null && !activeLeader.clusterController().isBusy());
        });
    return isIdle.get(timeout.toSeconds(), TimeUnit.SECONDS);
  }

  /** Returns the other member of a two-member cluster. */
  public String otherMember(String name) {
    return members.stream()
        .map(SiteConfiguration.Member::name)
        .filter(other -> !other.equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the output of {@code status}, or the error. */
  public String status() {
    return text("status", Map.of());
  }

  /** Returns the output of {@code status} with an option. */
  public String status(String detail) {
    return text("status", Map.of(detail, ""));
  }

  /** Returns all events that the cluster keeps. */
  public String events() {
    return text("events", Map.of());
  }

  private String text(String command, Map<String, String> arguments) {
    try {
      return sendCommand(command, arguments).text();
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Returns the name of the leader; empty if no member answers. */
  String leader() {
    try {
      Matcher match =
          Pattern.compile("\"coordinator\" *: *\"([^\"]+)\"")
              .matcher(sendCommand("status", Map.of("as", "json")).text());
      return match.find() ? match.group(1) : "";
    } catch (IOException e) {
      return "";
    }
  }

  /** Sends a command to the cluster. */
  public ClusterMessage.CommandResponse sendCommand(String command, Map<String, String> arguments)
      throws IOException {
    try (CommandSession session = new CommandClient(site("ann", PeerRole.OPERATOR)).open()) {
      return session.sendRaw(command, arguments);
    }
  }

  /** Sends a command to one member. */
  ClusterMessage.CommandResponse sendCommandTo(
      String member, String command, Map<String, String> arguments) throws IOException {
    List<SiteConfiguration.Member> one =
        members.stream().filter(m -> m.name().equals(member)).toList();
    try (CommandSession session = new CommandClient(site("ann", PeerRole.OPERATOR, one)).open()) {
      return session.sendRaw(command, arguments);
    }
  }

  /** Whether each running member has the log. A majority elects a leader before that. */
  boolean allMembersVote() {
    return daemons.values().stream()
        .filter(MemberDaemon.class::isInstance)
        .map(daemon -> ((MemberDaemon) daemon).member())
        .allMatch(member ->
            CompletableFuture.supplyAsync(
                    () -> member.replica() != null && member.replica().isComplete(), member.loop())
                .completeOnTimeout(false, 5, TimeUnit.SECONDS)
                .join());
  }

  /** Waits for a leader, applies a configuration, and waits until all running members vote. */
  public void applyConfiguration(String yaml) throws Exception {
    waitUntil(
        "a configuration is taken",
        () -> {
          try {
            return sendCommand("config-apply", Map.of("name", "c.yaml", "text", yaml)).exitCode()
                == 0;
          } catch (IOException e) {
            return false;
          }
        });
    waitUntil("all running members vote", this::allMembersVote);
  }

  /** Whether a service is running on another node, but not on this one. */
  boolean runsElsewhere(String service, String butOn) {
    return !isRunning(service, butOn)
        && members.stream().anyMatch(member -> isRunning(service, member.name()));
  }

  @Override
  public void close() throws Exception {
    for (AutoCloseable node : daemons.values()) {
      node.close();
    }
    daemons.clear();
    if (network != null) {
      network.close();
    }
  }
}
