package dev.drover.simulator.page;

import dev.drover.simulator.page.Timeline.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The states of a real node, or of a service on it. A change may be learned after its time. */
final class StateTrack<S> {
  /**
   * The beginning of a state.
   *
   * @param cause what began it; null for the first state
   */
  record Change<S>(long time, S state, @Nullable String cause) {}

  private final List<Change<S>> changes = new ArrayList<>();

  StateTrack(long start, S first) {
    changes.add(new Change<>(start, first, null));
  }

  List<Change<S>> changes() {
    return List.copyOf(changes);
  }

  Change<S> last() {
    return changes.get(changes.size() - 1);
  }

  S state() {
    return last().state;
  }

  /** Changes the state, at the earliest when the present one began. */
  void set(long time, S state, String cause) {
    if (!state.equals(state())) {
      changes.add(new Change<>(Math.max(time, last().time), state, cause));
    }
  }

  /**
   * Returns the spans of a timeline with one period.
   *
   * @param label returns null if a service does not run
   * @param unknown the label of the time before the first state
   */
  List<Span> toSpans(long from, long to, Function<S, @Nullable String> label, String unknown) {
    List<Span> spans = new ArrayList<>();
    long start = changes.get(0).time;
    if (from < start) {
      spans.add(new Span(0, from, start > to ? null : Long.valueOf(start), unknown, null));
    }
    for (int i = 0; i < changes.size() && changes.get(i).time <= to; i++) {
      Change<S> change = changes.get(i);
      long begin = Math.max(from, change.time);
      boolean isLast = i + 1 == changes.size() || changes.get(i + 1).time > to;
      Long end = isLast ? null : Long.valueOf(changes.get(i + 1).time);
      if (end == null || end > begin) {
        spans.add(new Span(0, begin, end, label.apply(change.state), change.cause));
      }
    }
    return spans;
  }
}
