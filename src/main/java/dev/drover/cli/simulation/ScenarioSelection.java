package dev.drover.cli.simulation;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.loading.ScenarioFilter;
import dev.drover.loading.SimulationInput;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Selects scenarios of a feature by {@code --scenario}, or by a path such as {@code
 * web.feature:12}.
 */
final class ScenarioSelection {
  @Option(
      names = "--scenario",
      paramLabel = "NAME|LINE",
      description =
          "The scenario of a feature: its name, a part of its name, or one of its lines. `FILE:LINE` selects by line, too.")
  private @Nullable String wanted;

  private final ScenarioFilter filter = new ScenarioFilter();

  /** Returns the files without the lines behind their names, and remembers these. */
  List<Path> takeLines(List<Path> paths) {
    return filter.takeLines(paths);
  }

  /**
   * Reads the selected scenarios of a feature, or the one input of any other file.
   *
   * @throws InputException if the file is invalid, or nothing in it is selected
   */
  List<SimulationInput> read(Path file) throws IOException, InputException {
    if (!FeatureReader.isFeature(file)) {
      if (wanted != null) {
        throw new InputException(
            file.toString(), "`--scenario` with this file", "a feature (`*.feature`)");
      }
      return List.of(SimulationInput.read(file));
    }
    List<InputProblem> warnings = new ArrayList<>();
    List<Scenario> all = FeatureReader.read(file, warnings::add);
    List<Scenario> selected = filter.selectByLines(file, all);
    if (wanted != null) {
      selected = ScenarioFilter.selectByNameOrLine(selected, wanted);
      if (selected.isEmpty()) {
        throw new InputException(
            file.toString(), wanted, "the name or line of a scenario" + ScenarioFilter.list(all));
      }
    }
    return selected.stream()
        .<SimulationInput>map(scenario -> new SimulationInput.ScenarioInput(scenario, "", warnings))
        .toList();
  }

  /**
   * Reads a file for a command that needs a single input.
   *
   * @throws InputException if several scenarios are selected
   */
  SimulationInput readOne(Path file) throws IOException, InputException {
    List<SimulationInput> inputs = read(file);
    if (inputs.size() > 1) {
      List<Scenario> scenarios =
          inputs.stream().map(input -> ((SimulationInput.ScenarioInput) input).scenario()).toList();
      throw new InputException(
          file.toString(),
          new Prose(scenarios.size() + " scenarios"),
          "one of them" + ScenarioFilter.list(scenarios),
          "select one by its line or name, as in `--scenario %s`"
              .formatted(scenarios.get(0).origin().exampleLine()));
    }
    return inputs.get(0);
  }
}
