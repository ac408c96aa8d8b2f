package dev.drover.scheduler.conditions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.AgentId;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.All;
import dev.drover.model.config.ConditionExpression.Any;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.config.ConditionExpression.OperationTest;
import dev.drover.model.config.ConditionExpression.ResourceTest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionEvaluatorTest {
  /** A Wednesday in week 20 of 2024. */
  private static final ConditionContext NOON =
      ConditionContext.atTime(Instant.parse("2024-05-15T12:00:00Z"));

  private static boolean compare(
      @Nullable String actual, String operation, @Nullable String type, String expected) {
    Map<String, String> node = actual == null ? Map.of() : Map.of("rack", actual);
    return ConditionEvaluator.holds(
        new AttributeTest("rack", operation, type, expected, "literal"), NOON.onNode(node));
  }

  @ParameterizedTest
  @CsvSource({
    "10, gt, , 9, true",
    "10, gt, string, 9, false",
    "abc, eq, , ABC, true",
    "9.5, lt, , 10, true",
    "9.5, lt, integer, 10, true",
    "9.5, eq, integer, 9, true",
    "nine, lt, integer, 10, false",
    "1.10, gt, version, 1.9, true",
    "1.10, gt, number, 1.9, false",
    "1.0, eq, version, 1, true",
    "2, gte, , 2, true",
    "2, lte, , 1, false",
    "two, gt, , three, true",
    "01, eq, , 1, false",
    "1.5, gt, , 1.2, true",
    "10GB, gt, integer, 9GB, true",
    "10GB, gt, number, 9GB, false",
    "1e2, eq, number, 100, true",
    "1.2-rc1, eq, version, 1.2, true",
    "new, eq, version, 0, true",
    "1, ne, , , false",
    ", eq, , x, false",
    ", ne, , x, true",
    ", lt, , x, false"
  })
  void comparesByType(
      String actual, String operation, String type, String expected, boolean holds) {
    assertEquals(holds, compare(actual, operation, type, expected));
  }

  @Test
  void definedTestsExistenceOnly() {
    ConditionContext context = NOON.onNode(Map.of("rack", ""));
    assertTrue(
        ConditionEvaluator.holds(
            new AttributeTest("rack", "defined", null, null, "literal"), context));
    assertFalse(
        ConditionEvaluator.holds(
            new AttributeTest("rack", "not_defined", null, null, "literal"), context));
    assertTrue(
        ConditionEvaluator.holds(
            new AttributeTest("row", "not_defined", null, null, "literal"), context));
    assertFalse(
        ConditionEvaluator.holds(
            new AttributeTest("rack", "defined", null, "r1", "literal"), context),
        "invalid with a value");
  }

  @Test
  void readsExpectedValueFromTheResource() {
    ConditionContext context =
        NOON.onNode(Map.of("site", "b")).forResource(Map.of("where", "b"), Map.of("home", "a"));
    assertTrue(
        ConditionEvaluator.holds(new AttributeTest("site", "eq", null, "where", "param"), context));
    assertFalse(
        ConditionEvaluator.holds(new AttributeTest("site", "eq", null, "home", "meta"), context));
    assertFalse(
        ConditionEvaluator.holds(
            new AttributeTest("site", "eq", null, "nowhere", "meta"), context));
  }

  @Test
  void insertsPatternGroupsIntoTheAttributeName() {
    ConditionContext context =
        NOON.onNode(Map.of("allow-db", "1")).withPatternGroups(List.of("ip-db", "db"));
    assertTrue(
        ConditionEvaluator.holds(
            new AttributeTest("allow-%1", "eq", null, "1", "literal"), context));
    assertFalse(
        ConditionEvaluator.holds(
            new AttributeTest("allow-%2", "eq", null, "1", "literal"), context));
  }

  private static boolean holdsForDate(
      String operation, @Nullable String start, @Nullable String end) {
    return ConditionEvaluator.holds(new DateTest(operation, start, end, Map.of(), Map.of()), NOON);
  }

  @Test
  void comparesDatesWithTheCurrentTime() {
    assertTrue(holdsForDate("gt", "2024-05-15 11:59:59", null));
    assertFalse(holdsForDate("gt", "2024-05-15 12:00:00", null));
    assertTrue(holdsForDate("lt", null, "2024-05-15 12:00:01"));
    assertFalse(holdsForDate("lt", null, "2024-05-15 12:00:00"));
    assertTrue(
        holdsForDate("in_range", "2024-05-15 12:00:00", "2024-05-15 12:00:00"),
        "both ends belong to the range");
    assertTrue(holdsForDate("in_range", null, "2024-06-01"));
    assertFalse(holdsForDate("in_range", "2024-05-15 14:30:00+02:00", null));
    assertFalse(holdsForDate("in_range", null, null));
    assertFalse(
        holdsForDate("in_range", "someday", "2024-06-01"),
        "an invalid start makes the range invalid");
  }

  @Test
  void computesTheEndOfARangeFromItsDuration() {
    assertTrue(holdsWithinDuration("2024-05-15 11:00", Map.of("hours", "1")));
    assertFalse(holdsWithinDuration("2024-05-15 11:00", Map.of("minutes", "59")));
    assertTrue(holdsWithinDuration("2024-04-30", Map.of("months", "1")));
    assertFalse(holdsWithinDuration("2024-05-15 11:00", Map.of("hours", "one")));
  }

  private static boolean holdsWithinDuration(String start, Map<String, String> duration) {
    return ConditionEvaluator.holds(
        new DateTest("in_range", start, null, duration, Map.of()), NOON);
  }

  @ParameterizedTest
  @CsvSource({
    "hours, 9-16, true",
    "hours, 12, true",
    "hours, 13-, false",
    "hours, -12, true",
    "weekdays, 1-5, true",
    "weekdays, 6-7, false",
    "weeks, 20, true",
    "yeardays, 136, true",
    "monthdays, 1-7, false",
    "years, 2024-, true",
    "hours, noon, false",
    "hours, -, false"
  })
  void matchesDateFieldsWithRanges(String field, String range, boolean holds) {
    ConditionExpression test =
        new DateTest("date_spec", null, null, Map.of(), Map.of(field, range));
    assertEquals(holds, ConditionEvaluator.holds(test, NOON));
  }

  @ParameterizedTest
  @CsvSource({
    "UTC, 12, true",
    "Europe/Berlin, 14, true",
    "Europe/Berlin, 12, false",
    "Mars, 12, false"
  })
  void matchesHoursInATimeZone(String zone, String hours, boolean holds) {
    ConditionExpression test =
        new DateTest("date_spec", null, null, Map.of(), Map.of("hours", hours, "zone", zone));
    assertEquals(holds, ConditionEvaluator.holds(test, NOON));
  }

  @Test
  void matchesResourcesAndOperations() {
    ConditionContext monitor =
        NOON.withAgent(new AgentId("ocf", "heartbeat", "IPaddr2")).forOperation("monitor", 10_000);
    assertTrue(ConditionEvaluator.holds(new ResourceTest("ocf", "heartbeat", null), monitor));
    assertFalse(ConditionEvaluator.holds(new ResourceTest("ocf", "heartbeat", "Dummy"), monitor));
    assertFalse(ConditionEvaluator.holds(new ResourceTest("ocf", null, null), NOON));
    assertTrue(ConditionEvaluator.holds(new OperationTest("monitor", null), monitor));
    assertTrue(ConditionEvaluator.holds(new OperationTest("monitor", "10s"), monitor));
    assertFalse(ConditionEvaluator.holds(new OperationTest("monitor", "20s"), monitor));
    assertFalse(ConditionEvaluator.holds(new OperationTest("start", null), monitor));
  }

  @Test
  void combinesConditions() {
    ConditionExpression always = new All(List.of());
    ConditionExpression never = new Any(List.of());
    assertTrue(ConditionEvaluator.holds(new Any(List.of(never, always)), NOON));
    assertFalse(ConditionEvaluator.holds(new All(List.of(always, never)), NOON));
  }

  @ParameterizedTest
  @CsvSource({"eq, true", "ne, false", "lte, false", "gte, false"})
  void missingAttributeEqualsMissingParameter(String operation, boolean holds) {
    assertEquals(
        holds,
        ConditionEvaluator.holds(
            new AttributeTest("site", operation, null, "where", "param"), NOON));
  }

  @ParameterizedTest
  @CsvSource({
    "seconds, 36",
    "minutes, 25",
    "weekdays, 7",
    "months, 1",
    "weeks, 53",
    "years, 2027",
    "weekyears, 2026"
  })
  void readsPartsOfADateAtTheTurnOfTheYear(String part, int value) {
    ConditionContext sunday = ConditionContext.atTime(Instant.parse("2027-01-03T14:25:36Z"));
    for (int tried : List.of(value - 1, value)) {
      DateTest test =
          new DateTest("date_spec", null, null, Map.of(), Map.of(part, Integer.toString(tried)));
      assertEquals(tried == value, ConditionEvaluator.holds(test, sunday));
    }
  }
}
