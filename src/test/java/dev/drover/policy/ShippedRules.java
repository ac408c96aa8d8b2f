package dev.drover.policy;

import dev.drover.loading.DefaultScheduler;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.Scheduler;
import java.nio.file.Path;
import java.util.List;

/** Loads the rules that ship with Drover. */
final class ShippedRules {
  static final Path RULES = Path.of("rules");

  private static final RuleEngine BASE = RuleEngine.load(RULES);
  private static final RuleCatalogue CATALOGUE = BASE.catalogue();

  private ShippedRules() {}

  static RuleEngine rules() {
    return BASE;
  }

  static RuleCatalogue catalogue() {
    return CATALOGUE;
  }

  /** Returns the rules that decide. {@code BuiltInChecksTest} covers the checks. */
  static List<RuleDescription> decidingRules() {
    return CATALOGUE.rules().stream()
        .filter(rule -> !StageNames.onlyReports(rule.stage()))
        .toList();
  }

  /** Creates a scheduler with the given rules and the documented defaults of cluster options. */
  static Scheduler scheduler(RuleEngine rules) {
    return DefaultScheduler.withRules(rules);
  }
}
