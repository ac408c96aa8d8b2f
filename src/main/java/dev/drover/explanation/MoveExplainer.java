package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Contradiction;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.DecisionExplanation.IneffectiveMove;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Explains why a move or ban has no effect. */
final class MoveExplainer {
  private final Decision decision;

  /** Takes another decision, so it is called only if the move or ban has no effect. */
  private final Supplier<ExplanationContext> context;

  private final String resource;
  private final String node;

  MoveExplainer(
      Decision decision, Supplier<ExplanationContext> context, String resource, String node) {
    this.decision = decision;
    this.context = context;
    this.resource = resource;
    this.node = node;
  }

  /** Returns why a score for the node has no effect; empty if it has, or is not mandatory. */
  Optional<IneffectiveMove> explain(Score score, boolean isPromotion) {
    List<ResourceAssessment> primitives = decision.assessment().primitivesNamed(resource);
    List<ResourcePlacement> placed =
        primitives.stream()
            .map(primitive -> decision.placements().get(primitive.id()))
            .filter(each -> each != null && node.equals(each.node()) && each.nextRole().isActive())
            .toList();
    boolean hasRole =
        placed.stream().anyMatch(each -> !isPromotion || each.nextRole() == Role.PROMOTED);
    if (primitives.isEmpty() || !score.isMandatory() || hasRole == score.isInfinity()) {
      return Optional.empty();
    }
    ResourceAssessment first = primitives.get(0);
    Optional<Reason> stay = context.get().placements.findStay(first);
    Reason reason;
    if (hasRole) {
      reason = stay.orElse(Condition.NOT_STOPPED);
    } else if (placed.isEmpty()) {
      reason =
          stay.or(() -> findObstacle(primitives, false))
              .or(() -> findConflict(first))
              .or(() -> findObstacle(primitives, true))
              .orElse(Condition.MOVE_OUTWEIGHED);
    } else {
      reason =
          stay.or(() -> findConflict(first))
              .or(this::findDeferral)
              .orElse(Condition.PROMOTION_OUTWEIGHED);
    }
    return Optional.of(
        new IneffectiveMove(
            Sentences.ineffectiveMove(resource, node, hasRole, !placed.isEmpty(), reason),
            context.get().citations.referencesOf(reason).stream()
                .sorted(Comparator.comparing(StateReference::kind))
                .toList()));
  }

  private Optional<Reason> findDeferral() {
    ExplanationContext known = context.get();
    return known.findPromotableClone(resource).stream()
        .flatMap(clone -> known.trace.scores().candidates(clone.id()).stream())
        .filter(candidate -> known.nodeName(candidate.node()).equals(node))
        .flatMap(candidate -> new PromotionObstacleFinder(known).findDeferral(candidate).stream())
        .findFirst();
  }

  /** Colocations come last, because a member of a group may only follow one with an obstacle. */
  private Optional<Reason> findObstacle(List<ResourceAssessment> primitives, boolean isColocation) {
    NodeObstacleFinder obstacles = context.get().obstacles;
    return decision.assessment().findNode(node).stream()
        .flatMap(target ->
            primitives.stream()
                .filter(
                    each -> obstacles.findColocation(each.id(), target).isPresent() == isColocation)
                .flatMap(each -> obstacles.find(each.id(), target).stream()))
        .findFirst();
  }

  /** Finds a mandatory constraint for another node, or against this one, in the group or clone. */
  private Optional<Reason> findConflict(ResourceAssessment primitive) {
    ExplanationContext known = context.get();
    Set<String> names =
        known.withAncestors(primitive.id()).stream()
            .flatMap(id -> known.resource(id).stream())
            .flatMap(ResourceAssessment::selfAndDescendants)
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toSet());
    for (LocationConstraint each : known.trace.state().configuration().locations()) {
      boolean isHere = node.equals(each.node());
      String name = each.resource();
      if (name != null
          && names.contains(name)
          && each.node() != null
          && (isHere ? Score.MINUS_INFINITY : Score.INFINITY).equals(each.score())) {
        return Optional.of(
            new Contradiction(each.id(), name, each.node(), isHere)
                .referringTo(List.of(new StateReference(Kind.CONSTRAINT, name, each.id()))));
      }
    }
    return Optional.empty();
  }
}
