package dev.drover.simulator;

import static dev.drover.simulator.TestValidators.PLANNER;
import static dev.drover.simulator.TestValidators.run;
import static dev.drover.simulator.TestValidators.scenario;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.simulator.TestValidators.Form;
import dev.drover.simulator.page.TextTimeline;
import dev.drover.simulator.report.ScenarioReport;
import dev.drover.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how long a simulated handover takes, and how it is shown. */
@Tag(TestLevel.SWEEPS)
class HandoverSimulationTest {

  private static final String PAIR = Form.CITIZEN.file(5, 2);

  /** Returns the time until the signer begins to sign on the backup. */
  private static Duration takeoverTime(StepReport step) {
    return step.performedActions().stream()
        .filter(each -> "signer".equals(each.service()) && "b".equals(each.action().node()))
        .filter(each -> each.action().task().isStartOrPromote())
        .map(each -> Duration.between(step.startTime(), each.startTime()))
        .findFirst()
        .orElseThrow(() -> new AssertionError(ScenarioReport.of("s", List.of(step), false)));
  }

  private static String why(StepReport step, String resource) {
    return step.views().get(0).decision().explanation().explain(resource).orElseThrow().sentence();
  }

  @ParameterizedTest
  @CsvSource({"CITIZEN, 5, 2, 5", "CITIZEN, 4, 2, 1", "ROLES, 5, 6, 2", "FOLLOWERS, 36, 12, 4"})
  void handoverAddsAtMostTheMarginTwoBlocksAndOneInterval(
      Form form, int margin, int block, int interval) throws InputException {
    for (String fault : List.of("standby: a", "loses-power: a")) {
      Duration without = takeoverTime(run(form.file(0, interval), fault));
      // The fault comes at different points between two blocks, and between two runs of the check.
      for (int quarter = 1; quarter <= 4; quarter++) {
        String before =
            "chain: {block-interval: %ds}, time-passes: %dms"
                .formatted(block, quarter * Math.max(block, interval) * 250);
        Duration with = takeoverTime(run(form.file(margin, interval), before, fault));
        assertThat(with)
            .as("%s, %s", before, fault)
            .isBetween(
                Duration.ofSeconds(margin), without.plusSeconds(margin + 2L * block + interval));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void stepEndsDuringAHaltAndLastsThroughTheWaitAfterIt(Form form) throws InputException {
    List<StepReport> steps =
        ScenarioSimulator.run(
            PLANNER,
            scenario(
                form.file(5, 2),
                "chain: halts, loses-power: a",
                "time-passes: 2min",
                "chain: resumes"));
    for (StepReport waiting : steps.subList(1, 3)) {
      assertThat(waiting.notes())
          .contains("the chain is halted, and signer may sign on b only after a new block");
      assertThat(why(waiting, "signer"))
          .contains("its handover waits until b has a block made after 2026-");
    }
    assertThat(takeoverTime(steps.get(3))).isLessThan(Duration.ofSeconds(10));
    assertThat(steps).allMatch(StepReport::holds);
  }

  @Test
  void stepLastsThroughALagUnlessItIsTooLong() throws InputException {
    assertThat(takeoverTime(run(PAIR, "lags: {node: b, by: 90s}, loses-power: a")))
        .isGreaterThan(Duration.ofSeconds(95));
    assertThat(run(PAIR, "lags: {node: b, by: 1h}, loses-power: a").notes())
        .anyMatch(note -> note.startsWith("b is more than 5 minutes behind the chain"));
    assertThat(takeoverTime(run(PAIR, "lags: {node: b}, loses-power: a", "catches-up: b")))
        .isLessThan(Duration.ofSeconds(15));
  }

  @Test
  void membersOfTheSignersGroupNameItsHandover() throws InputException {
    assertThat(why(run(PAIR, "chain: halts, loses-power: a"), "Peer"))
        .contains("the handover of signer waits until b has a block");
  }

  @ParameterizedTest
  @EnumSource
  void handoverIsNotGivenAsTheReasonForLeaving(Form form) throws InputException {
    Scenario scenario = scenario(form.file(5, 2), "standby: a");
    String timeline = TextTimeline.of(scenario, ScenarioSimulator.run(PLANNER, scenario), true);
    assertThat(timeline.lines())
        .filteredOn(line -> line.contains("stop signer") || line.contains("demote signer"))
        .isNotEmpty()
        .noneMatch(line -> line.contains("handover"));
  }

  @Test
  void timelineShowsEachWaitOnce() throws InputException {
    Scenario scenario = scenario(PAIR, "loses-power: a");
    String timeline = TextTimeline.of(scenario, ScenarioSimulator.run(PLANNER, scenario), true);
    assertThat(timeline.substring(timeline.indexOf("a loses power")).replaceAll(" +", " "))
        .containsOnlyOnce("signer waits")
        .containsSubsequence(
            "fence a",
            "signer waits b the handover needs a block made after",
            "(margin 5s)",
            "stop citizen b",
            "start signer b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chain: stops | halts",
        "chain: {block-interval: 0s} | at least 1ms",
        "chain: {} | block-interval",
        "lags: {node: c} | `c`",
        "lags: {node: b, by: -3s} | -3s"
      })
  void invalidEventIsRejected(String event, String message) {
    assertThatThrownBy(() -> scenario(PAIR, event))
        .isInstanceOf(InputException.class)
        .hasMessageContaining(message);
  }
}
