package dev.drover.daemon.command.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.state.EventRetention;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Shows that missed events are reported. */
class EventFormatterTest {
  private static List<ClusterEvent> events(long index, int count) {
    return LongStream.range(index, index + count)
        .mapToObj(each -> new ClusterEvent(each, 0, "line " + each, false, null, null, null))
        .toList();
  }

  private static List<String> formatSince(long index, List<ClusterEvent> kept) {
    return EventFormatter.toResponse(kept, new ShowEvents(index, false)).text().lines().toList();
  }

  @Test
  void missedEventsAreReported() {
    List<ClusterEvent> full = events(5000, EventRetention.MAX_EVENTS);
    List<String> lines = formatSince(4000, full);
    assertEquals(
        "5000 1970-01-01T00:00:00Z earlier events were missed: only the last 1000 are kept",
        lines.get(0));
    assertEquals("5000 1970-01-01T00:00:00Z line 5000", lines.get(1));
    assertEquals(EventRetention.MAX_EVENTS + 1, lines.size());
    assertEquals(
        lines.get(0),
        formatSince(0, events(4998, full.size() + 2)).get(2),
        "after earlier changes");
  }

  @Test
  void completeEventsHaveNoNotice() {
    List<ClusterEvent> full = events(5000, EventRetention.MAX_EVENTS);
    assertEquals(
        List.of("5999 1970-01-01T00:00:00Z line 5999"),
        formatSince(5998, full),
        "only newer events");
    assertEquals(2, formatSince(3, events(10, 2)).size(), "no event was deleted");
  }

  @Test
  void marksProblemsOnRequest() {
    List<ClusterEvent> kept =
        List.of(
            new ClusterEvent(1, 0, "web on a: start requested", false, null, null, null),
            new ClusterEvent(2, 0, "web on a: start failed", true, null, null, null),
            new ClusterEvent(3, 0, "of an older release", null, null, null, null));
    assertEquals(
        """
        1 1970-01-01T00:00:00Z - web on a: start requested
        2 1970-01-01T00:00:00Z ! web on a: start failed
        3 1970-01-01T00:00:00Z ! of an older release\
        """,
        EventFormatter.toResponse(kept, new ShowEvents(0, true)).text());
  }

  @Test
  void foldedEventHasItsCount() {
    var folded =
        new ClusterEvent(
            7, 9000, "lost", true, null, new ClusterEvent.Repetition("lost", 3, 0), null);
    assertEquals(
        List.of("7 1970-01-01T00:00:09Z lost (3 times since 1970-01-01T00:00:00Z)"),
        formatSince(0, List.of(folded)));
  }
}
