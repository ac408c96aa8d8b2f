package dev.drover.format.configuration;

import dev.drover.model.DateRange;
import dev.drover.model.IsoDateParser;
import dev.drover.model.TimeZones;
import dev.drover.model.config.ConditionExpression.DateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes a part of a condition on the date because of which the condition never holds.
 *
 * @param part the name of the part: {@code start}, {@code end}, or a field such as {@code hours}
 * @param expected the valid alternatives, as the end of a sentence that begins with "expected"
 */
public record DateMistake(String part, String found, String expected) {
  private static final Map<String, DateRange> VALID_RANGES =
      Map.of(
          "seconds", new DateRange(0, 59),
          "minutes", new DateRange(0, 59),
          "hours", new DateRange(0, 23),
          "monthdays", new DateRange(1, 31),
          "weekdays", new DateRange(1, 7),
          "yeardays", new DateRange(1, 366),
          "months", new DateRange(1, 12),
          "weeks", new DateRange(1, 53));

  private static final Pattern NUMBER = Pattern.compile("\\s*[+-]?\\d{1,9}\\s*");

  /** Returns the mistakes in a condition. */
  public static List<DateMistake> find(DateTest test) {
    List<DateMistake> mistakes = new ArrayList<>();
    addIfNoDate("start", test.start(), mistakes);
    addIfNoDate("end", test.end(), mistakes);
    test.duration()
        .forEach((unit, number) -> {
          if (!NUMBER.matcher(number).matches()) {
            mistakes.add(new DateMistake(unit, number, "a whole number of " + unit));
          }
        });
    test.spec()
        .forEach((field, value) -> {
          if (!field.equals(DateTest.ZONE)) {
            addIfImpossible(field, value, mistakes);
          } else if (!TimeZones.exists(value)) {
            mistakes.add(new DateMistake(field, value, TimeZones.EXPECTATION));
          }
        });
    return mistakes;
  }

  private static void addIfNoDate(String part, @Nullable String date, List<DateMistake> mistakes) {
    if (date != null && IsoDateParser.tryParse(date).isEmpty()) {
      mistakes.add(new DateMistake(part, date, "a valid date, such as 2026-01-31T12:00:00Z"));
    }
  }

  private static void addIfImpossible(String field, String text, List<DateMistake> mistakes) {
    DateRange valid = VALID_RANGES.get(field);
    String limits = valid == null ? "" : " from " + valid.low() + " to " + valid.high();
    Optional<DateRange> range = DateRange.parse(text);
    if (range.isEmpty()) {
      mistakes.add(new DateMistake(field, text, field + limits + ", such as 5 or 1-5"));
    } else if (range.get().low() > range.get().high()) {
      mistakes.add(
          new DateMistake(
              field, text, "the lower number first; two conditions of `any` can join two ranges"));
    } else if (valid != null
        && (range.get().low() > valid.high() || range.get().high() < valid.low())) {
      mistakes.add(new DateMistake(field, text, field + limits));
    }
  }
}
