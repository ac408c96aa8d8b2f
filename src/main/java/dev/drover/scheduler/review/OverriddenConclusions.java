package dev.drover.scheduler.review;

import dev.drover.model.Score;
import dev.drover.model.fact.ClassifiedResult;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.ClusterManagement;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ColocationPair;
import dev.drover.model.fact.ExecutionLimit;
import dev.drover.model.fact.FailureResponse;
import dev.drover.model.fact.Fence;
import dev.drover.model.fact.FencingDelay;
import dev.drover.model.fact.FencingTimeout;
import dev.drover.model.fact.GroupColocation;
import dev.drover.model.fact.HealthColour;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.model.fact.NodeScoreForAllResources;
import dev.drover.model.fact.PlacementStrategy;
import dev.drover.model.fact.Priority;
import dev.drover.model.fact.QuorumLossGracePeriod;
import dev.drover.model.fact.RecheckInterval;
import dev.drover.model.fact.RequiredCapacity;
import dev.drover.model.fact.RoleAfterResult;
import dev.drover.model.fact.SkippableFencingDelay;
import dev.drover.model.fact.StartDelay;
import dev.drover.model.fact.TargetRole;
import dev.drover.model.fact.WatchdogTimeout;
import dev.drover.rules.Conclusion;
import dev.drover.scheduler.assessment.AssessmentBuilder;
import dev.drover.scheduler.constraints.ColocationFacts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Finds out whether the scheduler uses another rule's conclusion in place of a given one. */
final class OverriddenConclusions {
  /**
   * Says which of two facts about the same subject counts.
   *
   * @param beats whether the first fact takes the place of the second
   */
  private record Precedence<T>(
      Class<T> type, Function<T, Object> subject, BiPredicate<T, T> beats, String reason) {
    List<T> findWinners(Object fact, DecisionFacts decision) {
      T own = type.cast(fact);
      return decision.ofType(type).stream()
          .filter(other -> subject.apply(other).equals(subject.apply(own)))
          .filter(other -> !other.equals(own) && beats.test(other, own))
          .toList();
    }
  }

  private static final String CLUSTER = "";

  private static final List<Precedence<?>> PRECEDENCES =
      List.of(
          highest(FencingDelay.class, FencingDelay::node, FencingDelay::seconds),
          highest(
              SkippableFencingDelay.class,
              SkippableFencingDelay::node,
              SkippableFencingDelay::seconds),
          highest(FencingTimeout.class, fact -> CLUSTER, FencingTimeout::millis),
          highest(WatchdogTimeout.class, fact -> CLUSTER, WatchdogTimeout::millis),
          highest(Priority.class, Priority::resource, Priority::value),
          highest(StartDelay.class, StartDelay::operation, StartDelay::millis),
          highest(
              RequiredCapacity.class,
              fact -> List.of(fact.resource(), fact.name()),
              RequiredCapacity::amount),
          lowest(
              NodeCapacity.class, fact -> List.of(fact.node(), fact.name()), NodeCapacity::amount),
          lowest(ExecutionLimit.class, ExecutionLimit::kind, ExecutionLimit::maximum),
          lowest(GroupColocation.class, GroupColocation::group, fact -> fact.score().value()),
          lowest(
              QuorumLossGracePeriod.class,
              QuorumLossGracePeriod::node,
              QuorumLossGracePeriod::millis),
          lowest(RecheckInterval.class, fact -> CLUSTER, RecheckInterval::millis),
          onlyOne(ClassifiedResult.class, ClassifiedResult::result),
          onlyOne(RoleAfterResult.class, RoleAfterResult::result),
          onlyOne(CloneOptions.class, CloneOptions::resource),
          new Precedence<>(
              TargetRole.class,
              TargetRole::resource,
              (one, other) -> one.role().compareTo(other.role()) < 0,
              "the lowest role counts"),
          new Precedence<>(
              FailureResponse.class,
              FailureResponse::result,
              (one, other) -> one.onFail().overrules(other.onFail()) && !other.onFail().isLasting(),
              "the more thorough recovery counts"),
          new Precedence<>(
              Fence.class,
              Fence::node,
              (one, other) ->
                  !one.action().equals(other.action())
                      && AssessmentBuilder.firstReason(other, one).equals(one),
              "the action of the first reason counts"),
          new Precedence<>(
              NodeScoreForAllResources.class,
              NodeScoreForAllResources::node,
              (one, other) -> !isBan(other) && (isBan(one) || one.score() > other.score()),
              "a ban counts, or else the highest score"),
          new Precedence<>(
              ClusterManagement.class,
              fact -> CLUSTER,
              (one, other) -> one.mode().equals("maintenance"),
              "maintenance takes precedence"),
          new Precedence<>(
              HealthColour.class,
              HealthColour::node,
              (one, other) -> one.colour().equals("red"),
              "red takes precedence"),
          new Precedence<>(
              PlacementStrategy.class,
              fact -> CLUSTER,
              (one, other) -> !other.combineWith(one).equals(other),
              "the settings of both are combined"));

