package dev.drover.cli.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.status.EventSelection.ReceivedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Selects events by time, name and result. */
class EventSelectionTest {
  private static final List<ReceivedEvent> RECEIVED =
      List.of(
          event(1, false, "web on pcmk1: start requested"),
          event(2, true, "web on pcmk1: start failed (exit 1, port 80 is in use)"),
          event(3, false, "fence-pcmk1 on pcmk2: start succeeded"),
          event(4, true, "quorum is lost"));

  private static ReceivedEvent event(long index, boolean isProblem, String text) {
    Instant time = Instant.parse("2026-03-01T03:00:00Z").plusSeconds(index - 1);
    return new ReceivedEvent(index, time, isProblem, text, "");
  }

  private static List<Long> select(String since, boolean onlyProblems, String... names) {
    EventSelection selection =
        new EventSelection(Instant.parse(since), List.of(names), onlyProblems);
    return RECEIVED.stream().filter(selection::includes).map(ReceivedEvent::index).toList();
  }

  private static List<Long> select(String... names) {
    return select("2026-01-01T00:00:00Z", false, names);
  }

  @Test
  void selectsByNameAndTime() {
    assertEquals(List.of(1L, 2L, 3L, 4L), select());
    assertEquals(List.of(1L, 2L), select("pcmk1"), "`fence-pcmk1` is another name");
    assertEquals(List.of(1L, 2L, 3L), select("web", "pcmk2"));
    assertEquals(List.of(), select("we"));
    assertEquals(List.of(3L, 4L), select("2026-03-01T03:00:02Z", false));
  }

  @Test
  void selectsProblems() {
    assertEquals(List.of(2L, 4L), select("2026-01-01T00:00:00Z", true));
  }

  @Test
  void printsTextAndJson() {
    ReceivedEvent event = RECEIVED.get(1);
    assertEquals(
        "2 2026-03-01T03:00:01.000Z web on pcmk1: start failed (exit 1, port 80 is in use)",
        event.toText());
    assertEquals(
        "{\"index\":2,\"time\":\"2026-03-01T03:00:01.000Z\",\"problem\":true,\"text\":\"web on pcmk1: start failed (exit 1, port 80 is in use)\"}",
        event.toJson());
  }

  @Test
  void foldsASeriesButNotALaterIncident() {
    List<ReceivedEvent> events = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      events.add(
          new ReceivedEvent(
              i,
              Instant.ofEpochSecond(i == 19 ? 7200 : i),
              true,
              i == 5 ? "lost" : "pid " + i,
              ""));
    }
    assertEquals(
        List.of("pid 0", "lost", "pid 18 (18 times since 1970-01-01T00:00:00Z)", "pid 19"),
        EventSelection.fold(events).stream().map(ReceivedEvent::text).toList());
  }
}
