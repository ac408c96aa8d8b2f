package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.fact.HasReason;
import dev.drover.model.fact.LimitedReadiness;
import dev.drover.model.fact.Readiness;
import dev.drover.scheduler.placement.PromotionChooser.RankedInstance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Lets instances that are ready for the promoted role overtake those with better scores. */
final class ReadinessOrder {
  private ReadinessOrder() {}

  /**
   * Reorders the instances of a clone.
   *
   * @param ranked the instances, the best score first
   * @return the instances that were overtaken, each with the fact that caused it
   */
  static Map<RankedInstance, HasReason> apply(List<RankedInstance> ranked) {
    Map<RankedInstance, HasReason> overtaken = new LinkedHashMap<>();
    Predicate<RankedInstance> mayGiveWay = findWhoMayGiveWay(ranked);
    List<RankedInstance> remaining = new ArrayList<>(ranked);
    ranked.clear();
    while (!remaining.isEmpty()) {
      RankedInstance first = remaining.get(0);
      RankedInstance next = mayGiveWay.test(first) ? findNext(first, remaining) : first;
      for (RankedInstance passed : remaining.subList(0, remaining.indexOf(next))) {
        findCause(passed, next).ifPresent(cause -> overtaken.putIfAbsent(passed, cause));
      }
      remaining.remove(next);
      ranked.add(next);
    }
    return overtaken;
  }

  /** Returns a quick test that spares most instances a comparison with all others. */
  private static Predicate<RankedInstance> findWhoMayGiveWay(List<RankedInstance> ranked) {
    List<RankedInstance> rivals = ranked.stream().filter(ReadinessOrder::mayOvertake).toList();
    if (rivals.isEmpty()) {
      return instance -> false;
    }
    Readiness best = Collections.min(rivals.stream().map(ReadinessOrder::readinessOf).toList());
    boolean isAnyPromoted = rivals.stream().anyMatch(ReadinessOrder::isPromoted);
    return instance ->
        PromotionChooser.mayBePromoted(instance)
            && (best.compareTo(readinessOf(instance)) < 0
                || (isAnyPromoted && hasToStart(instance)));
  }

  private static RankedInstance findNext(RankedInstance first, List<RankedInstance> remaining) {
    return remaining.stream()
        .filter(other -> findCause(first, other).isPresent())
        .min(Comparator.comparing(ReadinessOrder::readinessOf))
        .orElse(first);
  }

  /** Returns why an instance gives way to another one; empty if it does not. */
  private static Optional<HasReason> findCause(RankedInstance one, RankedInstance other) {
    if (!PromotionChooser.mayBePromoted(one)
        || !mayOvertake(other)
        || other.agentScore() < one.agentScore()) {
      return Optional.empty();
    }
    if (readinessOf(other).compareTo(readinessOf(one)) < 0) {
      return findLimit(one).map(HasReason.class::cast);
    }
    if (hasToStart(one) && isPromoted(other)) {
      return Optional.ofNullable(other.first().awaitsSuccessor);
    }
    return Optional.empty();
  }

  /** The role does not go to a node that is avoided, or on which a dependent could not follow. */
  private static boolean mayOvertake(RankedInstance ranked) {
    return PromotionChooser.mayBePromoted(ranked)
        && (ranked.score() > NodeScores.BAN || isPromoted(ranked));
  }

  private static boolean isPromoted(RankedInstance ranked) {
    return !hasToStart(ranked)
        && ranked.instance().primitives().stream()
            .allMatch(each -> each.state.role() == Role.PROMOTED);
  }

  private static boolean hasToStart(RankedInstance ranked) {
    return ranked.instance().primitives().stream()
        .map(each -> each.state)
        .anyMatch(state ->
            !state.isActiveOn(ranked.node().id)
                || state.startPending()
                || (state.failed() && state.stopIfFailed()));
  }

  private static Readiness readinessOf(RankedInstance ranked) {
    return findLimit(ranked).map(LimitedReadiness::readiness).orElse(Readiness.READY);
  }

  private static Optional<LimitedReadiness> findLimit(RankedInstance ranked) {
    return ranked.instance().primitives().stream()
        .map(each -> each.limitedReadiness.get(ranked.node()))
        .filter(Objects::nonNull)
        .max(Comparator.comparing(LimitedReadiness::readiness));
  }
}
