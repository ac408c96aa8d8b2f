package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.FromDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.model.codegen.execmodel.generator.DrlxParseUtil;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.jspecify.annotations.Nullable;

/** Visits the conditions of one rule in their order, and finds the types of its variables. */
final class RuleConditionWalker {
  /** Receives the expressions of the conditions. */
  interface Visitor {
    /**
     * Visits one expression. The variable that it binds has no type yet.
     *
     * @param text the text of the expression
     * @param start an offset in the file at or before the beginning of the text
     * @param fact the class of the fact in the condition; null if it is unknown
     */
    void visit(
        Expression expression,
        String text,
        int start,
        ExpressionTypes types,
        @Nullable Class<?> fact);

    /**
     * Visits a condition on one fact, before its expressions.
     *
     * @param isNegated whether the condition is inside of a {@code not}
     */
    default void visitFact(PatternDescr condition, boolean isNegated) {}

    /** Visits an OOPath in place of a pattern, which names no fact. */
    default void visitOopath(PatternDescr condition) {}
  }

  private final ExpressionTypes types;
  private final Visitor visitor;

  /** Whether the present condition is inside of a {@code not}. */
  private boolean isNegated;

  private RuleConditionWalker(ExpressionTypes types, Visitor visitor) {
    this.types = types;
    this.visitor = visitor;
  }

  /** Visits all conditions, and returns the types of the variables that they bind. */
  static ExpressionTypes visit(RuleDescr rule, FactVocabulary vocabulary, Visitor visitor) {
    ExpressionTypes types = new ExpressionTypes(vocabulary);
    if (rule.getLhs() != null) {
      new RuleConditionWalker(types, visitor).visit(rule.getLhs());
    }
    return types;
  }

  private void visit(BaseDescr element) {
    if (element instanceof PatternDescr path && path.getObjectType() == null) {
      visitor.visitOopath(path);
    } else if (element instanceof PatternDescr pattern) {
      visitPattern(pattern);
    } else if (element instanceof AccumulateDescr accumulate) {
      visit(accumulate.getInput());
      for (AccumulateDescr.AccumulateFunctionCallDescr call : accumulate.getFunctions()) {
        if (call.getBind() != null) {
          types.bind(call.getBind(), call.getFunction().equals("count") ? Long.class : null);
        }
      }
    } else if (element instanceof ConditionalElementDescr several) {
      boolean isNegatedOutside = isNegated;
      isNegated |= element instanceof NotDescr;
      several.getDescrs().forEach(each -> visit((BaseDescr) each));
      isNegated = isNegatedOutside;
    }
  }

  private void visitPattern(PatternDescr pattern) {
    if (pattern.getSource() instanceof FromDescr from) {
      visit(from.getExpression(), pattern.getStartCharacter(), null);
    } else if (pattern.getSource() != null) {
      visit(pattern.getSource());
    }
    visitor.visitFact(pattern, isNegated);
    Class<?> fact = types.factClass(pattern.getObjectType());
    if (pattern.getIdentifier() != null) {
      types.bind(pattern.getIdentifier(), fact);
    }
    for (BaseDescr each : pattern.getDescrs()) {
      if (each instanceof ExprConstraintDescr constraint) {
        visit(constraint.getExpression(), constraint.getStartCharacter(), fact);
      }
    }
  }

  private void visit(String text, int start, @Nullable Class<?> fact) {
    DrlxExpression parsed = parse(text);
    if (parsed == null) {
      return;
    }
    visitor.visit(parsed.getExpr(), text, start, types, fact);
    if (parsed.getBind() != null) {
      Expression bound = boundPart(parsed.getExpr());
      Expression value = bound instanceof PointFreeExpr keyword ? keyword.getLeft() : bound;
      types.bind(parsed.getBind().getIdentifier(), value, fact);
    }
  }

  /** Parses an expression; null if it is invalid, which the compiler reports. */
  static @Nullable DrlxExpression parse(String expression) {
    try {
      return DrlxParseUtil.parseExpression(expression);
    } catch (RuntimeException | Error reportedLater) {
      return null;
    }
  }

  /**
   * Returns the part of an expression that its variable is bound to: the left side of a comparison.
   */
  static Expression boundPart(Expression expression) {
    return expression instanceof BinaryExpr binary && !isArithmetic(binary)
        ? boundPart(binary.getLeft())
        : expression;
  }

  static boolean isArithmetic(BinaryExpr binary) {
    return switch (binary.getOperator()) {
      case PLUS, MINUS, MULTIPLY, DIVIDE, REMAINDER -> true;
      default -> false;
    };
  }
}
