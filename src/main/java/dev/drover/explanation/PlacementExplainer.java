package dev.drover.explanation;

import dev.drover.explanation.reason.NodeScore;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.MissedPromotion;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Tie;
import dev.drover.explanation.reason.Reason.TieBreak;
import dev.drover.explanation.reason.Reason.Together;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Reason.Wins;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeCriterion;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.model.task.Task;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains why a primitive runs on its node, and how suitable each node is for it. */
final class PlacementExplainer {
  private final ExplanationContext context;

  PlacementExplainer(ExplanationContext context) {
    this.context = context;
  }

  /** Returns why a primitive is placed on a node, and how it came there. */
  Reason explainWithPast(ResourceAssessment primitive, String node) {
    Reason reason = explain(primitive, node);
    Reason withPast =
        findStay(primitive).isPresent()
            ? reason
            : addFirstStart(
                context.past.addArrival(reason, primitive, Role.STARTED, node), primitive, node);
    return findMissedPromotion(primitive, node)
        .<Reason>map(missed -> new Pair(withPast, Joint.ASIDE, missed))
        .orElse(withPast);
  }

  /** Stickiness or a tie keeps a resource on a node, but has not brought it there. */
  private Reason addFirstStart(Reason present, ResourceAssessment primitive, String node) {
    if (present instanceof Reason.Arrived || !(isOnlySticky(present) || present instanceof Tie)) {
      return present;
    }
    return context.earlier.stream()
        .filter(decision ->
            decision.transition().executedActions().stream()
                .anyMatch(action ->
                    action.task() == Task.START
                        && primitive.id().equals(action.resource())
                        && node.equals(action.node())))
        .findFirst()
        .flatMap(start -> OnDemandExplanation.explainPlace(start, primitive.id(), node))
        .filter(origin -> !isOnlySticky(origin) && !origin.equals(present))
        .<Reason>map(origin -> new Reason.Started(origin, present))
        .orElse(present);
  }

  private static boolean isOnlySticky(Reason reason) {
    return reason.find(Each.class).isEmpty()
        && reason
            .find(Outscored.class)
            .map(Outscored::decisive)
            .filter(factors ->
                !factors.isEmpty() && factors.stream().allMatch(NodeScore.Factor::isStickiness))
            .isPresent();
  }

  /** Returns why a primitive is placed on a node. */
  Reason explain(ResourceAssessment primitive, String node) {
    return explain(
        primitive,
        context.nodeNamed(node).orElseThrow(),
        context.nodesFor(primitive),
        new HashSet<>());
  }

  /** Returns an optional colocation with a promoted instance that is not met. */
  private Optional<Reason> findMissedPromotion(ResourceAssessment primitive, String node) {
    for (Colocation wish : colocationsOf(primitive).toList()) {
      if (wish.primaryRole() == Role.PROMOTED
          && wish.dependentRole() != Role.PROMOTED
          && wish.score().isPositive()
          && !wish.score().isInfinity()
          && wish.nodeAttribute().equals(Colocation.NODE)) {
        List<ResourceAssessment> instances = placedOn(wish.primary(), node).toList();
        if (instances.stream().noneMatch(instance -> context.isPromotedNext(instance.id()))) {
          return Optional.of(new MissedPromotion(wish, !instances.isEmpty()));
        }
      }
    }
    return Optional.empty();
  }

  private Stream<Colocation> colocationsOf(ResourceAssessment primitive) {
    return context.namesInConstraints(primitive.id()).stream()
        .sorted()
        .flatMap(name -> context.factsAbout(name, Colocation.class, Colocation::dependent));
  }

  private Stream<ResourceAssessment> placedOn(String name, String node) {
    return context.primitivesNamed(name).stream()
        .filter(part -> context.isPlacedOn(part.id(), node));
  }

