package dev.drover.model.config;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Represents a configured condition on node attributes, dates, operations or resources. */
public sealed interface ConditionExpression {
  /** Holds if all parts hold, or if there are none. */
  record All(List<ConditionExpression> parts) implements ConditionExpression {}

  /** Holds if at least one part holds. */
  record Any(List<ConditionExpression> parts) implements ConditionExpression {}

  /**
   * Compares a node attribute.
   *
   * @param attribute the name of the attribute
   * @param operation {@code lt}, {@code gt}, {@code lte}, {@code gte}, {@code eq}, {@code ne},
   *     {@code defined} or {@code not_defined}
   * @param type {@code string}, {@code integer}, {@code number} or {@code version}; null for the
   *     default of the operation
   * @param value the value to compare with; null for {@code defined} and {@code not_defined}
   * @param source the source of the value: {@code literal}, {@code param} or {@code meta}
   */
  record AttributeTest(
      String attribute,
      String operation,
      @Nullable String type,
      @Nullable String value,
      String source)
      implements ConditionExpression {
    /** Whether this tests if the attribute is less or greater than the value. */
    public boolean comparesOrder() {
      return operation.startsWith("lt") || operation.startsWith("gt");
    }
  }

  /**
   * Compares the time of the decision.
   *
   * @param operation {@code gt}, {@code lt}, {@code in_range} or {@code date_spec}
   * @param start an ISO 8601 date, or null
   * @param end an ISO 8601 date, or null
   * @param duration the parts of a duration that replaces {@code end} ({@code hours}, {@code
   *     months}, …); empty if there is none
   * @param spec the parts of a date specification with their ranges ({@code hours} to {@code 9-16},
   *     …), and perhaps the {@link #ZONE} that they are for; empty if there is none
   */
  record DateTest(
      String operation,
      @Nullable String start,
      @Nullable String end,
      Map<String, String> duration,
      Map<String, String> spec)
      implements ConditionExpression {
    /** The part of a date specification with a time zone such as {@code Europe/Berlin}. */
    public static final String ZONE = "zone";
  }

  /** Matches the agent of the resource that uses the setting. A null part matches everything. */
  record ResourceTest(@Nullable String standard, @Nullable String provider, @Nullable String type)
      implements ConditionExpression {}

  /** Matches the operation that uses the setting. A null interval matches every interval. */
  record OperationTest(String name, @Nullable String interval) implements ConditionExpression {}
}
