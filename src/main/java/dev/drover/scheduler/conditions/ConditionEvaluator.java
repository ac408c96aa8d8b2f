package dev.drover.scheduler.conditions;

import dev.drover.model.AgentId;
import dev.drover.model.DateRange;
import dev.drover.model.DurationParser;
import dev.drover.model.IsoDateParser;
import dev.drover.model.TimeZones;
import dev.drover.model.VersionNumbers;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates conditions. An invalid condition does not hold. */
public final class ConditionEvaluator {
  private ConditionEvaluator() {}

  public static boolean holds(ConditionExpression expression, ConditionContext context) {
    if (expression instanceof ConditionExpression.All all) {
      return all.parts().stream().allMatch(part -> holds(part, context));
    }
    if (expression instanceof ConditionExpression.Any any) {
      return any.parts().stream().anyMatch(part -> holds(part, context));
    }
    if (expression instanceof ConditionExpression.AttributeTest test) {
      return AttributeConditions.holds(test, context);
    }
    if (expression instanceof ConditionExpression.DateTest test) {
      return DateConditions.holds(test, context.now());
    }
    if (expression instanceof ConditionExpression.ResourceTest test) {
      return holds(test, context.agent());
    }
    return holds((ConditionExpression.OperationTest) expression, context);
  }

  private static boolean holds(ConditionExpression.ResourceTest test, @Nullable AgentId agent) {
    return matches(test.standard(), agent == null ? null : agent.standard())
        && matches(test.provider(), agent == null ? null : agent.provider())
        && matches(test.type(), agent == null ? null : agent.type());
  }

  private static boolean matches(@Nullable String expected, @Nullable String actual) {
    return expected == null || expected.equals(actual);
  }

  private static boolean holds(ConditionExpression.OperationTest test, ConditionContext context) {
    return test.name().equals(context.operation())
        && (test.interval() == null
            || DurationParser.parseMillisOrZero(test.interval()) == context.intervalMs());
  }

  /** Evaluates conditions on the date. */
  private static final class DateConditions {
    private static final Map<String, TemporalField> DATE_FIELDS = new LinkedHashMap<>();
    private static final Map<String, ChronoUnit> DURATION_UNITS = new LinkedHashMap<>();

    static {
      DATE_FIELDS.put("years", ChronoField.YEAR);
      DATE_FIELDS.put("months", ChronoField.MONTH_OF_YEAR);
      DATE_FIELDS.put("monthdays", ChronoField.DAY_OF_MONTH);
      DATE_FIELDS.put("hours", ChronoField.HOUR_OF_DAY);
      DATE_FIELDS.put("minutes", ChronoField.MINUTE_OF_HOUR);
      DATE_FIELDS.put("seconds", ChronoField.SECOND_OF_MINUTE);
      DATE_FIELDS.put("yeardays", ChronoField.DAY_OF_YEAR);
      DATE_FIELDS.put("weekyears", IsoFields.WEEK_BASED_YEAR);
      DATE_FIELDS.put("weeks", IsoFields.WEEK_OF_WEEK_BASED_YEAR);
      DATE_FIELDS.put("weekdays", ChronoField.DAY_OF_WEEK);
      // Long units are added first, so that a month after January 31 is the end of February.
      DURATION_UNITS.put("years", ChronoUnit.YEARS);
      DURATION_UNITS.put("months", ChronoUnit.MONTHS);
      DURATION_UNITS.put("weeks", ChronoUnit.WEEKS);
      DURATION_UNITS.put("days", ChronoUnit.DAYS);
      DURATION_UNITS.put("hours", ChronoUnit.HOURS);
      DURATION_UNITS.put("minutes", ChronoUnit.MINUTES);
      DURATION_UNITS.put("seconds", ChronoUnit.SECONDS);
    }

    private DateConditions() {}

    static boolean holds(DateTest test, Instant clock) {
      OffsetDateTime now = clock.atOffset(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS);
      return switch (test.operation()) {
        case "gt" -> parse(test.start()).filter(start -> now.isAfter(start)).isPresent();
        case "lt" -> parse(test.end()).filter(end -> now.isBefore(end)).isPresent();
        case "in_range" -> isInRange(test, now);
        case "date_spec" -> matchesDateFields(test.spec(), now);
        default -> false;
      };
    }

    private static Optional<OffsetDateTime> parse(@Nullable String text) {
      return text == null ? Optional.empty() : IsoDateParser.tryParse(text);
    }

    private static boolean isInRange(DateTest test, OffsetDateTime now) {
      Optional<OffsetDateTime> start = parse(test.start());
      Optional<OffsetDateTime> end = parse(test.end());
      boolean isInvalid =
          (test.start() != null && start.isEmpty()) || (test.end() != null && end.isEmpty());
      if (isInvalid || (start.isEmpty() && end.isEmpty())) {
        return false;
      }
      if (end.isEmpty() && !test.duration().isEmpty()) {
        end = addDuration(start.get(), test.duration());
        if (end.isEmpty()) {
          return false;
        }
      }
      return (start.isEmpty() || !now.isBefore(start.get()))
          && (end.isEmpty() || !now.isAfter(end.get()));
    }

