package dev.drover.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.AccumulateDescr.AccumulateFunctionCallDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Finds text that a rule orders character by character, so that 2.9 is above 2.10. */
record TextOrderCheck(String rule, ProblemLocator locator, List<RuleProblem> problems) {
  private static final Set<String> OPERATORS = Set.of("<", "<=", ">", ">=");
  private static final Set<String> METHODS = Set.of("compareTo", "compareToIgnoreCase");
  private static final Set<String> FUNCTIONS = Set.of("min", "max");
  private static final String EXPECTED =
      "an order that fits the text, because character by character `2.9` is above `2.10`";

  /** Checks the rules of a parsed file, and returns the problems. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      TextOrderCheck check = new TextOrderCheck(rule.getName(), locator, problems);
      ExpressionTypes types = RuleExpression.visitAll(rule, vocabulary, locator, check::checkCode);
      RuleExpression.functionsOf(rule)
          .forEach(call -> check.checkFunction(call, types, rule.getStartCharacter()));
    }
    return problems.stream().distinct().toList();
  }

  private void checkCode(RuleExpression code) {
    code.visitComparisons((left, operator, right) -> {
      if (OPERATORS.contains(operator) && hasText(code, left, right.get(0))) {
        String one = printNode(left);
        String other = printNode(right.get(0));
        Pattern place = Pattern.compile("(?:" + Pattern.quote(one) + "\\s*)?" + operator + "(?!=)");
        report(
            locator.findCode(place, code.start()),
            one + " " + operator + " " + other,
            suggestComparison(one, other, " " + operator + " 0"));
      }
    });
    for (MethodCallExpr call : code.findAll(MethodCallExpr.class)) {
      Expression receiver = call.getScope().orElse(null);
      if (METHODS.contains(call.getNameAsString())
          && receiver != null
          && call.getArguments().size() == 1
          && hasText(code, receiver, call.getArgument(0))) {
        report(
            locator.findText(call.getNameAsString(), code.start()),
            printNode(call),
            suggestComparison(printNode(receiver), printNode(call.getArgument(0)), ""));
      }
    }
  }

  private void checkFunction(AccumulateFunctionCallDescr call, ExpressionTypes types, int start) {
    for (Expression argument : RuleExpression.argumentsOf(call)) {
      if (FUNCTIONS.contains(call.getFunction()) && types.typeOf(argument, null) == String.class) {
        report(
            locator.findCode(Pattern.compile("\\b" + call.getFunction() + "\\s*\\("), start),
            call.getFunction() + "(" + printNode(argument) + ")",
            "accumulate a number, or use `not` with `TextOrder.compareVersions` or `TextOrder.compareNames` to exclude a better value");
      }
    }
  }

  private static boolean hasText(RuleExpression code, Expression one, Expression other) {
    return code.typeOf(one) == String.class || code.typeOf(other) == String.class;
  }

  private static String suggestComparison(String one, String other, String test) {
    return "write `TextOrder.compareVersions(%s, %s)%s` for versions, or `TextOrder.compareNames` for names; read a number with `decimal` from an attribute, or with `decimal(NAME)` from an option"
        .formatted(one, other, test);
  }

  private void report(int offset, String found, String suggestion) {
    problems.add(locator.create(offset, rule, found, EXPECTED, suggestion));
  }
}
