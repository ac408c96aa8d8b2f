package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.simulator.scenario.Scenario;
import java.nio.file.Path;

/** Reads files for tests. */
public final class TestScenarioFiles {
  private TestScenarioFiles() {}

  public static Scenario read(Path file) throws InputException {
    String text = YamlTreeReader.load(file, new ProblemCollector(file.toString()));
    Path parent = file.getParent();
    return ScenarioReader.read(text, file.toString(), parent == null ? Path.of("") : parent);
  }
}
