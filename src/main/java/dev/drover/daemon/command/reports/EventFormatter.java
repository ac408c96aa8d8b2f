package dev.drover.daemon.command.reports;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.ReportedEvent;
import dev.drover.protocol.ResponseData;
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
   * Responds with the events, and with one more where some may be missing. The text has each as
   * {@code INDEX TIME LINE}. On request, a mark follows the time: {@code !} for a problem, else
   * {@code -}, and then the author.
   *
   * @param kept all events that are kept, the oldest first
   */
  public static CommandResponse toResponse(List<ClusterEvent> kept, ShowEvents request) {
    List<ClusterEvent> events = new ArrayList<>(kept);
    int cut = kept.size() - EventRetention.MAX_EVENTS;
    if (cut >= 0) {
      String notice =
          "earlier events were missed: only the last %d are kept"
              .formatted(EventRetention.MAX_EVENTS);
      ClusterEvent next = kept.get(cut);
      events.add(cut, new ClusterEvent(next.index(), next.time(), notice, true, null, null, null));
    }
    List<ReportedEvent> reported =
        events.stream()
            .filter(event -> event.index() > request.afterIndex())
            .map(event -> toReported(event, request))
            .toList();
    String text =
        reported.stream().map(event -> format(event, request)).collect(Collectors.joining("\n"));
    return CommandResponse.ok(text).withData(ResponseData.ofEvents(reported));
  }

  /** An event in the data of an older release counts as a problem, because it may be one. */
  private static ReportedEvent toReported(ClusterEvent event, ShowEvents request) {
    String text = event.text().replaceAll("\\s*\n\\s*", "; ");
    ClusterEvent.Repetition folded = event.repetition();
    if (folded != null && folded.count() != 1) {
      text +=
          " (%d times since %s)".formatted(folded.count(), Instant.ofEpochMilli(folded.since()));
    }
    String author = request.hasAuthors() && event.author() != null ? event.author() : "";
    return new ReportedEvent(
        event.index(), event.time(), !Boolean.FALSE.equals(event.problem()), text, author);
  }

  private static String format(ReportedEvent event, ShowEvents request) {
    String sign = event.isProblem() ? "!" : "-";
    String mark = request.isMarked() ? sign + event.author() + " " : "";
    return event.index() + " " + Instant.ofEpochMilli(event.time()) + " " + mark + event.text();
  }
}
