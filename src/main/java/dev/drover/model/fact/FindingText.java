package dev.drover.model.fact;

import dev.drover.model.DurationFormat;
import dev.drover.model.NaturalOrder;
import dev.drover.model.config.LocationConstraint;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Writes values into the text of a {@link Finding}. The order of a collection has no effect. */
public final class FindingText {
  private static final int MAX_NAMES = 10;

  private FindingText() {}

  /** Lists the first ten names, and counts the others. */
  public static String names(Collection<?> names) {
    List<String> sorted = sort(names);
    return sorted.size() <= MAX_NAMES
        ? String.join(", ", sorted)
        : String.join(", ", sorted.subList(0, MAX_NAMES))
            + " and "
            + (sorted.size() - MAX_NAMES)
            + " more";
  }

  /** Lists ids of constraints. Those of overrides are internal, so they are described. */
  public static String constraints(Collection<?> ids) {
    String internal = LocationConstraint.COMMAND_ID + "-";
    return names(sort(ids).stream().map(id -> id.startsWith(internal) ? "a ban" : id).toList());
  }

  /** Returns the name that {@link #names} begins with; empty if there is none. */
  public static String first(Collection<?> names) {
    return names.isEmpty() ? "" : sort(names).get(0);
  }

  private static List<String> sort(Collection<?> names) {
    return names.stream().map(String::valueOf).distinct().sorted(NaturalOrder.NAMES).toList();
  }

  /** Writes a duration as a configuration accepts it. */
  public static String duration(long millis) {
    return DurationFormat.format(Duration.ofMillis(millis));
  }

  /** Returns the first interval from ten seconds that is not among some in milliseconds. */
  public static String unusedInterval(Collection<?> usedMillis) {
    long millis = 10_000;
    while (usedMillis.contains(millis)) {
      millis += 1000;
    }
    return duration(millis);
  }
}
