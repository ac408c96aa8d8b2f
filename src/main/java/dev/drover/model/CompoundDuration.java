package dev.drover.model;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Converts durations with a fraction or several units, such as {@code 1.5min} and {@code 1m30s}.
 *
 * <p>They are converted where people write them, because a CIB gives them another meaning: there,
 * only the first whole number and its unit count.
 */
public final class CompoundDuration {
  private static final String UNIT = "(msec|ms|sec|s|min|m|hr|h|d)";
  private static final String NUMBER = "(\\d{1,9}(\\.\\d{1,9})?)";

  /** The form, without anchors. Java and JSON Schema both understand it. */
  public static final String REGEX =
      "\\d{1,9}\\.\\d{1,9}" + UNIT + "|" + NUMBER + UNIT + "( ?" + NUMBER + UNIT + "){1,4}";

  private static final Pattern WHOLE = Pattern.compile(REGEX);
  private static final Pattern PART = Pattern.compile(NUMBER + UNIT);
  private static final Pattern IN_LIST = Pattern.compile("(?<=^|[:=])(" + REGEX + ")(?=$|[; ,])");

  private CompoundDuration() {}

  /**
   * Returns such a duration in whole seconds or milliseconds, such as {@code 90s}. Returns any
   * other text as it is, also a fraction of a millisecond.
   */
  public static String simplify(String text) {
    if (!WHOLE.matcher(text).matches()) {
      return text;
    }
    BigDecimal millis =
        PART.matcher(text)
            .results()
            .map(CompoundDuration::toMillis)
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    return format(millis.movePointLeft(3), "s").or(() -> format(millis, "ms")).orElse(text);
  }

  /** Simplifies one duration, or each value of a map such as {@code a:0.5s;b:1m30s}. */
  public static String simplifyValues(String text) {
    return IN_LIST.matcher(text).replaceAll(value -> simplify(value.group()));
  }

  private static Optional<String> format(BigDecimal number, String unit) {
    BigDecimal plain = number.stripTrailingZeros();
    return plain.scale() <= 0 ? Optional.of(plain.toPlainString() + unit) : Optional.empty();
  }

  private static BigDecimal toMillis(MatchResult part) {
    long unit = DurationParser.parseMillisOrZero("1" + part.group(3));
    return new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit));
  }
}
