package dev.drover.explanation;

import dev.drover.explanation.reason.NodeScore;
import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.NodeScore.Origin;
import dev.drover.explanation.reason.NodeScore.Part;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Cited;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.NegativeScore;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.Score;
import dev.drover.model.config.SwitchoverConstraint;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeScoreForAllResources;
import dev.drover.model.fact.StickinessOnNode;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.rules.Conclusion;
import dev.drover.scheduler.placement.ScoreHistory;
import dev.drover.scheduler.placement.ScoreHistory.AgentScore;
import dev.drover.scheduler.placement.ScoreHistory.Candidate;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import dev.drover.scheduler.placement.ScoreHistory.NeededByOther;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the parts of scores from their history, and finds those that decide between two nodes. */
final class ScoreReader {
  private static final int MAX_DECISIVE_PARTS = 3;

  private final ExplanationContext context;

  ScoreReader(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the score with which a primitive was placed. */
  NodeScore placementScore(ResourceAssessment primitive, NodeAssessment node) {
    ScoreHistory.NodeResult result = context.scoreOf(primitive.id(), node);
    Score total = Objects.requireNonNullElse(result.total(), Score.MINUS_INFINITY);
    return score(primitive, node.name(), total, result.terms());
  }

  /** Returns the score with which an instance of a clone was considered for promotion. */
  NodeScore promotionScore(Candidate candidate) {
    ResourceAssessment instance = context.resource(candidate.instance()).orElseThrow();
    return score(
        instance, context.nodeName(candidate.node()), candidate.score(), candidate.terms());
  }

  private NodeScore score(
      ResourceAssessment resource, String node, Score total, List<ScoreTerm> terms) {
    Map<Object, Part> parts = new LinkedHashMap<>();
    for (ScoreTerm term : terms) {
      List<Part> partsOfTerm =
          term.cause() instanceof Colocation colocation
              ? passedOn(resource, colocation, term)
              : List.of(own(resource, term));
      for (Part part : partsOfTerm) {
        Factor factor = part.factor();
        // The dependents of one group that are all sticky share a row.
        Object row =
            factor.isStickiness() && !factor.owners().isEmpty()
                ? List.of(factor.origin(), factor.unit(), part.key())
                : factor;
        parts.merge(row, part, ScoreReader::add);
      }
    }
    return new NodeScore(
        context.outermost(resource).id(), node, total, List.copyOf(parts.values()));
  }

  private static Part add(Part one, Part other) {
    Factor factor = one.factor();
    List<String> owners =
        Stream.concat(factor.owners().stream(), other.factor().owners().stream())
            .distinct()
            .toList();
    return new Part(
        new Factor(factor.origin(), factor.name(), factor.other(), owners, factor.unit()),
        one.key(),
        one.notes(),
        one.score().plus(other.score()),
        Stream.concat(one.facts().stream(), other.facts().stream()).distinct().toList(),
        one.behind().isEmpty() ? other.behind() : one.behind(),
        one.separation());
  }

  private Part own(ResourceAssessment resource, ScoreTerm term) {
    Object cause = term.cause();
    Optional<AppliedLocation> location = AppliedLocation.behind(cause, context);
    String given = FactExplainer.givenReason(cause);
    String name = "";
    Origin origin;
    if (location.isPresent()) {
      if (SwitchoverConstraint.RETURN.matches(location.get().id())) {
        origin = Origin.FAILED_SWITCHOVER;
      } else if (SwitchoverConstraint.RESTART.matches(location.get().id())) {
        origin = Origin.BAN_COMMAND;
      } else if (SwitchoverConstraint.anyMatches(location.get().id())) {
        origin = Origin.SWITCHOVER;
      } else if (location.get().isMadeByCommand()) {
        origin = term.score().isPositive() ? Origin.MOVE_COMMAND : Origin.BAN_COMMAND;
      } else {
        origin = Origin.CONSTRAINT;
      }
      name = origin == Origin.CONSTRAINT ? location.get().id() : "";
    } else if (cause instanceof StickinessOnNode) {
      origin =
          context.citations.findReferences(cause).isEmpty()
              ? Origin.DEFAULT_STICKINESS
              : Origin.STICKINESS;
    } else if (cause instanceof AgentScore) {
      origin = Origin.AGENT;
      name = promotionAttribute(resource);
    } else if (cause instanceof NeededByOther need) {
      origin = Origin.OTHER_RESOURCE;
      name = InstanceName.primitiveOf(need.primitive());
    } else {
      origin = originOf(cause, given != null);
      name = Objects.requireNonNullElse(given, "");
    }
    String key = given != null ? given : Sentences.keyOf(origin);
    Optional<Conclusion> rule =
        location.isPresent() ? Optional.empty() : context.facts.findOwnRule(cause);
    if (rule.isPresent() && (given != null || context.citations.isFromPolicy(rule.get().rule()))) {
      origin = Origin.OWN_RULE;
      name = rule.get().rule();
    }
    List<Reason> notes =
        cause instanceof AgentScore agent && !agent.isSet()
            ? List.of(Condition.NOT_SET)
            : location
                .map(AppliedLocation::condition)
                .orElseGet(() -> context.health.findNotes(cause));
    Factor factor = new Factor(origin, name, "", List.of(), context.outermost(resource).id());
    return new Part(factor, key, notes, term.score(), List.of(cause));
  }

  private static Origin originOf(Object cause, boolean hasReason) {
    if (cause instanceof NodeScoreForAllResources) {
      return Origin.NODE;
    } else if (cause instanceof CapacityShortage) {
      return Origin.CAPACITY;
    } else if (cause instanceof InstanceLimit) {
      return Origin.INSTANCE_LIMIT;
    }
    return hasReason ? Origin.BUILT_IN_RULE : Origin.SEPARATION;
  }

  /**
   * Returns the parts of a term that a colocation has passed on. They are the terms of the
   * dependents, with the opposite sign if these must stay apart. If they were scaled, the part is
   * the colocation that did so, which need not be the nearest one.
   */
  private List<Part> passedOn(ResourceAssessment resource, Colocation nearest, ScoreTerm term) {
    List<ScoreTerm> origins = origins(term).toList();
    Score sum = origins.stream().map(ScoreTerm::score).reduce(Score.ZERO, Score::plus);
    int sign = signOfPassing(sum, term.score());
    Colocation colocation =
        term.sources().stream()
            .findFirst()
            .flatMap(source -> findColocation(source, nearest, sign))
            .orElse(nearest);
    boolean follows =
        term.sources().isEmpty()
            && context.namesInConstraints(resource.id()).contains(colocation.dependent());
    String other = follows ? colocation.primary() : colocation.dependent();
    String key = Sentences.keyOf(colocation.score(), other);
    String id = colocation.id().startsWith("#") ? "" : colocation.id();
    String unit = context.outermost(resource).id();
    if (sign == 0 || origins.stream().anyMatch(origin -> origin.cause() instanceof Colocation)) {
      Factor factor = new Factor(Origin.COLOCATION, id, other, List.of(), unit);
      List<Part> behind = findStrongest(origins).stream().toList();
      List<Object> facts = new ArrayList<>(List.of(colocation));
      behind.forEach(part -> facts.addAll(part.facts()));
      return List.of(new Part(factor, key, List.of(), term.score(), facts, behind, null));
    }
    Factor separation =
        sign < 0 && colocation.score().isNegative()
            ? new Factor(Origin.ANTI_COLOCATION, id, other, List.of(), unit)
            : null;
    List<Part> parts = new ArrayList<>();
    for (ScoreTerm origin : origins) {
      ResourceAssessment dependent = context.resource(origin.resource()).orElseThrow();
      Part own = own(dependent, origin);
      Factor factor = own.factor();
      List<String> owners = List.of(dependent.baseName());
      Factor passed = new Factor(factor.origin(), factor.name(), "", owners, factor.unit());
      Score score = new Score(sign * origin.score().value());
      parts.add(new Part(passed, key, own.notes(), score, own.facts(), List.of(), separation));
    }
    return parts;
  }

  /** Returns 1 if a sum was passed on unchanged, -1 if it was negated, and otherwise 0. */
  private static int signOfPassing(Score sum, Score passed) {
    if (sum.equals(passed)) {
      return 1;
    }
    return sum.value() == -passed.value() && !sum.isMandatory() ? -1 : 0;
  }

  /** Returns the largest of the terms of dependents, if it is mandatory or a user's rule. */
  private Optional<Part> findStrongest(List<ScoreTerm> terms) {
    return terms.stream()
        .filter(term -> !(term.cause() instanceof Colocation))
        .max(Comparator.comparingLong(term -> Math.abs(term.score().wide())))
        .flatMap(term -> context.resource(term.resource()).map(owner -> own(owner, term)))
        .filter(part -> part.score().isMandatory() || part.factor().origin() == Origin.OWN_RULE);
  }

  /** Returns the colocation by which the term of a dependent enters the unit of its primary. */
  private Optional<Colocation> findColocation(ScoreTerm source, Colocation nearest, int sign) {
    Set<String> names = context.namesInConstraints(source.resource());
    return sign > 0 || names.contains(nearest.dependent())
        ? Optional.empty()
        : names.stream()
            .sorted()
            .flatMap(name -> context.factsAbout(name, Colocation.class, Colocation::dependent))
            .filter(each -> !each.score().isInfinity())
            .findFirst();
  }

  /** Returns the terms that a term was passed on from, through any number of colocations. */
  private static Stream<ScoreTerm> origins(ScoreTerm term) {
    return term.sources().stream()
        .flatMap(source -> source.sources().isEmpty() ? Stream.of(source) : origins(source));
  }

  /** Returns the node attribute in which the agent of an instance stores its promotion score. */
  String promotionAttribute(ResourceAssessment instance) {
    List<String> names =
        instance
            .primitives()
            .map(each -> PromotionScoreAttribute.of(each.unique() ? each.id() : each.baseName()))
            .toList();
    return names.stream()
        .filter(name ->
            context.trace.nodes().entries().stream()
                .anyMatch(node -> node.attributes().containsKey(name)))
        .findFirst()
        .orElse(names.get(0));
  }

  /** Finds the parts that make one score higher than another, and the largest part against it. */
  Reason compare(Contest contest, NodeScore higher, NodeScore lower) {
    Map<Factor, Long> advantages = new LinkedHashMap<>();
    higher.parts().forEach(part -> advantages.merge(part.factor(), part.score().wide(), Long::sum));
    lower.parts().forEach(part -> advantages.merge(part.factor(), -part.score().wide(), Long::sum));
    dropNeedlessDefaults(advantages);
    List<Map.Entry<Factor, Long>> sorted =
        advantages.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .toList();
    // Beside an infinite advantage, finite ones make no difference.
    long minimum =
        advantages.values().stream().anyMatch(advantage -> advantage > 2L * Score.LIMIT)
            ? 2L * Score.LIMIT
            : 0;
    List<Factor> decisive =
        sorted.stream()
            .filter(each -> each.getValue() > minimum)
            .limit(MAX_DECISIVE_PARTS)
            .map(Map.Entry::getKey)
            .toList();
    Factor against =
        sorted.stream()
            .filter(each -> each.getValue() < 0)
            .reduce((one, other) -> other)
            .map(Map.Entry::getKey)
            .orElse(null);
    return cite(
        new Outscored(contest, higher, lower, decisive, against),
        Stream.concat(higher.parts().stream(), lower.parts().stream())
            .filter(part -> decisive.contains(part.factor())));
  }

  /** Every running service has a default stickiness, which is news only if it decides. */
  private static void dropNeedlessDefaults(Map<Factor, Long> advantages) {
    Map<Factor, Long> others = new LinkedHashMap<>(advantages);
    others.keySet().removeIf(factor -> factor.origin() == Origin.DEFAULT_STICKINESS);
    if (others.values().stream().mapToLong(Long::longValue).sum() > 0) {
      advantages.keySet().retainAll(others.keySet());
    }
  }

  /** Explains a negative score by its negative parts. */
  Reason explainNegative(Contest contest, NodeScore score) {
    return cite(
        new NegativeScore(contest, score),
        score.parts().stream().filter(part -> part.score().isNegative()));
  }

  private Reason cite(Reason reason, Stream<Part> parts) {
    List<Object> facts = parts.flatMap(part -> part.facts().stream()).toList();
    List<StateReference> references = new ArrayList<>();
    List<Remedy> remedies = new ArrayList<>();
    for (Object fact : facts) {
      if (fact instanceof Colocation colocation) {
        references.addAll(NodeObstacleFinder.referencesTo(colocation));
      }
      AppliedLocation.behind(fact, context)
          .filter(AppliedLocation::isMadeByCommand)
          .filter(location -> !SwitchoverConstraint.anyMatches(location.id()))
          .map(location -> RemedyKind.CLEAR_MOVES.of(location.preference().resource()))
          .ifPresent(remedies::add);
    }
    return new Cited(reason, facts, references, remedies);
  }
}
