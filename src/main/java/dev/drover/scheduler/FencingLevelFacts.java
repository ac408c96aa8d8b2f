package dev.drover.scheduler;

import dev.drover.devices.FencingTopology;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.FencingLevelTarget;
import dev.drover.model.fact.MatchingFencingLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import dev.drover.scheduler.facts.NodeTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the configured fencing levels that match the nodes that are fenced. */
final class FencingLevelFacts {
  private FencingLevelFacts() {}

  static List<MatchingFencingLevel> of(
      RuleSession session, ClusterState state, NodeTable nodes, Instant now) {
    Set<String> fencedNodes = new TreeSet<>();
    session.facts(Fence.class).forEach(fact -> fencedNodes.add(fact.node()));
    if (fencedNodes.isEmpty() || state.configuration().fencingLevels().isEmpty()) {
      return List.of();
    }
    FencingTopology topology = FencingTopologyBuilder.build(state, now);
    List<MatchingFencingLevel> facts = new ArrayList<>();
    for (String node : fencedNodes) {
      for (FencingLevelTarget target : FencingLevelTarget.values()) {
        int index = 0;
        for (FencingLevel level : topology.matchingLevels(nodes.nameOf(node), target)) {
          // Levels with the same number are tried in the order of the configuration.
          index = Math.max(index + 1, level.index());
          facts.add(new MatchingFencingLevel(node, target, index, level.devices()));
        }
      }
    }
    return facts;
  }
}