  /**
   * Returns why a primitive is placed on a node rather than on some others.
   *
   * @param explained the resources whose reasons are being looked for, to detect a cycle
   */
  private Reason explain(
      ResourceAssessment primitive,
      NodeAssessment node,
      List<NodeAssessment> others,
      Set<String> explained) {
    explained.add(primitive.id());
    Optional<Reason> stay = findStay(primitive);
    if (stay.isPresent()) {
      return stay.get();
    }
    if (node.container() != null && context.outermost(primitive).bundle() != null) {
      return Topic.IN_CONTAINER.of(node.container());
    }
    NodeScore score = context.scores.placementScore(primitive, node);
    Map<String, Reason> obstacles = new LinkedHashMap<>();
    Map<String, Reason> decisive = new LinkedHashMap<>();
    List<NodeAssessment> rivals = new ArrayList<>();
    for (NodeAssessment other : others.stream().filter(each -> !each.equals(node)).toList()) {
      Optional<Reason> obstacle = context.obstacles.find(primitive.id(), other);
      obstacle.ifPresentOrElse(
          found -> obstacles.put(other.name(), found), () -> rivals.add(other));
      if (obstacle.isPresent()
          && mightHaveWon(primitive, other, score)
          && !context.past.wasThereBeforeFencing(
              primitive, Role.STARTED, node.name(), other.name())) {
        decisive.put(other.name(), obstacle.get());
      }
    }
    if (!rivals.isEmpty()) {
      Reason comparison = compare(primitive, score, rivals);
      return decisive.isEmpty()
          ? comparison
          : new Pair(
              new Each(decisive, context.past.findLeftNode(primitive, Role.STARTED)),
              Joint.AMONG_THE_REST,
              comparison);
    }
    Optional<Reason> byPrimary = explainByPrimary(primitive, node, others, explained);
    if (byPrimary.isPresent() || obstacles.isEmpty()) {
      return byPrimary.orElse(Condition.ONLY_NODE);
    }
    Reason combined = context.obstacles.combine(primitive, obstacles, true);
    return context.past.addSince(
        combined, primitive, Role.STARTED, node.name(), obstacles.keySet());
  }

  /** Returns why the cluster leaves a primitive where it is; empty if it may move. */
  Optional<Reason> findStay(ResourceAssessment primitive) {
    return context.holds.ofNode(primitive.id()).findFirst().map(context.facts::explain);
  }

  /**
   * Explains a primitive by the primary that it follows. If that points back to the primitive's own
   * bans, these come first, and the primary answers only for the other nodes.
   */
  private Optional<Reason> explainByPrimary(
      ResourceAssessment primitive,
      NodeAssessment node,
      List<NodeAssessment> others,
      Set<String> explained) {
    Set<String> names = context.namesInConstraints(primitive.id());
    Optional<Reason> direct = follow(primitive, node, others, new HashSet<>(explained));
    if (direct.isPresent() && !direct.get().leadsTo(names)) {
      return direct;
    }
    Map<String, Reason> own = new LinkedHashMap<>();
    for (NodeAssessment other : others) {
      context
          .obstacles
          .bans(primitive.id(), other)
          .filter(ban -> !other.equals(node) && !isFollowing(ban.cause(), names))
          .findFirst()
          .ifPresent(
              ban -> own.put(other.name(), context.obstacles.explain(primitive.id(), other, ban)));
    }
    if (direct.isEmpty() || own.isEmpty()) {
      return Optional.empty();
    }
    List<NodeAssessment> rest =
        others.stream().filter(other -> !own.containsKey(other.name())).toList();
    return follow(primitive, node, rest, explained)
        .filter(reason -> !reason.leadsTo(names))
        .map(reason ->
            new Pair(
                context.obstacles.combine(primitive, own, true), Joint.AMONG_THE_REST, reason));
  }

  private Optional<Reason> follow(
      ResourceAssessment primitive,
      NodeAssessment node,
      List<NodeAssessment> others,
      Set<String> explained) {
    Set<String> names = context.namesInConstraints(primitive.id());
    return others.stream()
        .flatMap(other -> context.obstacles.findColocation(primitive.id(), other).stream())
        .filter(colocation -> isFollowing(colocation, names))
        .distinct()
        .flatMap(colocation -> explainPrimary(colocation, node, others, explained).stream())
        .findFirst()
        .map(primary -> {
          boolean isByScore =
              primary
                  .find(Outscored.class)
                  .filter(scores -> primary.find(Each.class).isEmpty() || scores.leadsTo(names))
                  .isPresent();
          boolean isByOwnBan =
              primary.find(Each.class).filter(bans -> bans.leadsTo(names)).isPresent();
          return isByScore && !isByOwnBan
              ? new Together(context.outermost(primitive).id(), primary)
              : primary;
        });
  }

  private static boolean isFollowing(Object cause, Set<String> names) {
    return cause instanceof Colocation colocation
        && colocation.score().isPositive()
        && names.contains(colocation.dependent());
  }

  private Optional<Via> explainPrimary(
      Colocation colocation,
      NodeAssessment node,
      List<NodeAssessment> others,
      Set<String> explained) {
    if (colocation.primaryRole() == Role.PROMOTED) {
      return context
          .findPromotableClone(colocation.primary())
          .flatMap(clone -> context.promotions.explainChoice(clone, node))
          .map(further -> new Via(Link.PROMOTED_THERE, colocation.primary(), further));
    }
    // The first member of a group decides for all. Of a chain of colocations, only the end is
    // named.
    return placedOn(colocation.primary(), node.name())
        .findFirst()
        .flatMap(primary ->
            context.nextInChain(
                primary, explained.size(), member -> context.isPlacedOn(member.id(), node.name())))
        .filter(primary -> !explained.contains(primary.id()))
        .map(primary -> {
          Reason further = explain(primary, node, others, explained);
          Reason plain = further instanceof Together together ? together.reason() : further;
          return plain instanceof Via end && end.link() == Link.PRIMARY_THERE
              ? end
              : new Via(Link.PRIMARY_THERE, primary.id(), plain);
        });
  }

