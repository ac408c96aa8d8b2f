package dev.drover.daemon.command;

import dev.drover.controller.protocol.NameCheck;
import dev.drover.controller.protocol.OperatorRequest.CleanUpResource;
import dev.drover.controller.state.NodeDraft;
import dev.drover.controller.transition.ClusterActionEffects;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Forgets the failures of a resource, so that it is probed again. On the event loop only. */
final class CleanupHandler {
  private final InstantSource clock;
  private final ClusterRules rules;

  CleanupHandler(InstantSource clock, ClusterRules rules) {
    this.clock = clock;
    this.rules = rules;
  }

  void cleanUp(CleanUpResource command, LeaderCommandContext request) {
    String resource = command.resource();
    ClusterState state = request.state();
    Configuration configuration = state.configuration();
    String onlyNode = command.node();
    if (onlyNode != null) {
      NameCheck.checkNode(configuration, onlyNode);
    }
    Set<String> historyNames =
        NameCheck.historyNames(
            rules.planner().plan(state, clock.instant()).decision().assessment(), resource);
    if (historyNames.isEmpty()) { // not even a removed resource has this name
      NameCheck.checkResource(configuration, resource);
    }
    // On these nodes only the history shows which resources still run.
    Set<String> absentNodes =
        state.status().nodes().stream()
            .filter(node -> node.hasLeftWithRunningResources() || isLost(node))
            .map(NodeState::name)
            .collect(Collectors.toSet());
    List<String> nodes =
        configuration.nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> onlyNode == null || node.equals(onlyNode))
            .filter(node -> !absentNodes.contains(node))
            .toList();
    request
        .leader()
        .clusterController()
        .changeStatus(
            status -> nodes.forEach(node -> forget(status.node(node), historyNames)),
            "cleanup of " + resource + " by " + request.requestedBy(),
            clock.instant());
    request.respondOnceCommitted("");
  }

  private static boolean isLost(NodeState node) {
    return node.wasLost();
  }

  private static void forget(NodeDraft node, Set<String> historyNames) {
    for (String name : historyNames) {
      ClusterActionEffects.clearFailures(node, name);
      node.removeHistory(name);
    }
  }
}
