package dev.drover.rules.migration;

import dev.drover.format.PackagedText;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.Map;

/** Knows the names that built-in rules had in earlier releases. */
final class FormerRuleNames {
  /** Lists each renamed rule on a line: its former name, a tab, its current name. */
  private static final String RESOURCE = "/dev/drover/rules/migration/former-rule-names.tsv";

  private static final Map<String, String> CURRENT_BY_FORMER =
      PackagedText.readPairs(FormerRuleNames.class, RESOURCE);

  private FormerRuleNames() {}

  /** Returns the current name of a rule; the same name if the rule was not renamed. */
  static String currentName(String name) {
    return CURRENT_BY_FORMER.getOrDefault(name, name);
  }

  /** Returns the name that a built-in rule with the name of this one has today. */
  static String currentName(RuleDescription rule) {
    return currentName(rule.name());
  }
}
