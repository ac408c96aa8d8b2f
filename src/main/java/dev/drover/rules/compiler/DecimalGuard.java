package dev.drover.rules.compiler;

import static org.drools.mvel.parser.printer.PrintUtil.printNode;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithSimpleName;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;

/**
 * Rewrites conditions so that text which is not a number matches nothing. Such text is read as NaN,
 * which would otherwise satisfy {@code !=} and {@code not in}, and spoil the result of an {@code
 * accumulate}.
 */
final class DecimalGuard {
  /** The name of the methods by which facts offer text as a number with its fraction. */
  static final String ACCESSOR = "decimal";

  private static final Set<String> READERS = Set.of(ACCESSOR, "parseDecimal");

  private DecimalGuard() {}

  /** Guards the conditions on one fact. Their abbreviations must have been completed. */
  static void addTo(PatternDescr pattern) {
    for (BaseDescr each : List.copyOf(pattern.getDescrs())) {
      if (each instanceof ExprConstraintDescr constraint
          && READERS.stream().anyMatch(constraint.getExpression()::contains)) {
        guardConstraint(constraint, pattern);
      }
    }
  }

  /** Leaves out the facts for which an argument, as in {@code max($a.decimal)}, is not a number. */
  static void addTo(AccumulateDescr accumulate) {
    List<Expression> reads =
        accumulate.getFunctions().stream()
            .flatMap(call -> RuleExpression.argumentsOf(call).stream())
            .flatMap(DecimalGuard::findReads)
            .toList();
    for (PatternDescr pattern :
        AccumulateCheck.findAll(accumulate.getInput(), PatternDescr.class)) {
      reads.stream()
          .filter(read ->
              read.findAll(NameExpr.class).stream()
                  .anyMatch(name -> binds(pattern, name.getNameAsString())))
          .forEach(read -> pattern.addConstraint(new ExprConstraintDescr(testOf(read))));
    }
  }

  private static boolean binds(PatternDescr pattern, String variable) {
    return variable.equals(pattern.getIdentifier())
        || pattern.getDescrs().stream()
            .anyMatch(each ->
                each instanceof ExprConstraintDescr constraint
                    && constraint
                        .getExpression()
                        .matches("(?s)" + Pattern.quote(variable) + "\\s*:.*"));
  }

  private static void guardConstraint(ExprConstraintDescr constraint, PatternDescr pattern) {
    DrlxExpression parsed = ConditionRewriter.parse(constraint.getExpression());
    if (parsed == null || findReads(parsed.getExpr()).findAny().isEmpty()) {
      return;
    }
    Expression whole = parsed.getExpr();
    if (parsed.getBind() == null) {
      constraint.setExpression(guard(whole));
      return;
    }
    Expression left = RuleConditionWalker.boundPart(whole);
    Expression bound = left instanceof PointFreeExpr keyword ? keyword.getLeft() : left;
    findReads(bound).forEach(read -> pattern.addConstraint(new ExprConstraintDescr(testOf(read))));
    if (!printNode(bound).equals(printNode(whole))) {
      constraint.setExpression(parsed.getBind() + " : " + printNode(bound));
      pattern.addConstraint(new ExprConstraintDescr(guard(whole)));
    }
  }

  /**
   * Guards each comparison by itself, so that the other side of an {@code ||} can still be true.
   */
  private static String guard(Expression condition) {
    if (condition instanceof EnclosedExpr enclosed) {
      return "(" + guard(enclosed.getInner()) + ")";
    }
    if (condition instanceof UnaryExpr negation) {
      return negation.getOperator().asString() + guard(negation.getExpression());
    }
    if (condition instanceof BinaryExpr both
        && (both.getOperator() == BinaryExpr.Operator.AND
            || both.getOperator() == BinaryExpr.Operator.OR)) {
      return guard(both.getLeft())
          + " "
          + both.getOperator().asString()
          + " "
          + guard(both.getRight());
    }
    // A call such as `Double.isNaN(decimal)` compares nothing.
    boolean isComparison = condition instanceof BinaryExpr || condition instanceof PointFreeExpr;
    String tests =
        findReads(condition).map(read -> testOf(read) + " && ").collect(Collectors.joining());
    return isComparison && !tests.isEmpty()
        ? "(" + tests + printNode(condition) + ")"
        : printNode(condition);
  }

  private static Stream<Expression> findReads(Expression expression) {
    return RuleExpression.findAll(expression, Expression.class).stream()
        .filter(part ->
            part instanceof NodeWithSimpleName<?> named
                && READERS.contains(named.getNameAsString()));
  }

  private static String testOf(Expression read) {
    return ExactComparisons.class.getName() + ".isComparable(" + printNode(read) + ")";
  }
}
