package dev.drover.levels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BuildSummaryTest {
  @TempDir private Path project;

  private final List<TestResult> results = new ArrayList<>();

  @BeforeEach
  void runOneFileOfEachKind() throws IOException {
    pass("SimulationTest", "storyKeepsAllGuarantees", "src/test/simulation/regressions/a.story");
    pass("OpenStoriesTest", "storyStillShowsItsFault", "src/test/simulation/open/a.txt");
    pass("ScenariosTest", "everyScenarioHolds", "scenarios/pair/a.yaml");
    pass("CucumberFeaturesTest", "", "features/a.feature");
    write("scenarios/pair/cluster.yaml", "");
    write("skips", "PageTest#opens: no browser\n");
  }

  @Test
  void completeBuildWithListedSkipPasses() throws IOException {
    results.add(new TestResult("PageTest", "opens", "", Outcome.SKIPPED, "no browser", 0));

    BuildSummary summary = new BuildSummary(results);
    assertThat(summary.findProblems(project, false, "skips")).isEmpty();
    assertThat(summary.lines())
        .contains("    2 s  ScenariosTest", "Skipped PageTest#opens: no browser", "Ran 1 stories")
        .endsWith("Tests: 4 passed, 0 failed, 1 skipped");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/test/simulation/regressions/b.story",
        "src/test/simulation/regressions/misnamed.txt",
        "src/test/simulation/open/b.txt",
        "scenarios/pair/b.yaml",
        "scenarios/pair/misnamed.yml"
      })
  void fileThatDidNotRunIsAProblemUnlessTestsWereSelected(String file) throws IOException {
    write(file, "");

    BuildSummary summary = new BuildSummary(results);
    assertThat(summary.findProblems(project, false, null))
        .singleElement()
        .asString()
        .startsWith("`" + file + "` did not run");
    assertThat(summary.findProblems(project, true, null)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"closes, no browser", "opens, no display"})
  void skipOfAnotherTestOrForAnotherReasonIsAProblemInCi(String method, String reason)
      throws IOException {
    results.add(new TestResult("PageTest", method, "", Outcome.SKIPPED, reason, 0));

    BuildSummary summary = new BuildSummary(results);
    assertThat(summary.findProblems(project, true, "skips"))
        .singleElement()
        .asString()
        .contains("does not list the skip `PageTest#" + method + ": " + reason + "`");
    assertThat(summary.findProblems(project, true, null)).isEmpty();
  }

  @Test
  void buildWithoutFeaturesIsAProblem() throws IOException {
    results.removeIf(result -> result.name().endsWith(".feature"));

    assertThat(new BuildSummary(results).findProblems(project, false, null))
        .containsExactly("Cucumber ran no feature; check CucumberFeaturesTest");
  }

  @Test
  void selectionWithoutTestsIsAProblem() throws IOException {
    assertThat(new BuildSummary(List.of()).findProblems(project, true, null))
        .singleElement()
        .asString()
        .startsWith("no test ran");
  }

  private void pass(String className, String method, String file) throws IOException {
    write(file, "");
    results.add(new TestResult(className, method, file, Outcome.PASSED, "", 2000));
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(project.resolve(file).getParent());
    Files.writeString(project.resolve(file), text);
  }
}
