package dev.drover.cli.status;

import dev.drover.cli.common.HistoryReport;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ReportedEvent;
import dev.drover.protocol.TypedResults;
import dev.drover.recording.Recurrences;
import dev.drover.state.EventRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Selects the events that an operator wants to see.
 *
 * @param since the time of the first event
 * @param names nodes and resources of which an event must name at least one; empty for all events
 * @param onlyProblems whether to leave out what went well
 */
public record EventSelection(Instant since, List<String> names, boolean onlyProblems) {
  private static final int MIN_FOLDED = 10;

  /** Keeps only the first and the last event of each long series. The last one has the count. */
  static List<ReceivedEvent> fold(List<ReceivedEvent> events) {
    List<ReceivedEvent> kept = new ArrayList<>(events);
    for (var series :
        Recurrences.findSeries(
            events, event -> EventRetention.patternOf(event.text), ReceivedEvent::time)) {
      if (series.size() >= MIN_FOLDED) {
        ReceivedEvent last = series.get(series.size() - 1);
        String text =
            "%s (%d times since %s)".formatted(last.text, series.size(), series.get(0).time);
        kept.set(
            kept.lastIndexOf(last),
            new ReceivedEvent(last.index, last.time, last.isProblem, text, last.author));
        series.subList(1, series.size() - 1).forEach(kept::remove);
      }
    }
    return kept;
  }

  /** Whether an event belongs to the selection. */
  boolean includes(ReceivedEvent event) {
    return !event.time().isBefore(since)
        && (event.isProblem() || !onlyProblems)
        && (names.isEmpty() || names.stream().anyMatch(event::names));
  }

  /**
   * An event, as a leader sends it.
   *
   * @param index the log index of the event
   * @param isProblem whether an operator should look at it; true if that is unknown
   * @param author who has sent the command; empty for other events
   */
  public record ReceivedEvent(
      long index, Instant time, boolean isProblem, String text, String author) {
    /** A name may contain points and hyphens, but does not end with them. */
    private static final String NAME_CHARACTER = "[\\p{L}\\p{N}_]";

    /** Returns the events in a successful response. */
    public static List<ReceivedEvent> allIn(CommandResponse response) {
      return TypedResults.eventsIn(response).stream().map(ReceivedEvent::of).toList();
    }

    private static ReceivedEvent of(ReportedEvent event) {
      return new ReceivedEvent(
          event.index(),
          Instant.ofEpochMilli(event.time()),
          event.isProblem(),
          event.text(),
          event.author());
    }

    private boolean names(String name) {
      return Pattern.compile(
              "(?<!%1$s|%1$s[.-])%2$s(?!%1$s|[.-]%1$s)"
                  .formatted(NAME_CHARACTER, Pattern.quote(name)))
          .matcher(text)
          .find();
    }

    /** Returns the event as one line. */
    String toText() {
      return index + " " + HistoryReport.TIME.format(time) + " " + text;
    }

    /** Returns the event as a JSON object in one line. */
    public String toJson() {
      return toJson(Map.of());
    }

    /** Returns the same with a list for each kind of name that the event mentions. */
    String toJson(Map<String, List<String>> namesByKind) {
      return JsonObjectWriter.toJsonLine(
              json -> {
                json.writeNumber("index", index);
                json.writeText("time", HistoryReport.TIME.format(time));
                json.writeBoolean("problem", isProblem);
                json.writeText("text", text);
                json.writeText("operator", author.isEmpty() ? null : author);
                for (var kind : namesByKind.entrySet()) {
                  var mentioned =
                      kind.getValue().stream().filter(text::contains).filter(this::names);
                  json.writeTextList(kind.getKey(), mentioned.toList());
                }
              })
          .stripTrailing();
    }
  }
}
