package dev.drover.scheduler.placement;

import dev.drover.model.fact.Colocation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A dependent of the resource for which nodes are ranked, and the colocations that lead to it.
 *
 * @param first the colocation with the ranked resource; null for that resource itself
 * @param byAttribute a colocation on the way that only requires the same node attribute; null if
 *     all require the same node
 */
record Companion(
    ScoredResource resource, @Nullable ColocationLink first, @Nullable ColocationLink byAttribute) {
  static Companion itself(ScoredResource resource) {
    return new Companion(resource, null, null);
  }

  /**
   * Returns the colocations in which this companion is the primary.
   *
   * @param ofRanked those that count for the ranked resource itself
   */
  List<ColocationLink> dependents(List<ColocationLink> ofRanked) {
    return first == null ? ofRanked : resource.dependents;
  }

  boolean sharesNode() {
    return byAttribute == null;
  }

  /** Returns the dependent of a colocation in which this companion is the primary. */
  Companion followedBy(ColocationLink link) {
    boolean isByNode = link.colocation().nodeAttribute().equals(Colocation.NODE);
    return new Companion(
        link.dependent(),
        first == null ? link : first,
        byAttribute != null || isByNode ? byAttribute : link);
  }

  /**
   * Turns this companion's scores into terms of the ranked resource. If they only share a node
   * attribute, the companion's best node with that value counts.
   */
  NodeScores passOn(
      NodeScores scores, IntUnaryOperator weight, NodeRanking ranking, PlacementInput input) {
    if (first == null) {
      return scores;
    }
    Map<Object, TargetNode> bestNodes = new HashMap<>();
    if (byAttribute != null) {
      for (TargetNode node : input.nodes()) {
        bestNodes.merge(
            byAttribute.locationOf(node, resource),
            node,
            (one, other) -> scores.on(other) > scores.on(one) ? other : one);
      }
    }
    NodeScores terms = ranking.total.blank();
    for (TargetNode node : input.nodes()) {
      TargetNode source =
          byAttribute == null
              ? node
              : bestNodes.getOrDefault(byAttribute.locationOf(node, ranking.resource), node);
      terms.add(
          node, weight.applyAsInt(scores.on(source)), first.colocation(), scores.termsOn(source));
    }
    return terms;
  }
}
