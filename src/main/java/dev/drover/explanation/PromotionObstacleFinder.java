package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.MemberBanned;
import dev.drover.explanation.reason.Reason.NegativeAgentScore;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.AwaitsSuccessor;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.HasReason;
import dev.drover.model.fact.LimitedReadiness;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.PromotionScoreOnNode;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.InstanceName;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out why a clone cannot be promoted on a node. */
final class PromotionObstacleFinder {
  private final ExplanationContext context;

  PromotionObstacleFinder(ExplanationContext context) {
    this.context = context;
  }

  /** Returns why an instance cannot be promoted; empty if it can, though others may be better. */
  Optional<Reason> find(ResourceAssessment clone, Candidate candidate) {
    ResourceAssessment instance = context.resource(candidate.instance()).orElseThrow();
    return instance.primitives().allMatch(each -> context.isPromotedNext(each.id()))
        ? Optional.empty()
        : findMark(clone, instance, candidate)
            .or(() -> findRule(instance))
            .or(() -> findStoppedMember(instance, candidate))
            .or(() -> findDeferral(candidate))
            .or(() -> findByScore(clone, instance, candidate));
  }

  /** Returns why an instance has given way to a readier one; empty if it has not. */
  Optional<Reason> findDeferral(Candidate candidate) {
    String node = context.nodeName(candidate.node());
    return candidate.terms().stream()
        .map(ScoreTerm::cause)
        .filter(cause -> cause instanceof LimitedReadiness || cause instanceof AwaitsSuccessor)
        .map(HasReason.class::cast)
        .findFirst()
        .map(cause -> Relation.PROMOTION_DEFERRED.of(node, cause.reason()).citing(List.of(cause)));
  }

  /** The mark is no state to refer to, because its removal must never look like a repair. */
  private Optional<Reason> findMark(
      ResourceAssessment clone, ResourceAssessment instance, Candidate candidate) {
    String node = context.nodeName(candidate.node());
    return instance
        .primitives()
        .map(ResourceAssessment::baseName)
        .filter(name -> hasTerm(candidate, IneligibilityAttribute.of(name)))
        .findFirst()
        .map(name ->
            Relation.NOT_ELIGIBLE
                .of(node, IneligibilityAttribute.of(name))
                .advising(findRemedyForMark(clone, name, candidate)));
  }

  /** Adds to the obstacle of a node in standby that it would not be promoted afterwards either. */
  Reason addMark(Reason obstacle, ResourceAssessment resource, NodeAssessment node) {
    boolean isMarked =
        node.standby()
            && resource
                .primitives()
                .map(each -> IneligibilityAttribute.of(each.baseName()))
                .anyMatch(context.attributesOf(node)::containsKey);
    return isMarked
        ? new Reason.Noted(obstacle, List.of(Reason.Condition.ALSO_NOT_ELIGIBLE))
        : obstacle;
  }

  private static boolean hasTerm(Candidate candidate, String reason) {
    return candidate.terms().stream()
        .anyMatch(term ->
            term.cause() instanceof PromotionScoreOnNode score && score.reason().equals(reason));
  }

  private Remedy findRemedyForMark(
      ResourceAssessment clone, String primitive, Candidate candidate) {
    String node = context.nodeName(candidate.node());
    if (clone.primitives().anyMatch(each -> context.isPromotedNext(each.id()))) {
      return RemedyKind.AWAIT_ELIGIBILITY.of(node);
    }
    String mark = IneligibilityAttribute.of(primitive);
    boolean areAllMarked =
        context.nodesFor(clone).stream()
            .allMatch(each -> context.attributesOf(each).containsKey(mark));
    Remedy safeStep =
        areAllMarked ? RemedyKind.FIND_LATEST_DATA.of() : RemedyKind.RETURN_PRIMARY.of(primitive);
    return safeStep.followedBy(RemedyKind.ACCEPT_LOST_DATA.of(node, primitive));
  }

