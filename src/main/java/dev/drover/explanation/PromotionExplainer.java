package dev.drover.explanation;

import dev.drover.explanation.StoppedResourceExplainer.StopReason;
import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.NodeScore;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Between;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.NoPromotionScore;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.Tie;
import dev.drover.explanation.reason.Reason.TieBreak;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Wins;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Colocation;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.model.task.Task;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Explains where a promotable clone is promoted and why there, or why it is not promoted. */
final class PromotionExplainer {
  private final ExplanationContext context;

  PromotionExplainer(ExplanationContext context) {
    this.context = context;
  }

  private PromotionObstacleFinder obstacles() {
    return new PromotionObstacleFinder(context);
  }

  /** Returns the running clones that should have a promoted instance, and have none for certain. */
  static List<ResourceAssessment> findUnpromoted(Decision decision) {
    Set<String> online = StoppedResourceExplainer.findOnlineNodes(decision);
    return decision
        .assessment()
        .allResources()
        .filter(each -> each.kind() == ResourceKind.CLONE && each.promotable())
        .filter(clone -> findPromotedNodes(clone, online).isEmpty())
        .filter(clone ->
            clone
                .primitives()
                .anyMatch(each ->
                    StoppedResourceExplainer.isActive(each, online)
                        && !each.removed()
                        && each.targetRole() != Role.STOPPED
                        && each.targetRole() != Role.UNPROMOTED))
        .toList();
  }

  private static List<String> findPromotedNodes(ResourceAssessment resource, Set<String> online) {
    return resource
        .primitives()
        .flatMap(each -> each.roles().entrySet().stream())
        .filter(role -> role.getValue() == Role.PROMOTED && online.contains(role.getKey()))
        .map(Map.Entry::getKey)
        .distinct()
        .toList();
  }

  /** Describes a clone without a promoted instance; empty if it may have none. */
  Optional<StoppedResource> describeMissing(ResourceAssessment clone) {
    if (promotedMax(clone) == 0) {
      return Optional.empty();
    }
    StopReason missing = explainMissing(clone, new HashSet<>());
    State state = findStateWithoutPrimary(clone, missing);
    Answer answer =
        Answer.of(
            context.outermost(clone).id(), state, List.of(), withFencingOfPrimary(clone, missing));
    return Optional.of(
        new StoppedResource(
            clone.id(),
            answer.subject(),
            Sentences.reasonOf(answer, context.style),
            missing.isStarting(),
            true,
            answer.isUncertain()));
  }

  /** Returns the state of a clone that is promoted on no online node. */
  private State findStateWithoutPrimary(ResourceAssessment clone, StopReason missing) {
    if (clone.primitives().anyMatch(each -> each.roles().containsValue(Role.PROMOTED))) {
      return missing.isStarting() ? State.MAY_STILL_BE_PROMOTED : State.UNKNOWN;
    }
    return missing.isStarting() ? State.NOT_PROMOTED_YET : State.NOT_PROMOTED;
  }

  /** Returns the reason, after the fencing of a lost node on which the clone is still promoted. */
  private Reason withFencingOfPrimary(ResourceAssessment clone, StopReason missing) {
    Reason reason = missing.reason();
    return context.decision.assessment().nodes().stream()
        .filter(node -> !node.online() && node.uncleanReason() != null)
        .filter(node -> !findPromotedNodes(clone, Set.of(node.name())).isEmpty())
        .filter(node -> reason.find(Reason.NeedsFencing.class).isEmpty())
        .findFirst()
        .<Reason>map(node -> new Pair(context.fencing.explain(node, false), Joint.ASIDE, reason))
        .orElse(reason);
  }

  private int promotedMax(ResourceAssessment clone) {
    return context.optionsOf(clone).map(CloneOptions::promotedMax).orElse(1);
  }

  List<Candidate> candidates(ResourceAssessment clone) {
    return context.trace.scores().candidates(clone.id());
  }

  private ResourceAssessment instance(Candidate candidate) {
    return context.resource(candidate.instance()).orElseThrow();
  }

  private String nodeName(Candidate candidate) {
    return context.nodeName(candidate.node());
  }

  /** Returns whether placement has chosen an instance for promotion. */
  private boolean isChosen(Candidate candidate) {
    return instance(candidate).primitives().anyMatch(each -> context.isPromotedNext(each.id()));
  }

