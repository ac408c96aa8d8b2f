package dev.drover.scheduler.explanation;

import dev.drover.model.NodeKind;
import dev.drover.model.Score;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeScoreForAllResources;
import dev.drover.model.fact.ScoreOnAllNodes;
import dev.drover.model.fact.ScoreOnNode;
import dev.drover.model.fact.Stays;
import dev.drover.model.fact.StickinessOnNode;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import dev.drover.scheduler.placement.PlacementInput.PromotionScore;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import dev.drover.scheduler.placement.ScoreHistory.ScoreChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Explains why a primitive runs on its node, and how suitable each node is for it. */
final class PlacementExplainer {
  private final ExplanationContext context;
  private final NodeObstacleFinder nodeObstacles;

  PlacementExplainer(ExplanationContext context) {
    this.context = context;
    this.nodeObstacles = new NodeObstacleFinder(context);
  }

  /** Returns why a primitive is placed on a node. */
  Reason explain(ResourceAssessment primitive, String nodeName) {
    return explain(primitive, nodeName, new HashSet<>());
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
    NodeAssessment node =
        nodes().stream().filter(each -> each.name().equals(nodeName)).findFirst().orElseThrow();
    Map<String, Reason> bans = new LinkedHashMap<>();
    Map<String, Reason> decisiveObstacles = new LinkedHashMap<>();
    List<NodeAssessment> candidates = new ArrayList<>();
    for (NodeAssessment other : nodes()) {
      Optional<Reason> obstacle =
          other == node ? Optional.empty() : nodeObstacles.find(primitive.id(), other);
      if (obstacle.isPresent()) {
        if (total(primitive, other).isMinusInfinity()) {
          bans.put(other.name(), obstacle.get());
        } else if (isPreferred(primitive, other, node)) {
          decisiveObstacles.put(other.name(), obstacle.get());
        }
      } else if (other != node) {
        candidates.add(other);
      }
    }
    if (!decisiveObstacles.isEmpty()) {
      return Reason.ofNodes(decisiveObstacles, context.citations);
    }
    if (!candidates.isEmpty()) {
      return compare(primitive, node, candidates);
    }
    Optional<ResourceAssessment> primary = findPrimary(primitive, node, bans.keySet());
    if (primary.isPresent() && !explained.contains(primary.get().id())) {
      Reason further = explain(primary.get(), nodeName, explained);
      return new Reason(
          "%s, which must be on the same node, is there, because %s"
              .formatted(primary.get().id(), further.text()),
          List.of(),
          List.of(),
          List.of(further));
    }
    return bans.isEmpty()
        ? Reason.of(
            nodes().size() == 1
                ? "there is no other node"
                : "it was there before, and no other node has a higher score")
        : Reason.ofNodes(bans, context.citations);
  }

  /** Returns why the cluster leaves a primitive where it is; empty if it may move. */
  Optional<Reason> findStay(ResourceAssessment primitive) {
    return context.conclusions.factsAbout(primitive.id(), Stays.class, Stays::resource).stream()
        .findFirst()
        .map(stays -> Reason.of(context.wording.describe(stays), stays));
  }

  /** Returns the resource that keeps a primitive on a node, and away from all others. */
  private Optional<ResourceAssessment> findPrimary(
      ResourceAssessment primitive, NodeAssessment node, Set<String> otherNodes) {
    return nodes().stream()
        .filter(other -> otherNodes.contains(other.name()))
        .flatMap(other -> nodeObstacles.findColocation(primitive.id(), other).stream())
        .filter(colocation -> colocation.score().isPositive())
        .flatMap(colocation -> context.primitivesNamed(colocation.primary()).stream())
        .filter(primary -> context.placedNode(primary.id()).filter(node.name()::equals).isPresent())
        .findFirst();
  }

  /** Returns whether a resource would be on another node if that one were available. */
  private boolean isPreferred(
      ResourceAssessment primitive, NodeAssessment other, NodeAssessment node) {
    int order = total(primitive, other).compareTo(total(primitive, node));
    return order > 0 || (order == 0 && !primitive.activeOn().contains(node.name()));
  }

