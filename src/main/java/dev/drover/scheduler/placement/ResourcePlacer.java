package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.MustNotBePlaced;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import dev.drover.scheduler.resources.Placement;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Chooses a node and a role for every primitive, one step of the {@link PlacementOrder} at a time.
 */
public final class ResourcePlacer {
  /**
   * Holds the placement of every primitive, with reasons and scores.
   *
   * @param placements the placements by the primitive's id, in the order in which the outermost
   *     resources get scarce nodes
   * @param reasons why a primitive has no node or keeps its node, by the primitive's id; absent if
   *     there is no special reason
   * @param scores the scores with which primitives were placed and promoted; empty unless requested
   */
  public record PlacementResult(
      Map<String, Placement> placements,
      Map<String, String> reasons,
      List<AllocationScore> scores) {}

  private final PlacementInput input;
  private final ScoreHistory history;
  private final NodeChooser chooser;
  private final List<AllocationScore> promotionScores = new ArrayList<>();

  ResourcePlacer(PlacementInput input, ScoreHistory history) {
    this.input = input;
    this.history = history;
    this.chooser = new NodeChooser(input, history);
  }

  /**
   * Places all resources.
   *
   * @param recordScores whether the result contains the scores
   */
  public PlacementResult place(boolean recordScores) {
    input.roots().forEach(root -> root.primitives().forEach(ScoredResource::reserveIfHeld));
    PlacementOrder order = new PlacementOrder(input);
    List<ScoredResource> roots = order.sortRoots();
    for (PlacementOrder.Step step : order.steps(roots)) {
      if (step.isPromotion()) {
        promote(step.resource());
      } else if (step.resource().hasInstances()) {
        distribute(step.resource());
      } else {
        Unit unit = Unit.of(input, step.resource());
        chooser.assign(unit, chooser.choose(unit, node -> true));
      }
    }
    withdrawViolations();
    Map<String, Placement> placements = new LinkedHashMap<>();
    Map<String, String> reasons = new HashMap<>();
    for (ScoredResource root : roots) {
      for (ScoredResource primitive : root.primitives()) {
        TargetNode node = primitive.node;
        placements.put(
            primitive.id(), node == null ? Placement.NONE : new Placement(node.id, primitive.role));
        if (node == null || primitive.isHeld()) {
          reasons.put(primitive.id(), reasonOf(primitive));
        }
      }
    }
    return new PlacementResult(placements, reasons, recordScores ? listScores() : List.of());
  }

  private String reasonOf(ScoredResource primitive) {
    if (primitive.hold != null) {
      return primitive.hold.reason();
    } else if (primitive.stopCause != null) {
      return primitive.stopCause instanceof MustNotBePlaced fact
          ? fact.reason()
          : "it is to be stopped";
    } else if (primitive.resource.isRemoved()) {
      return "it is no longer configured";
    }
    return input.nodes().stream().anyMatch(TargetNode::canRunResources)
        ? "no available node may run it"
        : "no node is available";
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
    for (PromotionChooser.RankedInstance each : new PromotionChooser(input, clone).promote()) {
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
          chooser.assign(Unit.of(input, dependent), null);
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
    ScoredResource dependent = link.dependent();
    List<ScoredResource> violators =
        new ArrayList<>(
            link.affectsPlacement()
                ? dependent.primitives(ScoredResource::leading)
                : dependent.primitives());
    violators.removeIf(
        each ->
            each.node == null
                || (each.isHeld() && !each.isHeldByPolicy)
                || (!link.affectsPlacement() && each.role != Role.PROMOTED)
                || link.score(link.hasPrimaryAt(each.node)) == 0);
    return violators;
  }

  /** Creates each entry when it is read, because there is one for each primitive and node. */
  private List<AllocationScore> listScores() {
    List<String> ids = chooser.totals().keySet().stream().map(ScoredResource::id).toList();
    List<NodeScores> totals = List.copyOf(chooser.totals().values());
    List<String> names = input.nodes().stream().map(node -> node.name).toList();
    return new ScoreList(ids, totals, names, promotionScores);
  }

  private static final class ScoreList extends AbstractList<AllocationScore> {
    private final List<String> ids;
    private final List<NodeScores> totals;
    private final List<String> nodes;
    private final List<AllocationScore> promotions;

    ScoreList(
        List<String> ids,
        List<NodeScores> totals,
        List<String> nodes,
        List<AllocationScore> promotions) {
      this.ids = ids;
      this.totals = totals;
      this.nodes = nodes;
      this.promotions = promotions;
    }

    @Override
    public AllocationScore get(int index) {
      if (index >= ids.size() * nodes.size()) {
        return promotions.get(index - ids.size() * nodes.size());
      }
      int row = index / nodes.size();
      int column = index % nodes.size();
      Score score = new Score(totals.get(row).at(column));
      return new AllocationScore(AllocationScore.PLACEMENT, ids.get(row), nodes.get(column), score);
    }

    @Override
    public int size() {
      return ids.size() * nodes.size() + promotions.size();
    }
  }
}