  private Optional<Action> findAction(Candidate candidate, Task task) {
    return instance(candidate)
        .primitives()
        .flatMap(each -> context.findAction(each.id(), task).stream())
        .findFirst();
  }

  private boolean staysPromoted(Candidate candidate) {
    return isChosen(candidate)
        && context.onlineNodes.contains(nodeName(candidate))
        && instance(candidate)
            .primitives()
            .anyMatch(each -> each.roles().get(nodeName(candidate)) == Role.PROMOTED)
        && findAction(candidate, Task.DEMOTE).isEmpty();
  }

  private boolean isPromotedSoon(Candidate candidate) {
    return staysPromoted(candidate) || findAction(candidate, Task.PROMOTE).isPresent();
  }

  /** Returns whether a clone has a promoted instance at the end of the transition. */
  boolean isPromotedSoon(ResourceAssessment clone) {
    return candidates(clone).stream().anyMatch(this::isPromotedSoon);
  }

  /** Explains the promoted role of a clone. */
  Answer explain(String name, ResourceAssessment clone) {
    List<Candidate> staying = candidates(clone).stream().filter(this::staysPromoted).toList();
    if (!staying.isEmpty()) {
      Candidate last = staying.get(staying.size() - 1);
      return Answer.of(
          name,
          State.PROMOTED,
          staying.stream().map(this::nodeName).toList(),
          explainWithPast(clone, last));
    }
    StopReason missing = explainMissing(clone, new HashSet<>());
    List<String> current = findPromotedNodes(clone, context.onlineNodes);

    State state;
    if (current.isEmpty()) {
      state = findStateWithoutPrimary(clone, missing);
    } else {
      state = isDemoted(clone) ? State.BEING_DEMOTED : State.HAS_TO_BE_DEMOTED;
    }
    return new Answer(
        name, state, List.of(current), withFencingOfPrimary(clone, missing), !missing.isStarting());
  }

  private boolean isDemoted(ResourceAssessment clone) {
    return clone
        .primitives()
        .anyMatch(each -> context.findAction(each.id(), Task.DEMOTE).isPresent());
  }

  private Reason explainWithPast(ResourceAssessment clone, Candidate chosen) {
    return context.past.addArrival(
        explainChoice(clone, chosen),
        instance(chosen).primitives().findFirst().orElseThrow(),
        Role.PROMOTED,
        nodeName(chosen));
  }

  /** Explains the role of one instance that stays on its node; empty if it was no candidate. */
  Optional<Answer> explainInstance(ResourceAssessment clone, ResourceAssessment primitive) {
    List<String> ids = context.withAncestors(primitive.id());
    return candidates(clone).stream()
        .filter(each -> ids.contains(each.instance()))
        .findFirst()
        .map(candidate -> explainInstance(clone, primitive, candidate));
  }

  private Answer explainInstance(
      ResourceAssessment clone, ResourceAssessment primitive, Candidate candidate) {
    List<String> node = List.of(nodeName(candidate));
    if (isPromotedSoon(candidate)) {
      State state = staysPromoted(candidate) ? State.PROMOTED : State.BEING_PROMOTED;
      return Answer.of(primitive.id(), state, node, explainWithPast(clone, candidate));
    }
    Reason reason =
        isChosen(candidate)
            ? explainBlocked(candidate, new HashSet<>()).reason()
            : obstacles().find(clone, candidate).orElseGet(() -> explainLimit(clone));
    State state = primitive.role() == Role.PROMOTED ? State.BEING_DEMOTED : State.UNPROMOTED;
    return Answer.of(primitive.id(), state, node, reason);
  }

  private Reason explainLimit(ResourceAssessment clone) {
    int max = promotedMax(clone);
    List<String> chosen =
        candidates(clone).stream().filter(this::isChosen).map(this::nodeName).toList();
    if (chosen.size() < max) {
      return Condition.PROMOTIONS_PER_NODE;
    }
    return (chosen.isEmpty()
            ? Condition.NONE_PROMOTED
            : new About(Topic.PROMOTED_ELSEWHERE, chosen.stream().distinct().toList()))
        .by("promoted-max", max)
        .referringTo(
            max == 0
                ? List.of(
                    new StateReference(
                        Kind.RESOURCE_OPTION, context.outermost(clone).id(), "promoted-max"))
                : List.of());
  }

