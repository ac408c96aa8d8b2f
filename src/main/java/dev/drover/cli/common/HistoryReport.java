package dev.drover.cli.common;

import dev.drover.explanation.reason.Sentences;
import dev.drover.format.PrintableText;
import dev.drover.format.report.DecisionJson;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingSummary;
import java.io.IOException;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes recorded decisions as text or JSON. */
public final class HistoryReport {
  /** The version of the JSON that {@code history} and {@code policy diff} print. */
  public static final int FORMAT = 1;

  private static final int MAX_ACTIONS_IN_LINE = 3;

  /** Always has three decimals, so that times sort as text. */
  public static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private HistoryReport() {}

  /** Returns the line that says which member has made a decision, and when. */
  public static String heading(RecordingSummary summary) {
    String transition = summary.transition();
    return "%s  %s  by %s, %s%s%s"
        .formatted(
            summary.id(),
            TIME.format(summary.time()),
            summary.node(),
            summary.decider().label(),
            summary.revision() == null ? "" : ", policy " + summary.revision(),
            transition == null ? "" : "  " + transition);
  }

  /** Returns the heading of a decision, and a line for each change with its reason. */
  public static String toText(RecordingSummary summary) {
    List<String> lines = new ArrayList<>();
    summary
        .changes()
        .forEach(change ->
            lines.add(
                change.text()
                    + (change.reason() == null
                        ? ""
                        : ": " + Sentences.ofReported(change.reason()))));
    if (summary.changeCount() > lines.size()) {
      lines.add("and %d more".formatted(summary.changeCount() - lines.size()));
    }
    if (lines.isEmpty()) {
      int omitted = summary.actionCount() - MAX_ACTIONS_IN_LINE;
      lines.add(
          summary.actions().stream().limit(MAX_ACTIONS_IN_LINE).collect(Collectors.joining(", "))
              + (omitted > 0 ? ", and %d more".formatted(omitted) : ""));
    }
    return PrintableText.inLine(heading(summary))
        + "\n"
        + lines.stream()
            .map(line -> "  * " + PrintableText.inLine(line) + "\n")
            .collect(Collectors.joining());
  }

  /** Writes a decision as members of an object. */
  public static void writeMembers(JsonObjectWriter json, RecordingSummary summary)
      throws IOException {
    json.writeText("id", summary.id());
    json.writeText("time", TIME.format(summary.time()));
    json.writeText("node", summary.node());
    json.writeText("decider", DecisionJson.toKebabCase(summary.decider()));
    json.writeText("transition", summary.transition());
    json.writeText("revision", summary.revision());
    json.writeList(
        "changes",
        summary.changes(),
        change -> {
          json.writeText("text", change.text());
          json.writeText("reason", change.reason());
        });
    json.writeNumber("changeCount", summary.changeCount());
    json.writeTextList("actions", summary.actions());
    json.writeNumber("actionCount", summary.actionCount());
  }

  /** Writes why decisions are missing. */
  public static void writeGaps(JsonObjectWriter json, List<RecordingList.Gap> gaps)
      throws IOException {
    json.writeList(
        "gaps",
        gaps,
        gap -> {
          json.writeText("kind", DecisionJson.toKebabCase(gap.kind()));
          json.writeText("node", gap.node());
          json.writeText("text", gap.text());
        });
  }
}
