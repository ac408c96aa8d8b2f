package dev.drover.scheduler.conditions;

import dev.drover.model.VersionNumbers;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists how an attribute can relate to the value of a condition, and which operators then hold. */
public enum ValueRelation {
  LESS("ne", "lt", "lte"),
  EQUAL("eq", "lte", "gte"),
  GREATER("ne", "gt", "gte"),
  ONE_MISSING("ne"),
  BOTH_MISSING("eq");

  private static final Pattern INTEGER = Pattern.compile("\\s*([+-]?\\d{1,18})");

  /** The form of a value of the type {@code number}. */
  public static final Pattern NUMBER =
      Pattern.compile("\\s*[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");

  private final Set<String> operators;

  ValueRelation(String... operators) {
    this.operators = Set.of(operators);
  }

  boolean satisfies(String operator) {
    return operators.contains(operator);
  }

  /** Compares two values by the type of a condition, or as text if one does not have that type. */
  static ValueRelation of(AttributeTest test, @Nullable String actual, @Nullable String expected) {
    if (actual == null || expected == null) {
      return Objects.equals(actual, expected) ? BOTH_MISSING : ONE_MISSING;
    }
    String type = Objects.requireNonNullElse(test.type(), defaultType(test, actual, expected));
    Optional<Integer> typedOrder =
        switch (type) {
          case "integer" -> compare(ValueRelation::leadingInteger, actual, expected);
          case "number" -> compare(ValueRelation::number, actual, expected);
          case "version" -> Optional.of(VersionNumbers.compare(actual, expected));
          default -> Optional.empty();
        };
    return switch (Integer.signum(typedOrder.orElse(actual.compareToIgnoreCase(expected)))) {
      case -1 -> LESS;
      case 0 -> EQUAL;
      default -> GREATER;
    };
  }

  private static String defaultType(AttributeTest test, String actual, String expected) {
    if (!test.comparesOrder()) {
      return "string";
    }
    return actual.contains(".") || expected.contains(".") ? "number" : "integer";
  }

  private static <T extends Comparable<T>> Optional<Integer> compare(
      Function<String, Optional<T>> parser, String actual, String expected) {
    return parser.apply(actual).flatMap(parsed -> parser.apply(expected).map(parsed::compareTo));
  }

  private static Optional<Long> leadingInteger(String text) {
    Matcher matcher = INTEGER.matcher(text);
    return matcher.lookingAt() ? Optional.of(Long.valueOf(matcher.group(1))) : Optional.empty();
  }

  private static Optional<Double> number(String text) {
    return NUMBER.matcher(text).matches() ? Optional.of(Double.valueOf(text)) : Optional.empty();
  }
}
