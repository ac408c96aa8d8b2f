package dev.drover.setup;

import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SitePeriods;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the nodes of a new cluster from the command line, and creates their site configurations.
 */
public final class NewClusterNodes {
  /** The name of the operator who may send commands from any machine. */
  public static final String OPERATOR = "operator";

  /**
   * The port of a network check without a port. It need not be open, because a machine that rejects
   * the connection counts as reached.
   */
  private static final int DEFAULT_NETWORK_CHECK_PORT = 7;

  /** The prefix of the operator that sends commands from a node. */
  private static final String NODE_OPERATOR_PREFIX = NodeList.NODE_OPERATOR_PREFIX;

  /** With the prefix for its operator, the name of a member or witness must still be valid. */
  private static final int MAX_VOTER_NAME_LENGTH = 63 - NODE_OPERATOR_PREFIX.length();

  private static final int MAX_PORT = 65_535;

  /** Names of other files in the cluster's directory, which no node may have. */
  private static final Set<String> RESERVED_NAMES =
      Set.of(OPERATOR, "authority.pem", "authority.key", "authority.key.txt");

  /**
   * A node of the new cluster.
   *
   * @param addresses one for each link, at least one
   */
  public record NewNode(String name, PeerRole role, List<Address> addresses) {
    List<String> hosts() {
      return addresses.stream().map(Address::host).distinct().toList();
    }
  }

  private final String cluster;
  private final int replicationPort;
  private final Map<String, NewNode> nodes = new LinkedHashMap<>();
  private final Set<Address> usedAddresses = new HashSet<>();
  private final List<Address> networkCheckAddresses = new ArrayList<>();
  private SitePeriods periods = SitePeriods.DEFAULT;

  /**
   * Creates a cluster without nodes.
   *
   * @throws IllegalArgumentException if the name or the port is invalid
   */
  public NewClusterNodes(String cluster, int replicationPort) {
    if (!PeerIdentity.isValidName(cluster)) {
      throw new IllegalArgumentException(
          "found `" + cluster + "`, expected the name of a cluster: " + PeerIdentity.NAME_RULE);
    }
    if (replicationPort < 1 || replicationPort > MAX_PORT) {
      throw new IllegalArgumentException(
          "found `" + replicationPort + "`, expected a port from 1 to " + MAX_PORT);
    }
    this.cluster = cluster;
    this.replicationPort = replicationPort;
  }

  /** Sets how long a node may be silent. */
  public void setNodeTimeout(Duration timeout) {
    periods = SitePeriods.of(timeout);
  }

  public String cluster() {
    return cluster;
  }

  public List<NewNode> nodes() {
    return List.copyOf(nodes.values());
  }

  /** Whether the voters are two members, which are not both on the loopback address. */
  public boolean isPairOfMachines() {
    return namesOf(PeerRole.MEMBER).size() == 2
        && namesOf(PeerRole.WITNESS).isEmpty()
        && nodes.values().stream()
            .filter(node -> node.role() == PeerRole.MEMBER)
            .flatMap(node -> node.addresses().stream())
            .anyMatch(address -> !address.isLoopback());
  }

  /** Whether a host is that of a node. */
  public boolean hasHost(String host) {
    return nodes.values().stream().anyMatch(node -> node.hosts().contains(host));
  }

