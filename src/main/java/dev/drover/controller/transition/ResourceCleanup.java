package dev.drover.controller.transition;

import dev.drover.controller.state.NodeDraft;
import dev.drover.controller.state.StatusDraft;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Deletes the failures and the operation history of resources, so that they are probed again. */
public final class ResourceCleanup {
  private ResourceCleanup() {}

  /**
   * Returns the change of the status.
   *
   * @param historyNames the names under which nodes record the resources
   * @param onlyNode null for all nodes
   */
  public static Consumer<StatusDraft> of(
      ClusterState state, Set<String> historyNames, @Nullable String onlyNode) {
    // On these nodes only the history shows which resources still run.
    Set<String> absentNodes =
        state.status().nodes().stream()
            .filter(node -> node.hasLeftWithRunningResources() || node.wasLost())
            .map(NodeState::name)
            .collect(Collectors.toSet());
    List<String> nodes =
        state.configuration().nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> onlyNode == null || node.equals(onlyNode))
            .filter(node -> !absentNodes.contains(node))
            .toList();
    return status -> nodes.forEach(node -> forget(status.node(node), historyNames));
  }

  private static void forget(NodeDraft node, Set<String> historyNames) {
    for (String name : historyNames) {
      ClusterActionEffects.clearFailures(node, name);
      node.removeHistory(name);
    }
  }
}