  /** A cloned group is promoted only where all its members run. */
  private Optional<Reason> findStoppedMember(ResourceAssessment instance, Candidate candidate) {
    NodeAssessment node = context.node(candidate.node()).orElseThrow();
    return instance
        .primitives()
        .filter(member -> context.placedNode(member.id()).isEmpty())
        .flatMap(member ->
            context.obstacles.find(member.id(), node).stream()
                .<Reason>map(reason -> new MemberBanned(member.baseName(), node.name(), reason)))
        .findFirst();
  }

  /** Returns why no instance of a clone runs on a node; empty if one could. */
  Optional<Reason> findWithoutInstance(ResourceAssessment clone, NodeAssessment node) {
    List<ResourceAssessment> primitives =
        clone.primitives().filter(each -> !each.removed()).toList();
    Optional<ResourceAssessment> spare =
        primitives.stream().filter(each -> context.placedNode(each.id()).isEmpty()).findFirst();
    return spare.isPresent()
        ? context.obstacles.find(spare.get().id(), node)
        : primitives.stream()
            .limit(1)
            .flatMap(each -> context.obstacles.findOwnBan(each.id(), node).stream())
            .findFirst()
            .or(() -> context.obstacles.findForAll(node));
  }

  private Optional<Reason> findRule(ResourceAssessment instance) {
    return instance
        .primitives()
        .flatMap(each ->
            Stream.of(
                context.holds.ofRole(each.id()),
                context.applyingTo(each.id(), RoleLimit.class, RoleLimit::resource),
                context
                    .applyingTo(each.id(), Frozen.class, Frozen::resource)
                    .filter(frozen -> each.role() != Role.PROMOTED),
                context.applyingTo(
                    each.id(), PromotionNotAllowed.class, PromotionNotAllowed::resource)))
        .<Object>flatMap(found -> found)
        .findFirst()
        .map(context.facts::explain);
  }

  private Optional<Reason> findByScore(
      ResourceAssessment clone, ResourceAssessment instance, Candidate candidate) {
    if (!candidate.score().isNegative()) {
      return Optional.empty();
    }
    NodeAssessment node = context.node(candidate.node()).orElseThrow();
    List<ScoreTerm> negative =
        candidate.terms().stream().filter(term -> term.score().isNegative()).toList();
    Optional<ScoreTerm> ban =
        negative.stream()
            .filter(term -> term.score().isMinusInfinity() && !(term.cause() instanceof AgentScore))
            .findFirst();
    if (ban.isPresent()) {
      return Optional.of(
          context.obstacles.explain(instance.id(), node, ban.get(), Effect.BANS_PROMOTION));
    }
    String attribute = context.scores.promotionAttribute(instance);
    Reason reason;
    if (negative.size() == 1 && negative.get(0).cause() instanceof AgentScore agent) {
      reason =
          agent.isSet()
              ? new NegativeAgentScore(node.name(), attribute, negative.get(0).score())
              : Relation.SCORE_NOT_SET.of(node.name(), attribute);
    } else {
      reason =
          context.scores.explainNegative(
              Contest.PROMOTION, context.scores.promotionScore(candidate));
    }
    return Optional.of(
        negative.stream().noneMatch(term -> term.cause() instanceof AgentScore)
            ? reason
            : reason
                .referringTo(
                    List.of(new StateReference(Kind.PROMOTION_SCORE, node.name(), attribute)))
                .advising(findRemedyForScore(clone, instance, node.name(), attribute)));
  }

  /** An agent that keeps a record also lowers its score when it has refused a promotion. */
  private Remedy findRemedyForScore(
      ResourceAssessment clone, ResourceAssessment instance, String node, String attribute) {
    Remedy check = RemedyKind.CHECK_AGENT.of(clone.id(), attribute);
    boolean isPromoted = clone.primitives().anyMatch(each -> context.isPromotedNext(each.id()));
    String primitive = InstanceName.primitiveOf(instance.id());
    AgentId agent = instance.agent();
    boolean keepsRecord = agent != null && AgentTrait.RECORDS_ELIGIBILITY.appliesTo(agent);
    return isPromoted || !keepsRecord
        ? check
        : check.followedBy(RemedyKind.ACCEPT_LOST_DATA.of(node, primitive));
  }
}
