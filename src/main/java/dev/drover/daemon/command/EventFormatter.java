package dev.drover.daemon.command;

import dev.drover.controller.state.ClusterStateMachine;
import dev.drover.controller.state.ClusterStateSnapshot.ClusterEvent;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the cluster events that happened after a log index. */
final class EventFormatter {
  private EventFormatter() {}

  /**
   * Formats each event as {@code INDEX TIME LINE}. The first line says so if events may be missing.
   *
   * @param kept all events that are kept, the oldest first
   * @param index the log index of the last event that is not to be formatted; 0 for none
   * @param isMarked whether a mark follows the time: {@code !} for a problem, else {@code -}
   */
  static String formatSince(List<ClusterEvent> kept, long index, boolean isMarked) {
    Stream<ClusterEvent> newEvents = kept.stream().filter(event -> event.index() > index);
    return Stream.concat(missedEvents(kept, index), newEvents)
        .map(event -> format(event, isMarked))
        .collect(Collectors.joining("\n"));
  }

  /** Returns a notice if events after the index may have been deleted. Their number is unknown. */
  private static Stream<ClusterEvent> missedEvents(List<ClusterEvent> kept, long index) {
    if (index == 0
        || kept.size() < ClusterStateMachine.MAX_EVENTS
        || kept.get(0).index() <= index) {
      return Stream.empty();
    }
    ClusterEvent oldest = kept.get(0);
    return Stream.of(
        new ClusterEvent(
            oldest.index(),
            oldest.time(),
            "earlier events were missed: only the last %d are kept"
                .formatted(ClusterStateMachine.MAX_EVENTS),
            true));
  }

  /** An event of an older release counts as a problem, because it may be one. */
  private static String format(ClusterEvent event, boolean isMarked) {
    String mark = Boolean.FALSE.equals(event.problem()) ? "- " : "! ";
    return event.index()
        + " "
        + Instant.ofEpochMilli(event.time())
        + " "
        + (isMarked ? mark : "")
        + event.text().replaceAll("\\s*\n\\s*", "; ");
  }
}
