package dev.drover.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.TransitionPlanner;
import dev.drover.simulator.report.ScenarioReport;
import dev.drover.simulator.report.TestReport;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.warning.ScenarioWarnings;
import java.time.Duration;
import java.util.List;

/** Judges the project's own scenarios as {@code drover test --strict} does. */
public final class StrictAssertions {
  private StrictAssertions() {}

  public static void assertPasses(
      String file, Scenario scenario, List<StepReport> steps, TransitionPlanner planner) {
    TestResult result =
        new TestResult(
            file,
            scenario,
            steps,
            Duration.ZERO,
            ScenarioWarnings.find(scenario, steps, planner),
            true);
    assertTrue(
        result.holds(),
        () -> TestReport.failure(result) + ScenarioReport.of(scenario.name(), steps, false));
  }
}
