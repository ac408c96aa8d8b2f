package dev.drover.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.UnaryExpr;
import dev.drover.model.fact.CurrentTime;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/** Finds conditions on one fact that compare a value with constants, and can never all be true. */
final class ImpossibleConditionCheck implements RuleConditionWalker.Visitor {
  /** A comparison of a value with a number, a text or another constant. */
  private record Limit(String operator, Object constant, String text) {
    boolean allows(Object value) {
      if (value instanceof Double number && constant instanceof Double limit) {
        int order = Double.compare(number + 0.0, limit + 0.0);
        return switch (operator) {
          case "<" -> order < 0;
          case "<=" -> order <= 0;
          case ">" -> order > 0;
          case ">=" -> order >= 0;
          case "==" -> order == 0;
          default -> order != 0;
        };
      }
      return switch (operator) {
        case "==" -> value.equals(constant);
        case "!=" -> !value.equals(constant);
        default -> true;
      };
    }

    /** Returns the values at which the result changes. One of them fits if any value does. */
    Stream<Object> samples() {
      return constant instanceof Double limit
          ? Stream.of(limit, Math.nextUp(limit), Math.nextDown(limit))
          : Stream.of(constant, new Object());
    }
  }

  private static final List<String> OPERATORS = List.of("==", "!=", "<", "<=", ">", ">=");
  private static final Map<String, List<Limit>> CLOCK_RANGES =
      Map.of("hour(", range(0, 23), "weekday(", range(1, 7));

  private final String rule;
  private final ProblemLocator locator;
  private final List<RuleProblem> problems;

  /** The limits of each value of the present fact. */
  private final Map<String, List<Limit>> limits = new HashMap<>();

  private ImpossibleConditionCheck(
      String rule, ProblemLocator locator, List<RuleProblem> problems) {
    this.rule = rule;
    this.locator = locator;
    this.problems = problems;
  }

  /** Checks the rules of a parsed file, and returns the problems. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      RuleConditionWalker.visit(
          rule, vocabulary, new ImpossibleConditionCheck(rule.getName(), locator, problems));
    }
    return problems;
  }

  private static List<Limit> range(int lowest, int highest) {
    String text = "the range from %d to %d".formatted(lowest, highest);
    return List.of(new Limit(">=", (double) lowest, text), new Limit("<=", (double) highest, text));
  }

  @Override
  public void visitFact(PatternDescr condition, boolean isNegated) {
    limits.clear();
  }

  @Override
  public void visit(
      Expression expression,
      String text,
      int start,
      ExpressionTypes types,
      @Nullable Class<?> fact) {
    if (isConjunction(expression)) {
      ComparisonWalker.visit(
          expression,
          (left, operator, right) -> {
            if (OPERATORS.contains(operator)) {
              String value = printNode(left);
              String comparison = value + " " + operator + " " + printNode(right.get(0));
              constantOf(right.get(0))
                  .map(constant -> new Limit(operator, constant, comparison))
                  .ifPresent(limit -> add(value, limit, fact, locator.findText(text, start)));
            }
          });
    }
  }

  private static boolean isConjunction(Expression expression) {
    return RuleExpression.findAll(expression, Expression.class).stream()
        .noneMatch(part ->
            (part instanceof BinaryExpr binary && binary.getOperator() == BinaryExpr.Operator.OR)
                || (part instanceof UnaryExpr unary
                    && unary.getOperator() == UnaryExpr.Operator.LOGICAL_COMPLEMENT
                    && unary.getExpression() instanceof EnclosedExpr));
  }

  private static Optional<Object> constantOf(Expression expression) {
    String text = printNode(expression);
    boolean isConstant =
        expression.isStringLiteralExpr()
            || expression.isBooleanLiteralExpr()
            || text.matches("[A-Z]\\w*\\.[A-Z_]+");
    return ConstantValues.numberOf(expression)
        .map(Object.class::cast)
        .or(() -> Optional.of(text).filter(any -> isConstant));
  }

  private void add(String value, Limit limit, @Nullable Class<?> fact, int offset) {
    List<Limit> known = limits.computeIfAbsent(value, first -> rangeOf(value, fact));
    Optional<Limit> opposite =
        known.stream().filter(other -> excludeEachOther(limit, other)).findFirst();
    known.add(limit);
    opposite.ifPresent(other ->
        problems.add(
            locator.create(
                offset,
                rule,
                limit.text,
                "a condition that can be true together with "
                    + (other.text.startsWith(value) ? "`" + other.text + "`" : other.text),
                other.text.startsWith(value)
                    ? "a comma and `&&` require both; if either is enough, join them with `||`"
                    : null)));
  }

  private static List<Limit> rangeOf(String value, @Nullable Class<?> fact) {
    List<Limit> range = new ArrayList<>();
    CLOCK_RANGES.forEach((method, ends) ->
        range.addAll(
            fact == CurrentTime.class && value.startsWith(method) && value.endsWith(")")
                ? ends
                : List.of()));
    return range;
  }

  /** A named constant may stand for any number or text, so only its own kind can exclude it. */
  private static boolean excludeEachOther(Limit one, Limit other) {
    return one.constant.getClass() == other.constant.getClass()
        && one.constant.toString().startsWith("\"") == other.constant.toString().startsWith("\"")
        && Stream.concat(one.samples(), other.samples())
            .noneMatch(sample -> one.allows(sample) && other.allows(sample));
  }
}
