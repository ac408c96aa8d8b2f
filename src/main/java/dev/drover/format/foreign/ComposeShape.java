package dev.drover.format.foreign;

import dev.drover.format.yaml.ClusterFileReader;
import java.io.StringReader;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Tells a Compose file by its keys. The key {@code services} alone proves nothing, because people
 * also write it for {@code resources}.
 */
final class ComposeShape {
  /** Spares most cluster files a further parse. */
  private static final Pattern NECESSARY_KEY =
      Pattern.compile("(services|include|image|build)[\"']?[ \\t]*+:");

  /** The parser's time grows with the square of a value's length. */
  private static final int MAX_LENGTH = 1 << 20;

  private static final Set<String> TOP_KEYS =
      Set.of(
          "version",
          "name",
          "include",
          "services",
          "networks",
          "volumes",
          "configs",
          "secrets",
          "models");

  /** A service has one of these, even in a file that only overrides another. */
  private static final Set<String> SERVICE_KEYS =
      Set.of(
          "<<",
          "build",
          "command",
          "container_name",
          "depends_on",
          "deploy",
          "entrypoint",
          "env_file",
          "environment",
          "extends",
          "healthcheck",
          "image",
          "labels",
          "logging",
          "networks",
          "ports",
          "profiles",
          "restart",
          "user",
          "volumes");

  private static final Set<String> RESOURCE_KEYS = Set.of("primitive", "agent", "group", "clone");
  private static final Set<String> IMAGE_KEYS = Set.of("image", "build");

  private ComposeShape() {}

  static boolean matches(String text) {
    if (text.length() > MAX_LENGTH || !NECESSARY_KEY.matcher(text).find()) {
      return false;
    }
    Map<String, Node> top = entries(parse(text));
    return !top.isEmpty() && (hasSections(top) || hasFirstFormat(top));
  }

  private static boolean hasSections(Map<String, Node> top) {
    if (!top.keySet().stream().allMatch(key -> TOP_KEYS.contains(key) || key.startsWith("x-"))) {
      return false;
    }
    if (!top.containsKey("services")) {
      return includesProjects(top);
    }
    Collection<Node> services = entries(top.get("services")).values();
    return services.stream().anyMatch(service -> hasAny(service, SERVICE_KEYS))
        && services.stream().noneMatch(service -> hasAny(service, RESOURCE_KEYS));
  }

  private static boolean includesProjects(Map<String, Node> top) {
    return top.get("include") instanceof SequenceNode;
  }

  /** In the first format of Compose, the services are at the top. */
  private static boolean hasFirstFormat(Map<String, Node> top) {
    return Collections.disjoint(top.keySet(), ClusterFileReader.KEYS)
        && top.values().stream().allMatch(service -> hasAny(service, IMAGE_KEYS));
  }

  private static boolean hasAny(Node map, Set<String> keys) {
    return !Collections.disjoint(entries(map).keySet(), keys);
  }

  /** Returns no entries for anything but a map. */
  private static Map<String, Node> entries(@Nullable Node node) {
    Map<String, Node> entries = new HashMap<>();
    if (node instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode key) {
          entries.put(key.getValue(), entry.getValueNode());
        }
      }
    }
    return entries;
  }

  /** Returns the first document; null if there is none, or if it is invalid. */
  private static @Nullable Node parse(String text) {
    LoaderOptions options = new LoaderOptions();
    // Nothing is constructed from the nodes, so aliases cost nothing, and any tag is harmless.
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    try {
      Iterator<Node> documents = new Yaml(options).composeAll(new StringReader(text)).iterator();
      return documents.hasNext() ? documents.next() : null;
    } catch (YAMLException reportedByReaderOfClusterFiles) {
      return null;
    }
  }
}