  /** Returns why a clone is promoted on a node; empty if it is not. */
  Optional<Reason> explainChoice(ResourceAssessment clone, NodeAssessment node) {
    return candidates(clone).stream()
        .filter(each -> each.node().equals(node.id()) && isChosen(each))
        .findFirst()
        .map(chosen -> explainChoice(clone, chosen));
  }

  private Reason explainChoice(ResourceAssessment clone, Candidate chosen) {
    Optional<Reason> stay =
        instance(chosen)
            .primitives()
            .flatMap(each -> context.placements.findStay(each).stream())
            .findFirst();
    if (stay.isPresent()) {
      return stay.get();
    }
    Map<String, Reason> excluded = findObstacles(clone);
    PastEventFinder past = context.past;
    ResourceAssessment first = instance(chosen).primitives().findFirst().orElseThrow();
    String left = past.findLeftNode(first, Role.PROMOTED);
    // An instance that gives up the role says more about the cause than the second best does.
    List<String> promoted = findPromotedNodes(clone, context.onlineNodes);
    Optional<Candidate> runnerUp =
        candidates(clone).stream()
            .filter(each -> !isChosen(each) && !excluded.containsKey(nodeName(each)))
            .min(Comparator.comparing(each -> !promoted.contains(nodeName(each))));
    if (runnerUp.isEmpty()) {
      if (excluded.isEmpty()) {
        return candidates(clone).size() == 1
            ? Condition.ONLY_INSTANCE
            : Condition.ALL_PROMOTED.by("promoted-max", promotedMax(clone));
      }
      Reason obstacles =
          past.addSince(
              new Each(excluded, left), first, Role.PROMOTED, nodeName(chosen), excluded.keySet());
      return findScoreOfConstraint(clone, chosen, excluded).orElse(obstacles);
    }
    excluded
        .keySet()
        .removeIf(node ->
            !mightHaveWon(clone, node, chosen)
                || past.wasThereBeforeFencing(first, Role.PROMOTED, nodeName(chosen), node));
    Reason comparison = compare(chosen, runnerUp.get());
    return excluded.isEmpty()
        ? comparison
        : new Pair(new Each(excluded, left), Joint.AMONG_THE_REST, comparison);
  }

  /**
   * That others lack a score of the agent is not the cause if a move decides, or if the chosen one
   * lacks it too.
   */
  private Optional<Reason> findScoreOfConstraint(
      ResourceAssessment clone, Candidate chosen, Map<String, Reason> excluded) {
    boolean isMoved =
        context.scores.promotionScore(chosen).parts().stream()
            .anyMatch(part -> part.factor().origin() == NodeScore.Origin.MOVE_COMMAND);
    boolean lacksScore =
        chosen.terms().stream()
            .anyMatch(term -> term.cause() instanceof AgentScore agent && !agent.isSet());
    return candidates(clone).stream()
        .filter(other -> (isMoved || lacksScore) && isWithoutScore(excluded.get(nodeName(other))))
        .findFirst()
        .map(other ->
            isMoved ? Topic.PROMOTED_BY_OPERATOR.of(nodeName(chosen)) : compare(chosen, other));
  }

  private static boolean isWithoutScore(@Nullable Reason obstacle) {
    return obstacle != null
        && obstacle.bare() instanceof Between between
        && between.relation() == Relation.SCORE_NOT_SET;
  }

  /** Returns whether a node is unavailable, is promoted now, or has a good score from the agent. */
  private boolean mightHaveWon(ResourceAssessment clone, String name, Candidate chosen) {
    NodeAssessment node = context.nodeNamed(name).orElseThrow();
    String attribute = context.scores.promotionAttribute(instance(chosen));
    if (!context.isUsable(node) || findPromotedNodes(clone, context.onlineNodes).contains(name)) {
      return true;
    }
    boolean hasFailedOnAllowedNode =
        context.facts.findFailure(instance(chosen).id(), node.id()).isPresent()
            && !context.obstacles.isBannedByConfiguration(instance(chosen).id(), node);
    if (hasFailedOnAllowedNode) {
      return true;
    }
    Score score = agentScore(node, attribute);
    return !score.isNegative()
        && score.compareTo(agentScore(context.node(chosen.node()).orElseThrow(), attribute)) >= 0;
  }

  private Score agentScore(NodeAssessment node, String attribute) {
    return Score.parse(
        context.attributesOf(node).getOrDefault(attribute, ""), Score.MINUS_INFINITY);
  }

