package dev.drover.rules.differential;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates expressions of DRL, each with a function that evaluates it in plain Java.
 *
 * <p>The function differs from Java only where DRL is defined to: {@code ==} compares values, text
 * has an order, and a comparison of order with null is false.
 */
final class ExpressionGenerator {
  enum Type {
    INT,
    LONG,
    DOUBLE,
    TEXT,
    NULLABLE_TEXT,
    BOOLEAN,
    TEXTS
  }

  /**
   * The precedence of an expression's outermost operator. Only necessary parentheses are written.
   */
  enum Level {
    OR,
    AND,
    COMPARISON,
    SUM,
    PRODUCT,
    OPERAND
  }

  /** An expression, whose function takes the values of the variables by their names. */
  record Expression(
      String text, Type type, Level level, Function<Map<String, Object>, Object> function) {
    static Expression operand(String text, Type type, Function<Map<String, Object>, Object> value) {
      return new Expression(text, type, Level.OPERAND, value);
    }

    Object evaluate(Map<String, Object> values) {
      return function.apply(values);
    }

    boolean test(Map<String, Object> values) {
      return (Boolean) evaluate(values);
    }

    Number number(Map<String, Object> values) {
      return (Number) evaluate(values);
    }

    String textAt(Level required) {
      return level.compareTo(required) < 0 ? "(" + text + ")" : text;
    }
  }

  static final List<String> TEXTS = List.of("a", "ab", "b", "");

  /** Moves some small numbers beyond the range of an {@code int}, or the precision of a double. */
  static final List<Long> OFFSETS = List.of(0L, 0L, 0L, 0L, 1L << 32, 1L << 53);

  private static final List<Type> NUMBERS = List.of(Type.INT, Type.LONG, Type.DOUBLE);
  private static final List<String> OPERATORS = List.of("==", "==", "!=", "<", "<=", ">", ">=");

  private final Random random;
  private final List<Expression> operands;

  /** Creates a generator of expressions over fields and variables. */
  ExpressionGenerator(Random random, List<Expression> operands) {
    this.random = random;
    this.operands = operands;
  }

  Expression predicate(int depth) {
    int choice = random.nextInt(depth == 0 ? 14 : 22);
    return switch (choice) {
      case 0, 1, 2, 3, 4, 5 -> compareNumbers(depth);
      case 6, 7 -> compareTexts();
      case 8 -> in(number(depth), Type.INT);
      case 9 -> in(text(), Type.TEXT);
      case 10 -> membership();
      case 11 -> flag();
      case 12 -> textTest();
      case 13 -> range();
      case 14 -> not(predicate(depth - 1));
      default -> combine(predicate(depth - 1), choice % 2 == 0, predicate(depth - 1));
    };
  }

  /** Generates a number that is not a constant, if there is any. */
  Expression number(int depth) {
    if (depth == 0 || random.nextInt(5) < 3) {
      return operand(NUMBERS);
    }
    Expression left = random.nextInt(6) == 0 ? constant(Type.INT) : number(depth - 1);
    String operator = pick(List.of("+", "+", "-", "-", "*", "/", "%"));
    if (operator.equals("/") || operator.equals("%")) {
      int divisor = 2 + random.nextInt(2);
      return calculate(left, operator, literal(String.valueOf(divisor), Type.INT, divisor));
    }
    return calculate(left, operator, numberOrConstant(depth - 1));
  }

  private Expression numberOrConstant(int depth) {
    return random.nextInt(3) > 0
        ? number(depth)
        : constant(random.nextInt(4) > 0 ? Type.INT : Type.DOUBLE);
  }

  static Expression calculate(Expression left, String operator, Expression right) {
    Type type = left.type.compareTo(right.type) > 0 ? left.type : right.type;
    Level level = "+-".contains(operator) ? Level.SUM : Level.PRODUCT;
    return new Expression(
        left.textAt(level)
            + " "
            + operator
            + " "
            + right.textAt(Level.values()[level.ordinal() + 1]),
        type,
        level,
        values -> calculate(type, left.number(values), operator, right.number(values)));
  }

