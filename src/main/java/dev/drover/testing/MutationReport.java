package dev.drover.testing;

import dev.drover.format.Prose;
import dev.drover.loading.DefaultScheduler;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.report.RunFailure;
import dev.drover.simulator.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tells which rules of a policy could be removed without failing a scenario.
 *
 * @param tried the number of rules that were left out in turn
 * @param unnoticed the position and name of each rule without which all scenarios pass
 */
public record MutationReport(int tried, List<String> unnoticed) {
  private static final String ADVICE =
      "hint: add a scenario with an expectation that is false without the rule; if there can be none, delete the rule";

  /** Runs scenarios, which pass with a policy, without each of its rules. */
  public static MutationReport of(
      Path policy, List<RuleDescription> ownRules, List<Scenario> scenarios) {
    List<PolicyMutant> mutants =
        PolicyMutant.allOf(RuleDirectory.read(policy), ownRules, BuiltInRules.read());
    return new MutationReport(
        mutants.size(),
        mutants.stream()
            .filter(mutant -> !isNoticed(mutant, scenarios))
            .map(PolicyMutant::change)
            .toList());
  }

  private static boolean isNoticed(PolicyMutant mutant, List<Scenario> scenarios) {
    try {
      Scheduler scheduler = DefaultScheduler.withRules(RuleEngine.load(mutant.rules()));
      return scenarios.parallelStream().anyMatch(scenario -> !passes(scenario, scheduler));
    } catch (InvalidRulesException otherRulesNeedIt) {
      return true;
    }
  }

  private static boolean passes(Scenario scenario, Scheduler scheduler) {
    return ScenarioSimulator.run(
            ScenarioDecisions.forScenario(scheduler, false, scenario), scenario)
        .stream()
        .allMatch(StepReport::holds);
  }

  public Optional<RunFailure> failure() {
    if (unnoticed.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new RunFailure(
            "a scenario fails without each rule",
            "no scenario notices the absence of %d of %s"
                .formatted(unnoticed.size(), Prose.count(tried, "rule")),
            unnoticed.stream().map(rule -> "  " + rule + "\n").collect(Collectors.joining())
                + ADVICE));
  }

  /** Describes a report without a failure. */
  public String describeSuccess() {
    return tried == 0
        ? "The policy has no rule that a scenario could notice"
        : "A scenario fails without each of your rules (%d tried)".formatted(tried);
  }
}
