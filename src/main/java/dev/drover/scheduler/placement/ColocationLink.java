package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.scheduler.facts.ColocationDomains;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects a dependent with the primitives that it is placed relative to.
 *
 * @param dependent a primitive, clone or bundle
 * @param primaries the primitives whose nodes count
 */
record ColocationLink(
    Colocation colocation,
    ScoredResource dependent,
    List<ScoredResource> primaries,
    ColocationDomains domains) {
  boolean isMandatory() {
    return colocation.score().isMandatory();
  }

  /** Returns whether the dependent follows in every role, and not only for promotion. */
  boolean affectsPlacement() {
    return colocation.dependentRole() == null;
  }

  /** Returns whether the nodes of the primaries are chosen, and their roles if these matter. */
  boolean isDecided() {
    for (ScoredResource primary : primaries) {
      ScoredResource clone = colocation.primaryRole() == null ? null : primary.promotableClone();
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

  /** Returns the locations of those primitives that have a node, and a role if one is given. */
  List<Object> locationsOf(List<ScoredResource> primitives, @Nullable Role role) {
    List<Object> locations = new ArrayList<>(1);
    for (ScoredResource primitive : primitives) {
      if (primitive.node != null && (role == null || primitive.role == role)) {
        locations.add(locationOf(primitive.node, primitive));
      }
    }
    return locations;
  }

  boolean hasPrimaryAt(TargetNode node) {
    return locationsOf(primaries, colocation.primaryRole()).contains(locationOf(node, dependent));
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

  /** Adds to the scores of the dependent what follows from the nodes of the primaries. */
  void addTo(NodeScores scores, List<TargetNode> nodes) {
    List<Object> locations = locationsOf(primaries, colocation.primaryRole());
    for (TargetNode node : nodes) {
      scores.add(node, score(locations.contains(locationOf(node, dependent))), colocation);
    }
  }
}