  /** Returns whether a resource might be on another node if it could run there. */
  private boolean mightHaveWon(
      ResourceAssessment primitive, NodeAssessment other, NodeScore chosen) {
    int order =
        context.scores.placementScore(primitive, other).preference().compareTo(chosen.preference());
    if (primitive.activeOn().contains(other.name())) {
      return true;
    }
    if (context.obstacles.isLeftToOtherInstance(primitive.id(), other)) {
      return false;
    }
    return order > 0
        || (order == 0 && !context.obstacles.isBannedByConfiguration(primitive.id(), other));
  }

  /** Compares a node with the best of the others, or with the one that the resource leaves. */
  private Reason compare(
      ResourceAssessment primitive, NodeScore chosen, List<NodeAssessment> rivals) {
    NodeAssessment rival =
        Collections.max(
            rivals,
            Comparator.comparing(
                    (NodeAssessment each) -> primitive.activeOn().contains(each.name()))
                .thenComparing(each -> context.scores.placementScore(primitive, each).total()));
    NodeScore next = context.scores.placementScore(primitive, rival);
    Optional<ScoreTerm> wish = context.obstacles.bans(primitive.id(), rival).findFirst();
    if (wish.isPresent()) {
      // The resource itself could run there, but it avoids the node or makes room for a dependent.
      return new Each(
          Map.of(rival.name(), context.obstacles.explain(primitive.id(), rival, wish.get())));
    }
    int order = chosen.total().compareTo(next.total());
    if (order != 0) {
      return order > 0
          ? context.health.addRival(context.scores.compare(Contest.PLACEMENT, chosen, next), rival)
          : context.scores.compare(Contest.WAITING, next, chosen);
    }
    NodeCriterion criterion = context.scoreOf(primitive.id(), rival).tieBreak();
    Reason tieBreak =
        criterion == null
            ? new Wins(TieBreak.NAME, chosen.node())
            : switch (criterion) {
              case CURRENT_NODE, CURRENT_NODE_IF_PREFERRED ->
                  new Wins(TieBreak.CURRENT_NODE, chosen.node());
              case MORE_FREE_CAPACITY ->
                  context.byOption(
                      new Wins(TieBreak.FREE_CAPACITY, chosen.node()), "placement-strategy");
              case FEWER_RESOURCES ->
                  context.byOption(
                      new Wins(TieBreak.FEWER_RESOURCES, chosen.node()), "placement-strategy");
            };
    boolean lacksStickiness =
        primitive.activeOn().contains(rival.name())
            && next.parts().stream().noneMatch(part -> part.factor().isStickiness());
    return new Tie(Contest.PLACEMENT, rival.name(), chosen.total(), lacksStickiness, tieBreak);
  }

  /**
   * Returns the member whose scores have placed the group of a primitive, or else the primitive.
   */
  ResourceAssessment findChooser(ResourceAssessment primitive) {
    Optional<String> node = context.placedNode(primitive.id());
    return context
        .parentOf(primitive)
        .filter(group ->
            node.isPresent() && group.kind() == ResourceKind.GROUP && followsMember(primitive))
        .map(group -> group.members().get(0))
        .filter(first -> context.placedNode(first.id()).equals(node))
        .orElse(primitive);
  }

  private boolean followsMember(ResourceAssessment primitive) {
    return context.nodesFor(primitive).stream()
        .flatMap(node -> context.obstacles.bans(primitive.id(), node))
        .anyMatch(ban ->
            ban.cause() instanceof Colocation colocation
                && colocation.id().startsWith("#")
                && colocation.dependent().equals(primitive.id()));
  }

  /** Returns whether a primitive may run on a node, and its score there. */
  NodeSuitability assessNode(ResourceAssessment primitive, NodeAssessment node) {
    ResourceAssessment scored =
        context.obstacles.findOwnBan(primitive.id(), node).isPresent()
            ? primitive
            : findChooser(primitive);
    Optional<Reason> obstacle = context.obstacles.find(scored.id(), node);
    return new NodeSuitability(
        node.name(),
        obstacle.map(reason -> Sentences.clause(reason, context.style)).orElse(null),
        context.scoreOf(scored.id(), node).total(),
        Sentences.rows(
            context.scores.placementScore(scored, node),
            scored.equals(primitive) ? List.of() : List.of(scored.baseName()),
            context.style),
        null,
        List.of(),
        null);
  }
}
