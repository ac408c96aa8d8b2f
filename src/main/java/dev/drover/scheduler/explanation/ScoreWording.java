package dev.drover.scheduler.explanation;

import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeScoreForAllResources;
import dev.drover.model.fact.StickinessOnNode;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.Cause;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import dev.drover.scheduler.explanation.LocationWording.AppliedLocation;
import dev.drover.scheduler.placement.PlacementInput.PromotionScore;
import dev.drover.scheduler.placement.PromotionHistory.AgentScore;
import dev.drover.scheduler.placement.PromotionHistory.Candidate;
import dev.drover.scheduler.placement.ScoreHistory;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import dev.drover.scheduler.placement.ScoreHistory.ScoreChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Splits a score into named parts, and says which of them make it higher than another. */
final class ScoreWording {
  private static final int MAX_DECISIVE_PARTS = 3;

  private final ExplanationContext context;
  private final LocationWording locations;

  ScoreWording(ExplanationContext context) {
    this.context = context;
    this.locations = new LocationWording(context);
  }

  /**
   * One part of a score.
   *
   * @param name a short name for programs
   * @param description a noun phrase, which is the same on each node
   * @param details the values on this node that led to the score; may be empty
   * @param causes the facts behind it
   */
  record Part(String name, String description, String details, Score score, List<Object> causes) {
    ScorePart toScorePart() {
      return new ScorePart(name, Reason.withDetails(description, details), score);
    }

    /** Adds a part that counts a second time, as dependents do for placement and for promotion. */
    Part plus(Part same) {
      return new Part(name, description, details, score.plus(same.score), causes);
    }

    boolean isStickiness() {
      return !causes.isEmpty() && causes.stream().allMatch(StickinessOnNode.class::isInstance);
    }
  }

  /** The score of a resource for a node, which is the sum of the parts. */
  record NodeScore(NodeAssessment node, Score total, List<Part> parts) {
    List<ScorePart> toScoreParts() {
      return parts.stream().map(Part::toScorePart).toList();
    }

    /** Returns the score that the node would have without bans and stickiness. */
    Score preference() {
      return sum(
          parts.stream()
              .filter(part -> !part.score().isMinusInfinity() && !part.isStickiness())
              .map(Part::score));
    }
  }

  /** Returns the score with which a primitive was placed. */
  NodeScore placementScore(ResourceAssessment primitive, NodeAssessment node) {
    ScoreHistory history = context.trace.scores();
    return score(
        primitive,
        node,
        history.total(primitive.id(), node.id()).orElse(Score.MINUS_INFINITY),
        history.changes(primitive.id()),
        true);
  }

  /** Returns the rules that have concluded the parts of a primitive's scores. */
  List<Cause> findRules(ResourceAssessment primitive) {
    return context.decision.assessment().nodes().stream()
        .flatMap(node -> placementScore(primitive, node).parts().stream())
        .flatMap(part -> part.causes().stream())
        .flatMap(fact -> context.conclusions.conclusionsOf(fact).stream())
        .map(conclusion -> context.citations.cite(conclusion, List.of()))
        .distinct()
        .toList();
  }

  /** Returns the score with which an instance of a clone was considered for promotion. */
  NodeScore promotionScore(ResourceAssessment clone, Candidate candidate) {
    List<ScoreChange> changes = new ArrayList<>(candidate.changes());
    boolean includesClone = !sum(changes.stream().map(ScoreChange::score)).isNegative();
    if (includesClone) {
      changes.addAll(context.trace.scores().changes(clone.id()));
    }
    return score(
        context.resource(candidate.instance()).orElseThrow(),
        context.node(candidate.node()).orElseThrow(),
        candidate.score(),
        changes,
        includesClone);
  }

  private NodeScore score(
      ResourceAssessment resource,
      NodeAssessment node,
      Score total,
      List<ScoreChange> changes,
      boolean includesNode) {
    List<Part> parts = new ArrayList<>();
    if (includesNode) {
      for (NodeScoreForAllResources score :
          context.conclusions.factsAbout(
              node.id(), NodeScoreForAllResources.class, NodeScoreForAllResources::node)) {
        parts.add(
            new Part(
                "score of the node",
                "the node's own `score`",
                "",
                new Score(score.score()),
                List.of(score)));
      }
    }
    for (ScoreChange change : changes) {
      if (change.node().equals(node.id())) {
        parts.addAll(
            change.cause() instanceof Colocation colocation
                ? describeColocation(resource, node, colocation, change.score())
                : List.of(describe(resource, change)));
      }
    }
    Score sum = sum(parts.stream().map(Part::score));
    if (!total.isMinusInfinity() && !sum.isMandatory() && !sum.equals(total)) {
      parts.add(
          new Part(
              "related resources",
              "the scores of related resources",
              "",
              total.plus(sum.negate()),
              List.of()));
    }
    Map<String, Part> merged = new LinkedHashMap<>();
    parts.forEach(part -> merged.merge(part.name() + part.description(), part, Part::plus));
    return new NodeScore(node, total, List.copyOf(merged.values()));
  }

