package dev.drover.cli.simulation;

import dev.drover.cli.common.FolderSearch;
import dev.drover.cli.common.SimulationInput;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.format.ShellCommand;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds and reads feature files and scenario files. */
final class TestFiles {
  /**
   * A key of a scenario at the beginning of a line, or after the mark at the beginning of a file.
   */
  private static final Pattern SCENARIO_KEY =
      Pattern.compile(
          "(?m)^[\\xef\\xbb\\xbf\\xfe\\xff]*(\\{\\s*)?[\"']?(scenario|steps)[\"']?\\s*:");

  private TestFiles() {}

  /**
   * Replaces each directory by the features and scenarios below it, sorted by path. Other files
   * there are ignored.
   *
   * @throws InputException if a directory contains no such file
   */
  static List<Path> find(List<Path> paths) throws IOException, InputException {
    checkExistence(paths);
    return FolderSearch.find(
        paths,
        file -> FeatureReader.isFeature(file) || isScenario(file),
        "no test",
        "a directory with features (`*.feature`) or scenarios (`*.yaml`)");
  }

  static void checkExistence(List<Path> paths) throws NoSuchFileException {
    for (Path path : paths) {
      if (!Files.exists(path)) {
        throw new NoSuchFileException(path.toString());
      }
    }
  }

  /** Returns whether a directory contains a feature or a scenario. */
  static boolean existBelow(Path folder) throws IOException {
    try {
      return !find(List.of(folder)).isEmpty();
    } catch (InputException noTest) {
      return false;
    }
  }

  /** Returns whether a file names a scenario, even if it contains mistakes. */
  private static boolean isScenario(Path file) throws IOException {
    if (!file.toString().matches("(?i).*\\.ya?ml")) {
      return false;
    }
    if (!Files.isReadable(file)) {
      return true;
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    // Without its zeros, UTF-16 has the same letters.
    return SCENARIO_KEY.matcher(text.replace("\0", "")).find();
  }

  /**
   * Reads the scenarios of a file.
   *
   * @param onWarning receives the parts of a CIB that have no effect
   * @throws InputException if the file is invalid, or contains no scenario
   */
  static List<Scenario> read(Path file, Consumer<InputProblem> onWarning)
      throws IOException, InputException {
    if (FeatureReader.isFeature(file)) {
      return FeatureReader.read(file, onWarning);
    }
    if (SimulationInput.read(file) instanceof SimulationInput.ScenarioInput input) {
      input.warnings().forEach(onWarning);
      return List.of(input.scenario());
    }
    throw new InputException(
        file.toString(),
        new Prose("a cluster"),
        "a scenario or a feature",
        "use `drover simulate " + ShellCommand.quote(file.toString()) + "` to simulate it");
  }
}
