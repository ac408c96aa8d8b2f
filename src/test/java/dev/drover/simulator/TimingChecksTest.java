package dev.drover.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.FeatureReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimingChecksTest {
  private static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));

  @TempDir private Path folder;

  /** Fences a, and lets web start on b in the next step, after two minutes. */
  private StepReport lastStep(String expectation) throws IOException, InputException {
    String feature =
        """
        Feature: f
          Scenario: s
            Given the cluster
              ```
              start: online
              nodes: [a, b]
              resources:
                - {primitive: web, agent: "systemd:web"}
                - {primitive: power, agent: "stonith:fence_ipmilan"}
              ```
            When node "b" goes into standby
            And node "a" loses power
            Then node "a" was fenced
            When 2 minutes pass
            And node "b" leaves standby
            Then %s
        """;
    Path file = Files.writeString(folder.resolve("f.feature"), feature.formatted(expectation));
    List<StepReport> steps =
        ScenarioSimulator.run(
            TestPlanners.withScores(SCHEDULER), FeatureReader.read(file, warning -> {}).get(0));
    return steps.get(steps.size() - 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "web" was started on "b" at least 2 minutes after node "a" was fenced |
          "web" was started at least 121 seconds after node "a" was fenced | start web on b began 120s after fence a
          "web" was started at least 1 second after node "b" was fenced | start web on b began before fence b had succeeded
          "web" was started within 2 minutes after node "a" was fenced |
          "web" was started within 1 minute of node "a" was fenced | start web on b began 120s after fence a
          "web" was started within 1 minute | start web on b began 120s after the start of the step
          "web" was started after at least 2 minutes |
          "web" was not started within 2 minutes after node "a" was fenced |
          "web" was not started on "b" within 1 hour after "web" was started on "a" | start web on b began 123s after start web on a
          "web" does not run on "a" |
          "web" does not run on "a" and "b" | web runs on b
          "web" is not promoted on "b" |
          """)
  void describesWhatIsTrueInstead(String expectation, String actual) throws Exception {
    assertThat(lastStep(expectation).expectationResults().get(0).actual()).isEqualTo(actual);
  }

  @Test
  void actionThatNeverHappensIsNotLateEnough() throws Exception {
    assertThat(lastStep("\"web\" was stopped after at least 1 second").holds()).isFalse();
  }

  @Test
  void elapsedTimesAreListedOnlyIfTheStepExpectsATime() throws Exception {
    assertThat(ElapsedTimes.describe(lastStep("\"web\" was started within 1 hour")))
        .contains("  0:02:00 to 0:02:01  start web on b");
    assertThat(ElapsedTimes.describe(lastStep("\"web\" was started"))).isEmpty();
  }
}
