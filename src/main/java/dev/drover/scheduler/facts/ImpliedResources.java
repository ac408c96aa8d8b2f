package dev.drover.scheduler.facts;

import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ResourceHistory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the resources and nodes that the configuration implies: the resources of bundles, the
 * connections to guest nodes, and the nodes behind connections.
 */
final class ImpliedResources {

  private final Set<String> removedRemoteNodes = new LinkedHashSet<>();

  private final List<ResourceConfig> resources = new ArrayList<>();
  private final List<ResourceConfig> guestConnections = new ArrayList<>();
  private final Map<String, NodeKind> impliedNodes = new LinkedHashMap<>();
  private final Map<String, BundleExpansion> bundleExpansions = new LinkedHashMap<>();
  private final Set<String> usedNames = new LinkedHashSet<>();

  ImpliedResources(ClusterState state) {
    Configuration configuration = state.configuration();
    configuration.resources().forEach(this::collectNames);
    configuration.resources().forEach(this::findRemoteNodes);
    for (ResourceConfig resource : configuration.resources()) {
      if (resource.kind() == ResourceKind.BUNDLE) {
        addBundle(resource);
      } else {
        resources.add(resource);
      }
    }
    resources.addAll(guestConnections);
    findRemovedConnections(
        state.status().nodes().stream().flatMap(node -> node.history().stream()).toList());
  }

  /** Returns the outermost resources, implied ones included. */
  List<ResourceConfig> resources() {
    return resources;
  }

  /** Returns the expansion of each bundle by its name. */
  Map<String, BundleExpansion> bundleExpansions() {
    return bundleExpansions;
  }

  /** Returns the replicas of each bundle by its name. */
  Map<String, List<BundleReplica>> replicas() {
    Map<String, List<BundleReplica>> replicas = new LinkedHashMap<>();
    bundleExpansions.forEach((bundle, expansion) -> replicas.put(bundle, expansion.replicas()));
    return replicas;
  }

  /**
   * Returns the configured nodes with corrected kinds, followed by the nodes that only connections
   * imply.
   */
  List<NodeConfig> withImpliedNodes(List<NodeConfig> configured) {
    List<NodeConfig> nodes = new ArrayList<>();
    Map<String, NodeKind> undeclared = new LinkedHashMap<>(impliedNodes);
    for (NodeConfig node : configured) {
      undeclared.remove(node.name());
      nodes.add(node.withKind(impliedNodes.getOrDefault(node.name(), node.kind())));
    }
    undeclared.forEach(
        (name, kind) -> nodes.add(new NodeConfig(name, name, kind, List.of(), List.of())));
    return nodes;
  }

  /** Returns the names of nodes that are known only from the history of a removed connection. */
  Set<String> removedRemoteNodes(List<NodeConfig> configured) {
    Set<String> names = new LinkedHashSet<>(removedRemoteNodes);
    configured.forEach(node -> names.remove(node.name()));
    return names;
  }

  private void collectNames(ResourceConfig resource) {
    usedNames.add(resource.id());
    resource.members().forEach(this::collectNames);
  }

  private void findRemoteNodes(ResourceConfig resource) {
    if (PrimitiveDefinition.isRemoteConnection(resource.agent())) {
      impliedNodes.put(resource.id(), NodeKind.REMOTE);
    } else if (resource.kind() == ResourceKind.GROUP) {
      resource.members().forEach(this::findGuestNode);
    } else {
      findGuestNode(resource);
    }
  }

  /** Adds the guest node of a resource that has one, and its connection. */
  private void findGuestNode(ResourceConfig resource) {
    GuestNodeConfig.of(resource)
        .filter(guestNode -> usedNames.add(guestNode.node()))
        .ifPresent(guestNode -> {
          impliedNodes.put(guestNode.node(), NodeKind.GUEST);
          guestConnections.add(ImpliedConnections.createForGuestNode(guestNode, resource.id()));
        });
  }

  /** Adds the nodes of connections that are recorded in the history but no longer configured. */
  private void findRemovedConnections(List<ResourceHistory> histories) {
    List<ResourceHistory> removed =
        histories.stream()
            .filter(history -> PrimitiveDefinition.isRemoteConnection(history.agent()))
            .filter(history -> !usedNames.contains(history.resource()))
            .toList();
    Set<String> launchers = new LinkedHashSet<>();
    if (!removed.isEmpty()) {
      launchers.addAll(usedNames);
      histories.forEach(history -> launchers.add(history.resource()));
    }
    for (ResourceHistory history : removed) {
      boolean isGuest = launchers.contains(history.attributes().getOrDefault("container", ""));
      removedRemoteNodes.add(history.resource());
      impliedNodes.putIfAbsent(history.resource(), isGuest ? NodeKind.GUEST : NodeKind.REMOTE);
    }
  }

  /**
   * Adds a bundle. It is ignored if it contains a resource but the cluster cannot connect to its
   * containers.
   */
  private void addBundle(ResourceConfig bundle) {
    if (bundle.container() == null) {
      return;
    }
    BundleExpansion expansion = new BundleExpansion(bundle, bundle.container(), usedNames);
    if (expansion.isReachable() || bundle.members().isEmpty()) {
      bundleExpansions.put(bundle.id(), expansion);
      resources.add(expansion.toExpandedConfig());
      expansion.replicas().stream()
          .map(BundleReplica::connection)
          .filter(node -> !node.isEmpty())
          .forEach(node -> impliedNodes.put(node, NodeKind.GUEST));
    }
  }
}
