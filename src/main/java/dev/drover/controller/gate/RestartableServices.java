package dev.drover.controller.gate;

import dev.drover.model.config.RemoteNodes;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the services that a member of a pair may restart in place, after it has lost the other one.
 *
 * <p>A pair commits nothing without both members, and no operation is sent before its commit. So
 * this member's log shows every start elsewhere, and every stop here, even one that never arrived.
 * While it keeps its claim, the other member must turn it off before it starts the service.
 */
public final class RestartableServices {
  private RestartableServices() {}

  /**
   * Returns the names under which the node knows these services.
   *
   * @param state the state after all entries of the member's log, committed or not
   * @param started the resources that the node has started since its boot, and not begun to stop
   */
  public static Set<String> find(
      ClusterState state, String node, Collection<String> started, Instant now) {
    ActivationLimits limits = new ActivationLimits(state.configuration());
    // A guest node connects only to a leader.
    Collection<String> machines = RemoteNodes.of(state.configuration()).machines().values();
    NodeState own = state.status().findNode(node).orElse(null);
    List<NodeState> others =
        state.status().nodes().stream().filter(other -> !other.name().equals(node)).toList();
    Set<String> services = new TreeSet<>();
    for (String resource : started) {
      String primitive = InstanceName.primitiveOf(resource);
      boolean runsOnce = !resource.equals(primitive) || limits.maximum(primitive, false, now) <= 1;
      if (own != null
          && isAssigned(resource, own)
          && !machines.contains(resource)
          && !(runsOnce && others.stream().anyMatch(other -> mayRun(resource, other)))) {
        services.add(resource);
      }
    }
    return services;
  }

  /** Whether the cluster manages a service on a node, and has not told the node to stop it. */
  private static boolean isAssigned(String resource, NodeState node) {
    Claim claim = node.findClaim(resource);
    return claim != null
        && !node.isUnmanaged(claim.primitive())
        && node.findHistory(resource)
            .filter(ResourceHistory::mayBeActive)
            .filter(history ->
                history.operations().stream().noneMatch(any -> any.runningTask() == Task.STOP))
            .isPresent();
  }

  /** Whether a node has a claim, or has yet to be probed, as after a maintenance. */
  private static boolean mayRun(String resource, NodeState node) {
    return node.findClaim(resource) != null
        || (node.belongsToCluster()
            && node.findHistory(resource)
                .filter(history -> history.attributes().containsKey(ResourceHistory.PROBE_AGAIN))
                .isPresent());
  }
}
