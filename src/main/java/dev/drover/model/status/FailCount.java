package dev.drover.model.status;

import dev.drover.model.Score;
import dev.drover.model.fact.ValueParser;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * States how often a resource failed on a node.
 *
 * @param count the sum over all operations; INFINITY if the resource must not run there again
 * @param lastFailure the time of the last failure, in seconds since 1970; null if unknown
 */
public record FailCount(Score count, @Nullable Long lastFailure) {
  /** The start of the names of node attributes that count failures. */
  public static final String PREFIX = "fail-count-";

  /** The start of the names of node attributes with the time of the last failure. */
  public static final String LAST_FAILURE_PREFIX = "last-failure-";

  private static final Pattern WITHOUT_OPERATION =
      Pattern.compile("^(fail-count|last-failure)-[^#]+$");
  private static final Pattern ATTRIBUTE =
      Pattern.compile("(fail-count-|last-failure-|" + FailureTimes.PREFIX + ")(.+)#.+_\\d+");

  /**
   * Returns whether a node attribute contains failures of a resource or of one of its instances.
   *
   * @param resource the name without an instance number
   */
  public static boolean contains(String attribute, String resource) {
    Matcher matcher = ATTRIBUTE.matcher(attribute);
    return matcher.matches() && InstanceName.primitiveOf(matcher.group(2)).equals(resource);
  }

  /**
   * Returns node attributes in which each failure names an operation. Pacemaker 1.1.15 recorded
   * none, so its failures count as those of a probe.
   */
  public static Map<String, String> withOperations(Map<String, String> attributes) {
    Map<String, String> named = new LinkedHashMap<>();
    attributes.forEach((name, value) ->
        named.put(WITHOUT_OPERATION.matcher(name).replaceFirst("$0#monitor_0"), value));
    return named;
  }

  /** Returns the attributes that contain the failures of some primitives. */
  public static Map<String, String> attributesOf(
      Predicate<String> primitives, Map<String, String> attributes) {
    Map<String, String> failures = new LinkedHashMap<>();
    attributes.forEach((name, value) -> {
      Matcher matcher = ATTRIBUTE.matcher(name);
      if (matcher.matches() && primitives.test(InstanceName.primitiveOf(matcher.group(2)))) {
        failures.put(name, value);
      }
    });
    return failures;
  }

  /** Returns whether a node attribute contains failures of any resource. */
  public static boolean isAttribute(String attribute) {
    return ATTRIBUTE.matcher(attribute).matches();
  }

  /**
   * Reads the fail counts in node attributes such as {@code fail-count-web#monitor_10000}.
   *
   * @param resourceName converts the name in an attribute to the name of its resource
   * @return the fail counts by resource name
   */
  public static SortedMap<String, FailCount> read(
      Map<String, String> attributes, UnaryOperator<String> resourceName) {
    SortedMap<String, Score> counts = new TreeMap<>();
    Map<String, Long> lastFailures = new HashMap<>();
    attributes.forEach((attribute, value) -> {
      Matcher matcher = ATTRIBUTE.matcher(attribute);
      if (!matcher.matches()) {
        return;
      }
      String resource = resourceName.apply(matcher.group(2));
      if (matcher.group(1).equals(PREFIX)) {
        counts.merge(resource, Score.parse(value, Score.ZERO), Score::plus);
      } else if (matcher.group(1).equals(LAST_FAILURE_PREFIX)) {
        lastFailures.merge(resource, ValueParser.parseLong(value, 0), Math::max);
      }
    });
    SortedMap<String, FailCount> failCounts = new TreeMap<>();
    counts.forEach((resource, count) ->
        failCounts.put(resource, new FailCount(count, lastFailures.get(resource))));
    return failCounts;
  }
}
