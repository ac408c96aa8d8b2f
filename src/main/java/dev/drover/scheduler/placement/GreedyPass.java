package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.scheduler.placement.PromotionChooser.RankedInstance;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Gives each primitive its best node and role, one step of the {@link PlacementOrder} at a time. It
 * revises no choice, and follows the {@link Prescription}s that the search has left.
 */
final class GreedyPass {
  private final PlacementInput input;
  private final Collection<PlacementOrder.Step> steps;
  private final ScoreHistory history;
  private final NodeChooser chooser;
  private final List<AllocationScore> promotionScores = new ArrayList<>();

  GreedyPass(PlacementInput input, Collection<PlacementOrder.Step> steps, ScoreHistory history) {
    this.input = input;
    this.steps = steps;
    this.history = history;
    this.chooser = new NodeChooser(input, history);
  }

  /** Places all resources, in place of the result of an earlier run. */
  void run() {
    input.nodes().forEach(TargetNode::clear);
    input.roots().forEach(ScoredResource::clear);
    chooser.totals().clear();
    promotionScores.clear();
    for (PlacementOrder.Step step : steps) {
      if (step.isPromotion()) {
        promote(step.resource());
      } else if (step.resource().hasInstances()) {
        distribute(step.resource());
      } else {
        NodeRanking ranking = NodeRanking.of(input, step.resource());
        chooser.assign(ranking, chooser.choose(ranking, node -> true));
      }
    }
    withdrawViolations();
    recordObstaclesOfLeftOut();
  }

  /** Returns the scores with which the primitives were placed and promoted. */
  List<AllocationScore> scores() {
    return new ScoreList(chooser.totals(), input.nodes(), promotionScores);
  }

  /** If the members of a cloned group need not share a node, each is distributed by itself. */
  private void distribute(ScoredResource collective) {
    CloneOptions options = Objects.requireNonNull(collective.resource.cloneOptions());
    Map<String, List<ScoredResource>> instancesByName = new LinkedHashMap<>();
    for (ScoredResource instance : collective.primitives(ScoredResource::leading)) {
      String name = collective.resource.isClone() ? instance.resource.baseName() : "";
      instancesByName.computeIfAbsent(name, first -> new ArrayList<>()).add(instance);
    }
    for (List<ScoredResource> instances : instancesByName.values()) {
      new InstanceDistribution(input, chooser, options).place(instances);
    }
  }

  private void promote(ScoredResource clone) {
    List<Candidate> candidates = new ArrayList<>();
    for (RankedInstance each : new PromotionChooser(input, clone).promote()) {
      String id = each.instance().id();
      Score score = new Score(each.score());
      candidates.add(new Candidate(id, each.node().id, score, each.total().termsOn(each.node())));
      promotionScores.add(
          new AllocationScore(AllocationScore.PROMOTION, id, each.node().name, score));
    }
    history.candidatesByClone.put(clone.id(), candidates);
  }

  /**
   * Takes the node or role from each dependent whose mandatory colocation is violated. This happens
   * only in a cycle, where a dependent is placed before its primary, or if a policy holds it.
   */
  private void withdrawViolations() {
    Deque<ColocationLink> toCheck = new ArrayDeque<>(input.links());
    while (!toCheck.isEmpty()) {
      ColocationLink link = toCheck.remove();
      for (ScoredResource dependent : findViolators(link)) {
        dependent.hold = null;
        if (link.affectsPlacement()) {
          chooser.assign(NodeRanking.of(input, dependent), null);
        } else {
          dependent.role = Role.UNPROMOTED;
        }
        for (ScoredResource each = dependent; each != null; each = each.parent) {
          toCheck.addAll(each.dependents);
        }
      }
    }
  }

  private static List<ScoredResource> findViolators(ColocationLink link) {
    if (!link.isMandatory() || link.dependentRole() == Role.UNPROMOTED) {
      return List.of();
    }
    List<ScoredResource> violators = new ArrayList<>(link.dependentPrimitives());
    violators.removeIf(each ->
        each.node == null
            || (each.isHeld() && !each.isHeldByPolicy)
            || (!link.affectsPlacement() && each.role != Role.PROMOTED)
            || link.score(link.hasPrimaryAt(each.node)) == 0);
    return violators;
  }

  /** What keeps these from the nodes may have been placed after them. */
  private void recordObstaclesOfLeftOut() {
    for (ScoredResource primitive : List.copyOf(chooser.totals().keySet())) {
      if (primitive.isPrescribedToStop() && !primitive.isHeld()) {
        NodeRanking ranking =
            NodeRanking.of(input, primitive, own -> banNodesOfOtherInstances(primitive, own));
        chooser.assign(ranking, null);
      }
    }
  }

  private void banNodesOfOtherInstances(ScoredResource primitive, NodeScores scores) {
    ScoredResource collective = primitive.collective;
    if (collective != null) {
      CloneOptions options = Objects.requireNonNull(collective.resource.cloneOptions());
      InstanceDistribution distribution = new InstanceDistribution(input, chooser, options);
      distribution.count(collective.primitives(ScoredResource::leading));
      distribution.banFullNodes(scores);
    }
  }
}