  private final DecisionFacts decision;
  private final List<Precedence<?>> precedences;

  OverriddenConclusions(DecisionFacts decision) {
    this.decision = decision;
    Precedence<Colocation> colocations =
        new Precedence<>(
            Colocation.class,
            ColocationFacts::pairOf,
            (one, other) ->
                Math.abs(one.pull().value()) < Math.abs(other.pull().value()) && isConfigured(one),
            "the weakest pull counts");
    precedences = Stream.concat(PRECEDENCES.stream(), Stream.of(colocations)).toList();
  }

  /** A rule that concludes several values itself leaves the choice to Drover on purpose. */
  Optional<Objection> check(Conclusion conclusion, Supplier<FactMask> mask) {
    for (Precedence<?> precedence : precedences) {
      if (precedence.type.isInstance(conclusion.fact())) {
        return precedence.findWinners(conclusion.fact(), decision).stream()
            .flatMap(winner -> decision.conclusionsOf(winner).stream())
            .filter(winner -> !winner.rule().equals(conclusion.rule()))
            .min(
                Comparator.comparing(Conclusion::rule)
                    .thenComparing(each -> each.fact().toString()))
            .map(winner -> describe(winner, precedence.reason, mask.get()));
      }
    }
    return Optional.empty();
  }

  private static Objection describe(Conclusion winner, String reason, FactMask mask) {
    return new Objection(
        winner.rule(),
        "the rule `%s` concludes `%s`, and %s"
            .formatted(winner.rule(), mask.writeBriefly(winner.fact()), reason),
        "let the conditions of the two rules exclude each other; to change a built-in rule, list it under `replace` in `policy.yaml`");
  }

  private boolean isConfigured(Colocation colocation) {
    return decision.ofType(ColocationPair.class).stream()
        .anyMatch(pair -> ColocationFacts.isConcludedFrom(colocation, pair));
  }

  private static boolean isBan(NodeScoreForAllResources fact) {
    return Score.of(fact.score()).isMinusInfinity();
  }

  private static <T> Precedence<T> highest(
      Class<T> type, Function<T, Object> subject, ToLongFunction<T> value) {
    return new Precedence<>(
        type,
        subject,
        (one, other) -> value.applyAsLong(one) > value.applyAsLong(other),
        "the highest value counts");
  }

  private static <T> Precedence<T> lowest(
      Class<T> type, Function<T, Object> subject, ToLongFunction<T> value) {
    return new Precedence<>(
        type,
        subject,
        (one, other) -> value.applyAsLong(one) < value.applyAsLong(other),
        "the lowest value counts");
  }

  private static <T> Precedence<T> onlyOne(Class<T> type, Function<T, Object> subject) {
    return new Precedence<>(type, subject, (one, other) -> true, "only one of them counts");
  }
}
