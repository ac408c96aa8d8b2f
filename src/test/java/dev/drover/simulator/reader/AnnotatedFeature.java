package dev.drover.simulator.reader;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.report.TestResult;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.warning.ScenarioWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A simulated feature in which a comment states the result of the line below it. */
public record AnnotatedFeature(List<String> lines, List<TestResult> results) {
  /** Simulates a file in {@code src/test/resources/steps}. */
  public static AnnotatedFeature run(String name) throws IOException, InputException {
    Path file = Path.of("src/test/resources/steps", name);
    Scheduler scheduler = SchedulerLoader.create(Path.of("rules"));
    List<TestResult> results = new ArrayList<>();
    for (Scenario scenario : FeatureReader.read(file, warning -> {})) {
      TransitionPlanner planner = ScenarioDecisions.forScenario(scheduler, false, scenario);
      List<StepReport> steps = ScenarioSimulator.run(planner, scenario);
      results.add(
          new TestResult(
              name,
              scenario,
              steps,
              Duration.ZERO,
              ScenarioWarnings.find(scenario, steps, planner),
              false));
    }
    return new AnnotatedFeature(Files.readAllLines(file), results);
  }

  /**
   * Describes each result that no comment states, and each comment without its result.
   *
   * @param marker begins the comments; the result must contain their remaining text
   */
  public List<String> compare(String marker, Map<Integer, String> resultsByLine) {
    List<String> differences = new ArrayList<>();
    for (int line = 2; line <= lines.size(); line++) {
      String above = lines.get(line - 2).strip();
      String result = resultsByLine.get(line);
      boolean agrees =
          above.startsWith(marker)
              ? result != null && result.contains(above.substring(marker.length()))
              : result == null;
      if (!agrees) {
        differences.add("line %d, `%s`: %s%n".formatted(line, lines.get(line - 1).strip(), result));
      }
    }
    return differences;
  }
}
