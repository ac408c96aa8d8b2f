package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import dev.drover.format.SpellingSuggestion;
import dev.drover.rules.compiler.ExpressionTypes.ValueKind;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.lang.reflect.Type;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.mvel.parser.printer.PrintUtil;
import org.jspecify.annotations.Nullable;

/**
 * Finds conditions that compare values of different kinds, such as text with {@code true}. Drools
 * accepts them, but they are never true, or only by accident.
 */
final class ComparisonCheck {
  private ComparisonCheck() {}

  /** Checks the conditions of a rule, and adds the problems. */
  static void check(
      RuleDescr rule, FactVocabulary facts, ProblemLocator locator, List<RuleProblem> problems) {
    RuleConditionWalker.visit(
        rule,
        facts,
        (condition, conditionText, start, types, fact) ->
            new ConditionCheck(locator, problems, rule.getName(), types, fact, conditionText, start)
                .visit(condition));
  }

  /** Checks one condition on one fact. */
  private record ConditionCheck(
      ProblemLocator locator,
      List<RuleProblem> problems,
      String rule,
      ExpressionTypes types,
      @Nullable Class<?> fact,
      String conditionText,
      int conditionStart) {

    void visit(Expression condition) {
      ComparisonWalker.visit(condition, this::compareAll);
    }

    private void compareAll(Expression left, String operator, List<Expression> right) {
      Type type = types.typeOf(left, fact);
      for (Expression each : right) {
        Type other = types.typeOf(each, fact);
        // compares the elements of a collection, and any other value itself
        switch (operator) {
          case "memberOf" -> {
            if (ValueKind.of(other) != null) {
              String found = PrintUtil.printNode(each);
              report(
                  found, "a collection that `" + PrintUtil.printNode(left) + "` may be in", null);
            }
            compare(left, type, operator, each, ValueKind.elementType(other));
          }
          case "contains", "excludes" -> {
            Type elements = ValueKind.elementType(type);
            compare(each, other, operator, left, elements == null ? type : elements);
          }
          default -> compare(left, type, operator, each, other);
        }
      }
    }

    private void compare(
        Expression left,
        @Nullable Type leftType,
        String operator,
        Expression right,
        @Nullable Type rightType) {
      ValueKind leftKind = ValueKind.of(leftType);
      ValueKind rightKind = ValueKind.of(rightType);
      if (leftKind == null || rightKind == null) {
        return;
      }
      Comparison comparison = new Comparison(left, leftKind, operator, right, rightKind);
      if (!comparison.isSound()) {
        Comparison.Advice advice = comparison.createAdvice(fact);
        report(advice.found(), advice.expected(), advice.suggestion());
      }
    }

    private void report(String found, String expected, @Nullable String suggestion) {
      int offset = findOffset(found);
      String correction = suggestion == null ? null : SpellingSuggestion.didYouMean(suggestion);
      problems.add(locator.create(offset, rule, found, expected, correction));
    }

    /** Returns the offset of a text in the condition, or of the condition if it is not there. */
    private int findOffset(String part) {
      Matcher match =
          Pattern.compile("(?<![\\w$.\"])" + Pattern.quote(part)).matcher(conditionText);
      return conditionStart + (match.find() ? match.start() : 0);
    }
  }
}
