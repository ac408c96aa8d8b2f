package dev.drover.simulator;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.policy.ScenarioRun;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Tests that all expectations of all scenario files and features hold, without a warning. */
class ScenariosTest {
  private static final Path FEATURE_FOLDER = Path.of("features");

  private final Scheduler scheduler = SchedulerLoader.create(Path.of("rules"));

  @TestFactory
  Stream<DynamicTest> everyScenarioHolds() {
    // The tests of the rules examine the same runs.
    return ScenarioRun.all().stream()
        .map(run -> DynamicTest.dynamicTest(run.name(), run::assertPassesStrictly));
  }

  @TestFactory
  @Tag(TestLevel.SWEEPS)
  Stream<DynamicNode> everyFeatureHolds() throws IOException, InputException {
    List<DynamicNode> features = new ArrayList<>();
    try (Stream<Path> files = Files.list(FEATURE_FOLDER)) {
      for (Path file : files.sorted().toList()) {
        Stream<DynamicTest> scenarios =
            FeatureReader.read(file, warning -> Assertions.fail(warning.toString())).stream()
                .map(scenario ->
                    DynamicTest.dynamicTest(scenario.name(), () -> run(file, scenario)));
        features.add(DynamicContainer.dynamicContainer(file.toString(), scenarios));
      }
    }
    return features.stream();
  }

  private void run(Path file, Scenario scenario) {
    TransitionPlanner planner = TestPlanners.explaining(scheduler);
    StrictAssertions.assertPasses(
        file.toString(), scenario, ScenarioSimulator.run(planner, scenario), planner);
  }
}
