package dev.drover.transport.peer;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The local configuration of a node or operator, as its site file contains it. It says who this
 * node is, where the members are, and what this machine has. The configuration of the cluster's
 * resources is part of the replicated state instead.
 *
 * @param cluster name of the cluster
 * @param node name of this node or operator
 * @param role for a member or witness, the same as in its entry in {@code members}
 * @param dataFolder directory for data that must survive a restart
 * @param members all nodes with a vote, 1 to {@link #MAX_MEMBERS}
 * @param tls key and certificate of this node
 * @param heartbeat how connections are monitored
 * @param electionTimeout how long members wait for a leader
 * @param timeouts how long this node waits before it considers another one lost
 * @param resourceAgents where this machine has its agents
 * @param networkCheckAddresses at least one of these must answer before this node may fence others;
 *     empty for no check
 * @param watchdogDevice device that resets this machine, or null if there is none
 * @param workerNodes names of the worker nodes that may connect
 * @param metricsAddress where this node's daemon answers monitoring programs, or null if it does
 *     not
 * @param recordingLimits how many of its decisions this member keeps
 * @param replicatedNodes the list that members and worker nodes come from; null for the site file
 */
public record SiteConfiguration(
    String cluster,
    String node,
    PeerRole role,
    Path dataFolder,
    List<Member> members,
    TlsFiles tls,
    Heartbeat heartbeat,
    ElectionTimeout electionTimeout,
    Timeouts timeouts,
    ResourceAgents resourceAgents,
    List<Address> networkCheckAddresses,
    @Nullable Path watchdogDevice,
    List<String> workerNodes,
    @Nullable Address metricsAddress,
    RecordingLimits recordingLimits,
    @Nullable NodeList replicatedNodes) {
  /** Where a daemon answers monitoring programs by default: only on its own machine. */
  public static final Address DEFAULT_METRICS_ADDRESS = new Address("127.0.0.1", 9664);

  /** The default port for messages between nodes. */
  public static final int DEFAULT_PORT = 7800;

  /** The default port for replication. */
  public static final int DEFAULT_REPLICATION_PORT = 7801;

  public static final int MAX_MEMBERS = 32;

  /** The maximum number of links of a member. */
  public static final int MAX_LINKS = 8;

  /** The default directory for data that must survive a restart. */
  public static final Path DEFAULT_DATA_FOLDER = Path.of("/var/lib/drover");

  /**
   * Checks the names.
   *
   * @throws IllegalArgumentException if a name is invalid
   */
  public SiteConfiguration {
    PeerIdentity.checkName("cluster", cluster);
    PeerIdentity.checkName("node", node);
    members = List.copyOf(members);
    networkCheckAddresses = List.copyOf(networkCheckAddresses);
    workerNodes = List.copyOf(workerNodes);
  }

  /**
   * The limits of a member's recorded decisions.
   *
   * @param maxCount 0 if it records none
   */
  public record RecordingLimits(int maxCount, int maxMegabytes) {
    public static final RecordingLimits DEFAULT = new RecordingLimits(1000, 100);
    public static final RecordingLimits OFF = new RecordingLimits(0, 0);

    public long maxBytes() {
      return (long) maxMegabytes << 20;
    }
  }

  /**
   * A node that has a vote.
   *
   * @param addresses where its daemon listens, one address for each link; the first is preferred
   * @param replicationAddress where its replicated log listens
   * @param isWitness whether it only votes and runs no resources
   */
  public record Member(
      String name, List<Address> addresses, Address replicationAddress, boolean isWitness) {
    public Member {
      addresses = List.copyOf(addresses);
    }

    /** Returns the role that the member's certificate must grant. */
    public PeerRole role() {
      return isWitness ? PeerRole.WITNESS : PeerRole.MEMBER;
    }
  }

  /**
   * The PEM files for TLS.
   *
   * @param authority certificates that issue trusted certificates
   * @param certificate certificate of this node
   * @param key private key of that certificate, as PKCS #8
   */
  public record TlsFiles(Path authority, Path certificate, Path key) {}

  /**
   * How connections are monitored.
   *
   * @param interval time between two heartbeats
   * @param missed number of missing heartbeats after which a link is down
   */
  public record Heartbeat(Duration interval, int missed) {
    /** Detects a lost link within 1 s. */
    public static final Heartbeat DEFAULT = new Heartbeat(Duration.ofMillis(250), 4);

    /** Returns the time without messages after which a link is down. */
    public Duration timeout() {
      return interval.multipliedBy(missed);
    }
  }

  /**
   * How long a member waits for a leader before it starts an election: a random time in this range.
   *
   * @param min shorter ones make leaders step down without cause on a busy machine
   * @param max longer than the minimum
   */
  public record ElectionTimeout(Duration min, Duration max) {
    /** These values were sufficient on a busy machine. */
    public static final ElectionTimeout DEFAULT =
        new ElectionTimeout(Duration.ofMillis(500), Duration.ofSeconds(1));
  }

  /**
   * How long this node waits before it considers another one lost.
   *
   * @param restart time for a daemon that has exited to start again
   * @param unresponsive time for a daemon that does not respond although its machine does
   * @param boot time after this node's start for another one to send its first message
   * @param machine time since its last heartbeat for a machine that does not answer
   */
  public record Timeouts(Duration restart, Duration unresponsive, Duration boot, Duration machine) {
    public static final Duration MAX = Duration.ofMinutes(10);

    /**
     * Systemd restarts a daemon within 5 s. The live migration of a virtual machine can take 45 s.
     */
    public static final Timeouts DEFAULT =
        new Timeouts(
            Duration.ofSeconds(5), Duration.ofSeconds(45), Duration.ofSeconds(20), Duration.ZERO);
  }

  /**
   * The agents of this machine.
   *
   * @param ocfFolder directory that contains {@code resource.d}
   * @param initScriptFolder directory of the init scripts
   * @param fenceAgentFolders directories of fence agents; the first that contains an agent is used
   * @param maxConcurrent number of starts and similar operations that run at the same time; as many
   *     stops and as many monitors can run in addition
   * @param processCheckInterval time between two checks whether the processes of resources exist;
   *     zero for no checks
   */
  public record ResourceAgents(
      Path ocfFolder,
      Path initScriptFolder,
      List<Path> fenceAgentFolders,
      int maxConcurrent,
      Duration processCheckInterval) {
    /** The directories of Debian and Red Hat. */
    public static final ResourceAgents DEFAULT =
        new ResourceAgents(
            Path.of("/usr/lib/ocf"),
            Path.of("/etc/init.d"),
            List.of(Path.of("/usr/sbin")),
            8,
            Duration.ofMillis(50));

    public ResourceAgents {
      fenceAgentFolders = List.copyOf(fenceAgentFolders);
    }
  }

  /** Returns the identity that this node's certificate must have. */
  public PeerIdentity identity() {
    return new PeerIdentity(cluster, role, node);
  }

  /** Returns the identity that a member's certificate must have. */
  public PeerIdentity identityOf(Member member) {
    return new PeerIdentity(cluster, member.role(), member.name());
  }

  /** Checks whether a peer is a member or witness, in exactly the role of its entry. */
  public boolean isVoter(PeerIdentity peer) {
    return member(peer.name()).filter(listed -> identityOf(listed).equals(peer)).isPresent();
  }

  /** Returns the site file of an operator who knows only one member. */
  public SiteConfiguration withOnlyMember(Member member) {
    return withNodes(List.of(member), workerNodes, replicatedNodes);
  }

  /** Returns the names of all members, including witnesses. */
  public List<String> memberNames() {
    return members().stream().map(Member::name).toList();
  }

  /** Finds a member by its name. */
  public Optional<Member> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** Returns the nodes of the cluster. */
  public NodeList nodeList() {
    return replicatedNodes != null
        ? replicatedNodes
        : new NodeList(0, members, workerNodes, Map.of(), null);
  }

  /** Returns the configuration with the nodes of a replicated list. */
  public SiteConfiguration withNodes(NodeList nodes) {
    return withNodes(nodes.members(), nodes.workerNodes(), nodes);
  }

  private SiteConfiguration withNodes(
      List<Member> newMembers, List<String> newWorkerNodes, @Nullable NodeList nodes) {
    return new SiteConfiguration(
        cluster,
        node,
        role,
        dataFolder,
        newMembers,
        tls,
        heartbeat,
        electionTimeout,
        timeouts,
        resourceAgents,
        networkCheckAddresses,
        watchdogDevice,
        newWorkerNodes,
        metricsAddress,
        recordingLimits,
        nodes);
  }

  /**
   * Returns whether a certificate is that of a removed or replaced node, or of that node's
   * operator.
   */
  public boolean revokes(PeerIdentity peer, Instant certificateTime) {
    return replicatedNodes != null && replicatedNodes.revokes(peer, certificateTime);
  }
}
