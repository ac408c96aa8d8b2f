package dev.drover.simulator.report;

import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The result of a scenario that was run as a test.
 *
 * @param file the file of the scenario, as the user gave it
 * @param duration how long the simulation took
 * @param isStrict whether a warning fails the scenario
 */
public record TestResult(
    String file,
    Scenario scenario,
    List<StepReport> steps,
    Duration duration,
    List<ScenarioWarning> warnings,
    boolean isStrict) {

  /**
   * Something in a scenario that is not as expected.
   *
   * @param line the line of the expectation in the file
   * @param step what happened before
   * @param expected a sentence without a full stop
   * @param found a sentence without a full stop
   */
  public record Failure(int line, String step, String expected, String found) {}

  public boolean holds() {
    return steps.stream().allMatch(StepReport::holds) && (!isStrict || warnings.isEmpty());
  }

  /** Describes each warning with its position and a hint. */
  public List<String> describeWarnings() {
    return WarningReport.describe(file, scenario, warnings);
  }

  /** Returns the failures in their order, without warnings. */
  public List<Failure> failures() {
    List<Failure> failures = new ArrayList<>();
    for (StepReport report : steps) {
      Scenario.Step step = report.step();
      String happened = step.description();
      for (ExpectationResult result : report.expectationResults()) {
        if (!result.holds()) {
          failures.add(
              new Failure(
                  step.lines().of(result.expectation()),
                  happened,
                  result.expectation().description(),
                  Objects.requireNonNull(result.actual())));
        }
      }
      int line = step.lines().first();
      for (String violation : report.violations()) {
        failures.add(new Failure(line, happened, "no safety violation", violation));
      }
      for (String error : report.errors()) {
        failures.add(new Failure(line, happened, "a transition that completes", error));
      }
    }
    return List.copyOf(failures);
  }
}
