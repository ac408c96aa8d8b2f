package dev.drover.scheduler.explanation;

import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeScoreForAllResources;
import dev.drover.model.fact.StickinessOnNode;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.Cause;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.explanation.LocationWording.AppliedLocation;
import dev.drover.scheduler.placement.ScoreHistory;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    ScoreHistory.NodeResult result = context.trace.scores().result(primitive.id(), node.id());
    Score total = Objects.requireNonNullElse(result.total(), Score.MINUS_INFINITY);
    return score(primitive, node, total, result.terms());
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
  NodeScore promotionScore(Candidate candidate) {
    return score(
        context.resource(candidate.instance()).orElseThrow(),
        context.node(candidate.node()).orElseThrow(),
        candidate.score(),
        candidate.terms());
  }

  private NodeScore score(
      ResourceAssessment resource, NodeAssessment node, Score total, List<ScoreTerm> terms) {
    Map<Object, List<ScoreTerm>> termsByCause = new LinkedHashMap<>();
    terms.forEach(
        term -> termsByCause.computeIfAbsent(term.cause(), first -> new ArrayList<>()).add(term));
    List<Part> parts = new ArrayList<>();
    termsByCause.forEach(
        (cause, same) ->
            parts.addAll(
                cause instanceof Colocation colocation
                    ? describeColocation(resource, colocation, same)
                    : same.stream().map(term -> describe(resource, term)).toList()));
    Map<String, Part> merged = new LinkedHashMap<>();
    parts.forEach(part -> merged.merge(part.name() + part.description(), part, Part::plus));
    return new NodeScore(node, total, List.copyOf(merged.values()));
  }

  private static Score sum(Stream<Score> scores) {
    return scores.reduce(Score.ZERO, Score::plus);
  }

  private Part describe(ResourceAssessment resource, ScoreTerm change) {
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
    } else if (cause instanceof NodeScoreForAllResources) {
      description = "the node's own `score`";
    } else if (cause instanceof AgentScore) {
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
    } else if (cause instanceof NodeScoreForAllResources) {
      return "score of the node";
    } else if (cause instanceof AgentScore) {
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
      ResourceAssessment resource, Colocation colocation, List<ScoreTerm> terms) {
    boolean follows = context.namesInConstraints(resource.id()).contains(colocation.dependent());
    String other = follows ? colocation.primary() : colocation.dependent();
    String name = (colocation.score().isNegative() ? "apart from " : "together with ") + other;
    Score score = sum(terms.stream().map(ScoreTerm::score));
    List<Part> ofDependents =
        describeDependents(name, terms.stream().flatMap(ScoreWording::origins).toList());
    if (sum(ofDependents.stream().map(Part::score)).equals(score)) {
      return ofDependents;
    }
    String description =
        colocation.id().startsWith("#")
            ? "its colocation with " + other
            : "the colocation `%s` with %s".formatted(colocation.id(), other);
    return List.of(new Part(name, description, "", score, List.of(colocation)));
  }

  /** Returns the terms that a term was passed on from, through any number of colocations. */
  private static Stream<ScoreTerm> origins(ScoreTerm term) {
    return term.sources().stream()
        .flatMap(source -> source.sources().isEmpty() ? Stream.of(source) : origins(source));
  }

  private List<Part> describeDependents(String name, List<ScoreTerm> origins) {
    List<Part> parts = new ArrayList<>();
    List<ScoreTerm> stickiness = new ArrayList<>();
    for (ScoreTerm term : origins) {
      ResourceAssessment dependent = context.resource(term.resource()).orElseThrow();
      if (term.cause() instanceof StickinessOnNode) {
        stickiness.add(term);
      } else if (!(term.cause() instanceof Colocation)) {
        Part own = describe(dependent, term);
        String description = own.description() + " for " + dependent.baseName();
        parts.add(new Part(name, description, own.details(), own.score(), own.causes()));
      }
    }
    if (!stickiness.isEmpty()) {
      List<String> names =
          stickiness.stream()
              .map(term -> ResourceHistory.withoutInstanceNumber(term.resource()))
              .distinct()
              .toList();
      parts.add(
          new Part(
              name,
              "the `resource-stickiness` of " + Reason.joinNames(names),
              "",
              sum(stickiness.stream().map(ScoreTerm::score)),
              stickiness.stream().map(ScoreTerm::cause).distinct().toList()));
    }
    return parts;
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
