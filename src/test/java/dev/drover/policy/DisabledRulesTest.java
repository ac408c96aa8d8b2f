package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.policy.ScenarioRun.RecordedDecision;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.reader.TestScenarioFiles;
import dev.drover.simulator.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a missing rule never lets a failed service count as running without a warning. */
@Tag(TestLevel.SLOW)
class DisabledRulesTest {
  private static final Path INPUTS = Path.of("src/test/resources/disabled-rules");

  /** Compiled once. A rule is disabled by a filter on its firings. */
  private static final RuleEngine RULES = RuleEngine.load(INPUTS.resolve("policy"));

  @ParameterizedTest
  @ValueSource(
      strings = {"services-die", "failures-need-fencing", "node-loses-power", "without-fencing"})
  void failedServiceIsNeverSilentlyReportedAsRunning(String name) throws InputException {
    Scenario scenario = TestScenarioFiles.read(INPUTS.resolve(name + ".yaml"));
    Set<String> fired = new HashSet<>();
    assertThat(findSilentFailures(scenario, TestRuleEngines.withListener(RULES, fired::add)))
        .isEmpty();

    // Decisions are pure, so a run without a rule that never fires is the run above.
    List<RuleDescription> disabled =
        ShippedRules.decidingRules().stream()
            .filter(rule -> Set.of(StageNames.ASSESS, StageNames.FENCE).contains(rule.stage()))
            .filter(rule -> fired.contains(rule.name()))
            .toList();
    assertThat(disabled).hasSizeGreaterThan(20);
    assertThat(
            Parallel.toList(
                disabled.stream()
                    .flatMap(rule ->
                        findSilentFailures(
                                scenario, TestRuleEngines.withoutRule(RULES, rule.name()))
                            .stream()
                            .map(failure -> "without `%s`: %s".formatted(rule.name(), failure)))))
        .isEmpty();
  }

  /** The fallback and the reports of gaps apply to any policy, and must not disturb a sound one. */
  @Test
  void builtInRulesHaveNoGapInAnyScenario() {
    Scheduler withPolicy = ShippedRules.scheduler(RULES);
    assertThat(withPolicy.hasOwnRules()).isTrue();
    assertThat(
            Parallel.toList(
                ScenarioRun.all().stream()
                    .flatMap(run -> findDifferences(run, withPolicy).limit(1))))
        .isEmpty();
  }

  private static Stream<String> findDifferences(ScenarioRun run, Scheduler other) {
    return run.decisions().stream()
        .flatMap(recorded -> {
          var decision = other.decide(recorded.state(), recorded.now());
          return RecordedDecision.outcome(decision).equals(recorded.outcome())
              ? Stream.empty()
              : Stream.of(run.name() + ": " + decision.assessment().warnings());
        });
  }

  private static List<String> findSilentFailures(Scenario scenario, RuleEngine rules) {
    List<String> silent = new ArrayList<>();
    try {
      ScenarioSimulator simulator =
          new ScenarioSimulator(ShippedRules.scheduler(rules)::decideWithAgentCalls, scenario);
      for (Scenario.Step step : scenario.steps()) {
        StepReport report = simulator.runUnchecked(step);
        report
            .views()
            .forEach(view -> silent.addAll(findSilentFailures(view.assessment(), report)));
      }
    } catch (InvalidRulesException reportedAsFailedRules) {
      return silent;
    }
    return silent;
  }

  /** Compares what the cluster reports with what runs on the machines. */
  private static List<String> findSilentFailures(ClusterAssessment reported, StepReport report) {
    if (!reported.warnings().isEmpty()) {
      return List.of();
    }
    List<String> silent = new ArrayList<>();
    for (ResourceAssessment resource : reported.primitives().toList()) {
      for (String node : resource.activeOn()) {
        boolean runs =
            report.servicesAfter().getOrDefault(node, Map.of()).containsKey(resource.baseName());
        boolean isFlagged =
            resource.failures().failed()
                || resource.failures().ignored()
                || reported.uncleanNodes().contains(node);
        if (!runs && !isFlagged) {
          silent.add("%s on %s after `%s`".formatted(resource.id(), node, report.step().title()));
        }
      }
    }
    return silent;
  }
}
