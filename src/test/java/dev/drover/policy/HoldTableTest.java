package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.policy.HoldLimits.Limit;
import dev.drover.simulator.StepReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests every cause of a hold against every limit, and compares the results with a saved table. */
class HoldTableTest {
  /** The causes by column. Those of one column must have the same results. */
  private static final List<List<String>> COLUMNS =
      List.of(
          List.of("Stays", "HeldByPolicy"),
          List.of(
              "Unmanaged",
              "ManagementSuspended",
              "Blocked",
              "HeldWithoutFencing",
              "LeftAsIs",
              "Pinned"),
          List.of("AwaitsSuccessor"));

  /** The files that conclude causes from other causes. */
  private static final Set<String> CAUSE_FILES =
      Set.of("1-assess/managed.drl", "4-place/held.drl", "6-order/pinned.drl");

  private final SoftAssertions softly = new SoftAssertions();

  @Test
  void otherRulesReadOnlyEffects() {
    Set<String> causes = COLUMNS.stream().flatMap(List::stream).collect(Collectors.toSet());
    Pattern condition = Pattern.compile("(?<!new )\\b(" + String.join("|", causes) + ")\\(");

    assertThat(ShippedRules.decidingRules())
        .filteredOn(rule -> condition.matcher(rule.text()).find())
        .isNotEmpty()
        .allMatch(rule -> rule.file().endsWith("/holds.drl") || CAUSE_FILES.contains(rule.file()));
  }

  @Test
  void policyHoldYieldsToLimitsButNotToPreferences() {
    for (Limit limit : HoldLimits.ALL) {
      ScenarioRun run = HoldRuns.run("Stays", limit);
      softly.assertThat(hasUsualResult(run)).as(run.name()).isEqualTo(limit.endsPolicyHold());
      softly.assertThat(last(run).violations()).as(run.name()).isEmpty();
    }
    softly.assertAll();
  }

  @Test
  void scenariosOfThePolicyPass() {
    List<ScenarioRun> runs = HoldRuns.runFiles();

    assertThat(runs).isNotEmpty();
    runs.forEach(run -> run.reports().forEach(step -> checkPasses(run, step)));
    softly.assertAll();
  }

  @Test
  @Tag(TestLevel.SWEEPS)
  void everyCauseHasItsRecordedResultAgainstEveryLimit() throws IOException {
    StringBuilder table = new StringBuilder("| event, and its usual result |");
    COLUMNS.forEach(causes -> table.append(" `").append(String.join("`, `", causes)).append("` |"));
    table.append("\n|").append("---|".repeat(COLUMNS.size() + 1)).append('\n');
    for (Limit limit : HoldLimits.ALL) {
      ScenarioRun withoutHold = HoldRuns.run("none", limit);
      checkPasses(withoutHold, last(withoutHold));
      table.append("| ").append(limit.title()).append(" |");
      for (List<String> causes : COLUMNS) {
        Set<Boolean> results =
            causes.stream()
                .map(cause -> hasUsualResult(HoldRuns.run(cause, limit)))
                .collect(Collectors.toSet());
        softly.assertThat(results).as("%s, %s", causes, limit.title()).hasSize(1);
        table.append(results.contains(true) ? " yes |" : " no |");
      }
      table.append('\n');
    }
    softly
        .assertThat(table.toString())
        .isEqualTo(Files.readString(Path.of("src/test/resources/holds-table.txt")));
    softly.assertAll();
  }

  private boolean hasUsualResult(ScenarioRun run) {
    run.reports().subList(0, 2).forEach(step -> checkPasses(run, step));
    softly.assertThat(last(run).errors()).as(run.name()).isEmpty();
    return last(run).expectationResults().stream().allMatch(result -> result.holds());
  }

  private void checkPasses(ScenarioRun run, StepReport step) {
    softly
        .assertThat(step.holds())
        .as(
            "%s: %s %s %s",
            run.name(),
            step.expectationResults().stream().filter(result -> !result.holds()).toList(),
            step.violations(),
            step.errors())
        .isTrue();
  }

  private static StepReport last(ScenarioRun run) {
    return run.reports().get(run.reports().size() - 1);
  }
}