  private Reason compare(Candidate chosen, Candidate other) {
    if (chosen.score().compareTo(other.score()) > 0) {
      return context.scores.compare(
          Contest.PROMOTION,
          context.scores.promotionScore(chosen),
          context.scores.promotionScore(other));
    }
    if (chosen.score().compareTo(other.score()) < 0) {
      return Relation.LEAVES_NO_PLACE.of(nodeName(other), "another resource");
    }
    Role role = instance(chosen).role();
    TieBreak tieBreak;
    if (role.compareTo(instance(other).role()) <= 0) {
      tieBreak = TieBreak.FIRST_INSTANCE;
    } else if (role == Role.PROMOTED) {
      tieBreak = TieBreak.PROMOTED_INSTANCE;
    } else {
      tieBreak = TieBreak.RUNNING_INSTANCE;
    }
    Reason wins = new Wins(tieBreak, nodeName(chosen));
    return new Tie(Contest.PROMOTION, nodeName(other), chosen.score(), false, wins);
  }

  /** Returns what prevents a promotion on each node, first on those that run an instance. */
  private Map<String, Reason> findObstacles(ResourceAssessment clone) {
    Map<String, Reason> byNode = new LinkedHashMap<>();
    List<Candidate> candidates =
        candidates(clone).stream().sorted(Comparator.comparing(this::nodeName)).toList();
    for (Candidate candidate : candidates) {
      obstacles()
          .find(clone, candidate)
          .ifPresent(reason -> byNode.putIfAbsent(nodeName(candidate), reason));
    }
    for (NodeAssessment node : context.nodesFor(clone)) {
      if (candidates.stream().noneMatch(each -> each.node().equals(node.id()))) {
        obstacles()
            .findWithoutInstance(clone, node)
            .map(reason -> obstacles().addMark(reason, clone, node))
            .ifPresent(reason -> byNode.put(node.name(), reason));
      }
    }
    return byNode;
  }

  /**
   * Returns why a clone has no instance that stays promoted.
   *
   * @param explained the resources whose reasons are being looked for, to detect a cycle
   */
  private StopReason explainMissing(ResourceAssessment clone, Set<String> explained) {
    if (!explained.add(clone.id())) {
      return StopReason.stopped(Condition.CYCLE);
    }
    List<Candidate> chosen = candidates(clone).stream().filter(this::isChosen).toList();
    for (Candidate candidate : chosen) {
      Optional<Action> promotion = findAction(candidate, Task.PROMOTE);
      Optional<Reason> deadlock = promotion.flatMap(context.deadlocks::find);
      if (deadlock.isPresent()) {
        return StopReason.stopped(deadlock.get());
      }
      if (promotion.isPresent()) {
        Optional<Reason> fencing = context.fencing.findAwaited(promotion.get());
        return StopReason.starting(fencing.orElseGet(() -> explainPlanned(clone, candidate)));
      }
    }
    if (!chosen.isEmpty()) {
      StopReason blocked = explainBlocked(chosen.get(0), explained);
      // A handover delays the promotion, but is not the reason for the demotion.
      boolean isHandedOver =
          blocked.reason().find(Reason.AwaitsBlock.class).isPresent()
              && isDemoted(clone)
              && !findPromotedNodes(clone, context.onlineNodes).isEmpty();
      return isHandedOver ? StopReason.starting(explainPlanned(clone, chosen.get(0))) : blocked;
    }
    if (promotedMax(clone) == 0) {
      return StopReason.stopped(explainLimit(clone));
    }
    if (clone.primitives().anyMatch(each -> context.trace.scores().isUndecided(each.id()))) {
      return StopReason.stopped(
          new Pair(Condition.SEARCH_INCOMPLETE, Joint.ASIDE, explainObstacles(clone, explained)));
    }
    return findPrimaryLostInMaintenance(clone)
        .or(() -> findSharedDependency(clone, explained))
        .orElseGet(() -> StopReason.stopped(explainObstacles(clone, explained)));
  }

  private Optional<StopReason> findPrimaryLostInMaintenance(ResourceAssessment clone) {
    return context.decision.assessment().nodes().stream()
        .filter(node -> clone.maintenance() && !node.online() && node.uncleanReason() != null)
        .filter(node -> !context.isFenced(node))
        .filter(node -> !findPromotedNodes(clone, Set.of(node.name())).isEmpty())
        .findFirst()
        .map(node -> StopReason.stopped(context.fencing.explain(node, false)));
  }

