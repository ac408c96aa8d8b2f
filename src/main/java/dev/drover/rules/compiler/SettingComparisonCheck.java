package dev.drover.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.ArrayAccessExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.fact.HasOptions;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Finds options and node attributes that a rule compares with one spelling of true or false, and
 * options that it compares with null.
 */
record SettingComparisonCheck(String rule, ProblemLocator locator, List<RuleProblem> problems) {
  private static final Set<String> OPERATORS = Set.of("==", "!=");

  /** Checks the rules of a parsed file, and returns the problems. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      SettingComparisonCheck check = new SettingComparisonCheck(rule.getName(), locator, problems);
      RuleExpression.visitAll(rule, vocabulary, locator, check::checkCode);
    }
    return problems.stream().distinct().toList();
  }

  private void checkCode(RuleExpression code) {
    code.visitComparisons((left, operator, right) -> {
      if (OPERATORS.contains(operator)) {
        checkComparison(code, left, operator, right.get(0));
        checkComparison(code, right.get(0), operator, left);
      }
    });
  }

  private void checkComparison(
      RuleExpression code, Expression setting, String operator, Expression constant) {
    boolean isEqual = operator.equals("==");
    String found = printNode(setting) + " " + operator + " " + printNode(constant);
    int offset = locator.findText(printNode(setting), code.start());
    if (constant.isNullLiteralExpr() && setting.isMethodCallExpr()) {
      formatOptionCall(code, setting, "has")
          .ifPresent(call ->
              report(
                  offset,
                  found,
                  "a test whether the option is set, because a missing one is empty and never null",
                  isEqual ? "!" + call : call));
    }
    String word =
        constant instanceof StringLiteralExpr text ? text.getValue() : printNode(constant);
    if (word.equals("true") || word.equals("false")) {
      boolean truth = word.equals("true");
      formatOptionCall(code, setting, truth ? "isOn" : "isOff")
          .or(() -> formatAttributeCall(code, setting, truth))
          .ifPresent(call ->
              report(
                  offset,
                  found,
                  "a test for every spelling, because operators also write "
                      + (truth ? "`yes`, `on` and `1`" : "`no`, `off` and `0`"),
                  isEqual ? call : "!" + call));
    }
  }

  /** Formats a call of a method for the option that an expression reads; empty if it reads none. */
  private static Optional<String> formatOptionCall(
      RuleExpression code, Expression setting, String method) {
    if (setting instanceof MethodCallExpr call
        && call.getNameAsString().equals("option")
        && call.getArguments().size() == 1
        && hasOptions(code.types().receiverOf(call, code.fact()))) {
      String receiver = call.getScope().map(scope -> printNode(scope) + ".").orElse("");
      return Optional.of(receiver + method + "(" + printNode(call.getArgument(0)) + ")");
    }
    if (setting instanceof ArrayAccessExpr entry
        && entry.getName() instanceof NameExpr map
        && map.getNameAsString().equals("options")
        && hasOptions(code.fact())) {
      return Optional.of(method + "(" + printNode(entry.getIndex()) + ")");
    }
    return Optional.empty();
  }

  private static boolean hasOptions(@Nullable Class<?> type) {
    return type != null && HasOptions.class.isAssignableFrom(type);
  }

  /** Formats a test of the value of a node attribute; empty if the expression is no such value. */
  private static Optional<String> formatAttributeCall(
      RuleExpression code, Expression setting, boolean truth) {
    Method accessor = code.types().accessorOf(setting, code.fact());
    if (accessor == null
        || accessor.getDeclaringClass() != NodeAttribute.class
        || !accessor.getName().equals("value")) {
      return Optional.empty();
    }
    String value = printNode(setting);
    if (truth && value.equals("value")) {
      return Optional.of("isTrue()");
    }
    return Optional.of("ValueParser.%s(%s)".formatted(truth ? "isTrue" : "isFalse", value));
  }

  private void report(int offset, String found, String expected, String meant) {
    problems.add(
        locator.create(offset, rule, found, expected, SpellingSuggestion.didYouMean(meant)));
  }
}
