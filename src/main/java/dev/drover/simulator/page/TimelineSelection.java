package dev.drover.simulator.page;

import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a real cluster's timeline that an operator wants to see.
 *
 * @param since {@link Instant#MIN} for the first event
 * @param until {@link Instant#MAX} for the present
 * @param names selects nodes, and services by their name or that of their group; null for all
 */
public record TimelineSelection(Instant since, Instant until, @Nullable Predicate<String> names) {
  public static final TimelineSelection ALL = new TimelineSelection(Instant.MIN, Instant.MAX, null);

  boolean includes(String name) {
    return names == null || names.test(name);
  }

  /** Returns a time of the selection in milliseconds since 1970, within two limits. */
  static long clamp(Instant time, long earliest, long latest) {
    if (time.isBefore(Instant.ofEpochMilli(earliest))) {
      return earliest;
    }
    return time.isAfter(Instant.ofEpochMilli(latest)) ? latest : time.toEpochMilli();
  }
}
