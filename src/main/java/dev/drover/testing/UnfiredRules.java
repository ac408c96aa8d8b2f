package dev.drover.testing;

import dev.drover.rules.RuleCoverage;
import dev.drover.rules.compiler.RuleConditions;
import dev.drover.rules.compiler.RuleConditions.WrittenCondition;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the rules that had no effect in a simulation. */
public final class UnfiredRules {
  private UnfiredRules() {}

  /** Returns the rules that a user has added or edited, except those that only a daemon runs. */
  public static List<RuleDescription> findOwn(RuleFolder rules, RuleFolder builtIn) {
    return RuleCatalogue.of(rules).rulesNotIn(builtIn).stream()
        .filter(rule -> !rule.stage().equals(StageNames.DIAGNOSE))
        .toList();
  }

  /** Lists rules that never fired, each with its first condition that was not true. */
  public static String describe(
      List<RuleDescription> unfired, RuleFolder rules, RuleCoverage coverage) {
    Set<String> files = unfired.stream().map(RuleDescription::file).collect(Collectors.toSet());
    Map<String, List<WrittenCondition>> conditions =
        RuleConditions.read(
            new RuleFolder(
                rules.path(),
                rules.files().stream().filter(file -> files.contains(file.name())).toList()));
    StringBuilder text = new StringBuilder();
    for (RuleDescription rule : unfired) {
      text.append(
          "  %s:%d: %s\n".formatted(rules.displayPath(rule.file()), rule.line(), rule.name()));
      if (StageNames.WITH_CHECKS.contains(rule.stage())) {
        Objects.requireNonNull(conditions.get(rule.name())).stream()
            .skip(coverage.countTrueConditions(rule))
            .findFirst()
            .ifPresent(condition ->
                text.append(
                    "    never true: %s (line %d)\n"
                        .formatted(condition.text(), condition.line())));
      } else {
        text.append("    its directory is not a stage\n");
      }
    }
    return text.toString();
  }
}
