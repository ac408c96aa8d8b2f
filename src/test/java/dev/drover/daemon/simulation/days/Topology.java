package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Setup;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The ways in which the machines of a shipped cluster file can vote. */
enum Topology {
  PAIR(2, List.of()),
  WITNESS(2, List.of(Setup.WITNESS)),
  THREE_MEMBERS(3, List.of());

  /** The name of an added member, which comes after those of the shipped files. */
  private static final String THIRD = "third";

  private static final String THIRD_DEVICE =
      "{primitive: fence-third, agent: \"stonith:fence_ipmilan\", parameters: {pcmk_host_list: third, ip: 192.0.2.203}}";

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
    return Setup.of(
        1,
        shipped.withText(resize(shipped)),
        witnesses.isEmpty()
            ? Set.of(Setup.Feature.RETRYING_DEVICE)
            : Set.of(Setup.Feature.RETRYING_DEVICE, Setup.Feature.WITNESS));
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
