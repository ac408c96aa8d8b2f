package dev.drover.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Represents the values of a date field for which a condition holds.
 *
 * @param low the lowest value
 * @param high the highest value
 */
public record DateRange(int low, int high) {
  private static final Pattern SYNTAX = Pattern.compile("\\s*(\\d{1,9})?(?:(-)(\\d{1,9})?)?");

  /**
   * Parses a range such as {@code 5}, {@code 9-16}, {@code 9-} or {@code -16}.
   *
   * @return empty if the text is not a range
   */
  public static Optional<DateRange> parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    if (!matcher.matches() || (matcher.group(1) == null && matcher.group(3) == null)) {
      return Optional.empty();
    }
    int low = matcher.group(1) == null ? 0 : Integer.parseInt(matcher.group(1));
    boolean isOpenEnded = matcher.group(2) != null;
    int high;
    if (matcher.group(3) != null) {
      high = Integer.parseInt(matcher.group(3));
    } else if (isOpenEnded) {
      high = Integer.MAX_VALUE;
    } else {
      high = low;
    }
    return Optional.of(new DateRange(low, high));
  }

  public boolean contains(int value) {
    return value >= low && value <= high;
  }
}
