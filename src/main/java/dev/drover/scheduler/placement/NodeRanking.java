package dev.drover.scheduler.placement;

import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeCriterion;
import dev.drover.model.fact.PlacementStrategy;
import dev.drover.scheduler.placement.ScoreHistory.TieBreak;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Ranks nodes by score, the criteria of the placement strategy, and name. */
final class NodeRanking {
  final List<CandidateNode> nodes;
  private final PlacementStrategy strategy;
  private final NodeCriterion[] criteria;

  NodeRanking(List<CandidateNode> nodes, PlacementStrategy strategy) {
    this.nodes = nodes;
    this.strategy = strategy;
    this.criteria = strategy.nodeCriteria().toArray(NodeCriterion[]::new);
  }

  int nodeCount() {
    return nodes.size();
  }

  PlacementStrategy strategy() {
    return strategy;
  }

  /** Returns whether any capacity counts, a configured one or one that rules limit. */
  boolean hasCapacities() {
    return !nodes.isEmpty() && nodes.get(0).freeCapacity.length > 0;
  }

  /** Returns whether resources with these scores may run on any available node. */
  boolean hasAvailableNode(int[] scores) {
    for (CandidateNode node : nodes) {
      if (isAvailable(node, scores)) {
        return true;
      }
    }
    return false;
  }

  boolean isAvailable(CandidateNode node, int[] scores) {
    return node.canRun && node.allowsScore(scores[node.index]);
  }

  /** Returns all nodes that have a score, the best first. */
  List<CandidateNode> rank(int[] scores) {
    return nodes.stream()
        .filter(node -> scores[node.index] != ScoreArrays.NO_SCORE)
        .sorted(comparator(scores, null, null))
        .toList();
  }

  /** Returns the best node for which a primitive has a score, or null if there is none. */
  @Nullable CandidateNode findBest(PlaceableResource resource) {
    int[] scores = resource.scores;
    Comparator<CandidateNode> comparator =
        comparator(scores, resource.currentNode(), preferredCurrentNode(resource));
    CandidateNode best = null;
    for (CandidateNode node : nodes) {
      if (scores[node.index] != ScoreArrays.NO_SCORE
          && (best == null || comparator.compare(node, best) < 0)) {
        best = node;
      }
    }
    return best;
  }

  /** Returns why a primitive got one of two nodes with equal scores. */
  TieBreak findTieBreak(PlaceableResource resource, CandidateNode chosen, CandidateNode other) {
    CandidateNode current = resource.currentNode();
    // Against the ranking, an instance keeps its node, and colocated resources get one with room.
    TieBreak againstRanking = chosen == current ? TieBreak.CURRENT_NODE : TieBreak.FREE_CAPACITY;
    for (NodeCriterion criterion : criteria) {
      int order = compare(criterion, chosen, other, current, preferredCurrentNode(resource));
      if (order != 0) {
        return order > 0
            ? againstRanking
            : switch (criterion) {
              case CURRENT_NODE_IF_PREFERRED, CURRENT_NODE -> TieBreak.CURRENT_NODE;
              case MORE_FREE_CAPACITY -> TieBreak.FREE_CAPACITY;
              case FEWER_RESOURCES -> TieBreak.FEWER_RESOURCES;
            };
      }
    }
    return chosen.properties.name().compareTo(other.properties.name()) < 0
        ? TieBreak.NAME
        : againstRanking;
  }

  /**
   * Returns the current node of a primitive if its score is positive. This does not apply to
   * instances of a globally unique clone. Those that should stay were placed before, and others
   * should not join them.
   */
  private static @Nullable CandidateNode preferredCurrentNode(PlaceableResource resource) {
    CandidateNode currentNode = resource.currentNode();
    boolean isUniqueInstance = resource.parent != null && resource.parent.isUniqueClone();
    return currentNode != null
            && currentNode.canRun
            && !isUniqueInstance
            && resource.scores[currentNode.index] > 0
        ? currentNode
        : null;
  }

  /** Compares nodes by score, criteria and name. The order is total. */
  private Comparator<CandidateNode> comparator(
      int[] scores,
      @Nullable CandidateNode currentNode,
      @Nullable CandidateNode preferredCurrentNode) {
    return (one, other) -> {
      int order = Integer.compare(scoreIfAvailable(other, scores), scoreIfAvailable(one, scores));
      for (int i = 0; i < criteria.length && order == 0; i++) {
        order = compare(criteria[i], one, other, currentNode, preferredCurrentNode);
      }
      return order == 0 ? one.properties.name().compareTo(other.properties.name()) : order;
    };
  }

  private static int compare(
      NodeCriterion criterion,
      CandidateNode one,
      CandidateNode other,
      @Nullable CandidateNode currentNode,
      @Nullable CandidateNode preferredCurrentNode) {
    return switch (criterion) {
      case CURRENT_NODE_IF_PREFERRED ->
          Boolean.compare(other == preferredCurrentNode, one == preferredCurrentNode);
      case MORE_FREE_CAPACITY -> compareFreeCapacity(one, other);
      case FEWER_RESOURCES ->
          Integer.compare(one.assignedPrimitiveCount, other.assignedPrimitiveCount);
      case CURRENT_NODE -> Boolean.compare(other == currentNode, one == currentNode);
    };
  }

  private static int scoreIfAvailable(CandidateNode node, int[] scores) {
    return node.canRun ? scores[node.index] : ScoreArrays.MINUS_INFINITY;
  }

  /** Returns a negative number if the first node has more free capacity of more kinds. */
  static int compareFreeCapacity(CandidateNode one, CandidateNode other) {
    int order = 0;
    for (int i = 0; i < one.freeCapacity.length; i++) {
      order += Integer.compare(other.freeCapacity[i], one.freeCapacity[i]);
    }
    return order;
  }

  /**
   * Returns whether two nodes have the same value of an attribute, as seen by the resources on
   * them.
   */
  boolean hasSameAttributeValue(
      String attribute,
      @Nullable CandidateNode one,
      PlaceableResource resourceOnOne,
      @Nullable CandidateNode other,
      PlaceableResource resourceOnOther) {
    return Objects.equals(
        attributeValue(attribute, one, resourceOnOne),
        attributeValue(attribute, other, resourceOnOther));
  }

  /**
   * Returns the value of a node attribute in lower case, as it counts for a resource on that node.
   * Returns null if there is none.
   */
  @Nullable String attributeValue(
      String attribute, @Nullable CandidateNode node, PlaceableResource resource) {
    CandidateNode attributeNode =
        node == null || !node.isGuest() || !usesHostAttributes(resource, attribute)
            ? node
            : hostOf(node);
    if (attributeNode == null) {
      return null;
    }
    String value =
        attribute.equals(Colocation.NODE)
            ? attributeNode.properties.name()
            : attributeNode.properties.attributes().get(attribute);
    return value == null ? null : value.toLowerCase(Locale.ROOT);
  }

  /**
   * Returns whether a resource on a guest node is located by the attributes of the guest's host. A
   * resource inside a bundle always is. Any other resource is located by its own node if nodes
   * themselves are compared.
   */
  boolean usesHostAttributes(PlaceableResource resource, String attribute) {
    return resource.enclosingBundle() != null
        || (resource.options.usesHostAttributes() && !attribute.equals(Colocation.NODE));
  }

  private static @Nullable CandidateNode hostOf(CandidateNode guest) {
    return guest.container == null ? null : guest.container.assignedNode;
  }
}
