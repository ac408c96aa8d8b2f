package dev.drover.simulator.page;

import dev.drover.format.PrintableText;
import dev.drover.simulator.page.DecisionLookup.RecordedDecision;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import dev.drover.simulator.page.Timeline.Period;
import dev.drover.simulator.page.TimelineTable.Row;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes the timeline of a real cluster for a terminal. */
final class ClusterText {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private ClusterText() {}

  static String of(Timeline timeline) {
    Map<LocalDate, List<Row>> days = new TreeMap<>();
    for (Occurrence each : timeline.occurrences()) {
      if (!each.isRoutine()) {
        Instant time = Instant.ofEpochMilli(each.listedAt());
        days.computeIfAbsent(LocalDate.ofInstant(time, ZoneOffset.UTC), day -> new ArrayList<>())
            .add(new Row(TIME.format(time), cellsOf(each).map(PrintableText::inLine).toList()));
      }
    }
    TimelineTable table = new TimelineTable("Event or action", "Node", "Decision", "Reason");
    days.forEach((day, rows) -> {
      table.addText(day + " (UTC)");
      table.addFolded(rows);
    });
    if (days.isEmpty()) {
      table.addText("No event is recorded.");
    }
    Period period = timeline.periods().get(0);
    List<String> head = new ArrayList<>(period.notes());
    head.add(0, timeline.title() + ", " + period.title());
    return table.toText(
        PrintableText.of(String.join("\n", head)),
        PrintableText.inLine(String.valueOf(timeline.downtime())));
  }

  private static Stream<String> cellsOf(Occurrence occurrence) {
    if (occurrence.kind() == OccurrenceKind.EVENT) {
      return Stream.of(occurrence.text());
    }
    RecordedDecision decision = occurrence.recorded();
    return Stream.of(
        "  " + occurrence.text(),
        Objects.toString(occurrence.node(), ""),
        decision == null ? "" : decision.id(),
        Objects.toString(occurrence.reason(), ""));
  }
}
