package dev.drover.daemon.command;

import dev.drover.controller.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.controller.state.EventRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the cluster events that happened after a log index. */
final class EventFormatter {
  private EventFormatter() {}

  /**
   * Formats each event as {@code INDEX TIME LINE}. A line marks where events may be missing.
   *
   * @param kept all events that are kept, the oldest first
   * @param index the log index of the last event that is not to be formatted; 0 for none
   * @param isMarked whether a mark follows the time: {@code !} for a problem, else {@code -}
   */
  static String formatSince(List<ClusterEvent> kept, long index, boolean isMarked) {
    List<ClusterEvent> events = new ArrayList<>(kept);
    int cut = kept.size() - EventRetention.MAX_EVENTS;
    if (cut >= 0) {
      String notice =
          "earlier events were missed: only the last %d are kept"
              .formatted(EventRetention.MAX_EVENTS);
      events.add(
          cut, new ClusterEvent(kept.get(cut).index(), kept.get(cut).time(), notice, true, null));
    }
    return events.stream()
        .filter(event -> event.index() > index)
        .map(event -> format(event, isMarked))
        .collect(Collectors.joining("\n"));
  }

  /** An event of an older release counts as a problem, because it may be one. */
  private static String format(ClusterEvent event, boolean isMarked) {
    String mark = Boolean.FALSE.equals(event.problem()) ? "- " : "! ";
    ClusterEvent.Repetition folded = event.repetition();
    return event.index()
        + " "
        + Instant.ofEpochMilli(event.time())
        + " "
        + (isMarked ? mark : "")
        + event.text().replaceAll("\\s*\n\\s*", "; ")
        + (folded == null || folded.count() == 1
            ? ""
            : " (%d times since %s)"
                .formatted(folded.count(), Instant.ofEpochMilli(folded.since())));
  }
}