  private Reason explainPlanned(ResourceAssessment clone, Candidate candidate) {
    Reason reason =
        instance(candidate)
            .primitives()
            .filter(each -> each.roles().get(nodeName(candidate)) == Role.PROMOTED)
            .findFirst()
            .map(promoted -> context.active.explainRestart(promoted, Role.PROMOTED))
            .filter(restart -> restart.all().noneMatch(Condition.STOP_REQUIRED::equals))
            .orElseGet(() -> explainChoice(clone, candidate));
    return Link.PROMOTED_NEXT.to(nodeName(candidate), reason);
  }

  private Reason explainObstacles(ResourceAssessment clone, Set<String> explained) {
    Map<String, Reason> byNode = findObstacles(clone);
    if (byNode.isEmpty()) {
      return clone
          .primitives()
          .filter(each -> !context.isRunningSoon(each))
          .findFirst()
          .map(each -> context.stopped.explain(each, explained).reason())
          .orElse(Condition.NO_NODE_FOR_PROMOTION);
    }
    boolean lacksAllScores = byNode.values().stream().allMatch(PromotionExplainer::isWithoutScore);
    Each each =
        new Each(
            byNode,
            context.past.findLeftNode(clone.primitives().findFirst().orElseThrow(), Role.PROMOTED));
    return lacksAllScores
        ? new NoPromotionScore(
            context.scores.promotionAttribute(instance(candidates(clone).get(0))), each)
        : each;
  }

  /** Returns the reason if the promoted role is colocated with that of a clone that has none. */
  private Optional<StopReason> findSharedDependency(
      ResourceAssessment clone, Set<String> explained) {
    return candidates(clone).stream()
        .flatMap(candidate -> candidate.terms().stream())
        .filter(change -> change.score().isMinusInfinity() && change.cause() instanceof Colocation)
        .map(change -> (Colocation) change.cause())
        .distinct()
        .flatMap(colocation -> findMissingPrimary(colocation, explained).stream())
        .findFirst();
  }

  private StopReason explainBlocked(Candidate candidate, Set<String> explained) {
    List<ResourceAssessment> primitives = instance(candidate).primitives().toList();
    NodeAssessment node = context.node(candidate.node()).orElseThrow();
    boolean isHeldOnLostNode = !node.online() && primitives.get(0).activeOn().contains(node.name());
    if (isHeldOnLostNode && node.uncleanReason() != null) {
      return StopReason.stopped(context.fencing.explain(node, false));
    }
    return primitives.stream()
        .filter(each -> isHeldOnLostNode || !context.isRunningSoon(each))
        .findFirst()
        .map(stopped -> context.stopped.explain(stopped, explained))
        .orElseGet(() -> context.blocked.explain(primitives.get(0), Role.PROMOTED, explained));
  }

  /** Returns the reason if a colocation needs a promoted instance, and there will be none. */
  Optional<StopReason> findMissingPrimary(Colocation colocation, Set<String> explained) {
    return colocation.primaryRole() == Role.PROMOTED && colocation.score().isPositive()
        ? findMissingPromotion(colocation.primary(), explained)
        : Optional.empty();
  }

  /** Returns the reason, as seen by a dependent, if a clone will have no promoted instance. */
  Optional<StopReason> findMissingPromotion(String name, Set<String> explained) {
    return context
        .findPromotableClone(name)
        .filter(clone -> !isPromotedSoon(clone))
        .map(clone ->
            StopReason.stopped(
                explained.contains(clone.id())
                        || clone.primitives().anyMatch(each -> explained.contains(each.id()))
                    ? Condition.CYCLE
                    : Link.NOT_PROMOTED.to(name, explainMissing(clone, explained).reason())));
  }

  /** Adds to the suitability of a node whether the instance there can be promoted. */
  NodeSuitability addPromotion(ResourceAssessment clone, NodeSuitability node) {
    return candidates(clone).stream()
        .filter(each -> nodeName(each).equals(node.node()))
        .findFirst()
        .map(candidate ->
            new NodeSuitability(
                node.node(),
                node.obstacle(),
                node.score(),
                node.parts(),
                candidate.score(),
                Sentences.rows(context.scores.promotionScore(candidate), List.of(), context.style),
                obstacles()
                    .find(clone, candidate)
                    .map(reason -> Sentences.clause(reason, context.style))
                    .orElse(null)))
        .orElse(node);
  }
}
