package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.LimitedReadiness;
import dev.drover.scheduler.placement.search.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists the places that a primitive could have if there were no other resources. */
final class AllowedPlaces {
  /** What an avoided node, and each degree of limited readiness, costs. No score outweighs it. */
  private static final long PENALTY = 4L * Score.LIMIT;

  private final PlacementInput input;
  private final Map<ScoredResource, List<TargetNode>> nodesOfInstances = new HashMap<>();

  /** Creates the lists after a {@link GreedyPass}. */
  AllowedPlaces(PlacementInput input) {
    this.input = input;
  }

  /** Returns whether the scores and limits of a primitive allow a node. */
  static boolean isAllowed(PlacementInput input, ScoredResource primitive, TargetNode node) {
    // The scores of dependents can make a node acceptable, but only the greedy pass adds them.
    if (node == primitive.node) {
      return true;
    }
    if (primitive.stopCause != null || !node.canRunResources()) {
      return false;
    }
    return input.allows(primitive, primitive.preferences.on(node))
        || staysWithPreferredPrimaries(input, primitive, node);
  }

  /** Optional colocations can outweigh a negative score, for as long as their primaries stay. */
  private static boolean staysWithPreferredPrimaries(
      PlacementInput input, ScoredResource primitive, TargetNode node) {
    long score = primitive.preferences.on(node);
    if (node != primitive.currentNode || score <= NodeScores.BAN) {
      return false;
    }
    for (ColocationLink link : primitive.allPrimaries()) {
      if (!link.isMandatory() && link.affectsPlacement() && link.hasPresentPrimaryAt(node)) {
        score += link.score(link.hasPrimaryAt(node));
      }
    }
    return input.accepts((int) Math.max(NodeScores.BAN, Math.min(score, Score.LIMIT)));
  }

  /** Returns the score of each allowed place. */
  Map<Place, Long> of(ScoredResource primitive) {
    Map<Place, Long> scores = new LinkedHashMap<>();
    ScoredResource clone = primitive.promotableClone();
    for (TargetNode node : nodesOfInstances.getOrDefault(primitive, input.nodes())) {
      if (!isAllowed(input, primitive, node)) {
        continue;
      }
      long score = primitive.preferences.on(node);
      if (primitive.avoidedNodes.containsKey(node)) {
        score -= PENALTY;
      }
      scores.put(new Place(node.index, false), score);
      if (clone != null) {
        int promotion = new PromotionChooser(input, clone).scoreIfPrimariesFollow(primitive, node);
        if (mayBePromoted(primitive, node, promotion)) {
          scores.put(new Place(node.index, true), score + promotion - penaltyOf(primitive, node));
        }
      }
    }
    return scores;
  }

  private static boolean mayBePromoted(ScoredResource primitive, TargetNode node, int score) {
    if (node == primitive.node && primitive.role == Role.PROMOTED) {
      return true;
    }
    return score >= 0
        && primitive.isPromotionAllowed
        && !(node == primitive.node && primitive.isPromotionDeferred);
  }

  private static long penaltyOf(ScoredResource primitive, TargetNode node) {
    LimitedReadiness limit = primitive.limitedReadiness.get(node);
    return limit == null ? 0 : limit.readiness().ordinal() * PENALTY;
  }

  /**
   * Ties each of the instances of an anonymous clone to one node. It may also have the nodes that
   * are left over. The search would otherwise try all ways to number the instances.
   */
  void tieToNodes(List<ScoredResource> instances, CloneOptions options) {
    if (options.globallyUnique() || options.nodeMax() != 1) {
      return;
    }
    List<TargetNode> vacant = new ArrayList<>(input.nodes());
    Map<ScoredResource, TargetNode> own = new HashMap<>();
    tie(instances, InstanceDistribution::presentNode, vacant, own);
    tie(instances, instance -> instance.node, vacant, own);
    tie(instances, instance -> findFirstAllowed(instance, vacant), vacant, own);
    for (ScoredResource instance : instances) {
      nodesOfInstances.put(
          instance,
          input.nodes().stream()
              .filter(node ->
                  node == own.get(instance) || node == instance.node || vacant.contains(node))
              .toList());
    }
  }

  private void tie(
      List<ScoredResource> instances,
      Function<ScoredResource, @Nullable TargetNode> nodeOf,
      List<TargetNode> vacant,
      Map<ScoredResource, TargetNode> own) {
    for (ScoredResource instance : instances) {
      TargetNode node = own.containsKey(instance) ? null : nodeOf.apply(instance);
      if (node != null && isAllowed(input, instance, node) && vacant.remove(node)) {
        own.put(instance, Objects.requireNonNull(node));
      }
    }
  }

  private @Nullable TargetNode findFirstAllowed(ScoredResource instance, List<TargetNode> nodes) {
    return nodes.stream().filter(node -> isAllowed(input, instance, node)).findFirst().orElse(null);
  }
}
