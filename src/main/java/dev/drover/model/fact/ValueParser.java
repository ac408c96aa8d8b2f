package dev.drover.model.fact;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses values that people write: booleans in all their spellings, and numbers with a fallback.
 */
public final class ValueParser {
  /** The exponent is limited, so that no text makes a conversion slow. */
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\d{1,100}(\\.\\d{0,100})?|\\.\\d{1,100})([eE][-+]?\\d{1,3})?");

  private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
  private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);

  private ValueParser() {}

  /** Reads a boolean in any spelling that Pacemaker accepts; empty for any other text. */
  public static Optional<Boolean> parseBoolean(String value) {
    return switch (value.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "y", "1" -> Optional.of(true);
      case "false", "no", "off", "n", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** Whether the value is any spelling of "true". */
  public static boolean isTrue(String value) {
    return parseBoolean(value).orElse(false);
  }

  /** Whether the value is any spelling of "false". */
  public static boolean isFalse(String value) {
    return !parseBoolean(value).orElse(true);
  }

  /**
   * Reads a number such as {@code 85}, {@code -0.5} or {@code 1e3}. Any other text gives NaN, for
   * which no comparison in a rule's condition is true.
   */
  public static double parseDecimal(String value) {
    return parseExactly(value).map(BigDecimal::doubleValue).orElse(Double.NaN);
  }

  /**
   * Reads the whole part of a number, such as 99 of 99.5; returns the fallback for any other text.
   */
  public static long parseWholePart(String value, long fallback) {
    return parseExactly(value)
        .map(number -> number.max(MIN_LONG).min(MAX_LONG).longValue())
        .orElse(fallback);
  }

  private static Optional<BigDecimal> parseExactly(String value) {
    return Optional.of(value.strip()).filter(DECIMAL.asMatchPredicate()).map(BigDecimal::new);
  }

  /** Reads a whole number; returns the fallback for any other text. */
  public static long parseLong(String value, long fallback) {
    if (value.isEmpty() || Character.isLetter(value.charAt(0))) {
      // most values are no numbers, and throwing an exception for each would be slow
      return fallback;
    }
    try {
      return Long.parseLong(value.strip());
    } catch (NumberFormatException notANumber) {
      return fallback;
    }
  }
}
