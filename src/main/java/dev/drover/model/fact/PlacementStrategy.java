package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * States the lowest total score with which a resource may run on a node, whether configured
 * capacities count, and how ties between nodes and between resources are broken. A minimum score
 * above 0 counts as 0. If rules conclude several strategies, the highest minimum score and the
 * criteria of all of them apply.
 *
 * @param minimumScore the lowest sum of scores with which a resource may run on a node, 0 or less;
 *     {@code -INFINITY} is always a ban
 * @param capacityCounts whether configured capacities count; those that rules limit always do
 * @param capacityScope which resources must fit on a node together
 * @param nodeCriteria what decides between nodes with equal scores, the most important first
 * @param resourceCriteria what decides between resources with equal priorities, the most important
 *     first; null if the rules leave it open: then scores decide if any capacity counts
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record PlacementStrategy(
    Score minimumScore,
    boolean capacityCounts,
    CapacityScope capacityScope,
    List<NodeCriterion> nodeCriteria,
    @Nullable List<ResourceCriterion> resourceCriteria) {
  /** Creates a strategy with the usual criteria. */
  public PlacementStrategy(
      boolean capacityCounts, boolean prefersFreeCapacity, boolean prefersFewerResources) {
    this(
        Score.ZERO,
        capacityCounts,
        CapacityScope.COLOCATED_RESOURCES,
        criteria(prefersFreeCapacity, prefersFewerResources),
        capacityCounts ? List.of(ResourceCriterion.values()) : null);
  }

  public static PlacementStrategy withinCapacity(
      Score minimumScore,
      CapacityScope capacityScope,
      List<NodeCriterion> nodeCriteria,
      List<ResourceCriterion> resourceCriteria) {
    return new PlacementStrategy(minimumScore, true, capacityScope, nodeCriteria, resourceCriteria);
  }

  /** Only capacities that rules limit count. */
  public static PlacementStrategy ignoringCapacity(
      Score minimumScore,
      CapacityScope capacityScope,
      List<NodeCriterion> nodeCriteria,
      List<ResourceCriterion> resourceCriteria) {
    return new PlacementStrategy(
        minimumScore, false, capacityScope, nodeCriteria, resourceCriteria);
  }

  private static List<NodeCriterion> criteria(
      boolean prefersFreeCapacity, boolean prefersFewerResources) {
    List<NodeCriterion> criteria = new ArrayList<>();
    criteria.add(NodeCriterion.CURRENT_NODE_IF_PREFERRED);
    if (prefersFreeCapacity) {
      criteria.add(NodeCriterion.MORE_FREE_CAPACITY);
    }
    if (prefersFewerResources) {
      criteria.addAll(List.of(NodeCriterion.FEWER_RESOURCES, NodeCriterion.CURRENT_NODE));
    }
    return List.copyOf(criteria);
  }

  /** Whether nodes with more free capacity come first. */
  public boolean prefersFreeCapacity() {
    return nodeCriteria.contains(NodeCriterion.MORE_FREE_CAPACITY);
  }

  /** Whether nodes with fewer resources come first. */
  public boolean prefersFewerResources() {
    return nodeCriteria.contains(NodeCriterion.FEWER_RESOURCES);
  }

  /**
   * Returns a strategy with everything that this one or another one asks for. If their criteria
   * differ, these come in the order of their declaration.
   */
  public PlacementStrategy combineWith(PlacementStrategy other) {
    return new PlacementStrategy(
        minimumScore.compareTo(other.minimumScore) >= 0 ? minimumScore : other.minimumScore,
        capacityCounts || other.capacityCounts,
        capacityScope.compareTo(other.capacityScope) >= 0 ? capacityScope : other.capacityScope,
        combine(nodeCriteria, other.nodeCriteria),
        combineResourceCriteria(other));
  }

  private @Nullable List<ResourceCriterion> combineResourceCriteria(PlacementStrategy other) {
    if (resourceCriteria == null) {
      return other.resourceCriteria;
    }
    if (other.resourceCriteria == null) {
      return resourceCriteria;
    }
    return combine(resourceCriteria, other.resourceCriteria);
  }

  private static <T extends Comparable<? super T>> List<T> combine(List<T> one, List<T> other) {
    if (other.isEmpty() || one.equals(other)) {
      return one;
    }
    if (one.isEmpty()) {
      return other;
    }
    return Stream.concat(one.stream(), other.stream()).distinct().sorted().toList();
  }
}
