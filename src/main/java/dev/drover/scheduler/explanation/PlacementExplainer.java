package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeCriterion;
import dev.drover.model.fact.Stays;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.scheduler.explanation.ScoreWording.NodeScore;
import dev.drover.scheduler.explanation.ScoreWording.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Explains why a primitive runs on its node, and how suitable each node is for it. */
final class PlacementExplainer {
  private final ExplanationContext context;
  private final NodeObstacleFinder nodeObstacles;
  private final ScoreWording scores;

  PlacementExplainer(ExplanationContext context) {
    this.context = context;
    this.nodeObstacles = new NodeObstacleFinder(context);
    this.scores = new ScoreWording(context);
  }

  /** Returns why a primitive is placed on a node. */
  Reason explain(ResourceAssessment primitive, String nodeName) {
    Reason reason = explain(primitive, nodeName, new HashSet<>());
    return findMissedPromotion(primitive, nodeName)
        .map(missed -> reason.reworded(reason.text() + "; " + missed))
        .orElse(reason);
  }

  /** Returns a clause if an optional colocation with a promoted instance is not met. */
  private Optional<String> findMissedPromotion(ResourceAssessment primitive, String node) {
    Set<String> names = context.namesInConstraints(primitive.id());
    for (Colocation wish : context.conclusions.facts(Colocation.class)) {
      if (wish.primaryRole() != Role.PROMOTED
          || wish.dependentRole() == Role.PROMOTED
          || !wish.score().isPositive()
          || wish.score().isInfinity()
          || !wish.nodeAttribute().equals(Colocation.NODE)
          || !names.contains(wish.dependent())) {
        continue;
      }
      List<String> instances =
          context.primitivesNamed(wish.primary()).stream()
              .map(ResourceAssessment::id)
              .filter(id -> context.placedNode(id).equals(Optional.of(node)))
              .toList();
      if (instances.stream().noneMatch(context::isPromotedNext)) {
        return Optional.of(
            "it is %s instance of %s, because the colocation `%s` is optional (score %s)"
                .formatted(
                    instances.isEmpty() ? "without the promoted" : "beside an unpromoted",
                    wish.primary(),
                    wish.id(),
                    wish.score()));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns why a primitive is placed on a node.
   *
   * @param explained the resources whose reasons are being looked for, to detect a cycle
   */
  private Reason explain(ResourceAssessment primitive, String nodeName, Set<String> explained) {
    explained.add(primitive.id());
    Optional<Reason> stay = findStay(primitive);
    if (stay.isPresent()) {
      return stay.get();
    }
    NodeAssessment node = context.decision.assessment().findNode(nodeName).orElseThrow();
    if (node.container() != null && context.outermost(primitive).bundle() != null) {
      return Reason.of("it belongs to the container " + node.container());
    }
    NodeScore score = scores.placementScore(primitive, node);
    Map<String, Reason> obstacles = new LinkedHashMap<>();
    Map<String, Reason> decisiveObstacles = new LinkedHashMap<>();
    List<NodeScore> rivals = new ArrayList<>();
    PastEventWording past = new PastEventWording(context);
    for (NodeAssessment other : context.nodesFor(primitive)) {
      if (other.equals(node)) {
        continue;
      }
      NodeScore otherScore = scores.placementScore(primitive, other);
      Optional<Reason> obstacle = nodeObstacles.find(primitive.id(), other);
      if (obstacle.isEmpty()) {
        rivals.add(otherScore);
        continue;
      }
      obstacles.put(other.name(), obstacle.get());
      if (mightHaveWon(primitive, otherScore, score)
          && !past.wasThereBeforeFencing(primitive, Role.STARTED, nodeName, other.name())) {
        decisiveObstacles.put(other.name(), obstacle.get());
      }
    }
    if (rivals.isEmpty()) {
      return explainPrimary(primitive, node, explained)
          .orElseGet(
              () ->
                  obstacles.isEmpty()
                      ? Reason.of("there is no other node")
                      : past.addArrival(
                          Reason.ofNodes(obstacles, context),
                          primitive,
                          Role.STARTED,
                          nodeName,
                          obstacles.keySet()));
    }
    if (decisiveObstacles.isEmpty()) {
      return past.addMove(
          compare(primitive, score, rivals, "there"),
          primitive,
          Role.STARTED,
          nodeName,
          source ->
              rivals.stream()
                  .anyMatch(
                      rival ->
                          rival.node().name().equals(source)
                              && rival.preference().compareTo(score.preference()) >= 0));
    }
    Reason others = Reason.ofNodes(decisiveObstacles);
    Reason comparison = compare(primitive, score, rivals, "on " + nodeName);
    return Reason.from(
        "%s, and among the other nodes %s".formatted(others.text(), comparison.text()),
        others,
        comparison);
  }

  /** Returns why the cluster leaves a primitive where it is; empty if it may move. */
  Optional<Reason> findStay(ResourceAssessment primitive) {
    return context.conclusions.factsAbout(primitive.id(), Stays.class, Stays::resource).stream()
        .findFirst()
        .map(stays -> context.explain(stays));
  }

  /** Returns the reason if a primary keeps a primitive on a node, and away from others. */
  private Optional<Reason> explainPrimary(
      ResourceAssessment primitive, NodeAssessment node, Set<String> explained) {
    Set<String> names = context.namesInConstraints(primitive.id());
    return context.nodesFor(primitive).stream()
        .flatMap(other -> nodeObstacles.findColocation(primitive.id(), other).stream())
        .filter(
            colocation -> colocation.score().isPositive() && names.contains(colocation.dependent()))
        .distinct()
        .flatMap(colocation -> explainPrimary(colocation, node, explained).stream())
        .findFirst();
  }

  private Optional<Reason> explainPrimary(
      Colocation colocation, NodeAssessment node, Set<String> explained) {
    String text = "%s, which must be on the same node, is there, because %s";
    if (colocation.primaryRole() == Role.PROMOTED) {
      return context
          .findPromotableClone(colocation.primary())
          .flatMap(
              clone ->
                  new StoppedResourceExplainer(context).promotions().explainChoice(clone, node))
          .map(
              further ->
                  Reason.from(
                      text.formatted(
                          "the promoted instance of " + colocation.primary(), further.text()),
                      further));
    }
    // The first member of a group decides for all.
    return context.primitivesNamed(colocation.primary()).stream()
        .filter(primary -> context.placedNode(primary.id()).filter(node.name()::equals).isPresent())
        .findFirst()
        .filter(primary -> !explained.contains(primary.id()))
        .map(
            primary -> {
              int known = explained.size();
              Reason further = explain(primary, node.name(), explained);
              // Of a chain of colocations, the sentence names only the end.
              return explained.size() > known + 1
                  ? further
                  : Reason.from(text.formatted(primary.id(), further.text()), further);
            });
  }

  /** Returns whether a resource might be on another node if it could run there. */
  private boolean mightHaveWon(ResourceAssessment primitive, NodeScore other, NodeScore chosen) {
    int order = other.preference().compareTo(chosen.preference());
    return primitive.activeOn().contains(other.node().name())
        || (!nodeObstacles.isLeftToOtherInstance(primitive.id(), other.node())
            && (order > 0
                || (order == 0
                    && !nodeObstacles.isBannedByConfiguration(primitive.id(), other.node()))));
  }

  /** Compares a node with the best of the others, or with the one that the resource leaves. */
  private Reason compare(
      ResourceAssessment primitive, NodeScore chosen, List<NodeScore> rivals, String place) {
    NodeScore next =
        rivals.stream()
            .max(
                Comparator.comparing(
                        (NodeScore rival) -> primitive.activeOn().contains(rival.node().name()))
                    .thenComparing(NodeScore::total))
            .orElseThrow();
    String other = next.node().name();
    int order = chosen.total().compareTo(next.total());
    if (order > 0) {
      return scores.compare(
          "its score %s is the highest, %s compared with %s on %s"
              .formatted(place, chosen.total(), next.total(), other),
          chosen,
          next);
    }
    if (order < 0) {
      return scores.compare(
          "it waits for other resources to move first, although its score on %s is higher"
              .formatted(other),
          next,
          chosen);
    }
    String name = chosen.node().name();
    String strategy = context.describeOption("placement-strategy");
    NodeCriterion criterion =
        context.trace.scores().result(primitive.id(), next.node().id()).tieBreak();
    String tieBreak =
        criterion == null
            ? "%s comes first by name".formatted(name)
            : switch (criterion) {
              case CURRENT_NODE, CURRENT_NODE_IF_PREFERRED ->
                  "it runs on %s already".formatted(name);
              case MORE_FREE_CAPACITY -> "%s has more free capacity (%s)".formatted(name, strategy);
              case FEWER_RESOURCES ->
                  "fewer resources were placed on %s (%s)".formatted(name, strategy);
            };
    boolean lacksStickiness =
        primitive.activeOn().contains(other) && next.parts().stream().noneMatch(Part::isStickiness);
    return Reason.of(
        "%s has the same score of %s, %sand %s"
            .formatted(
                other,
                chosen.total(),
                lacksStickiness ? "no `resource-stickiness` keeps it there, " : "",
                tieBreak));
  }

  /** Returns whether a primitive may run on a node, and its score there. */
  NodeSuitability assessNode(ResourceAssessment primitive, NodeAssessment node) {
    return new NodeSuitability(
        node.name(),
        nodeObstacles.find(primitive.id(), node).map(Reason::text).orElse(null),
        context.trace.scores().result(primitive.id(), node.id()).total(),
        scores.placementScore(primitive, node).toScoreParts(),
        null,
        List.of(),
        null);
  }
}
