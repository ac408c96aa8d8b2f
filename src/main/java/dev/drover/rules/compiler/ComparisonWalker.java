package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.UnaryExpr;
import java.util.List;
import java.util.function.BiConsumer;
import org.drools.mvel.parser.ast.expr.HalfBinaryExpr;
import org.drools.mvel.parser.ast.expr.HalfPointFreeExpr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.jspecify.annotations.Nullable;

/** Visits each comparison in a condition on one fact. */
final class ComparisonWalker {
  /** Receives the comparisons. */
  @FunctionalInterface
  interface Visitor {
    /**
     * Visits one comparison.
     *
     * @param operator a symbol such as {@code ==}, or a word such as {@code in}
     * @param right one value after a symbol, one or more after a word
     */
    void visit(Expression left, String operator, List<Expression> right);
  }

  private final Visitor visitor;
  private final BiConsumer<Expression, Expression> onAbbreviation;

  /** The left side for an abbreviated comparison: {@code value} in {@code value == 1 || == 2}. */
  private @Nullable Expression comparedValue;

  private ComparisonWalker(Visitor visitor, BiConsumer<Expression, Expression> onAbbreviation) {
    this.visitor = visitor;
    this.onAbbreviation = onAbbreviation;
  }

  static void visit(Expression condition, Visitor visitor) {
    new ComparisonWalker(visitor, (left, rest) -> {}).visit(condition);
  }

  /** Passes the omitted left side of each abbreviated comparison, and the comparison itself. */
  static void visitAbbreviations(Expression condition, BiConsumer<Expression, Expression> visitor) {
    new ComparisonWalker((left, operator, right) -> {}, visitor).visit(condition);
  }

  private void visit(Expression expression) {
    if (expression instanceof EnclosedExpr enclosed) {
      visit(enclosed.getInner());
    } else if (expression instanceof UnaryExpr unary) {
      visit(unary.getExpression());
    } else if (expression instanceof BinaryExpr binary) {
      visitBinary(binary);
    } else if (expression instanceof HalfBinaryExpr half && comparedValue != null) {
      onAbbreviation.accept(comparedValue, half);
      visitor.visit(comparedValue, half.getOperator().asString(), List.of(half.getRight()));
    } else if (expression instanceof PointFreeExpr keyword) {
      comparedValue = keyword.getLeft();
      visitor.visit(comparedValue, keyword.getOperator().getIdentifier(), keyword.getRight());
    } else if (expression instanceof HalfPointFreeExpr half && comparedValue != null) {
      onAbbreviation.accept(comparedValue, half);
      visitor.visit(comparedValue, half.getOperator().getIdentifier(), half.getRight());
    }
  }

  private void visitBinary(BinaryExpr binary) {
    switch (binary.getOperator()) {
      case AND, OR -> {
        visit(binary.getLeft());
        visit(binary.getRight());
      }
      case EQUALS, NOT_EQUALS, LESS, LESS_EQUALS, GREATER, GREATER_EQUALS -> {
        comparedValue = binary.getLeft();
        visitor.visit(comparedValue, binary.getOperator().asString(), List.of(binary.getRight()));
      }
      default -> {
        // arithmetic compares nothing
      }
    }
  }
}
