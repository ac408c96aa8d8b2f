package dev.drover.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.Expression;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.TimeFields;
import java.util.ArrayList;
import java.util.List;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Finds durations in places that take a time, where they mean a moment in 1970. */
final class DurationAsTimeCheck {
  private static final String EXPECTED = "a time in seconds since 1970, not a duration";

  private DurationAsTimeCheck() {}

  /** Checks the conclusions of a rule. */
  static List<RuleProblem> check(RuleOutline rule) {
    List<RuleProblem> problems = new ArrayList<>();
    for (FactConclusion conclusion : rule.conclusions()) {
      Expression time = conclusion.values().get("time");
      if (time != null && TimeFields.isTime(conclusion.fact(), "time") && isDuration(time)) {
        int offset = rule.locator().findText(time.toString(), conclusion.offset());
        problems.add(rule.problemAt(offset, time.toString(), EXPECTED, TimeFields.HINT));
      }
    }
    return problems;
  }

  /** Checks the conditions of the rules in a parsed file. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      RuleConditionWalker.visit(
          rule,
          vocabulary,
          (condition, text, start, types, fact) ->
              ComparisonWalker.visit(
                  condition,
                  (left, operator, right) -> {
                    if (fact != null
                        && TimeFields.isTime(fact.getSimpleName(), printNode(left))
                        && right.stream().anyMatch(DurationAsTimeCheck::isDuration)) {
                      problems.add(
                          locator.create(
                              locator.findText(text, start),
                              rule.getName(),
                              text,
                              EXPECTED,
                              "compare it with the present, as in `time > $now - 300` with `CurrentTime($now : seconds)`"));
                    }
                  }));
    }
    return problems;
  }

  private static boolean isDuration(Expression value) {
    return ConstantValues.numberOf(value)
        .filter(number -> TimeFields.looksLikeDuration(number.longValue()))
        .isPresent();
  }
}
