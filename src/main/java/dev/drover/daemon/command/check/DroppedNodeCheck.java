package dev.drover.daemon.command.check;

import dev.drover.model.PacemakerState;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.state.ListedNodes;
import java.util.HashSet;
import java.util.Set;

/**
 * Rejects a configuration with which the rules would lose sight of a node's resources, and start
 * them elsewhere: one without the node, or one that gives its id to another node.
 */
public final class DroppedNodeCheck {
  private DroppedNodeCheck() {}

  /**
   * Checks a configuration that is to replace the present one.
   *
   * @throws IllegalArgumentException with the first such node
   */
  public static void check(Configuration configuration, ClusterState present) {
    Set<String> dropped = nodeNames(present.configuration());
    dropped.removeAll(nodeNames(configuration));
    for (NodeState node : present.status().nodes()) {
      Set<String> active =
          dropped.contains(node.name())
              ? node.activeOrClaimedResources(present.configuration())
              : Set.of();
      if (!active.isEmpty()) {
        throw new IllegalArgumentException(
            "the node `%s` is missing under `nodes`, but %s may be active there%nhint: keep the node, or remove it with `drover cluster node remove %1$s --directory DIR`"
                .formatted(node.name(), String.join(", ", active)));
      }
      if (dropped.contains(node.name())
          && node.get(NodeFlag.PACEMAKER) == PacemakerState.RUNNING
          && MigrationPhase.of(present.configuration()) != MigrationPhase.NONE) {
        throw new IllegalArgumentException(
            "the node `%s` is missing under `nodes`, but Pacemaker runs there%nhint: stop and mask it first"
                .formatted(node.name()));
      }
      configuration.nodes().forEach(configured -> checkId(configured, node, present));
    }
  }

  /** The state of a node keeps the id that the node had at its first report. */
  private static void checkId(NodeConfig configured, NodeState other, ClusterState present) {
    if (configured.id().equals(other.id())
        && !configured.name().equals(other.name())
        && present.configuration().nodes().stream()
            .noneMatch(node ->
                node.id().equals(configured.id()) && node.name().equals(configured.name()))) {
      throw new IllegalArgumentException(
          "the node `%s` has the id `%s`, by which the cluster knows `%s`%nhint: keep the ids of the nodes, and give a new node an unused one"
              .formatted(configured.name(), configured.id(), other.name()));
    }
  }

  private static Set<String> nodeNames(Configuration configuration) {
    Set<String> names = new HashSet<>();
    configuration.nodes().forEach(node -> names.add(node.name()));
    names.addAll(ListedNodes.remoteNodes(configuration));
    return names;
  }
}
