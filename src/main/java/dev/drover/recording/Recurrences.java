package dev.drover.recording;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Finds the decisions or events that keep recurring, as those of a flapping resource do. */
public final class Recurrences {
  /** After a longer pause, the same decision belongs to another incident. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(30);

  private Recurrences() {}

  /** Divides items, the oldest first, into series with equal content and no long pause. */
  public static <T> List<List<T>> findSeries(
      Collection<T> items, Function<T, ?> content, Function<T, Instant> time) {
    List<List<T>> all = new ArrayList<>();
    Map<Object, List<T>> open = new HashMap<>();
    for (T item : items) {
      List<T> series = open.get(content.apply(item));
      if (series == null
          || time.apply(series.get(series.size() - 1)).plus(MAX_PAUSE).isBefore(time.apply(item))) {
        series = new ArrayList<>();
        open.put(content.apply(item), series);
        all.add(series);
      }
      series.add(item);
    }
    return all;
  }
}
