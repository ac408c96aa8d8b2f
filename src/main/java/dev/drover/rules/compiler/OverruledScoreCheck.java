package dev.drover.rules.compiler;

import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds scores that never count, because the same conditions also lead to a ban. */
final class OverruledScoreCheck {
  private OverruledScoreCheck() {}

  static List<RuleProblem> check(RuleOutline rule, List<RuleOutline> others) {
    List<RuleProblem> problems = new ArrayList<>();
    for (FactConclusion score : concluded(rule, "ScoreOnNode").toList()) {
      for (RuleOutline other : others) {
        if (concluded(other, "Ban").anyMatch(ban -> place(ban).equals(place(score)))
            && conditions(rule).containsAll(conditions(other))) {
          String hint =
              "the rule `%s` always bans the resource there; change the conditions of either rule"
                  .formatted(other.name());
          problems.add(rule.problemAt(score, "a score that can count", hint));
        }
      }
    }
    return problems;
  }

  private static Stream<FactConclusion> concluded(RuleOutline rule, String fact) {
    return rule.conclusions().stream().filter(each -> each.fact().equals(fact));
  }

  private static String place(FactConclusion fact) {
    return fact.values().get("resource") + " " + fact.values().get("node");
  }

  private static List<String> conditions(RuleOutline rule) {
    return rule.conditions().stream()
        .map(each -> each.isNegated() + each.fact() + new TreeSet<>(each.expressions()))
        .toList();
  }
}
