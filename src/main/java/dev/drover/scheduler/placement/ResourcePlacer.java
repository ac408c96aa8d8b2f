package dev.drover.scheduler.placement;

import dev.drover.model.fact.MustNotBePlaced;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.scheduler.resources.Placement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Chooses a node and a role for every primitive: by a {@link GreedyPass}, and by a {@link
 * PlacementReview} if that pass may have missed a goal.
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
  private final List<ScoredResource> roots;
  private final GreedyPass pass;
  private boolean wasReviewed;

  ResourcePlacer(PlacementInput input, ScoreHistory history) {
    this.input = input;
    this.history = history;
    input.roots().forEach(root -> root.primitives().forEach(ScoredResource::reserveIfHeld));
    input.nodes().forEach(TargetNode::clear);
    PlacementOrder order = new PlacementOrder(input);
    this.roots = order.sortRoots();
    this.pass = new GreedyPass(input, order.steps(roots), history);
  }

  /**
   * Places all resources.
   *
   * @param recordScores whether the result contains the scores
   */
  public PlacementResult place(Prerequisites prerequisites, boolean recordScores) {
    roots.forEach(root -> root.primitives().forEach(primitive -> primitive.prescription = null));
    pass.run();
    wasReviewed =
        PlacementReview.isNeeded(input)
            || PlacementReview.hasStrandedInstance(input, prerequisites);
    history.undecided =
        wasReviewed
            ? new PlacementReview(input, pass)
                .run(new ProblemBuilder(input).build(roots, prerequisites).split())
            : Set.of();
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
    return new PlacementResult(placements, reasons, recordScores ? pass.scores() : List.of());
  }

  /**
   * Returns whether a resource has got a place but cannot start, although places were scarce or
   * another node has what it needs. Otherwise the placement is also the best one that respects the
   * prerequisites.
   */
  public boolean mayHaveWastedPlace(Supplier<Prerequisites> prerequisites) {
    // Only an order between two clones depends on the node.
    if (!wasReviewed && roots.stream().filter(root -> root.resource.isClone()).count() < 2) {
      return false;
    }
    Prerequisites known = prerequisites.get();
    if (!wasReviewed && !PlacementReview.hasStrandedInstance(input, known)) {
      return false;
    }
    return !(known.dependencies().isEmpty() && known.withheld().isEmpty())
        && new ProblemBuilder(input).build(roots, known).blocksProposal();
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
    } else if (history.isUndecided(primitive.id())) {
      return "the search for a node reached its limit";
    }
    return input.nodes().stream().anyMatch(TargetNode::canRunResources)
        ? "no available node may run it"
        : "no node is available";
  }
}