  private static Score sum(Stream<Score> scores) {
    return scores.reduce(Score.ZERO, Score::plus);
  }

  private Part describe(ResourceAssessment resource, ScoreChange change) {
    Object cause = change.cause();
    Optional<AppliedLocation> location = locations.find(cause);
    String name = nameOf(cause);
    String description = context.ownRules.findRule(cause).orElse(name);
    if (location.isPresent()) {
      description =
          !location.get().isMadeByCommand()
              ? "the constraint `%s`".formatted(location.get().id())
              : change.score().isPositive() ? "a move by a command" : "a ban by a command";
    } else if (cause instanceof StickinessOnNode) {
      description =
          context.citations.findReferences(cause).isEmpty()
              ? "its default stickiness"
              : "its `resource-stickiness`";
    } else if (cause instanceof AgentScore || cause instanceof PromotionScore) {
      description = "the agent's `%s`".formatted(promotionAttribute(resource));
    }
    String details =
        cause instanceof AgentScore agent && !agent.isSet()
            ? "not set"
            : location
                .map(AppliedLocation::condition)
                .orElseGet(() -> context.wording.describeHealth(cause));
    return new Part(name, description, details, change.score(), List.of(cause));
  }

  /** Returns the node attribute in which the agent of an instance stores its promotion score. */
  String promotionAttribute(ResourceAssessment instance) {
    List<String> names =
        instance
            .primitives()
            .map(each -> "master-" + (each.unique() ? each.id() : each.baseName()))
            .toList();
    return names.stream()
        .filter(
            name ->
                context.trace.nodes().entries().stream()
                    .anyMatch(node -> node.attributes().containsKey(name)))
        .findFirst()
        .orElse(names.get(0));
  }

  private static String nameOf(Object cause) {
    if (cause instanceof StickinessOnNode) {
      return "stickiness";
    } else if (cause instanceof PromotionScore || cause instanceof AgentScore) {
      return "promotion score of the agent";
    } else if (cause instanceof CapacityShortage) {
      return "lack of capacity";
    } else if (cause instanceof InstanceLimit) {
      return "limit of instances";
    }
    return Objects.requireNonNullElse(FactWording.reasonOf(cause), "apart from another resource");
  }

  /** If dependents pull a resource, their own scores are the parts, as far as these add up. */
  private List<Part> describeColocation(
      ResourceAssessment resource, NodeAssessment node, Colocation colocation, Score score) {
    boolean follows = context.namesInConstraints(resource.id()).contains(colocation.dependent());
    String other = follows ? colocation.primary() : colocation.dependent();
    String name = (colocation.score().isNegative() ? "apart from " : "together with ") + other;
    List<Part> ofDependents = follows ? List.of() : describeDependents(name, colocation, node);
    if (sum(ofDependents.stream().map(Part::score)).equals(score)) {
      return ofDependents;
    }
    String description =
        colocation.id().startsWith("#")
            ? "its colocation with " + other
            : "the colocation `%s` with %s".formatted(colocation.id(), other);
    return List.of(new Part(name, description, "", score, List.of(colocation)));
  }

  private List<Part> describeDependents(String name, Colocation colocation, NodeAssessment node) {
    List<Part> parts = new ArrayList<>();
    Map<String, ScoreChange> stickiness = new LinkedHashMap<>();
    for (ResourceAssessment dependent : findDependents(colocation)) {
      for (ScoreChange change : context.trace.scores().changes(dependent.id())) {
        if (!change.node().equals(node.id()) || change.cause() instanceof Colocation) {
          continue;
        }
        if (change.cause() instanceof StickinessOnNode) {
          stickiness.put(dependent.baseName(), change);
        } else {
          Part own = describe(dependent, change);
          parts.add(
              new Part(
                  name,
                  own.description() + " for " + dependent.baseName(),
                  own.details(),
                  own.score(),
                  own.causes()));
        }
      }
    }
    if (!stickiness.isEmpty()) {
      parts.add(
          new Part(
              name,
              "the `resource-stickiness` of " + Reason.joinNames(List.copyOf(stickiness.keySet())),
              "",
              sum(stickiness.values().stream().map(ScoreChange::score)),
              stickiness.values().stream().map(ScoreChange::cause).toList()));
    }
    return parts;
  }

