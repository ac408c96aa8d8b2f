package dev.drover.daemon.command.changes;

import dev.drover.controller.transition.ResourceCleanup;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.CleanUpResource;
import java.time.InstantSource;
import java.util.Set;

/** Forgets the failures of a resource, so that it is probed again. On the event loop only. */
public final class CleanupHandler {

  private final InstantSource clock;
  private final ClusterRules rules;

  public CleanupHandler(InstantSource clock, ClusterRules rules) {
    this.clock = clock;
    this.rules = rules;
  }

  public void cleanUp(CleanUpResource command, LeaderCommandContext request) {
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
    request.changeStatus(
        ResourceCleanup.of(state, historyNames, onlyNode),
        "cleanup of " + resource + " by " + request.requestedBy(),
        clock.instant());
    request.respondOnceCommitted("");
  }
}
