package dev.drover.model.status;

import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times of an operation's last failures on a node, in a node attribute such as {@code
 * #failure-times-web#monitor_10000}. In data of an older release, it may be outdated.
 *
 * @param resource the resource's name in the attribute
 * @param operation the name of the operation
 * @param seconds the times in seconds since 1970, oldest first
 */
public record FailureTimes(String resource, String operation, List<Long> seconds) {
  /** The beginning of the attribute's name, before the name of the resource. */
  public static final String PREFIX = "#failure-times-";

  private static final int MAX_TIMES = 20;
  private static final Pattern ATTRIBUTE = Pattern.compile(PREFIX + "(.+)#(.+)_\\d+");

  /**
   * Adds a failure to the value of an attribute, and removes the oldest one if there are too many.
   *
   * @param value the former value; null if there is none
   */
  public static String add(@Nullable String value, long seconds) {
    List<String> times = new ArrayList<>(value == null ? List.of() : List.of(value.split(" ")));
    times.add(Long.toString(seconds));
    return String.join(" ", times.subList(Math.max(0, times.size() - MAX_TIMES), times.size()));
  }

  /**
   * Reads the failures of a node that still count. There are never more than the fail count of the
   * operation.
   */
  public static List<FailureTimes> read(Map<String, String> attributes) {
    List<FailureTimes> all = new ArrayList<>();
    attributes.forEach((name, value) -> {
      Matcher matcher = ATTRIBUTE.matcher(name);
      if (matcher.matches()) {
        String count = attributes.get(FailCount.PREFIX + name.substring(PREFIX.length()));
        List<Long> times =
            Stream.of(value.split(" ")).map(time -> ValueParser.parseLong(time, 0)).toList();
        int counted = count == null ? 0 : countOf(count, times.size());
        all.add(
            new FailureTimes(
                matcher.group(1),
                matcher.group(2),
                times.subList(times.size() - counted, times.size())));
      }
    });
    return all;
  }

  private static int countOf(String failCount, int recorded) {
    return failCount.equals("INFINITY")
        ? recorded
        : (int) Math.max(0, Math.min(recorded, ValueParser.parseLong(failCount, 0)));
  }
}
