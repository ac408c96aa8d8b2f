package dev.drover.setup.pacemaker;

import static dev.drover.transport.peer.NodeList.MAX_VOTERS;

import dev.drover.format.InputException;
import dev.drover.format.corosync.CorosyncCluster;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Voters;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The nodes of the Drover cluster that replaces a Pacemaker cluster.
 *
 * @param nodes by name
 * @param differences a sentence for each node that works differently than before
 */
public record MigratedNodes(Map<String, Node> nodes, List<String> differences) {
  /** More voters make each change slower, and no safer. */

  /**
   * A machine of the new cluster.
   *
   * @param hosts as {@code cluster init} takes them
   */
  public record Node(PeerRole role, String hosts) {
    String describe() {
      return (role == PeerRole.WORKER ? "worker node" : role.text()) + " at " + hosts;
    }
  }

  /**
   * Combines the addresses and votes of Corosync with the names of Pacemaker.
   *
   * @param file the name of the corosync.conf
   * @param addressed the nodes whose addresses the command line gives
   * @throws InputException if the two files describe different clusters
   */
  public static MigratedNodes of(
      CorosyncCluster corosync, String file, Configuration configuration, Set<String> addressed)
      throws InputException {
    MigratedNodes all = new MigratedNodes(new LinkedHashMap<>(), new ArrayList<>());
    List<NodeConfig> members = configuration.memberNodes();
    for (CorosyncCluster.Node node : corosync.nodes()) {
      String name = findName(node, members, file);
      if (all.nodes.containsKey(name)) {
        throw new InputException(file, "the node `" + name + "` twice", "each node once");
      }
      for (String host : node.hosts()) {
        if (!addressed.contains(name) && Address.parse(host, 1).isEmpty()) {
          throw new InputException(
              file,
              "the address `%s` of %s".formatted(host, name),
              "a host name or an IP address",
              "give the node another one with `--address`");
        }
      }
      all.add(name, String.join(",", node.hosts()), node.votes() > 0);
    }
    for (NodeConfig node : members) {
      if (!all.nodes.containsKey(node.name())) {
        all.add(node.name(), node.name(), corosync.nodes().isEmpty());
        if (!corosync.nodes().isEmpty()) {
          all.differences.add(
              "%s is in the CIB, but not in corosync.conf: it becomes a worker node; if it is gone, remove it with `crm_node --remove`"
                  .formatted(node.name()));
        } else if (!addressed.contains(node.name())) {
          all.differences.add(
              "corosync.conf has no `nodelist`: the name of %s is its address, unless you give `--address`"
                  .formatted(node.name()));
        }
      }
    }
    if (all.namesOf(PeerRole.MEMBER).isEmpty()) {
      throw new InputException(file, "no `node` with a vote, here or in the CIB", "at least one");
    }
    configuration.allResources().forEach(all::addRemoteNode);
    if (!corosync.witnessHost().isEmpty()) {
      String name =
          Stream.iterate(CorosyncCluster.WITNESS, taken -> taken + "-q")
              .filter(each -> !all.nodes.containsKey(each))
              .findFirst()
              .orElseThrow();
      all.nodes.put(name, new Node(PeerRole.WITNESS, corosync.witnessHost()));
    }
    return all;
  }

  /**
   * Without a name, Pacemaker has recorded the machine's own one under the id, or uses its first
   * host.
   */
  private static String findName(CorosyncCluster.Node node, List<NodeConfig> members, String file)
      throws InputException {
    List<Predicate<NodeConfig>> matches =
        node.name().isEmpty()
            ? List.of(
                each -> each.id().equals(node.id()),
                each ->
                    node.hosts().stream()
                        .anyMatch(
                            host -> host.equals(each.name()) || host.startsWith(each.name() + ".")))
            : List.of(each -> each.name().equalsIgnoreCase(node.name()));
    return matches.stream()
        .flatMap(match -> members.stream().filter(match))
        .map(NodeConfig::name)
        .findFirst()
        .orElseThrow(() ->
            new InputException(
                file,
                "the node `" + node.label() + "`",
                "a node of the CIB: "
                    + String.join(", ", members.stream().map(NodeConfig::name).toList()),
                "take both files from the same cluster, or give the node its `name` in a copy of this file"));
  }

  private void add(String name, String hosts, boolean hadVote) {
    boolean isMember = hadVote && namesOf(PeerRole.MEMBER).size() < MAX_VOTERS;
    if (hadVote && !isMember) {
      differences.add(
          "%s becomes a worker node: a cluster has at most %d members".formatted(name, MAX_VOTERS));
    }
    nodes.put(name, new Node(isMember ? PeerRole.MEMBER : PeerRole.WORKER, hosts));
  }

  public Voters voters() {
    return new Voters(namesOf(PeerRole.MEMBER), namesOf(PeerRole.WITNESS), false);
  }

  private List<String> namesOf(PeerRole role) {
    return nodes.keySet().stream()
        .filter(name -> Objects.requireNonNull(nodes.get(name)).role == role)
        .toList();
  }

  /** Returns a line for each node. */
  public List<String> describe() {
    return nodes.entrySet().stream()
        .map(each -> each.getKey() + ": " + each.getValue().describe())
        .toList();
  }

  /** Says what replaces the quorum device. */
  public String describeWitness() {
    return nodes.values().stream()
        .filter(node -> node.role == PeerRole.WITNESS)
        .findFirst()
        .map(witness ->
            "the quorum device: a witness with one vote replaces it, so install Drover on "
                + witness.hosts)
        .orElse("the quorum device: no witness replaces it");
  }

  private void addRemoteNode(ResourceConfig resource) {
    AgentId agent = resource.agent();
    if (agent != null && agent.isRemoteConnection()) {
      addWorker(
          resource.id(),
          SettingSet.combine(resource.parameters()).getOrDefault("server", resource.id()));
    }
    GuestNodeConfig.of(resource)
        .ifPresent(guest ->
            addWorker(guest.node(), Objects.requireNonNullElse(guest.address(), guest.node())));
  }

  private void addWorker(String name, String host) {
    nodes.put(name, new Node(PeerRole.WORKER, CorosyncCluster.bracketed(host)));
    differences.add(
        "%s becomes a worker node: `drover worker` replaces pacemaker-remoted there"
            .formatted(name));
  }
}
