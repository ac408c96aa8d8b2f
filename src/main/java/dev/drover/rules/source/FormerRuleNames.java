package dev.drover.rules.source;

import dev.drover.format.PackagedText;
import java.util.Map;
import java.util.stream.Collectors;

/** Knows the names that built-in rules had in earlier releases. */
public final class FormerRuleNames {
  /** Lists each renamed rule on a line: its former name, a tab, its current name. */
  private static final String RESOURCE = "/dev/drover/rules/former-rule-names.tsv";

  private static final Map<String, String> CURRENT_BY_FORMER =
      PackagedText.readPairs(FormerRuleNames.class, RESOURCE);

  private FormerRuleNames() {}

  /** Returns the current name of a rule; the same name if the rule was not renamed. */
  public static String currentName(String name) {
    return CURRENT_BY_FORMER.getOrDefault(name, name);
  }

  /** Returns the former name of each renamed rule by its current one. */
  public static Map<String, String> formerByCurrent() {
    return CURRENT_BY_FORMER.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
  }
}