  static Number calculate(Type type, Number left, String operator, Number right) {
    if (type == Type.DOUBLE) {
      return switch (operator) {
        case "+" -> left.doubleValue() + right.doubleValue();
        case "-" -> left.doubleValue() - right.doubleValue();
        case "*" -> left.doubleValue() * right.doubleValue();
        case "/" -> left.doubleValue() / right.doubleValue();
        default -> left.doubleValue() % right.doubleValue();
      };
    }
    long result =
        switch (operator) {
          case "+" -> left.longValue() + right.longValue();
          case "-" -> left.longValue() - right.longValue();
          case "*" -> left.longValue() * right.longValue();
          case "/" -> left.longValue() / right.longValue();
          default -> left.longValue() % right.longValue();
        };
    return type == Type.INT ? (Number) (int) result : (Number) result;
  }

  private Expression compareNumbers(int depth) {
    Expression left = number(depth);
    if (left.level == Level.OPERAND && random.nextInt(4) == 0) {
      return compareInAnyOrder(left, pick(OPERATORS), constant(left.type));
    }
    return compare(left, pick(OPERATORS), numberOrConstant(depth));
  }

  private Expression compareTexts() {
    return random.nextInt(6) == 0
        ? compareInAnyOrder(
            text(), pick(List.of("==", "!=")), literal("null", Type.NULLABLE_TEXT, null))
        : compareInAnyOrder(
            text(), pick(OPERATORS), random.nextBoolean() ? text() : constant(Type.TEXT));
  }

  private Expression compareInAnyOrder(Expression one, String operator, Expression other) {
    return random.nextInt(3) > 0 ? compare(one, operator, other) : compare(other, operator, one);
  }

  /** Generates a comparison of a value with another one of its kind. */
  Expression compareWithAny(Expression left) {
    return NUMBERS.contains(left.type)
        ? compare(left, pick(OPERATORS), numberOrConstant(0))
        : compare(left, pick(List.of("==", "!=")), operand(List.of(left.type)));
  }

  static Expression compare(Expression left, String operator, Expression right) {
    return comparison(
        left.textAt(Level.SUM) + " " + operator + " " + right.textAt(Level.SUM),
        values -> isTrue(left.evaluate(values), operator, right.evaluate(values)));
  }

  static boolean isTrue(Object left, String operator, Object right) {
    IntPredicate accepts =
        switch (operator) {
          case "==" -> order -> order == 0;
          case "!=" -> order -> order != 0;
          case "<" -> order -> order < 0;
          case "<=" -> order -> order <= 0;
          case ">" -> order -> order > 0;
          default -> order -> order >= 0;
        };
    if (left instanceof Number one && right instanceof Number other) {
      // adding 0.0 turns -0.0 into 0.0, which Java's operators treat as equal
      return accepts.test(
          one instanceof Double || other instanceof Double
              ? Double.compare(one.doubleValue() + 0.0, other.doubleValue() + 0.0)
              : Long.compare(one.longValue(), other.longValue()));
    }
    if (left instanceof String one && right instanceof String other) {
      return accepts.test(one.compareTo(other));
    }
    return operator.equals(Objects.equals(left, right) ? "==" : "!=");
  }

  /** Generates an abbreviated comparison, such as {@code size > 1 && < 3}. */
  private Expression range() {
    Expression value = operand(NUMBERS);
    boolean isAnd = random.nextBoolean();
    Expression whole =
        combine(
            compare(value, pick(OPERATORS), numberOrConstant(0)),
            isAnd,
            compare(value, pick(OPERATORS), numberOrConstant(0)));
    String connective = isAnd ? " && " : " || ";
    return new Expression(
        whole.text.replace(connective + value.text, connective.stripTrailing()),
        Type.BOOLEAN,
        whole.level,
        whole.function);
  }

  private Expression in(Expression value, Type type) {
    List<Expression> elements =
        Stream.generate(() ->
                random.nextInt(4) > 0
                    ? constant(type)
                    : type == Type.TEXT ? text() : operand(NUMBERS))
            .limit(1 + random.nextInt(3))
            .toList();
    boolean isNegated = random.nextInt(3) == 0;
    return comparison(
        value.textAt(Level.OPERAND)
            + (isNegated ? " not in " : " in ")
            + elements.stream().map(Expression::text).collect(Collectors.joining(", ", "(", ")")),
        values ->
            isNegated
                != elements.stream()
                    .anyMatch(each -> isTrue(value.evaluate(values), "==", each.evaluate(values))));
  }

