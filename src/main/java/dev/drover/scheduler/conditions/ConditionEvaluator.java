package dev.drover.scheduler.conditions;

import dev.drover.model.AgentId;
import dev.drover.model.DateRange;
import dev.drover.model.DurationParser;
import dev.drover.model.IsoDateParser;
import dev.drover.model.TimeZones;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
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
    private static final Map<String, ChronoUnit> DURATION_UNITS = new LinkedHashMap<>();

    static {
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
      return spec.entrySet().stream()
          .allMatch(part -> matchesPart(now, part.getKey(), part.getValue()));
    }

    /** Tests one part of a date. Other keys, such as the time zone, exclude no date. */
    private static boolean matchesPart(ZonedDateTime now, String key, String range) {
      IntPredicate isInRange =
          value -> DateRange.parse(range).filter(parsed -> parsed.contains(value)).isPresent();
      return switch (key) {
        case "seconds" -> isInRange.test(now.getSecond());
        case "minutes" -> isInRange.test(now.getMinute());
        case "hours" -> isInRange.test(now.getHour());
        case "weekdays" -> isInRange.test(now.getDayOfWeek().getValue());
        case "monthdays" -> isInRange.test(now.getDayOfMonth());
        case "yeardays" -> isInRange.test(now.getDayOfYear());
        case "weeks" -> isInRange.test(now.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
        case "months" -> isInRange.test(now.getMonthValue());
        case "years" -> isInRange.test(now.getYear());
        case "weekyears" -> isInRange.test(now.get(IsoFields.WEEK_BASED_YEAR));
        default -> true;
      };
    }
  }

  /** Evaluates conditions on node attributes. */
  public static final class AttributeConditions {
    private static final Pattern GROUP_REFERENCE = Pattern.compile("%(\\d)");

    private AttributeConditions() {}

    static boolean holds(AttributeTest test, ConditionContext context) {
      String actual =
          context
              .nodeAttributes()
              .get(insertPatternGroups(test.attribute(), context.patternGroups()));
      String value = test.value();
      if (value == null) {
        return test.operation().equals(actual == null ? "not_defined" : "defined");
      }
      String expected =
          switch (test.source()) {
            case "param" -> context.parameters().get(value);
            case "meta" -> context.meta().get(value);
            default -> value;
          };
      return ValueRelation.of(test, actual, expected).satisfies(test.operation());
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
          .replaceAll(match -> {
            int group = Integer.parseInt(match.group(1));
            return Matcher.quoteReplacement(group < groups.size() ? groups.get(group) : "");
          });
    }
  }
}
