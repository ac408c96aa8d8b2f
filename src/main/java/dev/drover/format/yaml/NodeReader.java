package dev.drover.format.yaml;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.Prose;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.NodeKind;
import dev.drover.model.Score;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedMembership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads the nodes of a cluster file and their initial states. The file has a list of names, or a
 * map from names to settings.
 */
final class NodeReader {
  private static final List<String> STATES =
      List.of("online", "pending", "offline", "lost", "unseen");
  private static final List<String> KEYS =
      List.of("id", "kind", "attributes", "utilization", "score", "state", "reports", "watchdog");

  private final ProblemCollector problems;
  private final KnownNames names;
  private final SettingReader settingReader;
  private final List<NodeConfig> configured = new ArrayList<>();
  private final List<NodeState> reported = new ArrayList<>();

  NodeReader(ProblemCollector problems, KnownNames names) {
    this.problems = problems;
    this.names = names;
    this.settingReader = new SettingReader(problems);
  }

  List<NodeConfig> configured() {
    return List.copyOf(configured);
  }

  List<NodeState> reported() {
    return List.copyOf(reported);
  }

  /**
   * Reads all nodes.
   *
   * @param defaultState the state of members for which the file has none
   */
  void read(MapReader cluster, String defaultState) {
    YamlNode nodes = cluster.requiredNode("nodes");
    YamlNode emptyMapping = new YamlNode.Mapping(Map.of(), nodes.position());
    if (!(nodes instanceof YamlNode.Mapping byName)) {
      for (YamlNode.Scalar each : cluster.texts("nodes")) {
        readNode(each.value(), each.position(), emptyMapping, defaultState);
      }
    } else {
      for (Map.Entry<String, YamlNode.Entry> node : byName.entries().entrySet()) {
        YamlNode.Entry field = node.getValue();
        boolean isEmpty = field.value() instanceof YamlNode.Scalar text && text.value().isEmpty();
        readNode(
            node.getKey(),
            field.keyPosition(),
            isEmpty ? emptyMapping : field.value(),
            defaultState);
      }
    }
    if (configured.isEmpty() && cluster.hasKey("nodes")) {
      problems.add(nodes.position(), new Prose("no nodes"), "at least one");
    }
  }

  private void readNode(String name, TextPosition position, YamlNode value, String defaultState) {
    names.addNode(name, position);
    MapReader mapReader = MapReader.open(value, "a node", KEYS, problems);
    mapReader.checkName(name, position);
    boolean remote = "remote".equals(mapReader.oneOf("kind", List.of("member", "remote")));
    String id = mapReader.hasKey("id") ? mapReader.newName("id") : name;
    configured.add(
        new NodeConfig(
            id,
            name,
            remote ? NodeKind.REMOTE : NodeKind.MEMBER,
            settingReader.readValues(
                mapReader.node("attributes"), name + "-attributes", OptionScope.NODE),
            settingReader.readValues(mapReader.node("utilization"), name + "-utilization"),
            Objects.requireNonNullElse(mapReader.score("score"), Score.ZERO)));
    String state =
        Objects.requireNonNullElse(
            mapReader.oneOf("state", STATES), remote ? "unseen" : defaultState);
    if (!state.equals("unseen")) {
      reported.add(
          nodeState(id, name, remote, state, mapReader.map("reports"), readFlags(mapReader)));
    }
  }

  private static Map<String, String> readFlags(MapReader mapReader) {
    Duration resetsWithin = mapReader.duration("watchdog");
    return resetsWithin == null
        ? Map.of()
        : Map.of(NodeFlag.SELF_FENCING_TIME.name(), Long.toString(resetsWithin.toMillis()));
  }

  private static NodeState nodeState(
      String id,
      String name,
      boolean remote,
      String state,
      Map<String, String> attributes,
      Map<String, String> flags) {
    ReportedMembership membership =
        switch (state) {
          case "online" -> ReportedMembership.ONLINE;
          case "pending" -> ReportedMembership.PENDING;
          case "offline" -> ReportedMembership.OFFLINE;
          default -> ReportedMembership.UNEXPECTEDLY_DOWN;
        };
    return new NodeState(
            id,
            name,
            remote,
            null,
            null,
            null,
            null,
            flags,
            attributes,
            Map.of(),
            List.of(),
            Map.of())
        .withMembership(membership);
  }
}
