package dev.drover.simulator.warning;

import dev.drover.controller.TransitionPlanner;
import dev.drover.simulator.ExpectationChecker;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the parts of a simulated scenario that pass without testing what they say. */
public final class ScenarioWarnings {
  private ScenarioWarnings() {}

  /**
   * Returns the warnings in the order of their lines.
   *
   * @param steps the reports of all steps
   * @param planner decides as in these steps, for variants of the scenario
   */
  public static List<ScenarioWarning> find(
      Scenario scenario, List<StepReport> steps, TransitionPlanner planner) {
    List<ScenarioWarning> warnings = new ArrayList<>(scenario.origin().warnings());
    if (scenario.allExpectations().findAny().isEmpty()) {
      warnings.add(
          ScenarioWarning.of(
              scenario.origin().line(),
              Kind.NO_EXPECTATION,
              "found no expectation in `%s`, expected at least one; only the safety checks can fail this scenario"
                  .formatted(scenario.name()),
              "add what must be true under `Then`, or under `then` in a scenario file"));
    }
    warnings.addAll(EventNameWarnings.find(scenario, steps));
    warnings.addAll(FaultWarnings.find(steps));
    warnings.addAll(IdleEventWarnings.find(scenario, steps));
    warnings.addAll(ModelWarnings.find(scenario, steps));
    warnings.addAll(ClockWarnings.find(steps));
    warnings.addAll(DaemonWarnings.find(steps));
    Set<Expectation> reportedPermanent = new HashSet<>();
    for (int index = 0; index < steps.size(); index++) {
      for (ExpectationResult result : steps.get(index).expectationResults()) {
        Expectation expectation = result.expectation();
        if (result.holds() && !reportedPermanent.contains(expectation)) {
          PassedExpectation passed = new PassedExpectation(expectation, scenario, steps, index);
          Optional<ScenarioWarning> warning = find(expectation, passed, planner);
          warning.ifPresent(warnings::add);
          if (warning.isPresent() && passed.isPermanent()) {
            reportedPermanent.add(expectation);
          }
        }
      }
    }
    return warnings.stream()
        .distinct()
        .sorted(Comparator.comparingInt(ScenarioWarning::line))
        .toList();
  }

  private static Optional<ScenarioWarning> find(
      Expectation expectation, PassedExpectation passed, TransitionPlanner planner) {
    if (expectation instanceof Expectation.ActionDone done) {
      return ActionWarnings.findPartial(done.action(), passed);
    } else if (expectation instanceof Expectation.ActionsInOrder order) {
      return ActionWarnings.find(order, passed)
          .or(() -> UnenforcedOrderWarnings.find(order, passed, planner));
    } else if (expectation instanceof Expectation.ActionDoneInTime timed) {
      return ActionWarnings.findPartial(timed.action(), passed)
          .or(() -> PeriodWarnings.find(timed, passed));
    } else if (expectation instanceof Expectation.ActionNotDoneWithin timed) {
      return VacuityWarnings.find(timed, passed).or(() -> PeriodWarnings.find(timed, passed));
    } else if (expectation instanceof Expectation.ReasonGiven because) {
      return ReasonWarnings.find(because, passed);
    } else if (expectation instanceof Expectation.InThisStep limited) {
      return VacuityWarnings.find(limited.invariant(), passed);
    } else if (expectation instanceof Expectation.Invariant invariant && !passed.isPermanent()) {
      return findEarlierViolation(invariant, passed)
          .or(() -> VacuityWarnings.find(invariant, passed));
    }
    return InstanceWarnings.find(expectation, passed)
        .or(() -> VacuityWarnings.find(expectation, passed));
  }

  private static Optional<ScenarioWarning> findEarlierViolation(
      Expectation.Invariant invariant, PassedExpectation passed) {
    return passed.steps().subList(0, passed.index()).stream()
        .flatMap(step -> Stream.ofNullable(new ExpectationChecker(step).check(invariant).actual()))
        .findFirst()
        .map(actual ->
            passed
                .warn(
                    Kind.OTHER_STEP,
                    "`%s` is false for an earlier step: %s"
                        .formatted(invariant.description(), actual),
                    "if that is intended, write")
                .withStep("since the latest events, " + SuggestedSteps.holds(invariant)));
  }
}
