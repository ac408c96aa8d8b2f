package dev.drover.scheduler.explanation;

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

/**
 * Explains why a move or ban has no effect.
 *
 * @param context is needed only in that case, and takes another decision
 */
record MoveExplainer(
    Decision decision, Supplier<ExplanationContext> context, String resource, String node) {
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
    Optional<Reason> reason = new PlacementExplainer(context.get()).findStay(first);
    if (hasRole) {
      return describe("stays on", reason, "the cluster does not stop it there");
    }
    return placed.isEmpty()
        ? describe(
            "does not move to",
            reason
                .or(() -> findObstacle(primitives, false))
                .or(() -> findConflict(first))
                .or(() -> findObstacle(primitives, true)),
            "other constraints or scores prevent it")
        : describe(
            "is not promoted on",
            reason.or(() -> findConflict(first)),
            "its promotion score or another constraint prevents it");
  }

  private Optional<IneffectiveMove> describe(
      String verb, Optional<Reason> found, String otherwise) {
    Reason reason = found.orElse(Reason.of(otherwise));
    return Optional.of(
        new IneffectiveMove(
            "`%s` %s `%s` for now: %s".formatted(resource, verb, node, reason.text()),
            reason.allReferences(context.get().citations).stream()
                .sorted(Comparator.comparing(StateReference::kind))
                .toList()));
  }

  /** Colocations come last, because a member of a group may only follow one with an obstacle. */
  private Optional<Reason> findObstacle(List<ResourceAssessment> primitives, boolean isColocation) {
    NodeObstacleFinder obstacles = new NodeObstacleFinder(context.get());
    return decision.assessment().findNode(node).stream()
        .flatMap(
            target ->
                primitives.stream()
                    .filter(
                        each ->
                            obstacles.findColocation(each.id(), target).isPresent() == isColocation)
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
        String text =
            (isHere ? "%s bans `%s` from `%s`" : "%s pins `%s` to `%s`")
                .formatted(
                    each.id().startsWith(LocationConstraint.COMMAND_ID + "-")
                        ? "another command"
                        : "the constraint `" + each.id() + "`",
                    name,
                    each.node());
        StateReference reference = new StateReference(Kind.CONSTRAINT, name, each.id());
        return Optional.of(new Reason(text, List.of(), List.of(reference), List.of()));
      }
    }
    return Optional.empty();
  }
}
