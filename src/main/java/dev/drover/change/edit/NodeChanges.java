package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.RemoteNodes;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Changes the nodes in a cluster file, and their attributes and capacities. */
public final class NodeChanges {
  public static final String ATTRIBUTES = "attributes";
  public static final String UTILIZATION = "utilization";
  private static final String SECTION = "nodes";
  private static final List<String> KEYS =
      List.of("id", "kind", ATTRIBUTES, UTILIZATION, "state", "reports", "watchdog");

  private final ClusterDocument document;

  public NodeChanges(ClusterDocument document) {
    this.document = document;
  }

  /** Adds a node without settings, unless the file has it. */
  public void add(String node) {
    if (!names().contains(node)) {
      document.setSection(
          SECTION,
          document.section(SECTION) instanceof YamlNode.Mapping map
              ? YamlNodes.with(map, node, YamlNodes.text(""))
              : YamlNodes.texts(Stream.concat(names().stream(), Stream.of(node)).toList()));
    }
  }

  /** Removes a node with its settings and its maintenance, if the file has it. */
  public void remove(String node) {
    if (names().contains(node)) {
      document.replaceOverride(
          ConfigurationOverride.Kind.NODE_ATTRIBUTE, node, StopOption.NODE_MAINTENANCE.key());
      document.setSection(
          SECTION,
          document.section(SECTION) instanceof YamlNode.Mapping map
              ? YamlNodes.without(map, node)
              : YamlNodes.texts(names().stream().filter(name -> !name.equals(node)).toList()));
    }
  }

  /** Changes attributes. An empty value removes one. */
  public void changeAttributes(String node, Map<String, String> changes) throws InputException {
    change(
        node,
        ATTRIBUTES,
        document.changeOverrides(ConfigurationOverride.Kind.NODE_ATTRIBUTE, node, changes));
  }

  /** Changes capacities. An empty value removes one. */
  public void changeUtilization(String node, Map<String, String> changes) throws InputException {
    change(node, UTILIZATION, changes);
    for (String name : changes.keySet()) {
      document.replaceOverride(
          ConfigurationOverride.Kind.NODE_ATTRIBUTE,
          node,
          ConfigurationOverride.UTILIZATION_PREFIX + name);
    }
  }

  private void change(String node, String key, Map<String, String> changes) throws InputException {
    YamlNode.Mapping old = settings(node);
    YamlNode.Mapping edited =
        ClusterDocument.withUnlessEmpty(
            old, key, SettingChanges.apply(YamlNodes.get(old, key), changes), KEYS);
    if (!edited.equals(old)) {
      document.setSection(SECTION, withSettings(node, edited));
    }
  }

  public List<String> names() {
    YamlNode nodes = document.section(SECTION);
    if (nodes instanceof YamlNode.Mapping map) {
      return List.copyOf(map.entries().keySet());
    }
    return YamlNodes.textItems(nodes);
  }

  public YamlNode.Mapping settings(String node) throws InputException {
    List<String> names = names();
    if (!names.contains(node)) {
      if (RemoteNodes.of(document.configuration()).kinds().containsKey(node)) {
        return YamlNodes.with(YamlNodes.map(), "kind", YamlNodes.text("remote"));
      }
      throw document.unknownName(node, "the name of a node", names);
    }
    return document.section(SECTION) instanceof YamlNode.Mapping map
            && YamlNodes.get(map, node) instanceof YamlNode.Mapping settings
        ? settings
        : YamlNodes.map();
  }

  /** Returns all nodes with new settings for one. A list of names becomes a map. */
  private YamlNode withSettings(String node, YamlNode.Mapping settings) {
    YamlNode value = settings.entries().isEmpty() ? YamlNodes.text("") : settings;
    if (document.section(SECTION) instanceof YamlNode.Mapping map) {
      return YamlNodes.with(map, node, value);
    }
    YamlNode.Mapping nodes = YamlNodes.map();
    for (String name : names()) {
      nodes = YamlNodes.with(nodes, name, YamlNodes.text(""));
    }
    return YamlNodes.with(nodes, node, value);
  }
}