  private Expression membership() {
    if (!has(List.of(Type.TEXTS))) {
      return compareNumbers(0);
    }
    Expression texts = operand(List.of(Type.TEXTS));
    Expression element = random.nextBoolean() ? operand(List.of(Type.TEXT)) : constant(Type.TEXT);
    String not = random.nextInt(3) == 0 ? " not" : "";
    return comparison(
        random.nextBoolean()
            ? texts.text + not + " contains " + element.text
            : element.text + not + " memberOf " + texts.text,
        values ->
            not.isEmpty()
                == ((Collection<?>) texts.evaluate(values)).contains(element.evaluate(values)));
  }

  private Expression flag() {
    if (!has(List.of(Type.BOOLEAN))) {
      return compareNumbers(0);
    }
    Expression flag = operand(List.of(Type.BOOLEAN));
    return random.nextBoolean() && !flag.text.matches("\\$\\w+") ? flag : compareWithAny(flag);
  }

  private Expression textTest() {
    if (!has(List.of(Type.TEXT))) {
      return compareNumbers(0);
    }
    Expression text = operand(List.of(Type.TEXT));
    Expression other = operand(List.of(Type.TEXT));
    return switch (random.nextInt(3)) {
      case 0 ->
          Expression.operand(
              text.text + ".startsWith(" + other.text + ")",
              Type.BOOLEAN,
              values ->
                  ((String) text.evaluate(values)).startsWith((String) other.evaluate(values)));
      case 1 ->
          Expression.operand(
              text.text + ".matches(\"a.*\")",
              Type.BOOLEAN,
              values -> ((String) text.evaluate(values)).matches("a.*"));
      default ->
          compareInAnyOrder(
              new Expression(
                  text.text + " + \"b\"",
                  Type.TEXT,
                  Level.SUM,
                  values -> text.evaluate(values) + "b"),
              "==",
              other);
    };
  }

  private static Expression not(Expression inner) {
    return Expression.operand(
        "!" + inner.textAt(Level.OPERAND), Type.BOOLEAN, values -> !inner.test(values));
  }

  private static Expression combine(Expression left, boolean isAnd, Expression right) {
    Level level = isAnd ? Level.AND : Level.OR;
    return new Expression(
        left.textAt(level) + (isAnd ? " && " : " || ") + right.textAt(level),
        Type.BOOLEAN,
        level,
        values ->
            isAnd
                ? left.test(values) && right.test(values)
                : left.test(values) || right.test(values));
  }

  private static Expression comparison(String text, Function<Map<String, Object>, Object> value) {
    return new Expression(text, Type.BOOLEAN, Level.COMPARISON, value);
  }

  private Expression text() {
    return operand(List.of(Type.TEXT, Type.NULLABLE_TEXT));
  }

  private boolean has(List<Type> types) {
    return operands.stream().anyMatch(each -> types.contains(each.type));
  }

  /** Picks a field or variable of one of the types, or a constant if there is none. */
  Expression operand(List<Type> types) {
    List<Expression> candidates = new ArrayList<>(operands);
    candidates.removeIf(each -> !types.contains(each.type));
    return candidates.isEmpty() ? constant(types.get(0)) : pick(candidates);
  }

  private Expression constant(Type type) {
    int number = random.nextInt(5) - 1;
    long large = number + pick(OFFSETS);
    String text = pick(TEXTS);
    return switch (type) {
      case INT -> literal(String.valueOf(number), type, number);
      case LONG -> literal(large + "L", type, large);
      case DOUBLE -> literal(String.valueOf(number + 0.5), type, number + 0.5);
      case BOOLEAN -> literal(String.valueOf(number > 0), type, number > 0);
      default -> literal('"' + text + '"', Type.TEXT, text);
    };
  }

  private static Expression literal(String text, Type type, Object value) {
    return Expression.operand(text, type, values -> value);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
