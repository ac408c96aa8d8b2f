package dev.drover.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr.AccumulateFunctionCallDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.jspecify.annotations.Nullable;

/** Finds conditions that Drools compiles, but that fail when the rule runs. */
final class LateFailureCheck {
  private static final Set<String> FUNCTIONS = Set.of("min", "max", "average", "sum");

  private final RuleDescr rule;
  private final ProblemLocator locator;
  private final List<RuleProblem> problems = new ArrayList<>();

  /** The expression that each variable is bound to. */
  private final Map<String, String> bindings = new HashMap<>();

  /** The expressions that can be null. */
  private final Set<String> nullable = new HashSet<>();

  /** The expressions that a condition tests in a way that null does not pass. */
  private final Set<String> neverNull = new HashSet<>();

  private LateFailureCheck(RuleDescr rule, ProblemLocator locator) {
    this.rule = rule;
    this.locator = locator;
  }

  /** Checks the rules of a parsed file, and returns the problems. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    return parsed.getRules().stream()
        .flatMap(rule -> new LateFailureCheck(rule, locator).run(vocabulary).stream())
        .toList();
  }

  private List<RuleProblem> run(FactVocabulary vocabulary) {
    ExpressionTypes types =
        RuleConditionWalker.visit(
            rule,
            vocabulary,
            (expression, text, start, known, fact) -> {
              noteGuards(expression);
              checkBinding(text, start);
              Expression value = RuleConditionWalker.boundPart(expression);
              if (canBeNull(value, known, fact)) {
                nullable.add(printNode(value));
              }
            });
    RuleExpression.functionsOf(rule).stream()
        .filter(call -> FUNCTIONS.contains(call.getFunction()))
        .forEach(call -> checkArguments(call, types));
    return problems;
  }

  private void noteGuards(Expression condition) {
    ComparisonWalker.visit(
        condition,
        (left, operator, right) -> {
          boolean isWithNull = right.stream().anyMatch(Expression::isNullLiteralExpr);
          if (operator.equals("!=") == isWithNull) {
            neverNull.add(printNode(left));
          }
        });
  }

  private void checkBinding(String text, int start) {
    DrlxExpression parsed = RuleConditionWalker.parse(text);
    if (parsed == null || parsed.getBind() == null) {
      return;
    }
    Expression bound = RuleConditionWalker.boundPart(parsed.getExpr());
    String value = printNode(bound);
    bindings.put(parsed.getBind().getIdentifier(), value);
    if (bound instanceof EnclosedExpr
        && RuleSourceText.tokens(value).stream().anyMatch(token -> token.startsWith("$"))) {
      problems.add(
          locator.create(
              locator.findText(text, start),
              rule.getName(),
              text,
              "no other variable in a binding in parentheses, because the rule fails when it runs",
              "bind only the field, and calculate the value where it is used"));
    }
  }

  private void checkArguments(AccumulateFunctionCallDescr call, ExpressionTypes types) {
    for (Expression argument : RuleExpression.argumentsOf(call)) {
      String name = printNode(argument);
      String value = bindings.getOrDefault(name, name);
      if ((nullable.contains(value) || canBeNull(argument, types, null))
          && !neverNull.contains(name)
          && !neverNull.contains(value)) {
        String found = call.getFunction() + "(" + name + ")";
        problems.add(
            locator.create(
                locator.findText(found, Math.max(0, rule.getStartCharacter())),
                rule.getName(),
                found,
                "a value that cannot be null, because the rule fails when a fact with null disappears",
                "add the condition `%s != null` inside the `accumulate`".formatted(value)));
      }
    }
  }

  /** Recognizes the literal, the value of a map, and a member that is marked as nullable. */
  private static boolean canBeNull(
      Expression value, ExpressionTypes types, @Nullable Class<?> fact) {
    if (value.isEnclosedExpr()) {
      return canBeNull(value.asEnclosedExpr().getInner(), types, fact);
    }
    if (value.isConditionalExpr()) {
      return value.asConditionalExpr().getThenExpr().isNullLiteralExpr()
          || value.asConditionalExpr().getElseExpr().isNullLiteralExpr();
    }
    if (value instanceof MethodCallExpr call) {
      return call.getNameAsString().equals("get")
          || isNullable(
              call.getScope().isPresent() ? types.typeOf(call.getScope().get(), fact) : fact,
              call.getNameAsString());
    }
    if (value instanceof FieldAccessExpr field) {
      return isNullable(types.typeOf(field.getScope(), fact), field.getNameAsString());
    }
    return value.isNullLiteralExpr()
        || value.isArrayAccessExpr()
        || isNullable(fact, printNode(value));
  }

  private static boolean isNullable(@Nullable Type owner, String member) {
    return owner instanceof Class<?> type
        && Stream.of(type.getMethods())
            .anyMatch(method ->
                method.getName().equals(member)
                    && method.getAnnotatedReturnType().isAnnotationPresent(Nullable.class));
  }
}
