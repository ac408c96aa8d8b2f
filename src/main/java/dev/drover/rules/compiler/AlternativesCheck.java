package dev.drover.rules.compiler;

import dev.drover.format.Prose;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.List;
import java.util.stream.LongStream;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.RuleDescr;

/**
 * Finds rules with too many combinations of the branches of {@code or}. Drools builds a rule for
 * each, so every further {@code or} doubles the time and memory to load it.
 */
final class AlternativesCheck {
  static final int MAX_COMBINATIONS = 256;

  private AlternativesCheck() {}

  /** Checks the conditions of a rule, and adds the problems. */
  static void check(RuleDescr rule, ProblemLocator locator, List<RuleProblem> problems) {
    if (AccumulateCheck.findAll(rule.getLhs(), BaseDescr.class).stream()
        .anyMatch(condition -> countCombinations(condition) > MAX_COMBINATIONS)) {
      problems.add(
          locator.create(
              Math.max(0, rule.getStartCharacter()),
              rule.getName(),
              new Prose("more than " + MAX_COMBINATIONS + " combinations of the branches of `or`"),
              "at most " + MAX_COMBINATIONS,
              "use `||` inside of a pattern, or `exists (… or …)`, or conclude a fact for each `or` in another rule"));
    }
  }

  /** Stops counting above the limit. Branches under {@code not} or {@code exists} count alone. */
  private static long countCombinations(BaseDescr condition) {
    if (condition instanceof OrDescr or) {
      return Math.min(countEach(or.getDescrs()).sum(), MAX_COMBINATIONS + 1);
    }
    if (condition instanceof AndDescr and) {
      return countEach(and.getDescrs())
          .reduce(1, (product, factor) -> Math.min(product * factor, MAX_COMBINATIONS + 1));
    }
    return 1;
  }

  private static LongStream countEach(List<BaseDescr> conditions) {
    return conditions.stream().mapToLong(AlternativesCheck::countCombinations);
  }
}
