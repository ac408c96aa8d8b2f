package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/** Finds an OOPath in place of a pattern. It needs a rule unit, which Drover does not have. */
final class OopathCheck {
  /** A path of one step: the name of its source, and its expressions. */
  private static final Pattern SINGLE_STEP =
      Pattern.compile("(?s)\\??/\\s*([A-Z]\\w*)\\s*(?:\\[\\s*((?:(?!]\\s*/).)*?)\\s*])?");

  private OopathCheck() {}

  /** Checks the conditions of a rule, and adds the problems. */
  static void check(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    RuleConditionWalker.visit(
        rule,
        facts,
        new RuleConditionWalker.Visitor() {
          @Override
          public void visit(
              Expression expression,
              String text,
              int start,
              ExpressionTypes types,
              @Nullable Class<?> fact) {
            // an OOPath inside of a pattern works
          }

          @Override
          public void visitOopath(PatternDescr condition) {
            problems.add(describe(condition, rule, locator));
          }
        });
  }

  private static RuleProblem describe(
      PatternDescr condition, RuleDescr rule, ProblemLocator locator) {
    String path = ((ExprConstraintDescr) condition.getDescrs().get(0)).getExpression().strip();
    int from = Math.max(rule.getStartCharacter(), condition.getStartCharacter());
    Matcher step = SINGLE_STEP.matcher(path);
    String hint = "write a pattern for each step, such as `Active(resource == $r)`";
    if (step.matches()) {
      String binding = condition.getIdentifier() == null ? "" : condition.getIdentifier() + " : ";
      String expressions = step.group(2) == null ? "" : step.group(2);
      hint = "write `%s%s(%s)`".formatted(binding, step.group(1), expressions);
    }
    return locator.create(
        locator.findText(path, from),
        rule.getName(),
        path.replaceAll("\\s+", " "),
        "a pattern instead of an OOPath",
        hint.replaceAll("\\s+", " "));
  }
}
