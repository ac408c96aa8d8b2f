package dev.drover.daemon.simulation.days;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.status.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/** The ways in which the machines of a shipped cluster file can vote. */
enum Topology {
  PAIR(2, List.of()),
  WITNESS(2, List.of(Setup.WITNESS)),
  THREE_MEMBERS(3, List.of());

  /** The name of an added member, which comes after those of the shipped files. */
  private static final String THIRD = "third";

  private static final String THIRD_DEVICE =
      "{primitive: fence-third, agent: \"stonith:fence_ipmilan\", parameters: {pcmk_host_list: third, ip: 192.0.2.203}}";

  private static final int MAX_SEED = 50;
  private static final Duration JOIN_TIME = Duration.ofSeconds(7);

  private final int members;
  final List<String> witnesses;

  Topology(int members, List<String> witnesses) {
    this.members = members;
    this.witnesses = witnesses;
  }

  /** Marks replace fencing only on two members. With three, a double run is a violation. */
  boolean suits(GivenFile shipped) {
    return members == 2 || shipped.markedServices().isEmpty();
  }

  Setup setup(GivenFile shipped) throws InputException {
    GivenFile file = shipped.withText(resize(shipped));
    boolean hasSeveralSpares =
        members > 2
            && file.configuration()
                .allResources()
                .anyMatch(each -> file.maxPromoted(each.id()) > 0);
    return LongStream.rangeClosed(1, MAX_SEED)
        .mapToObj(seed -> setup(seed, file))
        .filter(setup -> !hasSeveralSpares || joinsInOrder(setup))
        .findFirst()
        .orElseThrow();
  }

  private Setup setup(long seed, GivenFile file) {
    return Setup.of(
        seed,
        file,
        witnesses.isEmpty()
            ? Set.of(Setup.Feature.RETRYING_DEVICE)
            : Set.of(Setup.Feature.RETRYING_DEVICE, Setup.Feature.WITNESS));
  }

  /**
   * Whether the nodes join in the order that {@code explore} assumes, which decides between equal
   * spares.
   */
  private static boolean joinsInOrder(Setup setup) {
    try (SimulatedCluster cluster = new SimulatedCluster(setup, line -> {})) {
      cluster.boot();
      cluster.time.runFor(JOIN_TIME);
      return cluster.machines().stream()
          .flatMap(machine -> machine.member().map(ClusterMember::activeLeader).stream())
          .flatMap(leader -> leader.state().status().nodes().stream())
          .map(NodeState::name)
          .toList()
          .equals(setup.nodeNames());
    }
  }

  /** Adds or removes the third member, with its fencing device. */
  private String resize(GivenFile file) throws InputException {
    List<String> names = file.nodeNames();
    if (names.size() == members) {
      return file.text();
    }
    YamlNode.Mapping root = (YamlNode.Mapping) parse(file.text());
    List<YamlNode> resources = new ArrayList<>(YamlNodes.items(YamlNodes.get(root, "resources")));
    YamlNode nodes;
    if (names.size() < members) {
      nodes = YamlNodes.texts(List.of(names.get(0), names.get(1), THIRD));
      resources.add(parse(THIRD_DEVICE));
    } else {
      nodes =
          YamlNodes.get(root, "nodes") instanceof YamlNode.Mapping byName
              ? YamlNodes.without(byName, names.get(2))
              : YamlNodes.texts(names.subList(0, 2));
      resources.removeIf(resource -> names.get(2).equals(hostListOf(resource)));
    }
    root = YamlNodes.with(root, "nodes", nodes);
    return YamlNodes.toLine(YamlNodes.with(root, "resources", YamlNodes.list(resources)));
  }

  private static String hostListOf(YamlNode resource) {
    YamlNode parameters = YamlNodes.get(YamlNodes.asMap(resource), "parameters");
    return YamlNodes.getText(YamlNodes.asMap(parameters), "pcmk_host_list");
  }

  private static YamlNode parse(String text) throws InputException {
    return YamlTreeReader.parse(text, new ProblemCollector("cluster.yaml"));
  }
}
