package dev.drover.model;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses lengths of time such as {@code 10}, {@code 10s}, {@code 2min}, {@code 3d} or {@code
 * PT1H30M}. A number without a unit means seconds, a year has 365 days and a month 30.
 */
public final class DurationParser {
  /** Longer durations in milliseconds are reduced to this one, which is about 50 days. */
  static final long MAXIMUM_MILLIS = 4_294_967_295L;

  /** The same as a duration. */
  public static final Duration MAXIMUM = Duration.ofMillis(MAXIMUM_MILLIS);

  private static final OptionalLong ZERO = OptionalLong.of(0);

  /** Any text may follow the unit, as in Pacemaker: {@code 10sec} begins with {@code 10s}. */
  private static final Pattern NUMBER_WITH_UNIT =
      Pattern.compile("\\s*\\+?(\\d{1,12})\\s*(ms|us|s|m|h|d|$).*", Pattern.DOTALL);

  private static final Pattern ISO = Pattern.compile("P(?=.)((?:\\d{1,10}[YMWDHS]|T)+)");
  private static final Pattern ISO_PART = Pattern.compile("(\\d+)([YMWDHS])|T");

  private DurationParser() {}

  /**
   * Returns milliseconds from 0 to {@link #MAXIMUM_MILLIS}; 0 if the text is not a duration, as in
   * Pacemaker.
   */
  public static long parseMillisOrZero(String text) {
    return parseMillis(text).orElse(0);
  }

  /**
   * Returns milliseconds from 0 to {@link #MAXIMUM_MILLIS}.
   *
   * @return empty if the text is not a duration
   */
  public static OptionalLong parseMillis(String text) {
    if (text.equals("0")) {
      // A shortcut, because every operation that does not recur has this interval.
      return ZERO;
    }
    Duration duration = text.isEmpty() ? null : parse(text).orElse(null);
    if (duration == null) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(duration.compareTo(MAXIMUM) > 0 ? MAXIMUM_MILLIS : duration.toMillis());
  }

  /**
   * Returns a duration of any length.
   *
   * @return empty if the text is not a duration
   */
  public static Optional<Duration> parse(String text) {
    if (text.regionMatches(true, 0, "P", 0, 1)) {
      return parseIso(text.strip());
    }
    Matcher matcher = NUMBER_WITH_UNIT.matcher(text.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      return Optional.empty();
    }
    long number = Long.parseLong(matcher.group(1));
    return Optional.of(
        switch (matcher.group(2)) {
          case "ms" -> Duration.ofMillis(number);
          case "us" -> Duration.ofMillis(number / 1_000);
          case "m" -> Duration.ofMinutes(number);
          case "h" -> Duration.ofHours(number);
          case "d" -> Duration.ofDays(number);
          default -> Duration.ofSeconds(number);
        });
  }

  /**
   * Returns a duration that a user has typed, which may be a {@link CompoundDuration}.
   *
   * @return empty if the text is not a duration
   */
  public static Optional<Duration> parseTyped(String text) {
    return parse(CompoundDuration.simplify(text));
  }

  private static Optional<Duration> parseIso(String text) {
    Matcher matcher = ISO.matcher(text);
    if (matcher.matches()) {
      return sumParts(matcher.group(1));
    }
    try {
      // Also reads fractions of a second.
      return Optional.of(Duration.parse(text)).filter(duration -> !duration.isNegative());
    } catch (DateTimeParseException invalid) {
      return Optional.empty();
    }
  }

  private static Optional<Duration> sumParts(String parts) {
    Duration sum = Duration.ZERO;
    boolean isTime = false;
    boolean isEmpty = true;
    for (Matcher part = ISO_PART.matcher(parts); part.find(); ) {
      if (part.group(2) == null) {
        isTime = true;
      } else {
        isEmpty = false;
        long number = Long.parseLong(part.group(1));
        sum = sum.plus(unit(part.group(2).charAt(0), isTime).multipliedBy(number));
      }
    }
    return isEmpty ? Optional.empty() : Optional.of(sum);
  }

  private static Duration unit(char designator, boolean isTime) {
    return switch (designator) {
      case 'Y' -> Duration.ofDays(365);
      case 'M' -> isTime ? Duration.ofMinutes(1) : Duration.ofDays(30);
      case 'W' -> Duration.ofDays(7);
      case 'D' -> Duration.ofDays(1);
      case 'H' -> Duration.ofHours(1);
      default -> Duration.ofSeconds(1);
    };
  }
}
