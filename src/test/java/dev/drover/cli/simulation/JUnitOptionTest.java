package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the report fails for each cause for which the run does. */
class JUnitOptionTest {
  private static final String FAILURE = "failures=\"1\"";

  private TestedPolicy policy;
  private Path report;

  @BeforeEach
  void writePolicy(@TempDir Path parent) throws IOException {
    policy = TestedPolicy.createIn(parent);
    policy.writeScenario("start", "Then \"web\" runs on \"n1\"");
    report = parent.resolve("tests.xml");
  }

  @ParameterizedTest
  @CsvSource({
    "--strict, allows no warnings about the rules",
    "--min-coverage=50, 0% of the rules fired",
    "--mutate, no scenario notices"
  })
  void ruleThatNeverFiresIsNamedWithItsRealPath(String option, String cause) throws IOException {
    String position = policy.folder().resolve("3-score/reboot.drl") + ":3";
    assertThat(run(1, option)).contains(FAILURE, cause, position);
  }

  @Test
  void warningAboutAFileIsAFailure() throws IOException {
    policy.writeScenario(
        "reboot",
        "When node \"n1\" reports \"reboot-required\" as \"true\"",
        "Then \"web\" runs on \"n2\"");
    assertThat(run(0, "--strict")).doesNotContain("<failure");
    policy.write(
        "typo.feature",
        """
        Feature: F
        Scenario: S
        all members are up
        Given the cluster in "cluster.yaml"
        Then "web" runs on "n1"
        """);
    assertThat(run(1, "--strict")).contains(FAILURE, "warnings about the files", "typo.feature:3");
  }

  @Test
  void errorReplacesTheReportOfAnEarlierRun() throws IOException {
    assertThat(run(0, "--coverage")).doesNotContain("<failure");
    assertThat(run(65, "--tags=@absent")).contains(FAILURE, "no scenario has a tag");
    policy.write("3-score/broken.drl", "rule \"unfinished\" when");
    assertThat(run(65, "--coverage")).contains(FAILURE, "broken.drl");
  }

  private String run(int exitCode, String option) throws IOException {
    policy.test(exitCode, "--junit", report.toString(), option);
    return Files.readString(report);
  }
}
