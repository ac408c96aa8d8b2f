package dev.drover.levels;

import dev.drover.levels.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Ends a build with a summary of its tests, and fails the build if required tests did not run. */
public final class BuildSummary {
  private static final int SLOWEST_CLASSES = 10;

  private final List<TestResult> results;

  BuildSummary(List<TestResult> results) {
    this.results = results;
  }

  /**
   * Prints the summary. If {@code DROVER_ALLOWED_SKIPS} names a file, other skips are errors.
   *
   * @param args the project's directory, and the file of {@link ResultRecorder}
   */
  public static void main(String[] args) throws IOException {
    BuildSummary summary = new BuildSummary(ResultRecorder.read(Path.of(args[1])));
    summary.lines().forEach(System.out::println);
    // These are the options of Maven's command line, so the selection in pom.xml is checked too.
    boolean isSelection =
        System.getProperty("test") != null || System.getProperty("groups") != null;
    List<String> problems =
        summary.findProblems(Path.of(args[0]), isSelection, System.getenv("DROVER_ALLOWED_SKIPS"));
    if (!problems.isEmpty()) {
      throw new IllegalStateException(String.join("\n", problems));
    }
  }

  List<String> findProblems(Path project, boolean isSelection, @Nullable String allowedSkips)
      throws IOException {
    if (results.isEmpty()) {
      return List.of("no test ran; `TestLevel` lists the values of `-Dgroups`");
    }
    List<String> problems = new ArrayList<>();
    if (!isSelection) {
      for (SavedCases cases : SavedCases.values()) {
        problems.addAll(cases.findOmissions(project, results));
      }
      if (results.stream().noneMatch(result -> result.className().equals("CucumberFeaturesTest"))) {
        problems.add("Cucumber ran no feature; check CucumberFeaturesTest");
      }
    }
    if (allowedSkips != null) {
      problems.addAll(AllowedSkips.findUnlisted(project.resolve(allowedSkips), results));
    }
    return problems;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("Slowest classes, as the sum of their tests:"));
    results.stream()
        .collect(Collectors.toMap(TestResult::className, TestResult::millis, Long::sum))
        .entrySet()
        .stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(SLOWEST_CLASSES)
        .forEach(time -> lines.add("%5d s  %s".formatted(time.getValue() / 1000, time.getKey())));
    AllowedSkips.describe(results).forEach(skip -> lines.add("Skipped " + skip));
    for (SavedCases cases : SavedCases.values()) {
      int count = cases.executedFiles(results).size();
      if (count > 0) {
        lines.add("Ran %d %s".formatted(count, cases.label));
      }
    }
    lines.add(
        "Tests: %d passed, %d failed, %d skipped"
            .formatted(count(Outcome.PASSED), count(Outcome.FAILED), count(Outcome.SKIPPED)));
    return lines;
  }

  private long count(Outcome outcome) {
    return results.stream().filter(result -> result.outcome() == outcome).count();
  }
}
