package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LiteralStringValueExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import dev.drover.model.fact.ValueParser;
import java.util.Optional;

/** Calculates expressions that consist only of numbers. */
final class ConstantValues {
  private ConstantValues() {}

  /** Returns the value of an expression such as {@code 5 * 60}; empty for any other expression. */
  static Optional<Double> numberOf(Expression expression) {
    if (expression instanceof EnclosedExpr enclosed) {
      return numberOf(enclosed.getInner());
    }
    if (expression instanceof UnaryExpr signed
        && signed.getOperator() == UnaryExpr.Operator.MINUS) {
      return numberOf(signed.getExpression()).map(value -> -value);
    }
    if (expression instanceof BinaryExpr binary) {
      return numberOf(binary.getLeft())
          .flatMap(left ->
              numberOf(binary.getRight())
                  .flatMap(right -> calculate(left, binary.getOperator(), right)));
    }
    if (expression.isIntegerLiteralExpr()
        || expression.isLongLiteralExpr()
        || expression.isDoubleLiteralExpr()) {
      String digits = ((LiteralStringValueExpr) expression).getValue().replaceAll("_|[lL]$", "");
      return Optional.of(ValueParser.parseDecimal(digits)).filter(value -> !value.isNaN());
    }
    return Optional.empty();
  }

  private static Optional<Double> calculate(
      double left, BinaryExpr.Operator operator, double right) {
    return switch (operator) {
      case PLUS -> Optional.of(left + right);
      case MINUS -> Optional.of(left - right);
      case MULTIPLY -> Optional.of(left * right);
      default -> Optional.empty();
    };
  }
}
