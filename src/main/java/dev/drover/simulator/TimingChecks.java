package dev.drover.simulator;

import dev.drover.model.DurationFormat;
import dev.drover.simulator.cluster.FencingAttempt;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.Expectation.ActionDoneInTime;
import dev.drover.simulator.scenario.Expectation.ActionNotDoneWithin;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks how much time passed between two actions. Each method describes a mismatch, if any. */
final class TimingChecks {
  private final StepReport step;
  private final PerformedActionLog actionLog;
  private final PerformedActionLog earlierLog;

  TimingChecks(StepReport step, List<StepReport> earlierSteps) {
    this.step = step;
    actionLog = new PerformedActionLog(step);
    earlierLog =
        new PerformedActionLog(
            step.configuration(),
            earlierSteps.stream().flatMap(each -> each.performedActions().stream()).toList());
  }

  Optional<String> check(ActionDoneInTime expected) {
    ActionPattern after = expected.after();
    List<PerformedAction> attempts = actionLog.find(expected.action());
    if (attempts.stream().noneMatch(PerformedAction::succeeded)) {
      return Optional.of(actionLog.describe());
    }
    Optional<PerformedAction> first =
        attempts.stream()
            .filter(attempt -> attempt.succeeded() && delayOf(attempt, after).isPresent())
            .findFirst();
    if (first.isEmpty()) {
      return Optional.of(describeDelay(attempts.get(0), after));
    }
    Duration atLeast = expected.atLeast();
    if (atLeast != null) {
      // An attempt that did not wait for the other action at all is too early, too.
      Optional<PerformedAction> early =
          attempts.stream()
              .filter(
                  attempt -> delayOf(attempt, after).orElse(Duration.ZERO).compareTo(atLeast) < 0)
              .findFirst();
      if (early.isPresent()) {
        return Optional.of(describeDelay(early.get(), after));
      }
    }
    Duration within = expected.within();
    return first
        .filter(done -> within != null && delayOf(done, after).orElseThrow().compareTo(within) > 0)
        .map(done -> describeDelay(done, after));
  }

  Optional<String> check(ActionNotDoneWithin expected) {
    return actionLog.find(expected.action()).stream()
        .filter(attempt ->
            delayOf(attempt, expected.after())
                .filter(delay -> delay.compareTo(expected.within()) < 0)
                .isPresent())
        .findFirst()
        .map(attempt -> describeDelay(attempt, expected.after()));
  }

  /** Returns the time since the last success of another action; empty if there was none before. */
  private Optional<Duration> delayOf(PerformedAction action, @Nullable ActionPattern after) {
    Optional<Instant> origin =
        after == null
            ? Optional.of(step.startTime())
            : Stream.concat(earlierLog.find(after).stream(), actionLog.find(after).stream())
                .filter(PerformedAction::succeeded)
                .map(PerformedAction::endTime)
                .filter(end -> !end.isAfter(timeOf(action)))
                .max(Comparator.naturalOrder());
    return origin.map(time -> Duration.between(time, timeOf(action)));
  }

  /**
   * Returns when an action began. A fencing counts from the switching of power, after its delay.
   */
  private Instant timeOf(PerformedAction action) {
    return step.trace().fencings().stream()
        .filter(fencing -> fencing.started().action().equals(action.action()))
        .filter(fencing -> fencing.started().startTime().equals(action.startTime()))
        .map(FencingAttempt::switchTime)
        .findFirst()
        .orElse(action.startTime());
  }

  private String describeDelay(PerformedAction action, @Nullable ActionPattern after) {
    String origin = after == null ? "the start of the step" : after.description();
    return PerformedActionLog.describe(action)
        + " began "
        + delayOf(action, after)
            .map(delay -> DurationFormat.format(delay) + " after " + origin)
            .orElse("before " + origin + " had succeeded");
  }
}
