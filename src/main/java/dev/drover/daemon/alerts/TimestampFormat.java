package dev.drover.daemon.alerts;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats times as GNU {@code date(1)} does in the C locale. */
final class TimestampFormat {
  /** Matches flags, width and conversion. The modifiers E and O have no effect in the C locale. */
  private static final Pattern DIRECTIVE =
      Pattern.compile("%([-_0^#]*)(\\d{0,3})[EO]?(:{1,3}z|[A-Za-z%])");

  private static final int NANO_DIGITS = 9;
  private static final int DAYS_PER_WEEK = 7;

  /** The value of a conversion, with the width and padding that apply if the format has none. */
  private record Field(String value, int width, char padding) {
    static Field zeroPadded(long number, int width) {
      return new Field(Long.toString(number), width, '0');
    }

    static Field spacePadded(int number) {
      return new Field(Integer.toString(number), 2, ' ');
    }

    static Field text(String text) {
      return new Field(text, 0, ' ');
    }
  }

  private TimestampFormat() {}

  /**
   * Formats a time. {@code %6N} is the fraction of a second with six digits. Unknown conversions
   * stay as they are.
   */
  static String format(String format, ZonedDateTime time) {
    return DIRECTIVE
        .matcher(format)
        .replaceAll(found -> Matcher.quoteReplacement(replace(found, time)));
  }

  private static String replace(MatchResult directive, ZonedDateTime time) {
    String flags = directive.group(1);
    int width = directive.group(2).isEmpty() ? 0 : Integer.parseInt(directive.group(2));
    String conversion = directive.group(3);
    if (conversion.equals("N")) {
      int digits = width == 0 ? NANO_DIGITS : width;
      return (String.format(Locale.ROOT, "%09d", time.getNano()) + "0".repeat(digits))
          .substring(0, digits);
    }
    Field field = convert(conversion, time);
    if (field == null) {
      return directive.group();
    }
    String value = changeCase(field.value(), conversion, flags);
    int missing = Math.max(0, (width == 0 ? field.width() : width) - value.length());
    return padding(flags, field).repeat(missing) + value;
  }

  /** Returns what fills a field. If there are several flags for that, the last one applies. */
  private static String padding(String flags, Field field) {
    String paddingFlags = flags.replaceAll("[#^]", "");
    if (paddingFlags.isEmpty()) {
      return String.valueOf(field.padding());
    }
    if (paddingFlags.endsWith("-")) {
      return "";
    }
    return paddingFlags.endsWith("_") ? " " : "0";
  }

  private static String changeCase(String value, String conversion, String flags) {
    boolean isSwapped = flags.contains("#");
    if (conversion.equals("P") || (isSwapped && "pZ".contains(conversion))) {
      return value.toLowerCase(Locale.ROOT);
    }
    return flags.contains("^") || (isSwapped && "aAbBh".contains(conversion))
        ? value.toUpperCase(Locale.ROOT)
        : value;
  }

  private static @Nullable Field convert(String conversion, ZonedDateTime time) {
    int weekday = time.getDayOfWeek().getValue();
    int hourOfHalfDay = (time.getHour() + 11) % 12 + 1;
    return switch (conversion) {
      case "Y" -> Field.zeroPadded(time.getYear(), 4);
      case "C" -> Field.zeroPadded(time.getYear() / 100, 2);
      case "y" -> Field.zeroPadded(time.getYear() % 100, 2);
      case "G" -> Field.zeroPadded(time.get(IsoFields.WEEK_BASED_YEAR), 4);
      case "g" -> Field.zeroPadded(time.get(IsoFields.WEEK_BASED_YEAR) % 100, 2);
      case "q" -> Field.zeroPadded(time.get(IsoFields.QUARTER_OF_YEAR), 1);
      case "m" -> Field.zeroPadded(time.getMonthValue(), 2);
      case "V" -> Field.zeroPadded(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR), 2);
      case "U" -> weekOfYear(time, weekday % DAYS_PER_WEEK);
      case "W" -> weekOfYear(time, weekday - 1);
      case "j" -> Field.zeroPadded(time.getDayOfYear(), 3);
      case "d" -> Field.zeroPadded(time.getDayOfMonth(), 2);
      case "e" -> Field.spacePadded(time.getDayOfMonth());
      case "u" -> Field.zeroPadded(weekday, 1);
      case "w" -> Field.zeroPadded(weekday % DAYS_PER_WEEK, 1);
      case "H" -> Field.zeroPadded(time.getHour(), 2);
      case "k" -> Field.spacePadded(time.getHour());
      case "I" -> Field.zeroPadded(hourOfHalfDay, 2);
      case "l" -> Field.spacePadded(hourOfHalfDay);
      case "M" -> Field.zeroPadded(time.getMinute(), 2);
      case "S" -> Field.zeroPadded(time.getSecond(), 2);
      case "s" -> Field.zeroPadded(time.toEpochSecond(), 1);
      case "a" -> byPattern("EEE", time);
      case "A" -> byPattern("EEEE", time);
      case "b", "h" -> byPattern("MMM", time);
      case "B" -> byPattern("MMMM", time);
      case "p", "P" -> byPattern("a", time);
      case "Z" -> byPattern("zzz", time);
      case "z" -> byPattern("xx", time);
      case ":z" -> byPattern("xxx", time);
      case "::z" -> byPattern("xxx':00'", time);
      case ":::z" -> Field.text(format("%:z", time).replaceFirst(":00$", ""));
      case "c" -> Field.text(format("%a %b %e %T %Y", time));
      case "D", "x" -> Field.text(format("%m/%d/%y", time));
      case "F" -> Field.text(format("%Y-%m-%d", time));
      case "r" -> Field.text(format("%I:%M:%S %p", time));
      case "R" -> Field.text(format("%H:%M", time));
      case "T", "X" -> Field.text(format("%H:%M:%S", time));
      case "n" -> Field.text("\n");
      case "t" -> Field.text("\t");
      case "%" -> Field.text("%");
      default -> null;
    };
  }

  /** Returns the number of the week. Days before the first complete week are in week 0. */
  private static Field weekOfYear(ZonedDateTime time, int daysSinceStartOfWeek) {
    return Field.zeroPadded(
        (time.getDayOfYear() - 1 - daysSinceStartOfWeek + DAYS_PER_WEEK) / DAYS_PER_WEEK, 2);
  }

  private static Field byPattern(String pattern, ZonedDateTime time) {
    return Field.text(DateTimeFormatter.ofPattern(pattern, Locale.US).format(time));
  }
}
