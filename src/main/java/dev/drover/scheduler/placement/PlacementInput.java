package dev.drover.scheduler.placement;

import dev.drover.model.fact.PlacementStrategy;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Holds everything that placement reads. The rules have evaluated all options before.
 *
 * @param nodes every node, sorted by name
 * @param resources every resource, by its id
 * @param roots the outermost resources, by priority and then in configuration order
 * @param links all colocations
 */
record PlacementInput(
    List<TargetNode> nodes,
    Map<String, TargetNode> nodesById,
    Map<String, ScoredResource> resources,
    List<ScoredResource> roots,
    List<ColocationLink> links,
    PlacementStrategy strategy,
    PromotionScoreReader agentScores) {
  PlacementInput {
    Objects.requireNonNull(strategy.nodeCriteria());
    Objects.requireNonNull(strategy.capacityScope());
  }

  /** Returns whether a resource may run on a node for which it has a score. */
  boolean accepts(int score) {
    return score > NodeScores.BAN && score >= Math.min(0, strategy.minimumScore().value());
  }

  /**
   * Returns whether a resource may run on a node. A mandatory colocation outweighs finite scores.
   */
  boolean allows(ScoredResource resource, int score) {
    return accepts(score) || (score > NodeScores.BAN && resource.followsPrimary());
  }
}
