package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.plan.Decision;
import dev.drover.policy.ScenarioRun.RecordedDecision;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.scheduler.Scheduler;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that every rule changes the decision of some scenario. Any other rule is untested or
 * useless. The scenarios of recipes and holds count, because some rules only serve rules of
 * operators.
 */
class EveryRuleMattersTest {
  /** The recorded decisions, each with its rules. */
  private static final Map<RecordedDecision, Set<String>> RULES =
      rulesByDecision(ScenarioRun.all());

  private static final Map<RecordedDecision, Set<String>> RECIPES = rulesByDecision(Recipes.runs());

  private static final Map<RecordedDecision, Set<String>> HOLDS =
      rulesByDecision(HoldRuns.runWithPolicyHold());

  private static Map<RecordedDecision, Set<String>> rulesByDecision(List<ScenarioRun> runs) {
    return runs.stream()
        .flatMap(run -> run.decisions().stream())
        .collect(Collectors.toMap(each -> each, RecordedDecision::rules, (a, b) -> a));
  }

  @Test
  void everyRuleFiresInSomeScenario() {
    Set<String> fired = new HashSet<>();
    RULES.values().forEach(fired::addAll);
    RECIPES.values().forEach(fired::addAll);
    HOLDS.values().forEach(fired::addAll);
    none("never fire in any scenario", rule -> !fired.contains(rule.name()));
  }

  @Test
  void everyRuleChangesSomeScenario() {
    none(
        "can be removed without a difference to any scenario",
        rule -> fires(rule) && !matters(rule));
  }

  private static boolean fires(RuleDescription rule) {
    return Stream.of(RULES, RECIPES, HOLDS)
        .flatMap(decisions -> decisions.values().stream())
        .anyMatch(rules -> rules.contains(rule.name()));
  }

  private static boolean matters(RuleDescription rule) {
    return matters(rule, ShippedRules.rules(), RULES)
        || matters(rule, Recipes.rules(), RECIPES)
        || matters(rule, HoldRuns.RULES, HOLDS);
  }

  private static boolean matters(
      RuleDescription rule, RuleEngine rules, Map<RecordedDecision, Set<String>> decisions) {
    var smallestFirst =
        decisions.entrySet().stream()
            .filter(recorded -> recorded.getValue().contains(rule.name()))
            .sorted(Comparator.comparingInt(each -> each.getKey().decision().derivations().size()))
            .toList();
    Scheduler without = ShippedRules.scheduler(TestRuleEngines.withoutRule(rules, rule.name()));
    // Most decisions are alike. Those in which further rules fire show a difference sooner.
    Set<String> seen = new HashSet<>();
    var byNovelty =
        smallestFirst.stream()
            .collect(Collectors.partitioningBy(each -> seen.addAll(each.getValue())));
    return Stream.concat(byNovelty.get(true).stream(), byNovelty.get(false).stream())
        .anyMatch(recorded -> isDifferent(without, recorded.getKey()));
  }

  private static boolean isDifferent(Scheduler without, RecordedDecision recorded) {
    try {
      Decision decision = without.decide(recorded.state(), recorded.now());
      return !RecordedDecision.outcome(decision).equals(recorded.outcome());
    } catch (RuntimeException ruleIsRequired) { // the scheduler needs some rules to make a decision
      return true;
    }
  }

  private static void none(String what, Predicate<RuleDescription> bad) {
    Map<String, Integer> line = new HashMap<>();
    ShippedRules.decidingRules().forEach(rule -> line.put(rule.name(), line.size()));
    List<RuleDescription> found =
        Parallel.toList(
            ShippedRules.decidingRules().stream()
                .filter(bad)
                .sorted(Comparator.comparing(rule -> line.get(rule.name()))));
    String named =
        found.stream()
            .map(rule -> rule.file() + ":" + rule.line() + ": `" + rule.name() + "`")
            .collect(Collectors.joining("\n"));
    assertTrue(found.isEmpty(), () -> found.size() + " rules " + what + ":\n" + named);
  }
}
