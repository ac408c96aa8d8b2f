package dev.drover.testing;

import dev.drover.rules.RuleCoverage;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.compiler.SuspiciousRuleFinder;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.nio.file.Path;
import java.util.List;

/**
 * Describes which parts of rules had no effect in any test.
 *
 * @param percent the share of the rules that fired, rounded down
 */
public record CoverageReport(String text, int percent) {

  /**
   * Lists rules that never fired, each with its first condition that was not true, and facts that
   * nobody reads. Built-in rules count only if there are no others, and built-in checks never.
   *
   * @param folder the tested rules
   * @param shippedFolder the built-in rules
   */
  public static CoverageReport of(RuleCoverage coverage, Path folder, Path shippedFolder) {
    RuleFolder rules = RuleDirectory.read(folder);
    RuleFolder shippedRules = RuleFolder.read(shippedFolder);
    List<RuleDescription> tested = RuleCatalogue.of(rules).rules();
    List<RuleDescription> own = UnfiredRules.findOwn(rules, shippedRules);
    List<RuleDescription> all =
        own.isEmpty()
            ? tested.stream().filter(rule -> !StageNames.onlyReports(rule.stage())).toList()
            : own;
    List<RuleDescription> silent = all.stream().filter(rule -> !coverage.hasFired(rule)).toList();
    StringBuilder text = new StringBuilder(own.isEmpty() ? "" : "Your own rules:\n");
    text.append("%d of %d rules never fired\n".formatted(silent.size(), all.size()));
    text.append(UnfiredRules.describe(silent, rules, coverage));
    List<RuleProblem> unread = SuspiciousRuleFinder.of(shippedRules).findUnreadFacts(rules);
    text.append(unread.isEmpty() ? "Every fact is read\n" : "These facts are never read:\n");
    for (RuleProblem conclusion : unread) {
      text.append(
          "  %s:%d: %s\n".formatted(conclusion.file(), conclusion.line(), conclusion.found()));
    }
    return new CoverageReport(
        text.toString(), 100 * (all.size() - silent.size()) / Math.max(1, all.size()));
  }
}
