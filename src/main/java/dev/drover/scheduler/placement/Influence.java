package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decides which dependents, and which of their scores, count for the node of a resource. */
final class Influence {
  private final PlacementInput input;
  private final ScoredResource resource;

  /** The node on which the resource has its role and may keep it; null if there is none. */
  private final @Nullable TargetNode presentNode;

  /**
   * Creates the influence on a primitive, or on the promoted role of a clone.
   *
   * @param own the resource's own scores
   */
  Influence(PlacementInput input, ScoredResource resource, NodeScores own) {
    this.input = input;
    this.resource = resource;
    TargetNode node = resource.resource.isPrimitive() ? resource.currentNode : findPromotedNode();
    boolean mayStay = node != null && node.canRunResources() && own.on(node) > NodeScores.BAN;
    this.presentNode = mayStay ? node : null;
  }

  private @Nullable TargetNode findPromotedNode() {
    for (ScoredResource instance : resource.primitives()) {
      if (instance.presentPlace().isPromoted() && instance.currentNode != null) {
        return instance.currentNode.isReserved ? instance.currentNode.host() : instance.currentNode;
      }
    }
    return null;
  }

  boolean isPresentNode(TargetNode node) {
    return node == presentNode;
  }

  /** Returns whether the scores of a dependent would drive the resource from its node. */
  boolean bansPresentNode(NodeScores scores) {
    return presentNode != null && scores.on(presentNode) == NodeScores.BAN;
  }

  /**
   * Returns the highest score of a dependent that counts. One that will not run may hold the
   * resource on its node, but draws it to no other.
   */
  int limitFor(ColocationLink link, NodeScores scores) {
    return presentNode != null && link.dependent().isLeftOut()
        ? scores.on(presentNode)
        : Score.LIMIT;
  }

  /** A dependent without influence counts only if that moves no healthy resource. */
  boolean counts(ColocationLink link, ScoredResource primary) {
    return link.colocation().influence() || (isFreeToMove(primary) && isFreeToMove(resource));
  }

  private boolean isFreeToMove(ScoredResource one) {
    if (!Objects.requireNonNullElse(one.collective, one).isActive()) {
      return true;
    }
    TargetNode node = one.currentNode;
    return node != null && !(node.canRunResources() && input.allows(one, one.preferences.on(node)));
  }

  /** Returns the scores of a dependent. One that cannot move any more has only its own node. */
  NodeScores scoresOfDependent(ColocationLink link) {
    ScoredResource dependent = link.dependent();
    // Whether a running primary joins a third resource for a stopped dependent is left to the
    // search.
    boolean isStopped = !dependent.isActive() && !dependent.hasDestination();
    NodeScores scores =
        resource.sharesGroupWith(dependent) || !isStopped || !hasNeededRole(link)
            ? dependent.scoresBesidePrimaries(input.nodes())
            : dependent.preferences.copy();
    boolean isFixed =
        dependent.isDecided || (dependent.isHeld() && link.colocation().score().isInfinity());
    if (isFixed && dependent.resource.isPrimitive()) {
      TargetNode fixed = dependent.isHeld() ? dependent.currentNode : dependent.node;
      Object cause = Objects.requireNonNullElse(dependent.hold, link.colocation());
      for (TargetNode node : input.nodes()) {
        if (node != fixed) {
          scores.add(node, NodeScores.BAN, cause);
        }
      }
    }
    return scores;
  }

  /** Returns whether the resource already has the role in which a colocation needs it. */
  private boolean hasNeededRole(ColocationLink link) {
    if (link.primaryRole() == Role.PROMOTED && resource.hasInstances()) {
      return findPromotedNode() != null;
    }
    return resource.isActive();
  }
}
