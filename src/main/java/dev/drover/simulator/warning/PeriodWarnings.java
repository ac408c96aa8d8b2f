package dev.drover.simulator.warning;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.DurationFormat;
import dev.drover.simulator.FencingRace;
import dev.drover.simulator.PerformedActionLog;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.scenario.Expectation.ActionDoneInTime;
import dev.drover.simulator.scenario.Expectation.ActionNotDoneWithin;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds expectations about time whose period never began, has not ended, or holds only in part. */
final class PeriodWarnings {
  private PeriodWarnings() {}

  /** Checks an expectation whose action was complete in its step. */
  static Optional<ScenarioWarning> find(ActionDoneInTime expected, PassedExpectation passed) {
    StepReport step = passed.step();
    ActionPattern action = expected.action();
    ActionPattern after = expected.after();
    NavigableSet<Instant> origins = findOrigins(after, passed, passed.stepsSoFar());
    for (CompleteAction complete : CompleteAction.find(action, step)) {
      Instant origin = origins.floor(complete.firstStart());
      if (origin != null) {
        Duration within = expected.within();
        return within == null
            ? Optional.empty()
            : findLateEnd(action, complete, origin, within, passed);
      }
    }
    return Optional.ofNullable(after)
        .map(reference ->
            warnOfMissingOrigin(
                reference, " before `%s` began".formatted(action.description()), passed));
  }

  private static Optional<ScenarioWarning> findLateEnd(
      ActionPattern action,
      CompleteAction complete,
      Instant origin,
      Duration within,
      PassedExpectation passed) {
    // A fencing begins with its delays, so its beginning says little.
    Instant reached = action.type().targetsNode() ? complete.end() : complete.lastStart();
    Duration needed = Duration.between(origin, reached);
    if (needed.compareTo(within) > 0) {
      String time = DurationFormat.format(needed);
      return Optional.of(
          passed.warn(
              Kind.PARTIAL_ACTION,
              "`%s` began in time, but needed %s".formatted(action.description(), time),
              "allow at least " + time));
    }
    Duration longest = needed.plus(findRandomDelay(origin, reached, passed));
    if (longest.compareTo(within) > 0) {
      return Optional.of(
          passed.warn(
              Kind.FENCING_TIMING,
              "`%s` is in time only if the random fencing delay is short"
                  .formatted(action.description()),
              "allow at least " + DurationFormat.format(longest)));
    }
    return Optional.empty();
  }

  private static Duration findRandomDelay(Instant from, Instant to, PassedExpectation passed) {
    return passed.stepsSoFar().stream()
        .flatMap(step -> step.trace().fencings().stream())
        .filter(fencing -> fencing.endTime().isAfter(from) && !fencing.endTime().isAfter(to))
        .filter(fencing -> !FencingEffects.isUnfencing(fencing.started().action()))
        .map(fencing ->
            FencingRace.longestRandomDelay(passed.step().configuration(), fencing.target()))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  static Optional<ScenarioWarning> find(ActionNotDoneWithin expected, PassedExpectation passed) {
    ActionPattern after = expected.after();
    NavigableSet<Instant> origins =
        findOrigins(after, passed, passed.isPermanent() ? passed.steps() : passed.stepsSoFar());
    if (after != null && origins.isEmpty()) {
      return Optional.of(warnOfMissingOrigin(after, "", passed));
    }
    Instant end = origins.last().plus(expected.within());
    if (!passed.isPermanent()) {
      Optional<ScenarioWarning> missed =
          findInOtherStep(expected, origins.last(), end, passed)
              .or(() -> findBeforeOrigin(expected, origins.first(), passed));
      if (missed.isPresent()) {
        return missed;
      }
    }
    Duration remaining = Duration.between(passed.lastStep().endTime(), end);
    if (remaining.compareTo(Duration.ZERO) <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        passed
            .warn(
                Kind.UNTESTED_PERIOD,
                "the scenario ends %s before the period of %s is over"
                    .formatted(
                        DurationFormat.format(remaining), DurationFormat.format(expected.within())),
                "after the last event, add")
            .withStep(SuggestedSteps.timePasses(expected.within())));
  }

  private static Optional<ScenarioWarning> findInOtherStep(
      ActionNotDoneWithin expected, Instant origin, Instant end, PassedExpectation passed) {
    return passed.steps().stream()
        .flatMap(step -> CompleteAction.attempts(expected.action(), step).stream())
        .filter(
            attempt -> !attempt.startTime().isBefore(origin) && attempt.startTime().isBefore(end))
        .findFirst()
        .map(attempt ->
            passed.warn(
                Kind.OTHER_STEP,
                "`%s` began %s into the period, in another step"
                    .formatted(
                        PerformedActionLog.describe(attempt),
                        DurationFormat.format(Duration.between(origin, attempt.startTime()))),
                "to check all steps, put the expectation behind `Given after every step,` or under `always`"));
  }

  /**
   * Finds an attempt that has not waited at all. A resource's own start precedes its stop anyway.
   */
  private static Optional<ScenarioWarning> findBeforeOrigin(
      ActionNotDoneWithin expected, Instant origin, PassedExpectation passed) {
    ActionPattern after = expected.after();
    if (after == null || after.target().equals(expected.action().target())) {
      return Optional.empty();
    }
    return CompleteAction.attempts(expected.action(), passed.step()).stream()
        .filter(attempt -> attempt.startTime().isBefore(origin))
        .findFirst()
        .map(attempt ->
            passed
                .warn(
                    Kind.UNTESTED_PERIOD,
                    "`%s` began even before `%s` was complete"
                        .formatted(PerformedActionLog.describe(attempt), after.description()),
                    "to require the wait, write")
                .withStep(
                    "the expectation {happens: %s, at-least: %s, after: %s} is met"
                        .formatted(
                            expected.action().description(),
                            DurationFormat.format(expected.within()),
                            after.description())));
  }

  private static ScenarioWarning warnOfMissingOrigin(
      ActionPattern after, String when, PassedExpectation passed) {
    return passed
        .warn(
            Kind.UNTESTED_PERIOD,
            "the time counts from `%s`, which was never completed%s"
                .formatted(after.description(), when),
            "count from an action that happens, and check that, as in")
        .withStep(SuggestedSteps.happened(after));
  }

  /** Returns the times from which a period can count. */
  private static NavigableSet<Instant> findOrigins(
      @Nullable ActionPattern after, PassedExpectation passed, List<StepReport> steps) {
    Stream<Instant> times =
        after == null
            ? Stream.of(passed.step().startTime())
            : steps.stream()
                .flatMap(step -> CompleteAction.find(after, step).stream())
                .map(CompleteAction::end);
    return times.collect(Collectors.toCollection(TreeSet::new));
  }
}