  /** Returns the dependent primitives of a colocation, and all that must be with these. */
  Set<ResourceAssessment> findDependents(Colocation colocation) {
    Set<ResourceAssessment> found =
        new LinkedHashSet<>(context.primitivesNamed(colocation.dependent()));
    Deque<ResourceAssessment> toVisit = new ArrayDeque<>(found);
    while (!toVisit.isEmpty()) {
      ResourceAssessment primary = toVisit.remove();
      Set<String> names = context.namesInConstraints(primary.id());
      Stream<ResourceAssessment> colocated =
          context.trace.colocations().stream()
              .filter(each -> each.score().isPositive() && names.contains(each.primary()))
              .flatMap(each -> context.primitivesNamed(each.dependent()).stream());
      Stream.concat(context.laterGroupMembers(primary), colocated)
          .filter(found::add)
          .forEach(toVisit::add);
    }
    return found;
  }

  /**
   * Names the parts that make one score higher than another, and the largest part against it.
   *
   * @param claim the clause to which the parts are added
   */
  Reason compare(String claim, NodeScore higher, NodeScore lower) {
    Map<String, Long> advantages = new LinkedHashMap<>();
    higher
        .parts()
        .forEach(part -> advantages.merge(part.description(), part.score().wide(), Long::sum));
    lower
        .parts()
        .forEach(part -> advantages.merge(part.description(), -part.score().wide(), Long::sum));
    List<String> byAdvantage =
        advantages.keySet().stream()
            .sorted(Comparator.comparing(part -> -advantages.getOrDefault(part, 0L)))
            .toList();
    // Beside an infinite advantage, finite ones make no difference.
    long minimum =
        advantages.values().stream().anyMatch(advantage -> advantage > 2L * Score.LIMIT)
            ? 2L * Score.LIMIT
            : 0;
    List<String> decisive =
        byAdvantage.stream()
            .filter(part -> advantages.getOrDefault(part, 0L) > minimum)
            .limit(MAX_DECISIVE_PARTS)
            .toList();
    if (decisive.isEmpty()) {
      return Reason.of(claim);
    }
    String against = byAdvantage.get(byAdvantage.size() - 1);
    List<NodeScore> scores = List.of(higher, lower);
    return explain(
        claim
            + ", because of "
            + Reason.joinNames(
                decisive.stream().map(part -> describeOnNodes(part, scores)).toList())
            + (advantages.getOrDefault(against, 0L) < 0
                ? ", despite " + describeOnNodes(against, scores)
                : ""),
        scores.stream()
            .flatMap(score -> score.parts().stream())
            .filter(part -> decisive.contains(part.description()))
            .toList());
  }

  /** Says that a score is negative, and names the parts that make it so. */
  Reason explainNegative(String claim, NodeScore score) {
    List<Part> negative = score.parts().stream().filter(part -> part.score().isNegative()).toList();
    List<String> names =
        negative.stream()
            .map(part -> Reason.withDetails(part.description(), part.details()))
            .distinct()
            .limit(MAX_DECISIVE_PARTS)
            .toList();
    return explain(
        claim + (names.isEmpty() ? "" : ", because of " + Reason.joinNames(names)), negative);
  }

  private Reason explain(String text, List<Part> parts) {
    List<Object> causes = parts.stream().flatMap(part -> part.causes().stream()).toList();
    return new Reason(
            text,
            causes,
            causes.stream()
                .filter(Colocation.class::isInstance)
                .flatMap(cause -> NodeObstacleFinder.referencesTo((Colocation) cause).stream())
                .toList(),
            List.of())
        .withAdvice(
            causes.stream()
                .flatMap(cause -> locations.find(cause).stream())
                .flatMap(location -> location.advice().stream())
                .toList());
  }

  /** Returns a part with its amounts, such as {@code the constraint `near` (+50 on n2)}. */
  private static String describeOnNodes(String description, List<NodeScore> scores) {
    List<String> amounts = new ArrayList<>();
    for (NodeScore score : scores) {
      for (Part part : score.parts()) {
        if (part.description().equals(description)) {
          amounts.add(
              "%s%s on %s%s"
                  .formatted(
                      part.score().isPositive() ? "+" : "",
                      part.score(),
                      score.node().name(),
                      part.details().isEmpty() ? "" : ": " + part.details()));
        }
      }
    }
    return "%s (%s)".formatted(description, String.join("; ", amounts));
  }
}
