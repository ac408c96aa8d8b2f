package dev.drover.simulator.warning;

import dev.drover.model.DurationFormat;
import dev.drover.simulator.PerformedActionLog;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.cluster.DetectionDelay;
import dev.drover.simulator.cluster.FencingAttempt;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds steps whose result depends on a time that the simulation does not keep. */
final class ClockWarnings {
  private ClockWarnings() {}

  static List<ScenarioWarning> find(List<StepReport> steps) {
    List<ScenarioWarning> warnings = new ArrayList<>();
    for (StepReport step : steps) {
      step.appliedEvents().stream()
          .filter(applied -> DetectionDelay.appliesTo(applied.event()))
          .findFirst()
          .flatMap(loss -> findEarlyReaction(loss, step).or(() -> findProlongedOutage(loss, step)))
          .ifPresent(warnings::add);
    }
    return warnings;
  }

  /** Finds a time limit or a period that leaves no room for {@code node-timeout}. */
  private static Optional<ScenarioWarning> findEarlyReaction(AppliedEvent loss, StepReport step) {
    Duration timeout = DetectionDelay.of(loss.event(), step.configuration(), loss.time());
    List<AppliedEvent> later = eventsAfter(loss, step);
    if (timeout.isZero()
        || later.stream().anyMatch(applied -> applied.event() instanceof NodeEvent.ConfirmedOff)
        || step.performedActions().stream()
            .allMatch(action -> action.startTime().isBefore(loss.time()))) {
      return Optional.empty();
    }
    String problem =
        "the simulation reacted to `%s` at once, but a real cluster first waits for its `node-timeout` of %s"
            .formatted(loss.event().description(), DurationFormat.format(timeout));
    for (ExpectationResult result : step.expectationResults()) {
      if (result.holds()
          && result.expectation() instanceof Expectation.ActionDoneInTime timed
          && isMissedWith(timeout, timed, step)) {
        return Optional.of(
            ScenarioWarning.of(
                step.step().lines().of(timed),
                Kind.SIMULATED_TIME,
                problem,
                "add the timeout to the limit, or count the time from the fencing"));
      }
    }
    Duration stated = statedTime(later);
    return stated.isZero() || stated.compareTo(timeout) >= 0
        ? Optional.empty()
        : Optional.of(
            ScenarioWarning.of(
                step.step().lines().of(loss.event()),
                Kind.SIMULATED_TIME,
                problem,
                "let at least that time pass"));
  }

  private static boolean isMissedWith(
      Duration timeout, Expectation.ActionDoneInTime timed, StepReport step) {
    Duration limit = timed.within();
    return limit != null
        && timed.after() == null
        && new PerformedActionLog(step)
            .find(timed.action()).stream()
                .filter(PerformedAction::succeeded)
                .allMatch(action ->
                    action.startTime().plus(timeout).isAfter(step.startTime().plus(limit)));
  }

  /** Finds an outage that was to end before a fencing, but has outlasted it. */
  private static Optional<ScenarioWarning> findProlongedOutage(AppliedEvent loss, StepReport step) {
    List<AppliedEvent> later = eventsAfter(loss, step);
    AppliedEvent end =
        later.stream().filter(applied -> endsOutage(applied.event())).findFirst().orElse(null);
    if (end == null) {
      return Optional.empty();
    }
    Duration stated = statedTime(later.subList(0, later.indexOf(end)));
    boolean hasFencedMeanwhile =
        step.trace().fencings().stream()
            .filter(FencingAttempt::hasSucceeded)
            .map(FencingAttempt::endTime)
            .anyMatch(time -> time.isAfter(loss.time().plus(stated)) && !time.isAfter(end.time()));
    if (stated.isZero() || !hasFencedMeanwhile) {
      return Optional.empty();
    }
    String problem =
        "`%s` happened after %s instead of %s, because the time began to pass only after the fencing"
            .formatted(
                end.event().description(),
                DurationFormat.format(Duration.between(loss.time(), end.time())),
                DurationFormat.format(stated));
    return Optional.of(
        ScenarioWarning.of(
            step.step().lines().of(end.event()),
            Kind.SIMULATED_TIME,
            problem,
            "let the event happen during the fencing, or in a step of its own"));
  }

  private static boolean endsOutage(ScenarioEvent event) {
    return event instanceof ScenarioEvent.NetworkHeals
        || event instanceof NodeEvent.AnswersAgain
        || event instanceof NodeEvent.Boots;
  }

  private static List<AppliedEvent> eventsAfter(AppliedEvent event, StepReport step) {
    List<AppliedEvent> all = step.appliedEvents();
    return all.subList(all.indexOf(event) + 1, all.size());
  }

  private static Duration statedTime(List<AppliedEvent> events) {
    return events.stream()
        .map(applied ->
            applied.event() instanceof ScenarioEvent.TimePasses passes
                ? passes.time()
                : Duration.ZERO)
        .reduce(Duration.ZERO, Duration::plus);
  }
}
