package dev.drover.scheduler.explanation;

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
import dev.drover.scheduler.explanation.StoppedResourceExplainer.StopReason;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Explains where a promotable clone is promoted and why there, or why it is not promoted. */
final class PromotionExplainer {
  private final ExplanationContext context;
  private final StoppedResourceExplainer stoppedResources;
  private final PromotionObstacleFinder obstacles;
  private final ScoreWording scores;

  PromotionExplainer(ExplanationContext context, StoppedResourceExplainer stoppedResources) {
    this.context = context;
    this.stoppedResources = stoppedResources;
    this.obstacles = new PromotionObstacleFinder(context);
    this.scores = new ScoreWording(context);
  }

  /** Returns the running clones that should have a promoted instance, and have none for certain. */
  static List<ResourceAssessment> findUnpromoted(Decision decision) {
    Set<String> online = StoppedResourceExplainer.findOnlineNodes(decision);
    return decision
        .assessment()
        .allResources()
        .filter(each -> each.kind() == ResourceKind.CLONE && each.promotable())
        .filter(clone -> findPromotedNodes(clone, online).isEmpty())
        .filter(
            clone ->
                clone
                    .primitives()
                    .anyMatch(
                        each ->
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

  private List<String> findPromotedNodes(ResourceAssessment resource) {
    return findPromotedNodes(resource, StoppedResourceExplainer.findOnlineNodes(context.decision));
  }

  /** Describes a clone without a promoted instance; empty if it may have none. */
  Optional<StoppedResource> describeMissing(ResourceAssessment clone) {
    if (promotedMax(clone) == 0) {
      return Optional.empty();
    }
    StopReason missing = explainMissing(clone, new HashSet<>());
    return Optional.of(
        new StoppedResource(
            clone.id(),
            context.outermost(clone).id(),
            missing.reason().text(),
            missing.isStarting(),
            true));
  }

  private int promotedMax(ResourceAssessment clone) {
    return stoppedResources.findOptions(clone).map(CloneOptions::promotedMax).orElse(1);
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
          "is promoted on " + Reason.joinNames(staying.stream().map(this::nodeName).toList()),
          explainChoice(clone, last));
    }
    StopReason missing = explainMissing(clone, new HashSet<>());
    List<String> current = findPromotedNodes(clone);
    String state = missing.isStarting() ? "is not promoted yet" : "is not promoted";
    if (!current.isEmpty()) {
      boolean isDemoted =
          clone
              .primitives()
              .anyMatch(each -> context.findAction(each.id(), Task.DEMOTE).isPresent());
      state =
          (isDemoted ? "is being demoted on %s" : "has to be demoted on %s")
              .formatted(Reason.joinNames(current));
    }
    return new Answer(name, state, missing.reason(), !missing.isStarting());
  }

  /** Explains the role of one instance that stays on its node; empty if it was no candidate. */
  Optional<Answer> explainInstance(ResourceAssessment clone, ResourceAssessment primitive) {
    List<String> ids = context.withAncestors(primitive.id());
    return candidates(clone).stream()
        .filter(each -> ids.contains(each.instance()))
        .findFirst()
        .map(
            candidate -> {
              String node = nodeName(candidate);
              if (isPromotedSoon(candidate)) {
                return Answer.of(
                    primitive.id(),
                    (staysPromoted(candidate) ? "is promoted on " : "is being promoted on ") + node,
                    explainChoice(clone, candidate));
              }
              Reason reason =
                  isChosen(candidate)
                      ? explainBlocked(candidate, new HashSet<>()).reason()
                      : obstacles.find(clone, candidate).orElseGet(() -> explainLimit(clone));
              return Answer.of(
                  primitive.id(),
                  (primitive.role() == Role.PROMOTED
                          ? "is being demoted on "
                          : "runs unpromoted on ")
                      + node,
                  reason);
            });
  }

  private Reason explainLimit(ResourceAssessment clone) {
    int max = promotedMax(clone);
    List<String> chosen =
        candidates(clone).stream().filter(this::isChosen).map(this::nodeName).distinct().toList();
    if (max > 0 && candidates(clone).stream().filter(this::isChosen).count() < max) {
      return Reason.of("no more instances may be promoted on its node (`promoted-node-max`)");
    }
    return new Reason(
        "%s (promoted-max=%d)"
            .formatted(
                chosen.isEmpty()
                    ? "no instance may be promoted"
                    : "the promoted role goes to " + Reason.joinNames(chosen),
                max),
        List.of(),
        max == 0
            ? List.of(
                new StateReference(
                    Kind.RESOURCE_OPTION, context.outermost(clone).id(), "promoted-max"))
            : List.of(),
        List.of());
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
            .flatMap(each -> new PlacementExplainer(context).findStay(each).stream())
            .findFirst();
    if (stay.isPresent()) {
      return stay.get();
    }
    Map<String, Reason> excluded = findObstacles(clone);
    PastEventWording past = new PastEventWording(context);
    ResourceAssessment first = instance(chosen).primitives().findFirst().orElseThrow();
    Optional<Candidate> runnerUp =
        candidates(clone).stream()
            .filter(each -> !isChosen(each) && !excluded.containsKey(nodeName(each)))
            .findFirst();
    if (runnerUp.isEmpty()) {
      return excluded.isEmpty()
          ? Reason.of(
              candidates(clone).size() == 1
                  ? "it has no other instance"
                  : "all instances may be promoted (promoted-max=%d)".formatted(promotedMax(clone)))
          : past.addArrival(
              Reason.ofNodes(excluded), first, Role.PROMOTED, nodeName(chosen), excluded.keySet());
    }
    excluded
        .keySet()
        .removeIf(
            node ->
                !mightHaveWon(clone, node, chosen)
                    || past.wasThereBeforeFencing(first, Role.PROMOTED, nodeName(chosen), node));
    Reason comparison =
        compare(
            clone, chosen, runnerUp.get(), excluded.isEmpty() ? "there" : "on " + nodeName(chosen));
    if (excluded.isEmpty()) {
      return past.addMove(comparison, first, Role.PROMOTED, nodeName(chosen), source -> true);
    }
    Reason others = Reason.ofNodes(excluded);
    return Reason.from(
        "%s, and among the other nodes %s".formatted(others.text(), comparison.text()),
        others,
        comparison);
  }

  /** Returns whether a node is unavailable, is promoted now, or has a good score from the agent. */
  private boolean mightHaveWon(ResourceAssessment clone, String name, Candidate chosen) {
    NodeAssessment node = context.decision.assessment().findNode(name).orElseThrow();
    String attribute = scores.promotionAttribute(instance(chosen));
    Function<NodeAssessment, Score> agentScore =
        each ->
            Score.parse(
                context.attributesOf(each).getOrDefault(attribute, ""), Score.MINUS_INFINITY);
    return !context.isUsable(node)
        || findPromotedNodes(clone).contains(name)
        || (context.wording.findLastFailure(instance(chosen).id(), node.id()).isPresent()
            && !new NodeObstacleFinder(context)
                .isBannedByConfiguration(instance(chosen).id(), node))
        || (!agentScore.apply(node).isNegative()
            && agentScore
                    .apply(node)
                    .compareTo(agentScore.apply(context.node(chosen.node()).orElseThrow()))
                >= 0);
  }

  private Reason compare(
      ResourceAssessment clone, Candidate chosen, Candidate other, String place) {
    if (chosen.score().compareTo(other.score()) > 0) {
      return scores.compare(
          "its promotion score %s is the highest, %s compared with %s on %s"
              .formatted(place, chosen.score(), other.score(), nodeName(other)),
          scores.promotionScore(chosen),
          scores.promotionScore(other));
    }
    Role role = instance(chosen).role();
    String tieBreak =
        role.compareTo(instance(other).role()) <= 0
            ? "the instance on %s comes first"
            : role == Role.PROMOTED
                ? "%s has the promoted role already"
                : "the instance on %s runs already";
    return Reason.of(
        "%s has the same promotion score of %s, and %s"
            .formatted(nodeName(other), chosen.score(), tieBreak.formatted(nodeName(chosen))));
  }

  /** Returns what prevents a promotion on each node, first on those that run an instance. */
  private Map<String, Reason> findObstacles(ResourceAssessment clone) {
    Map<String, Reason> byNode = new LinkedHashMap<>();
    List<Candidate> candidates =
        candidates(clone).stream().sorted(Comparator.comparing(this::nodeName)).toList();
    for (Candidate candidate : candidates) {
      obstacles
          .find(clone, candidate)
          .ifPresent(reason -> byNode.putIfAbsent(nodeName(candidate), reason));
    }
    for (NodeAssessment node : context.nodesFor(clone)) {
      if (candidates.stream().noneMatch(each -> each.node().equals(node.id()))) {
        obstacles
            .findWithoutInstance(clone, node)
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
      return StopReason.stopped(Reason.of("its dependencies form a cycle"));
    }
    List<Candidate> chosen = candidates(clone).stream().filter(this::isChosen).toList();
    for (Candidate candidate : chosen) {
      Optional<Action> promotion = findAction(candidate, Task.PROMOTE);
      if (promotion.isPresent()) {
        return StopReason.starting(
            new StartExplainer(context)
                .explainFencingBefore(promotion.get())
                .orElseGet(() -> explainPlanned(clone, candidate)));
      }
    }
    if (!chosen.isEmpty()) {
      return explainBlocked(chosen.get(0), explained);
    }
    if (promotedMax(clone) == 0) {
      return StopReason.stopped(explainLimit(clone));
    }
    return findSharedDependency(clone, explained)
        .orElseGet(() -> StopReason.stopped(explainObstacles(clone, explained)));
  }

  private Reason explainPlanned(ResourceAssessment clone, Candidate candidate) {
    Optional<Reason> recovery =
        instance(candidate)
            .primitives()
            .filter(each -> each.failed() && each.role() == Role.PROMOTED)
            .flatMap(each -> context.wording.findLastFailure(each.id(), candidate.node()).stream())
            .findFirst()
            .map(Reason::of);
    Reason choice = recovery.orElseGet(() -> explainChoice(clone, candidate));
    return Reason.from(
        "it is promoted on %s next, because %s".formatted(nodeName(candidate), choice.text()),
        choice);
  }

  private Reason explainObstacles(ResourceAssessment clone, Set<String> explained) {
    Map<String, Reason> byNode = findObstacles(clone);
    if (byNode.isEmpty()) {
      return clone
          .primitives()
          .filter(each -> !context.isRunningSoon(each))
          .findFirst()
          .map(each -> stoppedResources.explain(each, explained).reason())
          .orElse(Reason.of("no instance has a node on which it can be promoted"));
    }
    Reason reason = Reason.ofNodes(byNode);
    List<Candidate> candidates = candidates(clone);
    boolean lacksAllScores =
        candidates.size() == byNode.size()
            && byNode.values().stream()
                .allMatch(
                    each ->
                        each.facts().isEmpty()
                            && each.references().stream()
                                .anyMatch(part -> part.kind() == Kind.PROMOTION_SCORE))
            && candidates.stream()
                .allMatch(
                    each ->
                        each.terms().stream()
                            .anyMatch(change -> change.cause().equals(new AgentScore(false))));
    return lacksAllScores
        ? reason.reworded(
            "no node has a promotion score, because its agent has not set `%s` on %s"
                .formatted(
                    scores.promotionAttribute(instance(candidates.get(0))),
                    Reason.joinNames(List.copyOf(byNode.keySet()))))
        : reason;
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
    return primitives.stream()
        .filter(each -> !context.isRunningSoon(each))
        .findFirst()
        .map(stopped -> stoppedResources.explain(stopped, explained))
        .orElseGet(
            () ->
                stoppedResources
                    .blockedActions()
                    .explain(primitives.get(0), Task.PROMOTE, explained));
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
        .map(
            clone -> {
              Reason further = explainMissing(clone, explained).reason();
              return StopReason.stopped(
                  Reason.from(
                      "it needs %s, which is not promoted: %s".formatted(name, further.text()),
                      further));
            });
  }

  /** Adds to the suitability of a node whether the instance there can be promoted. */
  NodeSuitability addPromotion(ResourceAssessment clone, NodeSuitability node) {
    return candidates(clone).stream()
        .filter(each -> nodeName(each).equals(node.node()))
        .findFirst()
        .map(
            candidate ->
                new NodeSuitability(
                    node.node(),
                    node.obstacle(),
                    node.score(),
                    node.parts(),
                    candidate.score(),
                    scores.promotionScore(candidate).toScoreParts(),
                    obstacles.find(clone, candidate).map(Reason::text).orElse(null)))
        .orElse(node);
  }
}