  /**
   * Adds a node.
   *
   * @param text {@code NAME=HOST[:PORT][,HOST[:PORT]]}
   * @throws IllegalArgumentException if the text is invalid, or the node was added before
   */
  public void add(String text, PeerRole role) {
    int equals = text.indexOf('=');
    if (equals < 0) {
      throw new IllegalArgumentException(
          "found `" + text + "`, expected NAME=HOST[:PORT][,HOST[:PORT]] for a " + role.text());
    }
    String name = text.substring(0, equals);
    if (!PeerIdentity.isValidName(name)) {
      throw new IllegalArgumentException(
          "found `" + name + "`, expected the name of a node: " + PeerIdentity.NAME_RULE);
    }
    if (RESERVED_NAMES.contains(name) || name.startsWith(NODE_OPERATOR_PREFIX)) {
      throw new IllegalArgumentException(
          "found `" + name + "`, expected another name: this one is reserved");
    }
    if (role != PeerRole.WORKER && name.length() > MAX_VOTER_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "found `%s`, expected at most %d characters in the name of a %s"
              .formatted(name, MAX_VOTER_NAME_LENGTH, role.text()));
    }
    List<Address> addresses =
        Stream.of(text.substring(equals + 1).split(",", -1))
            .map(link -> parseAddress(link, SiteConfiguration.DEFAULT_PORT, "10.0.0.1:7800"))
            .toList();
    if (addresses.size() > SiteConfiguration.MAX_LINKS) {
      throw new IllegalArgumentException(
          "found %s addresses of `%s`, expected at most %s"
              .formatted(addresses.size(), name, SiteConfiguration.MAX_LINKS));
    }
    if (role != PeerRole.WORKER) {
      addresses.forEach(address -> reserveAddress(address, name));
      if (nodes.values().stream().filter(node -> node.role() != PeerRole.WORKER).count()
          == SiteConfiguration.MAX_MEMBERS) {
        throw new IllegalArgumentException(
            "found `%s`, expected no more than %s members and witnesses"
                .formatted(name, SiteConfiguration.MAX_MEMBERS));
      }
    }
    if (nodes.put(name, new NewNode(name, role, addresses)) != null) {
      throw new IllegalArgumentException("found `" + name + "` twice, expected each node once");
    }
  }

  /**
   * Adds an address for the network check. A member fences other nodes only if at least one of
   * these addresses answers.
   *
   * @param text {@code HOST[:PORT]}
   * @throws IllegalArgumentException if the text is invalid, or names a member of a pair
   */
  public void addNetworkCheck(String text) {
    Address address = parseAddress(text, DEFAULT_NETWORK_CHECK_PORT, "10.0.0.1");
    if (isPairOfMachines() && isAnsweredByMember(address)) {
      throw new IllegalArgumentException(
          "found `%s` for `--reach`, expected another machine, such as a router: a member reaches itself even without a network"
              .formatted(text));
    }
    networkCheckAddresses.add(address);
  }

  private boolean isAnsweredByMember(Address address) {
    String host = address.host();
    return address.isLoopback()
        || Set.of("0.0.0.0", "::").contains(host)
        || nodes.values().stream()
            .filter(node -> node.role() == PeerRole.MEMBER)
            .anyMatch(node -> node.name().equalsIgnoreCase(host) || node.hosts().contains(host));
  }

  private static Address parseAddress(String text, int defaultPort, String example) {
    String problem = "found `%s`, expected HOST or HOST:PORT, such as %s".formatted(text, example);
    return Address.parse(text, defaultPort)
        .orElseThrow(() -> new IllegalArgumentException(problem));
  }

  private void reserveAddress(Address address, String name) {
    if (!usedAddresses.add(address)) {
      throw new IllegalArgumentException(
          "found `" + address + "` of `" + name + "` a second time, expected each address once");
    }
  }

  /**
   * Creates the site configurations, by directory. The directories of members and witnesses also
   * contain an operator, so that commands can be sent from there. Worker nodes have none, because
   * operators have more rights than they.
   */
  Map<String, SiteConfiguration> createSiteConfigurations(Path dataFolder) {
    List<SiteConfiguration.Member> members = createMembers(List.of());
    List<String> workers = namesOf(PeerRole.WORKER);
    Map<String, SiteConfiguration> sites = new LinkedHashMap<>();
    for (NewNode node : nodes.values()) {
      String name = node.name();
      sites.put(name, createSiteConfiguration(name, node.role(), dataFolder, members, workers));
      if (node.role() != PeerRole.WORKER) {
        sites.put(
            name + "/" + OPERATOR,
            createSiteConfiguration(
                NODE_OPERATOR_PREFIX + name, PeerRole.OPERATOR, dataFolder, members, workers));
      }
    }
    sites.put(
        OPERATOR,
        createSiteConfiguration(OPERATOR, PeerRole.OPERATOR, dataFolder, members, workers));
    return sites;
  }

  /** Creates the members and witnesses, whose replication uses no address of those that exist. */
  public List<SiteConfiguration.Member> createMembers(List<SiteConfiguration.Member> existing) {
    Set<Address> portsInUse = new HashSet<>(usedAddresses);
    for (SiteConfiguration.Member member : existing) {
      portsInUse.addAll(member.addresses());
      portsInUse.add(member.replicationAddress());
    }
    List<SiteConfiguration.Member> members = new ArrayList<>();
    for (NewNode node : nodes.values()) {
      if (node.role() != PeerRole.WORKER) {
        String host = node.addresses().get(0).host();
        int port = replicationPort;
        while (!portsInUse.add(new Address(host, port))) {
          port++;
        }
        members.add(
            new SiteConfiguration.Member(
                node.name(),
                node.addresses(),
                new Address(host, port),
                node.role() == PeerRole.WITNESS));
      }
    }
    return members;
  }

  private List<String> namesOf(PeerRole role) {
    return nodes.values().stream().filter(node -> node.role() == role).map(NewNode::name).toList();
  }

  /** Returns the site configuration of another operator of the same cluster. */
  static SiteConfiguration operatorSite(String name, SiteConfiguration site) {
    return new SiteConfiguration(
        site.cluster(),
        name,
        PeerRole.OPERATOR,
        site.dataFolder(),
        site.members(),
        tlsFiles(OPERATOR),
        site.heartbeat(),
        site.electionTimeout(),
        site.timeouts(),
        site.resourceAgents(),
        List.of(),
        null,
        List.of(),
        SiteConfiguration.DEFAULT_METRICS_ADDRESS,
        SiteConfiguration.RecordingLimits.DEFAULT,
        null);
  }

  static SiteConfiguration.TlsFiles tlsFiles(String name) {
    return new SiteConfiguration.TlsFiles(
        Path.of("authority.pem"), Path.of(name + ".pem"), Path.of(name + ".key"));
  }

  private SiteConfiguration createSiteConfiguration(
      String name,
      PeerRole role,
      Path dataFolder,
      List<SiteConfiguration.Member> members,
      List<String> workers) {
    String credentialFileName = role == PeerRole.OPERATOR ? OPERATOR : ClusterFolder.NODE_FILE_NAME;
    return new SiteConfiguration(
        cluster,
        name,
        role,
        dataFolder,
        members,
        tlsFiles(credentialFileName),
        periods.heartbeat(),
        periods.election(),
        periods.grace(),
        SiteConfiguration.ResourceAgents.DEFAULT,
        role == PeerRole.MEMBER ? networkCheckAddresses : List.of(),
        null,
        role == PeerRole.MEMBER || role == PeerRole.WITNESS ? workers : List.of(),
        SiteConfiguration.DEFAULT_METRICS_ADDRESS,
        SiteConfiguration.RecordingLimits.DEFAULT,
        null);
  }
}
