package dev.drover.model.guard;

import dev.drover.model.plan.ExecutionPolicy.UnmanagedResources;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.RememberedStart;
import java.util.Comparator;
import java.util.Optional;

/**
 * Decides where an operator may start a stopped unit that has the default guard: on the node where
 * it last ran, while the cluster starts it nowhere. That adds no second copy, because the cluster
 * probes that node before it starts the unit again, and the probe takes the permit back.
 */
public final class UnmanagedUnits {
  private final ClusterState state;
  private final UnmanagedResources unmanaged;

  public UnmanagedUnits(ClusterState state, UnmanagedResources unmanaged) {
    this.state = state;
    this.unmanaged = unmanaged;
  }

  /** Whether a node lets an operator start the unit of a resource without having its claim. */
  public boolean isLeftToOperator(String resource, GuardedService unit, String node) {
    return unit.guard() == StartGuard.DEFAULT
        && unit.agent().mayBeUnit()
        && isUnmanagedEverywhere(resource, node)
        && findLastNode(resource).filter(node::equals).isPresent()
        && !isClaimed(resource, unit);
  }

  /**
   * The maintenance of the last node alone does not suffice: it holds a resource only while that
   * runs there. The flags of the nodes count too, because their change is what causes the probes.
   */
  private boolean isUnmanagedEverywhere(String resource, String lastNode) {
    boolean isHeld =
        unmanaged.nodes().contains(lastNode)
            ? state.configuration().nodes().stream()
                .allMatch(node -> unmanaged.nodes().contains(node.name()))
            : unmanaged.resources().contains(resource);
    return isHeld
        && state.status().nodes().stream()
            .filter(NodeState::belongsToCluster)
            .allMatch(node -> node.isUnmanaged(resource));
  }

  /** The instance of a clone has no location. */
  private Optional<String> findLastNode(String resource) {
    ClusterMemory memory = state.status().memory();
    Location location = memory.locations().get(resource);
    if (location != null) {
      return Optional.of(location.node());
    }
    return memory.lastStarts().stream()
        .filter(start -> InstanceName.primitiveOf(start.resource()).equals(resource))
        .max(Comparator.comparingLong(RememberedStart::time))
        .map(RememberedStart::node);
  }

  /** The unit may also be claimed under another name, as after a rename. */
  private boolean isClaimed(String resource, GuardedService unit) {
    return state.status().nodes().stream()
        .flatMap(node -> node.claims(any -> true).stream())
        .anyMatch(
            claim -> claim.primitive().equals(resource) || claim.agent().equals(unit.agent()));
  }
}
