package dev.drover.testing;

import dev.drover.format.FolderWalk;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.format.SetAsideFiles;
import dev.drover.format.ShellCommand;
import dev.drover.format.UnicodeText;
import dev.drover.loading.FolderSearch;
import dev.drover.loading.SimulationInput;
import dev.drover.rules.example.ExampleFiles;
import dev.drover.rules.source.SkippedRuleFiles;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds and reads feature files and scenario files, and finds files of rule examples. */
public final class TestFiles {
  /**
   * A key of a scenario at the beginning of a line, or after the mark at the beginning of a file.
   */
  private static final Pattern SCENARIO_KEY =
      Pattern.compile(
          "(?m)^[\\xef\\xbb\\xbf\\xfe\\xff]*(\\{\\s*)?[\"']?(scenario|steps)[\"']?\\s*:");

  private static final Pattern LINE_WITHOUT_CONTENT = Pattern.compile("\\s*(---\\s*)?(#.*|@.*)?");
  private static final Pattern FEATURE_NAME =
      Pattern.compile("(?is).*\\.(features|feature\\W.*|gherkin)");

  private TestFiles() {}

  /**
   * Replaces each directory by the tests below it, sorted by path. A file also counts if it only
   * looks like one, so that its mistakes are reported.
   *
   * @throws InputException if a directory contains no such file
   */
  public static List<Path> find(List<Path> paths) throws IOException, InputException {
    checkExistence(paths);
    return FolderSearch.find(
        paths,
        file -> isFeature(file) || isScenario(file) || ExampleFiles.contains(file),
        "no test",
        "a directory with features (`*.feature`) or scenarios (`*.yaml`)");
  }

  public static void checkExistence(List<Path> paths) throws NoSuchFileException {
    for (Path path : paths) {
      if (!Files.exists(path)) {
        throw new NoSuchFileException(path.toString());
      }
    }
  }

  /** Returns whether a directory contains a test. */
  public static boolean existBelow(Path folder) throws IOException {
    try {
      return !find(List.of(folder)).isEmpty();
    } catch (InputException noTest) {
      return false;
    }
  }

  /** Returns whether a file has the name or the beginning of a feature. */
  private static boolean isFeature(Path file) {
    if (FeatureReader.isFeature(file)) {
      return true;
    }
    // A pipe can be read only once.
    return Files.isRegularFile(file)
        && !SetAsideFiles.contains(file)
        && (FEATURE_NAME.matcher(file.getFileName().toString()).matches()
            || firstLine(FolderWalk.readBeginning(file)).startsWith("Feature:"));
  }

  /** Returns whether a file looks like a scenario, even if it is empty or has mistakes. */
  private static boolean isScenario(Path file) throws IOException {
    if (!isYaml(file)) {
      return !SetAsideFiles.contains(file)
          && SCENARIO_KEY.matcher(firstLine(FolderWalk.readBeginning(file))).lookingAt();
    }
    if (!Files.isReadable(file)) {
      return true;
    }
    String text = UnicodeText.decodeLeniently(Files.readAllBytes(file));
    if (SCENARIO_KEY.matcher(text).find()) {
      return true;
    }
    String firstLine = firstLine(FolderWalk.readBeginning(file));
    return !SetAsideFiles.contains(file)
        && !SkippedRuleFiles.looksLikeManifest(file)
        && (firstLine.isEmpty() || SCENARIO_KEY.matcher(firstLine).lookingAt());
  }

  static boolean isYaml(Path file) {
    return file.toString().matches("(?is).*\\.ya?ml");
  }

  /** Returns the first line that is neither a comment nor a tag; empty if there is none. */
  private static String firstLine(String text) {
    return text.lines()
        .filter(LINE_WITHOUT_CONTENT.asMatchPredicate().negate())
        .findFirst()
        .orElse("")
        .strip();
  }

  /**
   * Reads the scenarios of a file.
   *
   * @param onWarning receives the parts of a CIB that have no effect
   * @throws InputException if the file is invalid, or contains no scenario
   */
  public static List<Scenario> read(Path file, Consumer<InputProblem> onWarning)
      throws IOException, InputException {
    if (isFeature(file)) {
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
