package dev.drover.levels;

import dev.drover.levels.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kinds of file that {@code mvn verify} must run completely. Their tests use the path as the
 * display name. The patterns are wider than those of the tests, so a misnamed file is reported too.
 */
enum SavedCases {
  STORIES(
      "stories",
      "SimulationTest#storyKeepsAllGuarantees",
      "src/test/simulation",
      "(?!open/|sweeps/|validators/|run$).*"),
  OPEN_STORIES(
      "open stories", "OpenStoriesTest#storyStillShowsItsFault", "src/test/simulation/open", ".*"),
  SCENARIOS(
      "scenarios",
      "ScenariosTest#everyScenarioHolds",
      "scenarios",
      "(?!.*/cluster\\.yaml$).*\\.ya?ml");

  final String label;
  private final String selector;
  private final String directory;
  private final String pathPattern;

  SavedCases(String label, String selector, String directory, String pathPattern) {
    this.label = label;
    this.selector = selector;
    this.directory = directory;
    this.pathPattern = pathPattern;
  }

  Set<String> executedFiles(List<TestResult> results) {
    return results.stream()
        .filter(result -> result.selector().equals(selector) && result.outcome() != Outcome.SKIPPED)
        .map(TestResult::name)
        .collect(Collectors.toSet());
  }

  List<String> findOmissions(Path project, List<TestResult> results) throws IOException {
    Set<String> executed = executedFiles(results);
    Path root = project.resolve(directory);
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> Files.isRegularFile(file) && !file.toFile().isHidden())
          .filter(file -> root.relativize(file).toString().matches(pathPattern))
          .map(file -> project.relativize(file).toString())
          .filter(file -> !executed.contains(file))
          .sorted()
          .map(file -> "`%s` did not run; check its name, and %s".formatted(file, selector))
          .toList();
    }
  }
}
