package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.BooleanLiteralExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LiteralExpr;
import com.github.javaparser.ast.expr.LiteralStringValueExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.ValueParser;
import dev.drover.rules.compiler.ExpressionTypes.ValueKind;
import dev.drover.rules.compiler.ExpressionTypes.ValueKind.Form;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.drools.mvel.parser.printer.PrintUtil;
import org.jspecify.annotations.Nullable;

/** A comparison in a condition, of two values whose kinds are known. */
record Comparison(
    Expression left, ValueKind leftKind, String operator, Expression right, ValueKind rightKind) {
  private static final Set<String> ORDER_OPERATORS = Set.of("<", "<=", ">", ">=");
  private static final Set<String> SYMBOL_OPERATORS = Set.of("==", "!=", "<", "<=", ">", ">=");

  /**
   * Describes how to correct a comparison.
   *
   * @param found the wrong part
   * @param expected what should be there
   * @param suggestion the comparison that was probably meant; null if there is no guess
   */
  record Advice(String found, String expected, @Nullable String suggestion) {}

  /**
   * Whether the comparison can be true and means what it says. Comparing the order of text and a
   * number is never sound, even if the number is in quotes: as text, 9 is above 80.
   */
  boolean isSound() {
    return leftKind.canEqual(rightKind) && !isNumberOrderedAsText();
  }

  private boolean isNumberOrderedAsText() {
    return ORDER_OPERATORS.contains(operator)
        && leftKind.form() == Form.TEXT
        && rightKind.form() == Form.TEXT
        && Stream.of(left, right).anyMatch(side -> isLiteral(side) && isNumber(unquote(side)));
  }

  /**
   * Suggests what to write instead.
   *
   * @param fact the class of the fact in the condition
   */
  Advice createAdvice(@Nullable Class<?> fact) {
    boolean isReversed = isLiteral(left);
    Expression value = isReversed ? right : left;
    Expression constant = isReversed ? left : right;
    ValueKind kind = isReversed ? rightKind : leftKind;
    String valueText = PrintUtil.printNode(value);
    if (ORDER_OPERATORS.contains(operator) && kind.form() == Form.TEXT) {
      String number = formatAsNumber(valueText, fact);
      String limit = isLiteral(constant) ? unquote(constant) : PrintUtil.printNode(constant);
      boolean hasNumber = !isLiteral(constant) || isNumber(limit);
      if (constant.isStringLiteralExpr() && limit.contains(".")) {
        // A fraction would have no quotes, so this is probably a version.
        number = "TextOrder.compareVersions(%s, \"%s\")".formatted(valueText, limit);
        limit = "0";
      }
      return new Advice(
          PrintUtil.printNode(constant),
          "numbers on both sides, because `" + valueText + "` is text, and as text 9 is above 80",
          hasNumber ? formatComparison(isReversed, number, limit) : null);
    }
    if (fact == NodeAttribute.class
        && valueText.equals("value")
        && constant instanceof BooleanLiteralExpr truth
        && (operator.equals("==") || operator.equals("!="))) {
      return new Advice(
          PrintUtil.printNode(constant),
          "text to compare `value` with",
          truth.getValue() == operator.equals("==") ? "isTrue()" : "!isTrue()");
    }
    if (isLiteral(constant)) {
      String right = formatLiteral(unquote(constant), kind).orElse(null);
      return new Advice(
          PrintUtil.printNode(constant),
          kind.description() + " to compare `" + valueText + "` with",
          right == null || !SYMBOL_OPERATORS.contains(operator)
              ? right
              : formatComparison(isReversed, valueText, right));
    }
    return new Advice(
        valueText,
        "a value of the same kind as `%s`, which is %s and not %s"
            .formatted(
                PrintUtil.printNode(constant), rightKind.description(), leftKind.description()),
        formatConvertedComparison(valueText, PrintUtil.printNode(constant)));
  }

  private String formatComparison(boolean isReversed, String value, String constant) {
    return isReversed
        ? constant + " " + operator + " " + value
        : value + " " + operator + " " + constant;
  }

  /** Converts the text on one side to the kind of the other; null if there is no conversion. */
  private @Nullable String formatConvertedComparison(String first, String second) {
    if (!SYMBOL_OPERATORS.contains(operator)) {
      return null;
    }
    if (leftKind.form() == Form.TEXT) {
      String conversion = formatConversion(first, rightKind.form());
      return conversion == null ? null : conversion + " " + operator + " " + second;
    }
    String conversion =
        rightKind.form() == Form.TEXT ? formatConversion(second, leftKind.form()) : null;
    return conversion == null ? null : first + " " + operator + " " + conversion;
  }

  private static @Nullable String formatConversion(String text, Form form) {
    return switch (form) {
      case NUMBER -> "ValueParser.parseDecimal(" + text + ")";
      case BOOLEAN -> "ValueParser.isTrue(" + text + ")";
      default -> null;
    };
  }

  /** Formats an expression that reads a value as a number. */
  private static String formatAsNumber(String value, @Nullable Class<?> fact) {
    boolean hasAccessor =
        fact != null
            && value.equals("value")
            && Stream.of(fact.getMethods())
                .anyMatch(each ->
                    each.getName().equals(DecimalGuard.ACCESSOR) && each.getParameterCount() == 0);
    return hasAccessor ? DecimalGuard.ACCESSOR : "ValueParser.parseDecimal(" + value + ")";
  }

  /** Formats a constant as another kind; empty if that is impossible. */
  private static Optional<String> formatLiteral(String unquoted, ValueKind kind) {
    return switch (kind.form()) {
      case TEXT -> Optional.of("\"" + unquoted + "\"");
      case NUMBER -> Optional.of(unquoted).filter(Comparison::isNumber);
      case BOOLEAN -> ValueParser.parseBoolean(unquoted).map(String::valueOf);
      case ENUM ->
          SpellingSuggestion.closest(
                  unquoted,
                  Stream.of(kind.type().getEnumConstants()).map(Comparison::constantName).toList())
              .map(name -> kind.type().getSimpleName() + "." + name);
      case OBJECT -> Optional.empty();
    };
  }

  private static String constantName(Object constant) {
    return ((Enum<?>) constant).name();
  }

  private static boolean isNumber(String text) {
    return text.matches("-?\\d{1,18}(?:\\.\\d+)?");
  }

  private static boolean isLiteral(Expression expression) {
    return expression instanceof LiteralExpr
        || (expression instanceof UnaryExpr signed
            && signed.getExpression() instanceof LiteralExpr);
  }

  /** Returns a constant without its quotes. */
  private static String unquote(Expression constant) {
    return constant instanceof LiteralStringValueExpr text
        ? text.getValue()
        : PrintUtil.printNode(constant);
  }
}