    private static Optional<OffsetDateTime> addDuration(
        OffsetDateTime start, Map<String, String> duration) {
      OffsetDateTime end = start;
      try {
        for (Map.Entry<String, ChronoUnit> field : DURATION_UNITS.entrySet()) {
          end =
              end.plus(
                  Integer.parseInt(duration.getOrDefault(field.getKey(), "0").strip()),
                  field.getValue());
        }
      } catch (DateTimeException | NumberFormatException unusable) {
        return Optional.empty();
      }
      return Optional.of(end);
    }

    private static boolean matchesDateFields(Map<String, String> spec, OffsetDateTime utc) {
      String zone = spec.getOrDefault(DateTest.ZONE, "UTC");
      if (!TimeZones.exists(zone)) {
        return false;
      }
      ZonedDateTime now = TimeZones.at(utc.toInstant(), zone);
      for (Map.Entry<String, TemporalField> field : DATE_FIELDS.entrySet()) {
        String range = spec.get(field.getKey());
        if (range != null
            && !DateRange.parse(range)
                .map(parsed -> parsed.contains(now.get(field.getValue())))
                .orElse(false)) {
          return false;
        }
      }
      return true;
    }
  }

  /** Evaluates conditions on node attributes. */
  public static final class AttributeConditions {
    private static final Pattern INTEGER = Pattern.compile("\\s*([+-]?\\d{1,18})");
    private static final Pattern NUMBER =
        Pattern.compile("\\s*[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
    private static final Pattern GROUP_REFERENCE = Pattern.compile("%(\\d)");

    private AttributeConditions() {}

    static boolean holds(AttributeTest test, ConditionContext context) {
      String actual =
          context
              .nodeAttributes()
              .get(insertPatternGroups(test.attribute(), context.patternGroups()));
      boolean testsExistence =
          test.operation().equals("defined") || test.operation().equals("not_defined");
      if (testsExistence) {
        return test.value() == null && (actual != null) == test.operation().equals("defined");
      }
      if (test.value() == null) {
        return false;
      }
      String expected = expectedValue(test.value(), test.source(), context);
      int comparison = compare(actual, expected, comparisonType(test, actual, expected));
      return switch (test.operation()) {
        case "eq" -> comparison == 0;
        case "ne" -> comparison != 0;
        default ->
            actual != null && expected != null && matchesInequality(test.operation(), comparison);
      };
    }

    private static boolean matchesInequality(String operation, int comparison) {
      return switch (operation) {
        case "lt" -> comparison < 0;
        case "lte" -> comparison <= 0;
        case "gt" -> comparison > 0;
        case "gte" -> comparison >= 0;
        default -> false;
      };
    }

    private static @Nullable String expectedValue(
        String value, String source, ConditionContext context) {
      return switch (source) {
        case "param" -> context.parameters().get(value);
        case "meta" -> context.meta().get(value);
        default -> value;
      };
    }

    /**
     * Returns the type of a comparison. By default, equality compares text, and other comparisons
     * numbers: integers, unless a value has a decimal point.
     */
    private static String comparisonType(
        AttributeTest test, @Nullable String actual, @Nullable String expected) {
      if (test.type() != null) {
        return test.type();
      }
      if (test.operation().equals("eq") || test.operation().equals("ne")) {
        return "string";
      }
      boolean isDecimal =
          (actual != null && actual.contains(".")) || (expected != null && expected.contains("."));
      return isDecimal ? "number" : "integer";
    }

    /**
     * Compares two values. A missing value is the lowest. Values that are not numbers are compared
     * as text, and an integer ends at its decimal point.
     */
    private static int compare(@Nullable String actual, @Nullable String expected, String type) {
      if (actual == null || expected == null) {
        return Boolean.compare(actual != null, expected != null);
      }
      if (type.equals("integer")) {
        Matcher one = INTEGER.matcher(actual);
        Matcher other = INTEGER.matcher(expected);
        if (one.lookingAt() && other.lookingAt()) {
          return Long.compare(Long.parseLong(one.group(1)), Long.parseLong(other.group(1)));
        }
      }
      if (type.equals("number") && matchBoth(NUMBER, actual, expected)) {
        return Double.compare(Double.parseDouble(actual), Double.parseDouble(expected));
      }
      return type.equals("version")
          ? VersionNumbers.compare(actual, expected)
          : actual.compareToIgnoreCase(expected);
    }

    private static boolean matchBoth(Pattern pattern, String one, String other) {
      return pattern.matcher(one).matches() && pattern.matcher(other).matches();
    }

    /**
     * Replaces {@code %0} to {@code %9} by the text that each group of a name pattern matched.
     * Without groups, the text is not changed.
     */
    public static String insertPatternGroups(String text, List<String> groups) {
      if (groups.isEmpty()) {
        return text;
      }
      return GROUP_REFERENCE
          .matcher(text)
          .replaceAll(
              match -> {
                int group = Integer.parseInt(match.group(1));
                return Matcher.quoteReplacement(group < groups.size() ? groups.get(group) : "");
              });
    }
  }
}
