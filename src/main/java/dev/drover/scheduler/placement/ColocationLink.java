package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import dev.drover.scheduler.facts.ColocationDomains;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects a dependent with the primitives that it is placed relative to.
 *
 * @param dependent a primitive, clone or bundle
 * @param dependentRole the role in which it follows; null for any, or if it is not promotable
 * @param primaries the primitives whose nodes count
 * @param primaryRole the role in which they count; null for any, or if they are not promotable
 */
record ColocationLink(
    Colocation colocation,
    ScoredResource dependent,
    @Nullable Role dependentRole,
    List<ScoredResource> primaries,
    @Nullable Role primaryRole,
    ColocationDomains domains) {
  /** What a node gains if it makes way for a dependent. INFINITY would hide all other scores. */
  private static final int MAX_REWARD = Score.LIMIT / 10;

  boolean isMandatory() {
    return colocation.score().isMandatory();
  }

  /** Returns whether the dependent follows in every role, and not only for promotion. */
  boolean affectsPlacement() {
    return dependentRole == null;
  }

  /** Returns whether the nodes of the primaries are chosen, and their roles if these matter. */
  boolean isDecided() {
    for (ScoredResource primary : primaries) {
      ScoredResource clone = primaryRole == null ? null : primary.promotableClone();
      if (!primary.isDecided || (clone != null && !clone.isDecided)) {
        return false;
      }
    }
    return true;
  }

  /** Returns a value that is equal for all nodes that count as one location. */
  Object locationOf(TargetNode node, ScoredResource resource) {
    if (colocation.nodeAttribute().equals(Colocation.NODE)) {
      return node.isReserved ? node.host() : node;
    }
    return domains.domainOf(colocation.nodeAttribute(), node.id, resource.resource);
  }

  /** Returns the primitives that must follow the primaries, or stay apart from them. */
  List<ScoredResource> dependentPrimitives() {
    return affectsPlacement()
        ? dependent.primitives(ScoredResource::leading)
        : dependent.primitives();
  }

  /** A blocked instance of a clone does not count as a primary. */
  static boolean counts(ScoredResource primary) {
    return !(primary.collective != null && primary.state.blocked());
  }

  /** Returns where the primaries run. */
  private List<Object> primaryLocations() {
    List<Object> locations = new ArrayList<>(1);
    for (ScoredResource primary : primaries) {
      if (primary.node != null
          && (primaryRole == null || primary.role == primaryRole)
          && counts(primary)) {
        locations.add(locationOf(primary.node, primary));
      }
    }
    return locations;
  }

  /** Returns whether a primary is in the location of a node before anything is placed. */
  boolean hasPresentPrimaryAt(TargetNode node) {
    Object location = locationOf(node, dependent);
    return primaries.stream()
        .filter(each ->
            primaryRole == null
                || each.presentPlace().isPromoted() == (primaryRole == Role.PROMOTED))
        .anyMatch(each ->
            each.currentNode != null && locationOf(each.currentNode, each).equals(location));
  }

  boolean hasPrimaryAt(TargetNode node) {
    return primaryLocations().contains(locationOf(node, dependent));
  }

  /**
   * Returns what the colocation adds to the score of a node. A mandatory one only bans nodes, so
   * that other scores can choose among the rest.
   */
  int score(boolean isShared) {
    if (colocation.score().isInfinity()) {
      return isShared ? 0 : NodeScores.BAN;
    }
    return isShared ? colocation.score().value() : 0;
  }

  /** Returns what a score of the dependent counts for the primary. It never shrinks to 0. */
  int scoreForPrimary(int score) {
    long product = (long) score * Math.abs(colocation.pull().value());
    long scaled = Math.max(Math.abs(Long.signum(product)), Math.abs(product) / Score.LIMIT);
    return (int) scaled * Integer.signum(score);
  }

  /** Returns the same if only the bans of the dependent count. */
  int banForPrimary(int score) {
    return score == NodeScores.BAN ? scoreForPrimary(score) : 0;
  }

  /**
   * Returns what a score of a dependent that wants to be apart counts for the primary.
   *
   * @param makesWay whether the primary prefers the nodes from which the dependent is banned
   */
  int antiColocationScore(int score, boolean makesWay) {
    if (score > 0) {
      return -scoreForPrimary(score);
    }
    if (score == NodeScores.BAN && makesWay) {
      return Math.min(-scoreForPrimary(score), MAX_REWARD);
    }
    return 0;
  }

  /** Adds to the scores of the dependent what follows from the nodes of the primaries. */
  void addTo(NodeScores scores, List<TargetNode> nodes) {
    List<Object> locations = primaryLocations();
    for (TargetNode node : nodes) {
      scores.add(node, score(locations.contains(locationOf(node, dependent))), colocation);
    }
  }
}
