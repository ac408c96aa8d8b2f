package dev.drover.model.fact;

import dev.drover.model.FormerName;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses values that people write: booleans in all their spellings, and numbers with a fallback.
 */
@FormerName("Words")
public final class ValueParser {
  private ValueParser() {}

  /** Reads a boolean in any spelling that Pacemaker accepts; empty for any other text. */
  @FormerName("truth")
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

  /** Reads a whole number; returns the fallback for any other text. */
  @FormerName("number")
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
