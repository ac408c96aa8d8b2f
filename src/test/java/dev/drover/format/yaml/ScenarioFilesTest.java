package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.simulator.reader.TestScenarioFiles;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ScenarioFilesTest {
  static List<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("scenarios"))) {
      return files
          .filter(file -> file.toString().endsWith(".yaml") && !file.endsWith("cluster.yaml"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void everyScenarioHasTheNameOfItsFileADescriptionAndExpectations(Path file) throws Exception {
    Scenario scenario = TestScenarioFiles.read(file);
    assertEquals(file.getFileName().toString(), scenario.name() + ".yaml");
    assertFalse(scenario.description().isEmpty());
    for (Step step : scenario.steps()) {
      assertFalse(step.expectations().isEmpty(), step.description());
      assertTrue(
          step.expectations().stream().map(Expectation::description).noneMatch(String::isEmpty));
    }
  }
}
