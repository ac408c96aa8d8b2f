package dev.drover.daemon.command.reports;

import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.state.EventRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the cluster events that happened after a log index. */
public final class EventFormatter {
  private EventFormatter() {}

  /**
   * Formats each event as {@code INDEX TIME LINE}. A line marks where events may be missing. On
   * request, a mark follows the time: {@code !} for a problem, else {@code -}, and then the author.
   *
   * @param kept all events that are kept, the oldest first
   */
  public static String formatSince(List<ClusterEvent> kept, ShowEvents request) {
    List<ClusterEvent> events = new ArrayList<>(kept);
    int cut = kept.size() - EventRetention.MAX_EVENTS;
    if (cut >= 0) {
      String notice =
          "earlier events were missed: only the last %d are kept"
              .formatted(EventRetention.MAX_EVENTS);
      ClusterEvent next = kept.get(cut);
      events.add(cut, new ClusterEvent(next.index(), next.time(), notice, true, null, null, null));
    }
    return events.stream()
        .filter(event -> event.index() > request.afterIndex())
        .map(event -> format(event, request))
        .collect(Collectors.joining("\n"));
  }

  /** An event of an older release counts as a problem, because it may be one. */
  private static String format(ClusterEvent event, ShowEvents request) {
    String mark = Boolean.FALSE.equals(event.problem()) ? "-" : "!";
    String author = request.hasAuthors() && event.author() != null ? event.author() : "";
    ClusterEvent.Repetition folded = event.repetition();
    return event.index()
        + " "
        + Instant.ofEpochMilli(event.time())
        + " "
        + (request.isMarked() ? mark + author + " " : "")
        + event.text().replaceAll("\\s*\n\\s*", "; ")
        + (folded == null || folded.count() == 1
            ? ""
            : " (%d times since %s)"
                .formatted(folded.count(), Instant.ofEpochMilli(folded.since())));
  }
}
