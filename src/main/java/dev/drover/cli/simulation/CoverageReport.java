package dev.drover.cli.simulation;

import dev.drover.rules.RuleCoverage;
import dev.drover.rules.compiler.RuleConditions;
import dev.drover.rules.compiler.RuleConditions.WrittenCondition;
import dev.drover.rules.compiler.SuspiciousRuleFinder;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes which parts of rules had no effect in any test. */
final class CoverageReport {
  private CoverageReport() {}

  /**
   * Lists rules that never fired, each with its first condition that was not true, and facts that
   * nobody reads. Built-in rules are last, and built-in checks are left out.
   *
   * @param folder the tested rules
   * @param shippedFolder the built-in rules
   */
  static String of(RuleCoverage coverage, Path folder, Path shippedFolder) {
    RuleFolder rules = RuleFolder.read(folder);
    RuleFolder shippedRules = RuleFolder.read(shippedFolder);
    Set<String> shippedTexts =
        RuleCatalogue.of(shippedRules).rules().stream()
            .map(RuleDescription::text)
            .collect(Collectors.toSet());
    List<RuleDescription> all =
        RuleCatalogue.of(rules).rules().stream()
            .filter(
                rule ->
                    !rule.stage().equals(StageNames.VERIFY) || !shippedTexts.contains(rule.text()))
            .toList();
    List<RuleDescription> silent =
        all.stream()
            .filter(rule -> !coverage.hasFired(rule))
            .sorted(Comparator.comparing(rule -> shippedTexts.contains(rule.text())))
            .toList();
    StringBuilder text =
        new StringBuilder("%d of %d rules never fired\n".formatted(silent.size(), all.size()));
    Map<String, List<WrittenCondition>> conditions = RuleConditions.read(rules);
    for (RuleDescription rule : silent) {
      text.append("  %s:%d: %s\n".formatted(rule.file(), rule.line(), rule.name()));
      if (StageNames.WITH_CHECKS.contains(rule.stage())) {
        WrittenCondition condition =
            Objects.requireNonNull(conditions.get(rule.name()))
                .get(coverage.countTrueConditions(rule));
        text.append("    never true: %s (line %d)\n".formatted(condition.text(), condition.line()));
      } else {
        text.append("    its directory is not a stage\n");
      }
    }
    List<RuleProblem> unread = new SuspiciousRuleFinder(shippedRules).findUnreadFacts(rules);
    text.append(unread.isEmpty() ? "Every fact is read\n" : "These facts are never read:\n");
    for (RuleProblem conclusion : unread) {
      text.append(
          "  %s:%d: %s\n".formatted(conclusion.file(), conclusion.line(), conclusion.found()));
    }
    return text.toString();
  }
}