  private Reason compare(
      ResourceAssessment primitive, NodeAssessment node, List<NodeAssessment> others) {
    NodeAssessment next =
        others.stream().max(Comparator.comparing(other -> total(primitive, other))).orElseThrow();
    Score score = total(primitive, node);
    Score nextScore = total(primitive, next);
    if (score.compareTo(nextScore) > 0) {
      List<Object> facts =
          context.trace.scores().changes(primitive.id()).stream()
              .filter(change -> change.node().equals(node.id()) && change.score().isPositive())
              .map(ScoreChange::cause)
              .toList();
      return new Reason(
          "its score there is the highest, %s compared with %s on %s"
              .formatted(score, nextScore, next.name()),
          facts,
          List.of(),
          List.of());
    }
    return Reason.of(
        primitive.activeOn().contains(node.name())
            ? "it was there before, and no other node has a higher score"
            : "%s has the same score of %s, and the placement strategy or the name decides"
                .formatted(next.name(), score));
  }

  private Score total(ResourceAssessment primitive, NodeAssessment node) {
    return context.trace.scores().total(primitive.id(), node.id()).orElse(Score.MINUS_INFINITY);
  }

  /** Returns the nodes that a resource outside of a bundle may run on. */
  private List<NodeAssessment> nodes() {
    return context.decision.assessment().nodes().stream()
        .filter(node -> node.kind() != NodeKind.GUEST || node.container() != null)
        .toList();
  }

  /** Returns whether a primitive may run on each node, and its score there. */
  List<NodeSuitability> assessNodes(ResourceAssessment primitive) {
    return nodes().stream().map(node -> assessNode(primitive, node)).toList();
  }

  private NodeSuitability assessNode(ResourceAssessment primitive, NodeAssessment node) {
    String obstacle = nodeObstacles.find(primitive.id(), node).map(Reason::text).orElse(null);
    Score total = context.trace.scores().total(primitive.id(), node.id()).orElse(null);
    List<ScorePart> parts = new ArrayList<>();
    context
        .conclusions
        .factsAbout(node.id(), NodeScoreForAllResources.class, NodeScoreForAllResources::node)
        .forEach(score -> parts.add(new ScorePart("score of the node", new Score(score.score()))));
    for (ScoreChange change : context.trace.scores().changes(primitive.id())) {
      if (change.node().equals(node.id())) {
        parts.add(new ScorePart(nameOf(primitive, change.cause()), change.score()));
      }
    }
    addRemainder(parts, total);
    return new NodeSuitability(
        node.name(), obstacle, total, parts, findPromotionScore(primitive, node));
  }

  /** Adds what no recorded part explains, as with resources that depend on others. */
  private static void addRemainder(List<ScorePart> parts, @Nullable Score total) {
    Score sum = parts.stream().map(ScorePart::score).reduce(Score.ZERO, Score::plus);
    if (total != null && !total.isMandatory() && !sum.isMandatory() && !sum.equals(total)) {
      parts.add(new ScorePart("related resources", new Score(total.value() - sum.value())));
    }
  }

  private @Nullable Score findPromotionScore(ResourceAssessment primitive, NodeAssessment node) {
    return context.decision.scores().stream()
        .filter(score -> score.step().equals(AllocationScore.PROMOTION))
        .filter(score -> context.withAncestors(primitive.id()).contains(score.resource()))
        .filter(score -> score.node().equals(node.name()))
        .map(AllocationScore::score)
        .findFirst()
        .orElse(null);
  }

  private String nameOf(ResourceAssessment primitive, Object cause) {
    if (cause instanceof StickinessOnNode) {
      return "stickiness";
    } else if (cause instanceof ScoreOnNode score) {
      return score.reason();
    } else if (cause instanceof ScoreOnAllNodes score) {
      return score.reason();
    } else if (cause instanceof Ban ban) {
      return ban.reason();
    } else if (cause instanceof AvoidsNode avoidance) {
      return avoidance.reason();
    } else if (cause instanceof PromotionScore) {
      return "promotion score of the agent";
    } else if (cause instanceof CapacityShortage) {
      return "lack of capacity";
    } else if (cause instanceof InstanceLimit) {
      return "limit of instances";
    } else if (cause instanceof Colocation colocation) {
      boolean follows = context.namesInConstraints(primitive.id()).contains(colocation.dependent());
      return (colocation.score().isNegative() ? "apart from " : "together with ")
          + (follows ? colocation.primary() : colocation.dependent());
    }
    return "apart from another resource";
  }
}
