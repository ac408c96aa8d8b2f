package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The remote and guest nodes that the resources of a configuration imply, without those of bundles.
 *
 * @param kinds the kind of each node, by its name
 * @param machines the resource that each guest node runs in, by the node's name
 */
public record RemoteNodes(Map<String, NodeKind> kinds, Map<String, String> machines) {
  /** Finds the nodes of a configuration. Resources inside a clone imply none. */
  public static RemoteNodes of(Configuration configuration) {
    RemoteNodes found = new RemoteNodes(new LinkedHashMap<>(), new LinkedHashMap<>());
    for (ResourceConfig resource : configuration.resources()) {
      AgentId agent = resource.agent();
      if (agent != null && agent.isRemoteConnection()) {
        found.kinds.put(resource.id(), NodeKind.REMOTE);
      } else {
        (resource.kind() == ResourceKind.GROUP ? resource.members().stream() : Stream.of(resource))
            .forEach(machine -> found.addGuestOf(machine, configuration));
      }
    }
    return found;
  }

  private void addGuestOf(ResourceConfig machine, Configuration configuration) {
    GuestNodeConfig.of(machine)
        .map(GuestNodeConfig::node)
        .filter(guest -> configuration.findResource(guest).isEmpty())
        .filter(guest -> machines.putIfAbsent(guest, machine.id()) == null)
        .ifPresent(guest -> kinds.put(guest, NodeKind.GUEST));
  }

  /** Returns a configuration that lists its remote and guest nodes like all other nodes. */
  public static Configuration declaredIn(Configuration configuration) {
    Map<String, NodeKind> undeclared = of(configuration).kinds;
    if (undeclared.isEmpty()) {
      return configuration;
    }
    List<NodeConfig> nodes = new ArrayList<>();
    for (NodeConfig node : configuration.nodes()) {
      NodeKind kind = undeclared.remove(node.name());
      nodes.add(kind == null ? node : node.withKind(kind));
    }
    undeclared.forEach(
        (name, kind) -> nodes.add(new NodeConfig(name, name, kind, List.of(), List.of())));
    return configuration.withNodes(nodes);
  }
}
