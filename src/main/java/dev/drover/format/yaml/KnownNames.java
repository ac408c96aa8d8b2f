package dev.drover.format.yaml;

import dev.drover.format.UniqueName;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.InstanceName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks names of nodes, resources and constraints against those already read. */
public final class KnownNames {
  private final ProblemCollector problems;
  private final Set<String> nodes = new LinkedHashSet<>();
  private final Map<String, ResourceConfig> resources = new LinkedHashMap<>();

  /**
   * Connections to guest nodes. They have the name of the node and are not configured themselves.
   */
  private final Set<String> guestConnections = new LinkedHashSet<>();

  /** Templates and tags, which constraints may use in place of resources. */
  private final Set<String> templatesAndTags = new LinkedHashSet<>();

  /** All names of resources, templates and tags, including those of unfinished resources. */
  private final Set<String> usedNames = new LinkedHashSet<>();

  private final Set<String> constraints = new LinkedHashSet<>();

  KnownNames(ProblemCollector problems) {
    this.problems = problems;
  }

  /** Creates a checker with all names of a configuration. */
  public static KnownNames of(Configuration configuration, ProblemCollector problems) {
    KnownNames names = new KnownNames(problems);
    configuration.nodes().stream().map(NodeConfig::name).forEach(names.nodes::add);
    configuration.resources().forEach(names::addResource);
    names.templatesAndTags.addAll(configuration.tags().keySet());
    configuration.locations().forEach(each -> names.constraints.add(each.id()));
    configuration.colocations().forEach(each -> names.constraints.add(each.id()));
    configuration.orders().forEach(each -> names.constraints.add(each.id()));
    configuration.tickets().forEach(each -> names.constraints.add(each.id()));
    return names;
  }

  /** Adds a resource with its members and template, and the node that it leads to. */
  void addResource(ResourceConfig resource) {
    resources.put(resource.id(), resource);
    if (resource.agent() != null && resource.agent().isRemoteConnection()) {
      nodes.add(resource.id());
    }
    if (resource.template() != null) {
      templatesAndTags.add(resource.template());
    }
    resource.members().forEach(this::addResource);
    resource.meta().stream()
        .flatMap(set -> Stream.ofNullable(set.values().get("remote-node")))
        .forEach(this::addGuestNode);
  }

  /** Returns the names of the checks of a primitive, or of all if it is null. */
  public List<String> healthChecks(@Nullable String primitive) {
    return resources.values().stream()
        .filter(each -> primitive == null || each.id().equals(primitive))
        .flatMap(each -> CheckConfig.allIn(SettingSet.combine(each.meta())).stream())
        .map(CheckConfig::name)
        .toList();
  }

  private void addGuestNode(String node) {
    nodes.add(node);
    guestConnections.add(node);
  }

  /**
   * Returns whether a name is that of a replica's node, which is also the name of the connection to
   * it.
   *
   * @param acceptContainer whether to accept the names of containers as well
   */
  private boolean isReplicaName(String name, boolean acceptContainer) {
    int dash = name.lastIndexOf('-');
    if (dash < 0 || !name.substring(dash + 1).matches("0|[1-9]\\d{0,8}")) {
      return false;
    }
    int number = Integer.parseInt(name.substring(dash + 1));
    String prefix = name.substring(0, dash);
    return resources.values().stream()
        .filter(each -> each.container() != null && number < each.container().replicas())
        .anyMatch(each ->
            prefix.equals(each.id()) || acceptContainer && prefix.equals(containerName(each)));
  }

  private static String containerName(ResourceConfig bundle) {
    return bundle.id() + "-" + Objects.requireNonNull(bundle.container()).engine();
  }

  void addNode(String name, TextPosition position) {
    if (!nodes.add(name)) {
      problems.add(position, name, "each node once");
    }
  }

  void addResourceName(String name, TextPosition position) {
    if (!usedNames.add(name)) {
      problems.add(position, name, "each name of a resource, template or tag once");
    }
  }

  void addTemplateOrTag(String name, TextPosition position) {
    addResourceName(name, position);
    templatesAndTags.add(name);
  }

  /**
   * Adds a constraint, with a number if its preferred name is already used.
   *
   * @return the resulting name
   */
  String addConstraint(String preferredName) {
    return UniqueName.of(preferredName, 2, constraints::add);
  }

  void addConstraint(String name, TextPosition position) {
    if (!constraints.add(name)) {
      problems.add(position, name, "each name of a constraint once");
    }
  }

  public boolean hasNode(String name) {
    return nodes.contains(name) || isReplicaName(name, false);
  }

  /** Returns whether a name is that of a configured resource that is not a connection to a node. */
  public boolean isPlainResource(String name) {
    ResourceConfig resource = resources.get(name);
    return resource != null && (resource.agent() == null || !resource.agent().isRemoteConnection());
  }

  /** Returns whether a resource is configured or implied by a configured one. */
  private boolean hasResource(String name) {
    return resources.containsKey(name)
        || guestConnections.contains(name)
        || isReplicaName(name, true);
  }

  public void checkNode(String name, TextPosition position) {
    if (!name.isEmpty() && !hasNode(name)) {
      problems.addUnknownWord(position, name, "the name of a node", nodes);
    }
  }

  /** Checks the name of a resource, or of a clone instance with its number. */
  public void checkResource(String name, TextPosition position) {
    if (!name.isEmpty() && !hasResource(name) && !hasResource(InstanceName.primitiveOf(name))) {
      problems.addUnknownWord(position, name, "the name of a resource", resources.keySet());
    }
  }

  /** Returns whether a name is that of a resource, tag or template. */
  boolean hasConstraintTarget(String name) {
    return templatesAndTags.contains(name) || hasResource(name);
  }

  /** Checks the name of a resource, tag or template. */
  void checkConstraintTarget(String name, TextPosition position) {
    if (!name.isEmpty() && !hasConstraintTarget(name)) {
      List<String> known = new ArrayList<>(resources.keySet());
      known.addAll(templatesAndTags);
      problems.addUnknownWord(position, name, "the name of a resource, tag or template", known);
    }
  }

  boolean hasResourceOrNode(String name) {
    return hasResource(name) || hasNode(name);
  }

  public void checkResourceOrNode(String name, TextPosition position) {
    if (!name.isEmpty() && !hasResourceOrNode(name)) {
      List<String> known = new ArrayList<>(resources.keySet());
      known.addAll(nodes);
      problems.addUnknownWord(position, name, "the name of a resource or node", known);
    }
  }

  boolean hasFenceDevice(String name) {
    ResourceConfig resource = resources.get(name);
    return name.equals(Configuration.FencingLevel.WATCHDOG)
        || (resource != null && resource.agent() != null && resource.agent().isFenceDevice());
  }

  public void checkFenceDevice(String name, TextPosition position) {
    if (!hasFenceDevice(name)) {
      List<String> known =
          resources.values().stream()
              .filter(each -> each.agent() != null && each.agent().isFenceDevice())
              .map(ResourceConfig::id)
              .toList();
      problems.addUnknownWord(position, name, "the name of a fencing device", known);
    }
  }

  public void checkConstraint(String name, TextPosition position) {
    if (!constraints.contains(name)) {
      problems.addUnknownWord(position, name, "the name of a constraint", constraints);
    }
  }

  /** Reads and checks the name of a node; returns null if the key is missing. */
  public @Nullable String readNode(MapReader map, String key) {
    String node = map.text(key);
    if (node != null) {
      checkNode(node, map.valuePosition(key));
    }
    return node;
  }
}
