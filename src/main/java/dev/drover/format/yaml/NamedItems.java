package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNode.Mapping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the named parts of a cluster file, so that two files can be compared part by part: the
 * entries of a map, or the resources, constraints and sets in a list.
 */
final class NamedItems {
  private static final String NODES = "nodes";

  /** The keys of which one alone names an item of a list. */
  private static final List<String> NAME_KEYS =
      List.of("id", "primitive", "group", "clone", "bundle", "template", "alert", "recipient");

  /** The keys that together name an item of a list, as far as it has them. */
  private static final List<String> PART_KEYS =
      List.of(
          "operation",
          "interval",
          "locate",
          "locate-pattern",
          "on",
          "colocate",
          "with",
          "order",
          "ticket",
          "resource",
          "node",
          "pattern",
          "attribute",
          "level");

  private NamedItems() {}

  /** Parses a text. A list of node names becomes a map, so that it can be compared with one. */
  static YamlNode parse(String text) throws InputException {
    ProblemCollector problems = ProblemCollector.forStoredText("a configuration");
    YamlNode root = YamlTreeReader.parse(text, problems);
    problems.throwIfAny();
    return withNodeMap(root);
  }

  private static @Nullable YamlNode nodes(YamlNode root) {
    return root instanceof Mapping map ? YamlNodes.get(map, NODES) : null;
  }

  /** Replaces a list of node names by a map. */
  static YamlNode withNodeMap(YamlNode root) {
    YamlNode nodes = nodes(root);
    if (nodes == null || nodes instanceof Mapping) {
      return root;
    }
    Map<String, Entry> names = new LinkedHashMap<>();
    ProblemCollector ignored = ProblemCollector.forStoredText("a configuration");
    for (YamlNode.Scalar name :
        MapReader.openWithAnyKeys(root, "a cluster", ignored).texts(NODES)) {
      names.put(name.value(), new Entry(name.position(), new YamlNode.Scalar("", name.position())));
    }
    return YamlNodes.withValue(root, NODES, new Mapping(names, nodes.position()));
  }

  /**
   * Replaces a map of nodes by a list of their names, if no node has settings and another file also
   * has a list.
   */
  static YamlNode withFormerNodeList(YamlNode root, YamlNode former) {
    YamlNode formerNodes = nodes(former);
    if (!(nodes(root) instanceof Mapping names)
        || formerNodes == null
        || formerNodes instanceof Mapping
        || names.entries().values().stream().anyMatch(node -> !isMissing(node.value()))) {
      return root;
    }
    YamlNode list =
        new YamlNode.Sequence(
            names.entries().keySet().stream()
                .map(name -> (YamlNode) new YamlNode.Scalar(name, names.position()))
                .toList(),
            names.position());
    return YamlNodes.withValue(
        root, NODES, YamlEditor.hasSameContent(list, formerNodes) ? formerNodes : list);
  }

  private static boolean isMissing(YamlNode node) {
    return node instanceof YamlNode.Scalar text && text.isMissing();
  }

  /** Returns the parts of a map or list by name; empty if not every part has its own name. */
  static Optional<Map<String, YamlNode>> of(YamlNode node) {
    Map<String, YamlNode> items = new LinkedHashMap<>();
    if (node instanceof YamlNode.Mapping map) {
      map.entries().forEach((key, entry) -> items.put(key, entry.value()));
      return Optional.of(items);
    }
    if (!(node instanceof YamlNode.Sequence list)) {
      return Optional.empty();
    }
    for (YamlNode item : list.items()) {
      String name = item instanceof YamlNode.Mapping map ? name(map) : "";
      if (name.isEmpty() || items.put(name, item) != null) {
        return Optional.empty();
      }
    }
    return Optional.of(items);
  }

  private static String name(YamlNode.Mapping item) {
    for (String key : NAME_KEYS) {
      YamlNode name = YamlNodes.get(item, key);
      if (name != null) {
        return nameText(name);
      }
    }
    String parts =
        PART_KEYS.stream()
            .map(key -> YamlNodes.get(item, key))
            .filter(Objects::nonNull)
            .map(NamedItems::nameText)
            .collect(Collectors.joining(" "));
    return parts.isEmpty() ? item.entries().keySet().stream().findFirst().orElse("") : parts;
  }

  private static String nameText(YamlNode node) {
    if (node instanceof YamlNode.Sequence list) {
      return list.items().stream().map(NamedItems::nameText).collect(Collectors.joining(" then "));
    }
    if (node instanceof YamlNode.Scalar text && !text.value().isEmpty()) {
      return text.value();
    }
    return node.displayText().toString();
  }
}
