package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.fact.SeparatedFromNode;
import dev.drover.model.fact.Stays;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.SubjectExplanation.Advice;
import dev.drover.scheduler.explanation.LocationWording.AppliedLocation;
import dev.drover.scheduler.explanation.ScoreWording.NodeScore;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out why a clone cannot be promoted on a node. */
final class PromotionObstacleFinder {
  private final ExplanationContext context;
  private final NodeObstacleFinder nodeObstacles;
  private final ScoreWording scores;

  PromotionObstacleFinder(ExplanationContext context) {
    this.context = context;
    this.nodeObstacles = new NodeObstacleFinder(context);
    this.scores = new ScoreWording(context);
  }

  /** Returns why an instance cannot be promoted; empty if it can, though others may be better. */
  Optional<Reason> find(ResourceAssessment clone, Candidate candidate) {
    ResourceAssessment instance = context.resource(candidate.instance()).orElseThrow();
    return instance.primitives().allMatch(each -> context.isPromotedNext(each.id()))
        ? Optional.empty()
        : findRule(instance)
            .or(() -> findStoppedMember(instance, candidate))
            .or(() -> findByScore(clone, instance, candidate));
  }

  /** A cloned group is promoted only where all its members run. */
  private Optional<Reason> findStoppedMember(ResourceAssessment instance, Candidate candidate) {
    NodeAssessment node = context.node(candidate.node()).orElseThrow();
    return instance
        .primitives()
        .filter(member -> context.placedNode(member.id()).isEmpty())
        .flatMap(
            member ->
                nodeObstacles.find(member.id(), node).stream()
                    .map(
                        reason ->
                            Reason.from(
                                "%s cannot run on %s, because %s"
                                    .formatted(member.baseName(), node.name(), reason.text()),
                                reason)))
        .findFirst();
  }

  /** Returns why no instance of a clone runs on a node; empty if one could. */
  Optional<Reason> findWithoutInstance(ResourceAssessment clone, NodeAssessment node) {
    List<ResourceAssessment> primitives =
        clone.primitives().filter(each -> !each.removed()).toList();
    Optional<ResourceAssessment> spare =
        primitives.stream().filter(each -> context.placedNode(each.id()).isEmpty()).findFirst();
    return spare.isPresent()
        ? nodeObstacles.find(spare.get().id(), node)
        : primitives.stream()
            .limit(1)
            .flatMap(each -> nodeObstacles.findOwnBan(each.id(), node).stream())
            .findFirst()
            .or(() -> nodeObstacles.findForAll(node));
  }

  private Optional<Reason> findRule(ResourceAssessment instance) {
    ConclusionIndex conclusions = context.conclusions;
    List<Object> facts = new ArrayList<>();
    for (ResourceAssessment primitive : instance.primitives().toList()) {
      facts.addAll(conclusions.factsAbout(primitive.id(), Stays.class, Stays::resource));
      facts.addAll(conclusions.factsAbout(primitive.id(), RoleLimit.class, RoleLimit::resource));
      if (primitive.role() != Role.PROMOTED) {
        facts.addAll(conclusions.factsAbout(primitive.id(), Frozen.class, Frozen::resource));
      }
    }
    for (String id : context.withAncestors(instance.id())) {
      facts.addAll(
          conclusions.factsAbout(id, PromotionNotAllowed.class, PromotionNotAllowed::resource));
    }
    return facts.stream().findFirst().map(context::explain);
  }

  private Optional<Reason> findByScore(
      ResourceAssessment clone, ResourceAssessment instance, Candidate candidate) {
    if (!candidate.score().isNegative()) {
      return Optional.empty();
    }
    NodeScore score = scores.promotionScore(candidate);
    NodeAssessment node = score.node();
    Optional<ScoreTerm> ban =
        candidate.terms().stream()
            .filter(
                change ->
                    change.score().isMinusInfinity() && !(change.cause() instanceof AgentScore))
            .findFirst();
    if (ban.isPresent()) {
      return Optional.of(describeBan(instance, node, ban.get()));
    }
    String attribute = scores.promotionAttribute(instance);
    List<StateReference> agentScore =
        List.of(new StateReference(Kind.PROMOTION_SCORE, node.name(), attribute));
    List<Advice> advice =
        List.of(
            new Advice(
                "check the replication and the log of the agent of %s: it sets `%s` where an instance is fit for promotion"
                    .formatted(clone.id(), attribute),
                List.of()));
    List<ScoreTerm> negative =
        candidate.terms().stream().filter(change -> change.score().isNegative()).toList();
    if (negative.size() == 1 && negative.get(0).cause() instanceof AgentScore agent) {
      String text =
          agent.isSet()
              ? "its agent has set a negative promotion score on %s (%s=%s)"
                  .formatted(node.name(), attribute, negative.get(0).score())
              : "its agent has set no promotion score on %s (`%s`)"
                  .formatted(node.name(), attribute);
      return Optional.of(new Reason(text, List.of(), agentScore, List.of()).withAdvice(advice));
    }
    Reason sum =
        scores.explainNegative(
            "its promotion score on %s is %s".formatted(node.name(), candidate.score()), score);
    boolean includesAgent =
        negative.stream().anyMatch(change -> change.cause() instanceof AgentScore);
    return Optional.of(
        includesAgent
            ? new Reason(sum.text(), sum.facts(), agentScore, List.of()).withAdvice(advice)
            : sum);
  }

  private Reason describeBan(ResourceAssessment instance, NodeAssessment node, ScoreTerm ban) {
    Object cause = ban.cause();
    if (cause instanceof Colocation || cause instanceof SeparatedFromNode) {
      return nodeObstacles.describe(instance.id(), node, ban);
    }
    String effect = "bans its promotion on " + node.name();
    AppliedLocation location = new LocationWording(context).find(cause).orElse(null);
    if (location == null) {
      return Reason.of(
          context
              .ownRules
              .describe(cause, effect)
              .orElseGet(() -> context.wording.describe(cause) + " " + effect),
          cause);
    }
    String source =
        location.isMadeByCommand() ? "a command" : "the constraint `%s`".formatted(location.id());
    String details =
        location.isMadeByDrbd()
            ? "set by DRBD's fence-peer handler, because the data there may be outdated"
            : location.condition();
    return Reason.of(Reason.withDetails(source + " " + effect, details), cause)
        .withAdvice(
            location.condition().isEmpty()
                ? List.of()
                : List.of(
                    new Advice(
                        "wait until the condition of `%s` no longer holds on %s, or fix its cause; the ban may protect data"
                            .formatted(location.id(), node.name()),
                        List.of())));
  }
}
