package dev.drover.state;

import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent.Change;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent.Repetition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Limits the stored events, so that frequent ones do not displace the others. */
public final class EventRetention {
  /** The number of latest events, which are all kept. */
  public static final int MAX_EVENTS = 1000;

  /** The number of earlier events that are kept for each kind of change, and of all others. */
  static final int MAX_EARLIER = 200;

  /** Matches a process id, time or measurement, but not the end of a name such as node-1. */
  private static final Pattern NUMBER = Pattern.compile("(?<=[ (\\[=`])\\d[\\d.:T-]*");

  private EventRetention() {}

  /** Returns what an event has in common with its repetitions. */
  public static String patternOf(String text) {
    return NUMBER.matcher(text).replaceAll("0");
  }

  /** Returns the events to keep. Of earlier routine events, the last stands for its repetitions. */
  static List<ClusterEvent> retain(List<ClusterEvent> all) {
    int cut = Math.max(0, all.size() - MAX_EVENTS);
    List<ClusterEvent> earlier = new ArrayList<>();
    Map<String, ClusterEvent> lastByPattern = new HashMap<>();
    for (ClusterEvent event : all.subList(0, cut)) {
      if (event.change() == null) {
        Repetition repetition = repetitionOf(event);
        ClusterEvent last = lastByPattern.get(repetition.pattern());
        if (last != null) {
          earlier.remove(last);
          repetition = repetitionOf(last).plus(repetition);
        }
        event = event.with(repetition);
        lastByPattern.put(repetition.pattern(), event);
      }
      earlier.add(event);
    }
    Deque<ClusterEvent> kept = new ArrayDeque<>(all.subList(cut, all.size()));
    Map<@Nullable Change, Integer> counts = new HashMap<>();
    for (int i = earlier.size() - 1; i >= 0; i--) {
      if (counts.merge(earlier.get(i).change(), 1, Integer::sum) <= MAX_EARLIER) {
        kept.addFirst(earlier.get(i));
      }
    }
    return List.copyOf(kept);
  }

  private static Repetition repetitionOf(ClusterEvent event) {
    Repetition known = event.repetition();
    return known != null ? known : new Repetition(patternOf(event.text()), 1, event.time());
  }
}
