package dev.drover.model;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses ISO 8601 dates.
 *
 * <p>A date is {@code 2005-04-02} or {@code 20050402}, the day of a year {@code 2005-092}, or the
 * day of a week {@code 2005-W13-6}. A {@code T} or a space and a time may follow: {@code 12:30:05}
 * or {@code 123005}, where minutes and seconds are optional. An offset such as {@code Z} or {@code
 * +02:00} may end it; the default is UTC.
 */
public final class IsoDateParser {
  private static final Pattern DATE_TIME =
      Pattern.compile(
          "([0-9W-]+)(?:[T ]([0-9:.,]+)\\s*(Z|[+-]\\d{1,2}(?::?\\d{2}(?::?\\d{2})?)?)?)?");
  private static final Pattern CALENDAR = Pattern.compile("(\\d{1,9})-(\\d{1,2})-(\\d{1,2})");
  private static final Pattern COMPACT = Pattern.compile("(\\d{4})(\\d{2})(\\d{2})");
  private static final Pattern ORDINAL = Pattern.compile("(\\d{1,9})-(\\d{1,3})");
  private static final Pattern WEEK = Pattern.compile("(\\d{1,4})-W(\\d{1,2})-([1-7])");
  private static final Pattern TIME =
      Pattern.compile("(\\d{1,2})(?::(\\d{1,2})(?::(\\d{1,2}))?)?(?:[.,]\\d*)?");
  private static final Pattern COMPACT_TIME = Pattern.compile("(\\d{2})(\\d{2})(\\d{2})?");
  private static final Pattern OFFSET = Pattern.compile("([+-])(\\d{1,2}):?(\\d{2})?:?(\\d{2})?");

  private IsoDateParser() {}

  /**
   * Parses a date.
   *
   * @throws DateTimeException if the text is not a date
   */
  public static Instant parse(String text) {
    return tryParse(text)
        .orElseThrow(() -> new DateTimeException("`" + text + "` is not an ISO 8601 date"))
        .toInstant();
  }

  /**
   * Parses a date with its offset.
   *
   * @return empty if the text is not a date
   */
  public static Optional<OffsetDateTime> tryParse(String text) {
    Matcher whole = DATE_TIME.matcher(text.strip());
    try {
      return whole.matches() ? Optional.of(toOffsetDateTime(whole)) : Optional.empty();
    } catch (DateTimeException outOfRange) {
      return Optional.empty();
    }
  }

  private static OffsetDateTime toOffsetDateTime(Matcher whole) {
    String date = whole.group(1);
    Function<MatchResult, LocalDate> ofMonth =
        m -> LocalDate.of(number(m, 1), number(m, 2), number(m, 3));
    LocalDate day =
        match(CALENDAR, date, ofMonth)
            .or(() -> match(COMPACT, date, ofMonth))
            .or(() -> match(ORDINAL, date, m -> LocalDate.ofYearDay(number(m, 1), number(m, 2))))
            .or(() -> match(WEEK, date, IsoDateParser::dayOfWeek))
            .orElseThrow(() -> new DateTimeException(date));
    return toLocalDateTime(day, whole.group(2)).atOffset(toOffset(whole.group(3)));
  }

  private static LocalDate dayOfWeek(MatchResult match) {
    String padded =
        String.format(
            Locale.ROOT, "%04d-W%02d-%d", number(match, 1), number(match, 2), number(match, 3));
    return LocalDate.parse(padded, DateTimeFormatter.ISO_WEEK_DATE);
  }

  private static LocalDateTime toLocalDateTime(LocalDate day, @Nullable String text) {
    if (text == null) {
      return day.atStartOfDay();
    }
    return match(TIME, text, m -> toLocalDateTime(day, m))
        .or(() -> match(COMPACT_TIME, text, m -> toLocalDateTime(day, m)))
        .orElseThrow(() -> new DateTimeException(text));
  }

  private static LocalDateTime toLocalDateTime(LocalDate day, MatchResult match) {
    boolean endOfDay = number(match, 1) == 24 && number(match, 2) == 0 && number(match, 3) == 0;
    return endOfDay
        ? day.plusDays(1).atStartOfDay()
        : day.atTime(LocalTime.of(number(match, 1), number(match, 2), number(match, 3)));
  }

  private static ZoneOffset toOffset(@Nullable String text) {
    if (text == null || text.equals("Z")) {
      return ZoneOffset.UTC;
    }
    return match(
            OFFSET,
            text,
            m -> {
              int sign = m.group(1).equals("-") ? -1 : 1;
              return ZoneOffset.ofHoursMinutesSeconds(
                  sign * number(m, 2), sign * number(m, 3), sign * number(m, 4));
            })
        .orElseThrow(() -> new DateTimeException(text));
  }

  private static <T> Optional<T> match(
      Pattern pattern, String text, Function<MatchResult, T> convert) {
    Matcher matcher = pattern.matcher(text);
    return matcher.matches() ? Optional.of(convert.apply(matcher)) : Optional.empty();
  }

  /** Returns the number in a group; 0 if the group is missing. */
  private static int number(MatchResult match, int group) {
    String digits = match.group(group);
    return digits == null ? 0 : Integer.parseInt(digits);
  }
}
