package dev.drover.controller.transition;

import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.NotificationRound.Instance;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Records for each node which resources the cluster does not manage at present. When the cluster
 * manages a resource again, the resource is marked to be probed.
 */
public final class UnmanagedResourceRecorder {

  private UnmanagedResourceRecorder() {}

  /**
   * Updates the records; returns the same object if nothing has changed.
   *
   * @param plannedStarts the instances that the last plan is still starting. It has managed them,
   *     although another instance of their clone was on a node in maintenance. Their probe could
   *     only follow the start, and would hold the whole clone until then.
   */
  public static ClusterState update(
      ClusterState state, UnmanagedResources unmanaged, Set<Instance> plannedStarts) {
    StatusDraft status = new StatusDraft(state);
    boolean changed = false;
    for (NodeState node : state.status().nodes()) {
      NameList before = node.get(NodeFlag.UNMANAGED_RESOURCES, NameList.NONE);
      NameList after =
          unmanaged.nodes().contains(node.name())
              ? NameList.ALL
              : NameList.of(new TreeSet<>(unmanaged.resources()));
      if (!before.equals(after) && !node.name().isEmpty()) {
        NodeDraft draft = status.node(node.name());
        draft.set(NodeFlag.UNMANAGED_RESOURCES, after.equals(NameList.NONE) ? null : after);
        if (node.wasLost()) {
          draft.claimUnattendedAfterLoss();
        }
        Predicate<String> isManagedAgain =
            name -> wasUnmanaged(node, name) && !after.contains(InstanceName.primitiveOf(name));
        Predicate<String> isStarting =
            name ->
                !before.equals(NameList.ALL)
                    && plannedStarts.contains(new Instance(name, node.name()));
        check(draft, state.configuration(), isManagedAgain.and(isStarting.negate()));
        if (!before.equals(NameList.NONE)) {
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
    NameList known = node.get(NodeFlag.CONFIGURED_AT_REMOVAL, NameList.ALL);
    for (String name : node.historyNames().stream().filter(isManagedAgain).toList()) {
      node.requestProbe(name);
      String primitive = InstanceName.primitiveOf(name);
      if (!known.contains(primitive) && configuration.findResource(primitive).isPresent()) {
        // A probe may have found the service of a removed resource, which is now stopped first.
        node.removeHistory(name);
      }
    }
    node.claims(isManagedAgain).stream()
        .filter(claim -> claim.evidence().isManual())
        .forEach(claim -> node.addClaim(claim.with(false, Claim.Evidence.UNCHECKED)));
  }

  private static boolean wasUnmanaged(NodeState node, String resource) {
    return node.isUnmanaged(InstanceName.primitiveOf(resource));
  }
}
