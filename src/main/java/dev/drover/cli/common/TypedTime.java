package dev.drover.cli.common;

import dev.drover.model.DurationParser;
import dev.drover.model.IsoDateParser;
import dev.drover.model.TimeZones;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A time as people type it: a date, a time of day, or an age such as {@code 2h ago}. Without a zone
 * it is in UTC, like all times that Drover prints.
 *
 * @param precision the length of its last unit: {@code 03:12} stands for a whole minute
 */
public record TypedTime(Instant start, Duration precision) {
  private static final Duration MAX_AGE = Duration.ofDays(36_500);
  private static final int MAX_LENGTH = 100;
  private static final Pattern DAY_AND_TIME =
      Pattern.compile(
          "(?i)(?<day>today|yesterday|\\d{4}-\\d\\d?-\\d\\d?)?[T ]?"
              + "(?:(?<hour>\\d\\d?)(?=:| ?[ap]m)(?::(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?)?(?: ?(?<half>[ap])m\\b)?)?"
              + " ?(?<zone>[a-z+-]\\S*)?");

  /** Returns the last instant that the time covers. */
  public Instant end() {
    return precision.isZero() ? start : start.plus(precision).minusNanos(1);
  }

  /** Reads a time; empty if the text is none. */
  public static Optional<TypedTime> parse(String typed, Instant now) {
    String text = typed.strip().replaceAll("\\s+", " ");
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    return (text.equalsIgnoreCase("now")
            ? Optional.of(new TypedTime(now, Duration.ZERO))
            : parseDayAndTime(text, now))
        .or(() ->
            IsoDateParser.tryParse(text)
                .map(time -> new TypedTime(time.toInstant(), Duration.ofSeconds(1))))
        .or(() -> parseAge(text).map(age -> new TypedTime(now.minus(age), Duration.ZERO)));
  }

  /** Reads an age such as {@code 1h30m} or {@code 2 hours ago}. */
  private static Optional<Duration> parseAge(String text) {
    // The parser of durations would take months for minutes.
    if (text.contains("mo")) {
      return Optional.empty();
    }
    Optional<Duration> sum = Optional.of(Duration.ZERO);
    for (String part : text.split("(?<=[a-z]) ?(?=\\d)", -1)) {
      sum = sum.flatMap(known -> DurationParser.parseTyped(part).map(known::plus));
    }
    return sum.filter(age -> age.compareTo(MAX_AGE) < 0);
  }

  private static Optional<TypedTime> parseDayAndTime(String text, Instant now) {
    Matcher parts = DAY_AND_TIME.matcher(text);
    if (!parts.matches() || (parts.group("day") == null && parts.group("hour") == null)) {
      return Optional.empty();
    }
    try {
      ZoneId zone = parseZone(parts.group("zone"));
      LocalDate today = LocalDate.ofInstant(now, zone);
      LocalTime time = parseTime(parts);
      String word = Objects.requireNonNullElse(parts.group("day"), "").toLowerCase(Locale.ROOT);
      LocalDate day =
          switch (word) {
            case "" ->
                today.atTime(time).atZone(zone).toInstant().isAfter(now)
                    ? today.minusDays(1)
                    : today;
            case "today" -> today;
            case "yesterday" -> today.minusDays(1);
            default -> LocalDate.ofInstant(IsoDateParser.parse(word), ZoneOffset.UTC);
          };
      return Optional.of(
          new TypedTime(day.atTime(time).atZone(zone).toInstant(), precision(parts)));
    } catch (DateTimeException invalid) {
      return Optional.empty();
    }
  }

  private static LocalTime parseTime(Matcher parts) {
    int hour = number(parts.group("hour"));
    String half = parts.group("half");
    if (half != null) {
      if (hour < 1 || hour > 12) {
        throw new DateTimeException("no hour of a half day");
      }
      hour = hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
    }
    String nanos =
        (Objects.requireNonNullElse(parts.group("fraction"), "") + "000000000").substring(0, 9);
    return LocalTime.of(
        hour, number(parts.group("minute")), number(parts.group("second")), number(nanos));
  }

  private static int number(@Nullable String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  private static Duration precision(Matcher parts) {
    String fraction = parts.group("fraction");
    if (fraction != null) {
      return Duration.ofNanos(Long.parseLong("1" + "0".repeat(9 - fraction.length())));
    }
    if (parts.group("second") != null) {
      return Duration.ofSeconds(1);
    }
    return parts.group("hour") != null ? Duration.ofMinutes(1) : Duration.ofDays(1);
  }

  /** Reads an offset, a name such as {@code Europe/Berlin} or {@code CEST}, or {@code local}. */
  private static ZoneId parseZone(@Nullable String name) {
    if (name == null) {
      return ZoneOffset.UTC;
    }
    if (name.equalsIgnoreCase("local")) {
      return ZoneId.systemDefault();
    }
    String upperCase = name.toUpperCase(Locale.ROOT);
    return Stream.of(name, upperCase)
        .filter(TimeZones::exists)
        .findFirst()
        .map(ZoneId::of)
        .orElseGet(() -> ZoneId.from(DateTimeFormatter.ofPattern("z", Locale.US).parse(upperCase)));
  }
}
