package dev.drover.daemon.command.check;

import dev.drover.controller.state.ListedNodes;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rejects a configuration without a node on which resources may be active. The rules would take
 * them for stopped, and start them elsewhere.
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
    nodeNames(configuration).forEach(dropped::remove);
    for (NodeState node : present.status().nodes()) {
      if (dropped.contains(node.name()) && !node.activeResources().isEmpty()) {
        throw new IllegalArgumentException(
            "the node `%s` is missing under `nodes`, but %s may be active there%nhint: keep the node, or remove it with `drover cluster node remove %1$s DIR`"
                .formatted(node.name(), String.join(", ", node.activeResources())));
      }
    }
  }

  private static Set<String> nodeNames(Configuration configuration) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    configuration.nodes().forEach(node -> names.add(node.name()));
    names.addAll(ListedNodes.remoteNodes(configuration));
    return names;
  }
}
