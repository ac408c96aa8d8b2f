package dev.drover.scheduler.placement;

import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.NodeCriterion;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import dev.drover.scheduler.placement.search.Place;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the best node for a primitive, places it there, and records the scores. */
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

  /** Returns the best of the nodes that pass a filter; null if the primitive can run on none. */
  @Nullable TargetNode choose(NodeRanking ranking, Predicate<TargetNode> filter) {
    if (ranking.resource.isHeld()) {
      return ranking.resource.currentNode;
    }
    Prescription prescription = ranking.resource.prescription;
    if (prescription != null) {
      return prescription.place().isActive()
          ? input.nodes().get(prescription.place().node())
          : null;
    }
    TargetNode best = null;
    for (TargetNode node : input.nodes()) {
      if (ranking.canRunOn(node)
          && filter.test(node)
          && (best == null || isBetter(ranking, node, best))) {
        best = node;
      }
    }
    return best;
  }

  private boolean isBetter(NodeRanking ranking, TargetNode node, TargetNode best) {
    return ranking.rank(node) > ranking.rank(best)
        || (ranking.rank(node) == ranking.rank(best) && winsTie(ranking, node, best));
  }

  /** Returns whether the interrupted plan, or else the strategy, prefers one of two equal nodes. */
  boolean winsTie(NodeRanking ranking, TargetNode node, TargetNode other) {
    ScoredResource primitive = ranking.resource;
    boolean isPlanned = node == primitive.destination || other == primitive.destination;
    boolean couldStay =
        primitive.state.isActive()
            && (node == primitive.currentNode || other == primitive.currentNode);
    if (isPlanned && !couldStay) {
      return node == primitive.destination;
    }
    NodeCriterion criterion = findTieBreak(ranking, node, other);
    return criterion != null && compare(criterion, ranking, node, other) > 0;
  }

  private @Nullable NodeCriterion findTieBreak(
      NodeRanking ranking, TargetNode node, TargetNode other) {
    for (NodeCriterion criterion : input.strategy().nodeCriteria()) {
      if (compare(criterion, ranking, node, other) != 0) {
        return criterion;
      }
    }
    return null;
  }

  private static int compare(
      NodeCriterion criterion, NodeRanking ranking, TargetNode one, TargetNode other) {
    int current =
        Boolean.compare(one == ranking.resource.currentNode, other == ranking.resource.currentNode);
    return switch (criterion) {
      case CURRENT_NODE_IF_PREFERRED ->
          ranking.total.on(one) > 0 && !isUnique(ranking.resource) ? current : 0;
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

  /** Places a primitive on a node, or on none. */
  void assign(NodeRanking ranking, @Nullable TargetNode chosen) {
    totals.put(ranking.resource, ranking.total);
    if (history.isEnabled) {
      Map<String, ScoreHistory.NodeResult> results = new HashMap<>();
      input.nodes().forEach(node -> results.put(node.id, describe(ranking, node, chosen)));
      history.resultsByResource.put(ranking.resource.id(), results);
    }
    ranking.resource.assign(chosen);
  }

  /** Bans a node that the primitive would have got, had the search not given it to another. */
  private NodeScores withNeedsOfOthers(
      NodeRanking ranking, TargetNode node, @Nullable TargetNode chosen) {
    Prescription prescription = ranking.resource.prescription;
    if (prescription == null
        || chosen == null
        || node == chosen
        || !ranking.canRunOn(node)
        || ranking.rank(node) < ranking.rank(chosen)) {
      return ranking.total;
    }
    NodeScores scores = ranking.total.copy();
    prescription
        .obstacles()
        .apply(new Place(node.index, prescription.place().isPromoted()))
        .ifPresent(cause -> scores.add(node, NodeScores.BAN, cause));
    return scores;
  }

  private ScoreHistory.NodeResult describe(
      NodeRanking ranking, TargetNode node, @Nullable TargetNode chosen) {
    NodeScores scores = withNeedsOfOthers(ranking, node, chosen);
    List<ScoreTerm> terms = scores.termsOn(node);
    Score total = new Score(scores.on(node));
    boolean isOmitted =
        total.isMinusInfinity() && terms.stream().noneMatch(term -> term.score().isNegative());
    return new ScoreHistory.NodeResult(
        isOmitted ? null : total,
        terms,
        node == chosen || (!total.isMinusInfinity() && ranking.hasAcceptableScore(node)),
        chosen != null && ranking.rank(node) == ranking.rank(chosen)
            ? findTieBreak(ranking, chosen, node)
            : null);
  }
}
