package dev.drover.scheduler.placement;

import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.NodeCriterion;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the best node for a unit, places its root there, and records the scores. */
final class NodeChooser {
  private final PlacementInput input;
  private final ScoreHistory history;
  private final Map<ScoredResource, NodeScores> totals = new LinkedHashMap<>();

  NodeChooser(PlacementInput input, ScoreHistory history) {
    this.input = input;
    this.history = history;
  }

  /** Returns the scores with which each primitive was placed. */
  Map<ScoredResource, NodeScores> totals() {
    return totals;
  }

  /** Returns the best of the nodes that pass a filter; null if the unit can run on none. */
  @Nullable TargetNode choose(Unit unit, Predicate<TargetNode> filter) {
    if (unit.root.isHeld()) {
      return unit.root.currentNode;
    }
    TargetNode best = null;
    for (TargetNode node : input.nodes()) {
      if (unit.canRunOn(node)
          && filter.test(node)
          && (best == null
              || unit.rank(node) > unit.rank(best)
              || (unit.rank(node) == unit.rank(best) && winsTie(unit, node, best)))) {
        best = node;
      }
    }
    return best;
  }

  /** Returns whether the strategy prefers a node to another one with the same score. */
  boolean winsTie(Unit unit, TargetNode node, TargetNode other) {
    NodeCriterion criterion = findTieBreak(unit, node, other);
    return criterion != null && compare(criterion, unit, node, other) > 0;
  }

  private @Nullable NodeCriterion findTieBreak(Unit unit, TargetNode node, TargetNode other) {
    for (NodeCriterion criterion : input.strategy().nodeCriteria()) {
      if (compare(criterion, unit, node, other) != 0) {
        return criterion;
      }
    }
    return null;
  }

  private static int compare(NodeCriterion criterion, Unit unit, TargetNode one, TargetNode other) {
    int current = Boolean.compare(one == unit.root.currentNode, other == unit.root.currentNode);
    return switch (criterion) {
      case CURRENT_NODE_IF_PREFERRED ->
          unit.total.on(one) > 0 && !isUnique(unit.root) ? current : 0;
      case MORE_FREE_CAPACITY -> one.compareFreeCapacity(other);
      case FEWER_RESOURCES -> Integer.compare(other.resourceCount, one.resourceCount);
      case CURRENT_NODE -> current;
    };
  }

  private static boolean isUnique(ScoredResource instance) {
    CloneOptions options =
        instance.collective == null ? null : instance.collective.resource.cloneOptions();
    return options != null && options.globallyUnique();
  }

  /** Places the root of a unit on a node, or on none. */
  void assign(Unit unit, @Nullable TargetNode chosen) {
    totals.put(unit.root, unit.total);
    if (history.isEnabled) {
      Map<String, ScoreHistory.NodeResult> results = new HashMap<>();
      input.nodes().forEach(node -> results.put(node.id, describe(unit, node, chosen)));
      history.resultsByResource.put(unit.root.id(), results);
    }
    unit.root.assign(chosen);
  }

  private ScoreHistory.NodeResult describe(
      Unit unit, TargetNode node, @Nullable TargetNode chosen) {
    List<ScoreTerm> terms = unit.total.termsOn(node);
    Score total = new Score(unit.total.on(node));
    boolean isOmitted =
        total.isMinusInfinity() && terms.stream().noneMatch(term -> term.score().isNegative());
    return new ScoreHistory.NodeResult(
        isOmitted ? null : total,
        terms,
        node == chosen || (!total.isMinusInfinity() && unit.hasAcceptableScore(node)),
        chosen != null && unit.rank(node) == unit.rank(chosen)
            ? findTieBreak(unit, chosen, node)
            : null);
  }
}
