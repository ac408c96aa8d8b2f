package dev.drover.controller.transition;

import dev.drover.controller.state.NodeDraft;
import dev.drover.controller.state.StatusDraft;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Records for each node which resources the cluster does not manage at present. When the cluster
 * manages a resource again, the resource is marked to be probed.
 */
public final class UnmanagedResourceRecorder {
  private static final String ALL_RESOURCES = "*";

  private UnmanagedResourceRecorder() {}

  /** Updates the records; returns the same object if nothing has changed. */
  public static ClusterState update(ClusterState state, UnmanagedResources unmanaged) {
    StatusDraft status = new StatusDraft(state);
    boolean changed = false;
    for (NodeState node : state.status().nodes()) {
      String before = node.flags().getOrDefault(NodeState.UNMANAGED_RESOURCES, "");
      Set<String> resources =
          unmanaged.nodes().contains(node.name()) ? Set.of(ALL_RESOURCES) : unmanaged.resources();
      String after = String.join(" ", new TreeSet<>(resources));
      if (!before.equals(after) && !node.name().isEmpty()) {
        NodeDraft draft = status.node(node.name());
        if (after.isEmpty()) {
          draft.flags().remove(NodeState.UNMANAGED_RESOURCES);
        } else {
          draft.flags().put(NodeState.UNMANAGED_RESOURCES, after);
        }
        if (node.wasLost()) {
          draft.claimUnattendedAfterLoss();
        }
        Set<String> previous = Set.copyOf(List.of(before.split(" ")));
        for (NodeState other : state.status().nodes()) {
          // People may have moved a service to a node that stays in maintenance.
          if (other.name().equals(node.name()) || unmanaged.nodes().contains(other.name())) {
            check(
                status.node(other.name()),
                state.configuration(),
                name -> matches(previous, name) && !matches(resources, name));
          }
        }
        changed = true;
      }
    }
    return changed ? status.toState() : state;
  }

  /** Has the resources that are managed again probed on a node, or claimed if it has left. */
  private static void check(
      NodeDraft node, Configuration configuration, Predicate<String> isManagedAgain) {
    String known = node.flags().getOrDefault(NodeState.CONFIGURED_AT_REMOVAL, ALL_RESOURCES);
    for (String name : node.historyNames().stream().filter(isManagedAgain).toList()) {
      node.requestProbe(name);
      String primitive = ResourceHistory.withoutInstanceNumber(name);
      if (!NodeState.lists(known, primitive) && configuration.findResource(primitive).isPresent()) {
        // A probe may have found the service of a removed resource, which is now stopped first.
        node.removeOperations(name, any -> true);
      }
    }
    Claim.of(node.flags(), isManagedAgain).stream()
        .filter(claim -> claim.evidence().isManual())
        .forEach(claim -> claim.with(false, Claim.Evidence.UNCHECKED).addTo(node.flags()));
  }

  private static boolean matches(Set<String> names, String resource) {
    int colon = resource.lastIndexOf(':');
    return names.contains(ALL_RESOURCES)
        || names.contains(resource)
        || (colon > 0 && names.contains(resource.substring(0, colon)));
  }
}
