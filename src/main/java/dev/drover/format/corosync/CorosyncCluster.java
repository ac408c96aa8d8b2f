package dev.drover.format.corosync;

import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.model.DurationFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster that a corosync.conf describes.
 *
 * @param name empty if the file has none
 * @param nodes empty if the nodes find each other by multicast
 * @param witnessHost the host of the quorum device if a witness should replace it; otherwise empty
 * @param token how long a node may be silent; zero if the file does not say
 * @param differences a sentence for each setting that has another effect in Drover, or none
 */
public record CorosyncCluster(
    String name, List<Node> nodes, String witnessHost, Duration token, List<String> differences) {
  /** The name of the witness that replaces a quorum device. */
  public static final String WITNESS = "witness";

  private static final int MAX_LINKS = 8;

  /** What Drover does instead, for the options of votequorum(5) that are on. */
  private static final Map<String, String> QUORUM_OPTIONS =
      Map.of(
          "allow_downscale", "a member that leaves keeps its vote",
          "auto_tie_breaker", "half of the votes are no quorum, except in a pair; add a witness",
          "last_man_standing", "a majority of all members is always needed, except in a pair",
          "wait_for_all",
              "only a pair waits for all members after each boot; a larger cluster does so at its first start");

  /**
   * An entry of the node list.
   *
   * @param name empty if it has none
   * @param id empty if it has none, and none follows from its address
   * @param hosts a host name or address for each link; IPv6 addresses are in brackets
   */
  public record Node(String name, String id, List<String> hosts, int votes) {
    /** Returns the name, or else the first host. */
    public String label() {
      return name.isEmpty() ? hosts.get(0) : name;
    }
  }

  /**
   * Reads the text of a file.
   *
   * @param knownMembers the number of members if the file does not list them; 0 if it is unknown
   */
  public static CorosyncCluster read(String text, String file, long knownMembers)
      throws InputException {
    CorosyncSection root = CorosyncSection.parse(text, file);
    if (root.all("totem").isEmpty()) {
      throw new InputException(file, "no section `totem`", "a corosync.conf");
    }
    CorosyncSection totem = root.child("totem");
    List<Node> nodes = new ArrayList<>();
    for (CorosyncSection node : root.child("nodelist").all("node")) {
      nodes.add(readNode(node, totem, file));
    }
    List<String> differences = new ArrayList<>();
    long voters =
        nodes.isEmpty() ? knownMembers : nodes.stream().filter(node -> node.votes > 0).count();
    String witnessHost = readDevice(root.child("quorum"), voters, differences);
    describeVotes(root.child("quorum"), nodes, voters, !witnessHost.isEmpty(), differences);
    describeRings(totem, nodes, differences);
    if (totem.all("interface").stream()
        .anyMatch(link -> !link.get("knet_link_priority").isEmpty())) {
      differences.add(
          "`knet_link_priority`: links have no priority; `--address` can leave one out");
    }
    if (!root.all("nozzle").isEmpty()) {
      differences.add("`nozzle`: this network device disappears when Corosync stops");
    }
    return new CorosyncCluster(
        totem.get("cluster_name"),
        nodes,
        witnessHost,
        readToken(totem, nodes.size(), file),
        differences);
  }

  /** As corosync.conf(5) says, each node beyond the second one adds {@code token_coefficient}. */
  private static Duration readToken(CorosyncSection totem, int nodes, String file)
      throws InputException {
    String token = totem.get("token");
    String coefficient = totem.values().getOrDefault("token_coefficient", "650");
    if (token.isEmpty()) {
      return Duration.ZERO;
    }
    for (String value : List.of(token, coefficient)) {
      if (!value.matches("\\d{1,9}")) {
        throw totem.problem(file, "`" + value + "` in a setting of the token", "milliseconds");
      }
    }
    return Duration.ofMillis(
        Long.parseLong(token) + Math.max(0, nodes - 2) * Long.parseLong(coefficient));
  }

  /** Names the rings for which the node list has no addresses. */
  private static void describeRings(
      CorosyncSection totem, List<Node> nodes, List<String> differences) {
    List<String> networks =
        totem.all("interface").stream()
            .map(ring -> ring.get("bindnetaddr"))
            .filter(network -> !network.isEmpty())
            .toList();
    if (networks.size() > nodes.stream().mapToInt(node -> node.hosts.size()).min().orElse(0)) {
      differences.add(
          "`bindnetaddr: %s`: links need the address of each node in these networks; give them with `--address NAME=%s`"
              .formatted(
                  String.join("`, `bindnetaddr: ", networks),
                  String.join(",", Collections.nCopies(networks.size(), "HOST"))));
    }
  }

  private static Node readNode(CorosyncSection node, CorosyncSection totem, String file)
      throws InputException {
    List<String> hosts =
        IntStream.range(0, MAX_LINKS)
            .mapToObj(link -> node.get("ring" + link + "_addr"))
            .filter(host -> !host.isEmpty())
            .map(CorosyncCluster::bracketed)
            .distinct()
            .toList();
    if (hosts.isEmpty()) {
      throw node.problem(file, "a `node` without an address", "`ring0_addr`");
    }
    String votes = node.values().getOrDefault("quorum_votes", "1");
    if (!votes.matches("\\d{1,9}")) {
      throw node.problem(file, "`quorum_votes: " + votes + "`", "a number");
    }
    String id =
        node.get("nodeid").isEmpty()
            ? idOf(hosts.get(0), totem.get("clear_node_high_bit").equals("yes"))
            : node.get("nodeid");
    return new Node(node.get("name"), id, hosts, Integer.parseInt(votes));
  }

  /** Returns the id that Corosync derives from an IPv4 address; empty for other hosts. */
  private static String idOf(String host, boolean clearsHighBit) {
    if (!host.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
      return "";
    }
    long id =
        Stream.of(host.split("\\.", -1))
            .mapToLong(Long::parseLong)
            .reduce(0, (high, low) -> high << 8 | low);
    return Long.toString(clearsHighBit ? id & Integer.MAX_VALUE : id);
  }

  /** Puts an IPv6 address in brackets, so that a port could follow. */
  public static String bracketed(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  private static String readDevice(CorosyncSection quorum, long voters, List<String> differences) {
    if (quorum.all("device").isEmpty()) {
      return "";
    }
    CorosyncSection device = quorum.child("device");
    String host = device.child("net").get("host");
    if (!device.all("heuristics").isEmpty()) {
      differences.add("the `heuristics` of the quorum device: a witness runs no checks");
    }
    if (host.isEmpty() || voters % 2 == 1) {
      differences.add(
          "the quorum device: "
              + (host.isEmpty()
                  ? "it has no `host` for a witness"
                  : "an odd number of members needs no witness")
              + "; a majority of the members is needed");
      return "";
    }

    return bracketed(host);
  }

  private static void describeVotes(
      CorosyncSection quorum,
      List<Node> nodes,
      long voters,
      boolean hasWitness,
      List<String> differences) {
    boolean isPair = voters == 2 && !hasWitness;
    new TreeMap<>(QUORUM_OPTIONS)
        .forEach((option, instead) -> {
          if (quorum.get(option).equals("1") && !(isPair && option.equals("wait_for_all"))) {
            differences.add("`%s: 1`: %s".formatted(option, instead));
          }
        });
    if (isPair && !quorum.get("two_node").equals("1")) {
      differences.add(
          "two nodes without `two_node`: the survivor of a pair continues after it has fenced the other member");
    }
    if (isPair && quorum.get("wait_for_all").equals("0")) {
      differences.add(
          "`wait_for_all: 0`: a member of a pair that boots alone waits for the other one, or for `drover stonith confirm`");
    }
    String expected = quorum.get("expected_votes");
    if (!expected.isEmpty() && !expected.equals(Long.toString(voters))) {
      differences.add(
          "`expected_votes: %s`: each member and witness has one vote".formatted(expected));
    }
    nodes.stream()
        .filter(node -> node.votes != 1)
        .forEach(node ->
            differences.add(
                "`quorum_votes: %d` of %s: %s"
                    .formatted(
                        node.votes,
                        node.label(),
                        node.votes == 0
                            ? "it becomes a worker node"
                            : "each member has one vote")));
  }

  /**
   * Returns the command that creates a cluster of the same nodes. Capitals stand for missing names.
   */
  public String initCommand() {
    List<String> words =
        new ArrayList<>(
            List.of("drover", "cluster", "init", "--cluster", name.isEmpty() ? "NAME" : name));
    for (Node node : nodes) {
      boolean isNamed = !node.name.isEmpty() || !node.label().matches("[\\d.]+|\\[.*");
      words.add(node.votes == 0 ? "--worker" : "--member");
      words.add(
          (isNamed ? node.label() : "NAME" + (nodes.indexOf(node) + 1))
              + "="
              + String.join(",", node.hosts));
    }
    if (nodes.isEmpty()) {
      words.addAll(List.of("--member", "NAME=HOST"));
    }
    if (!witnessHost.isEmpty()) {
      words.addAll(List.of("--witness", WITNESS + "=" + witnessHost));
    } else if (nodes.stream().filter(node -> node.votes > 0).count() == 2) {
      words.addAll(List.of("--reach", "ROUTER"));
    }
    if (token.toMillis() > 1000) {
      words.addAll(List.of("--node-timeout", DurationFormat.format(token)));
    }
    return words.stream().map(ShellCommand::quote).collect(Collectors.joining(" "));
  }
}
