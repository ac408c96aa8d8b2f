package dev.drover.rules.compiler;

import dev.drover.model.TimeZones;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.RuleDescr;

/** Finds time zones that do not exist, because of which each decision would fail. */
final class TimeZoneCheck {
  private static final Pattern LOCAL_TIME =
      Pattern.compile("\\b(?:hour|weekday)\\s*\\(\\s*\"([^\"]*)\"");

  private TimeZoneCheck() {}

  /** Checks the conditions of a rule, and adds the problems. */
  static void check(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    RuleConditionWalker.visit(
        rule,
        facts,
        (condition, text, start, types, fact) -> {
          for (MatchResult use : LOCAL_TIME.matcher(text).results().toList()) {
            String zone = use.group(1);
            if (!TimeZones.exists(zone)) {
              int offset = locator.findText("\"" + zone + "\"", start);
              problems.add(
                  locator.create(offset, rule.getName(), zone, TimeZones.EXPECTATION, null));
            }
          }
        });
  }
}
