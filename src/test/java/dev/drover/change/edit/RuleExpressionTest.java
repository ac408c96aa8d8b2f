package dev.drover.change.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.format.yaml.YamlNodes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleExpressionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rack eq r1 | {attribute: rack, is: r1}",
        "pingd lt integer 1 | {attribute: pingd, less-than: 1, type: integer}",
        "kind eq string | {attribute: kind, is: string}",
        "not_defined pingd | {attribute: pingd, defined: false}",
        "op eq x | {attribute: op, is: x}",
        "date gt 2027-01-01 | {date: {after: 2027-01-01}}",
        "date in_range 2027-01-01 to 2027-02-01 | {date: {after: 2027-01-01, before: 2027-02-01}}",
        "date in_range 2027-01-01 to duration weeks=2 | {date: {after: 2027-01-01, lasting: {weeks: 2}}}",
        "date-spec hours=9-16 weekdays=1-5 | {date: {during: {hours: 9-16, weekdays: 1-5}}}",
        "resource ocf:heartbeat: | {agent: ocf:heartbeat:*}",
        "op start interval=0 | {operation: start, interval: 0}",
        "a eq 1 or (b eq 2 and c eq 3) | {any: [{attribute: a, is: 1}, {all: [{attribute: b, is: 2}, {attribute: c, is: 3}]}]}",
        "(a eq 1 or b eq 2) and c eq 3 | {all: [{any: [{attribute: a, is: 1}, {attribute: b, is: 2}]}, {attribute: c, is: 3}]}",
      })
  void becomesCondition(String expression, String condition) {
    assertEquals(condition, YamlNodes.toLine(RuleExpression.parse(List.of(expression.split(" ")))));
    assertEquals(condition, YamlNodes.toLine(RuleExpression.parse(List.of(expression))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rack is r1 | found `rack is r1` at `is`, expected a comparison: lt, gt, lte, gte, eq or ne there",
        "rack eq | found `rack eq`, expected a value after that",
        "rack eq r1 r2 | found `rack eq r1 r2` at `r2`, expected `and` or `or` there",
        "( rack eq r1 | found `( rack eq r1`, expected `)` after that",
        "rack eq r1 and | found `rack eq r1 and`, expected an expression such as `rack eq r1` after that",
        "date in_range 2027-01-01 2028-01-01 | found `date in_range 2027-01-01 2028-01-01` at `2028-01-01`, expected `to` there",
        "date-spec | found `date-spec`, expected a part of the date, such as `hours=9-16` after that",
      })
  void mistakesAreExplained(String expression, String message) {
    InvalidWordsException invalid =
        assertThrows(
            InvalidWordsException.class,
            () -> RuleExpression.parse(List.of(expression.split(" "))));
    assertEquals(message, invalid.getMessage());
  }
}
