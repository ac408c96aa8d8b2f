package dev.drover.controller.transition;

import dev.drover.controller.state.NodeDraft;
import dev.drover.controller.state.StatusDraft;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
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
        Predicate<String> isManagedAgain =
            name ->
                wasUnmanaged(node, name)
                    && !NodeState.lists(after, ResourceHistory.withoutInstanceNumber(name));
        check(draft, state.configuration(), isManagedAgain);
        if (!before.isEmpty()) {
          draft.requestProbes();
        }
        // People may have moved a service to a node that stays in maintenance.
        Predicate<String> wasMovable =
            name -> state.status().nodes().stream().allMatch(each -> wasUnmanaged(each, name));
        state.status().nodes().stream()
            .filter(other -> unmanaged.nodes().contains(other.name()))
            .map(other -> status.node(other.name()))
            .forEach(other -> check(other, state.configuration(), isManagedAgain.and(wasMovable)));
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
        node.removeHistory(name);
      }
    }
    Claim.of(node.flags(), isManagedAgain).stream()
        .filter(claim -> claim.evidence().isManual())
        .forEach(claim -> claim.with(false, Claim.Evidence.UNCHECKED).addTo(node.flags()));
  }

  private static boolean wasUnmanaged(NodeState node, String resource) {
    return NodeState.lists(
        node.flags().get(NodeState.UNMANAGED_RESOURCES),
        ResourceHistory.withoutInstanceNumber(resource));
  }
}
