package dev.drover.explanation;

import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.NodeScore.Origin;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Arrived;
import dev.drover.explanation.reason.Reason.Colocated;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Reason.OwnRule;
import dev.drover.explanation.reason.Reason.RelatedRule;
import dev.drover.model.plan.ResourceAssessment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the user's rule that has placed the other resource of a colocation at which a reason ends.
 */
final class RelatedRuleFinder {
  /** Each takes an explanation of its own. */
  private static final int MAX_EXPLAINED_RESOURCES = 4;

  private final ExplanationContext context;

  RelatedRuleFinder(ExplanationContext context) {
    this.context = context;
  }

  /** Returns a reason with that rule; the same reason if there is none, or if it names a rule. */
  Reason addTo(Reason reason) {
    if (reason instanceof Arrived arrived) {
      return new Arrived(arrived.moved(), addTo(arrived.reason()));
    }
    if (rulesIn(reason).findAny().isPresent()) {
      return reason;
    }
    List<String> others =
        reason
            .all()
            .flatMap(RelatedRuleFinder::colocatedIn)
            .distinct()
            .limit(MAX_EXPLAINED_RESOURCES)
            .toList();
    for (String other : others) {
      Optional<String> rule =
          explain(other).stream().flatMap(RelatedRuleFinder::rulesIn).findFirst();
      if (rule.isPresent()) {
        return new RelatedRule(reason, other, rule.get());
      }
    }
    return reason;
  }

  /** Returns why a resource has its node or, if it is promotable, its promoted role there. */
  private Optional<Reason> explain(String name) {
    Optional<ResourceAssessment> clone = context.findPromotableClone(name);
    for (ResourceAssessment primitive : context.primitivesNamed(name)) {
      String node = context.placedNode(primitive.id()).orElse(null);
      if (node != null && clone.isEmpty()) {
        return Optional.of(context.placements.explain(primitive, node));
      } else if (node != null && context.isPromotedNext(primitive.id())) {
        return context.promotions.explainChoice(
            clone.orElseThrow(), context.nodeNamed(node).orElseThrow());
      }
    }
    return Optional.empty();
  }

  private static Stream<String> colocatedIn(Reason reason) {
    if (reason instanceof Colocated colocated && colocated.further() == null) {
      return Stream.of(colocated.other());
    }
    return decisiveFactors(reason)
        .filter(factor -> factor.origin() == Origin.COLOCATION)
        .map(Factor::other);
  }

  private static Stream<String> rulesIn(Reason reason) {
    return reason
        .all()
        .flatMap(each ->
            each instanceof OwnRule own
                ? Stream.of(own.rule())
                : decisiveFactors(each)
                    .filter(factor -> factor.origin() == Origin.OWN_RULE)
                    .map(Factor::name));
  }

  private static Stream<Factor> decisiveFactors(Reason reason) {
    return reason instanceof Outscored scores
        ? scores.decisiveWithCauses().stream()
        : Stream.empty();
  }
}
