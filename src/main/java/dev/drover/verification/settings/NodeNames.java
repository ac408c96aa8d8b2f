package dev.drover.verification.settings;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.AgentId;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Knows the names of nodes and of their attributes, and finds near misses of them. */
final class NodeNames {
  private static final int CHARACTERS_PER_EDIT = 6;
  private static final List<String> BUILT_IN_ATTRIBUTES =
      List.of("#uname", "#id", "#kind", "#is_dc", "#cluster-name", "#site-name");

  private final Set<String> nodes = new TreeSet<>();
  private final Set<String> attributes = new TreeSet<>();

  /**
   * Names that may become a node or an attribute later, such as the {@code name} of a ping
   * resource.
   */
  private final Set<String> announced = new HashSet<>();

  NodeNames(ClusterState state) {
    for (NodeConfig node : state.configuration().nodes()) {
      nodes.add(node.name());
      node.attributes().forEach(set -> attributes.addAll(set.values().keySet()));
    }
    for (NodeState node : state.status().nodes()) {
      nodes.add(node.name());
      announced.addAll(node.attributes().keySet());
    }
    state.configuration().allResources().forEach(this::addNamesOf);
  }

  private void addNamesOf(ResourceConfig resource) {
    AgentId agent = resource.agent();
    if (agent != null && agent.isRemoteConnection()) {
      nodes.add(resource.id());
    }
    if (agent == null || !agent.isFenceDevice()) {
      Stream.concat(resource.parameters().stream(), resource.meta().stream())
          .forEach(set -> announced.addAll(set.values().values()));
    }
  }

  /**
   * Returns the attribute that was probably meant. Other names may be those of attributes that an
   * agent sets later.
   */
  Optional<String> findIntendedAttribute(String name) {
    if (BUILT_IN_ATTRIBUTES.contains(name)
        || attributes.contains(name)
        || announced.contains(name)) {
      return Optional.empty();
    }
    return SpellingSuggestion.closest(name, BUILT_IN_ATTRIBUTES, 1)
        .or(() ->
            SpellingSuggestion.closest(
                name, attributes, Math.max(1, name.length() / CHARACTERS_PER_EDIT)));
  }

  /**
   * Returns the node that was probably meant; empty if the name is that of a node, or resembles
   * none.
   */
  Optional<String> findIntendedNode(String name) {
    return announced.contains(name) || nodes.stream().anyMatch(name::equalsIgnoreCase)
        ? Optional.empty()
        : SpellingSuggestion.closest(name, nodes);
  }
}
