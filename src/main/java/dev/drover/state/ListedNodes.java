package dev.drover.state;

import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes of nodes on top of the configuration file. So an older file neither has a
 * removed node fenced, nor hides what runs on an added one.
 */
public final class ListedNodes {
  private ListedNodes() {}

  /**
   * Returns a configuration with the added nodes, and without the removed ones.
   *
   * @param list null if the nodes were never changed
   */
  public static Configuration applyTo(Configuration file, @Nullable NodeList list) {
    if (list == null || (file.nodes().isEmpty() && file.resources().isEmpty())) {
      return file;
    }
    List<NodeConfig> nodes = new ArrayList<>(file.nodes());
    Set<String> known = remoteNodes(file);
    nodes.removeIf(node ->
        list.certifiedSince().containsKey(node.name())
            && !known.contains(node.name())
            && !runsResources(list, node.name()));
    nodes.forEach(node -> known.add(node.name()));
    for (String name : list.certifiedSince().keySet()) {
      if (runsResources(list, name) && !known.contains(name)) {
        nodes.add(new NodeConfig(name, name, NodeKind.MEMBER, List.of(), List.of()));
      }
    }
    return file.withNodes(List.copyOf(nodes));
  }

  private static boolean runsResources(NodeList list, String name) {
    PeerRole role = list.roleOf(name);
    return role == PeerRole.MEMBER || role == PeerRole.WORKER;
  }

  /** Returns the names of the remote and guest nodes that resources define. */
  public static Set<String> remoteNodes(Configuration configuration) {
    Set<String> names = new HashSet<>();
    configuration
        .allResources()
        .forEach(resource -> {
          AgentId agent = resource.agent();
          if (agent != null && agent.isRemoteConnection()) {
            names.add(resource.id());
          }
          ResourceConfig.GuestNodeConfig.of(resource).ifPresent(guest -> names.add(guest.node()));
        });
    return names;
  }

  /** Returns the overrides that are not about a removed node. */
  static List<ConfigurationOverride> retain(List<ConfigurationOverride> overrides, NodeList list) {
    return overrides.stream()
        .filter(override ->
            switch (override.kind()) {
              case NODE_ATTRIBUTE -> !list.wasRemoved(override.target());
              case LOCATION -> !list.wasRemoved(override.name());
              case RESOURCE_OPTION, CLUSTER_OPTION -> true;
            })
        .toList();
  }
}
