package dev.drover.cli.simulation;

import dev.drover.cli.common.DecisionFolding;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.HistoryReport;
import dev.drover.cli.common.TypedTime;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingSummary;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover history}, which lists the decisions that members have recorded. */
@Command(
    name = "history",
    description = {
      "List the recorded decisions of a cluster, with their reasons, or show its timeline.",
      "Each member records the decisions that it makes, if they have actions. `drover why --at` explains one of them, and `drover simulate --at` replays it."
    },
    footer = {
      "  drover history",
      "  drover history --since 12h web",
      "  drover history --timeline --since 2h"
    })
public final class HistoryCommand implements Callable<Integer> {
  @Mixin private HistoryOptions history = new HistoryOptions();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "End at a time such as `2026-01-31T04:00` (UTC), or `1h` ago.")
  private @Nullable String until;

  @Option(
      names = "--timeline",
      description =
          "Show what really happened: events and actions with their times and reasons, and the downtime of each service.")
  private boolean showsTimeline;

  @Option(
      names = "--output-as",
      paramLabel = "text|json|html",
      description = "The output format (default: text). html is the timeline as a page.")
  private SimulationFormat format = SimulationFormat.TEXT;

  @Option(names = "--all", description = "Do not fold repetitions; implied by JSON.")
  private boolean showsAll;

  @Parameters(
      paramLabel = "NAME",
      arity = "0..*",
      description = "Show only decisions that change one of these nodes and resources.")
  private List<String> names = List.of();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    Instant since = history.since();
    Instant end = readEnd(since);
    if (showsTimeline && format == SimulationFormat.JSON) {
      throw new UsageException(
          "found `--output-as=json` with `--timeline`, expected `text` or `html`\nhint: `drover events --output-as=json` has the events");
    }
    if (showsTimeline || format == SimulationFormat.HTML) {
      new HistoryTimeline(history, spec.commandLine())
          .print(end, names, format == SimulationFormat.HTML);
      return ExitCode.OK.number();
    }
    try (OpenHistory recordings = history.open()) {
      RecordingList list = recordings.listWithDeletions(since);
      List<RecordingSummary> selected =
          list.recordings().stream()
              .filter(summary -> !summary.time().isAfter(end))
              .filter(summary ->
                  names.isEmpty() || names.stream().anyMatch(summary.subjects()::contains))
              .toList();
      PrintWriter out = spec.commandLine().getOut();
      if (format == SimulationFormat.JSON) {
        out.print(
            JsonObjectWriter.toDocument(
                HistoryReport.FORMAT,
                json -> {
                  json.writeList(
                      "decisions", selected, summary -> HistoryReport.writeMembers(json, summary));
                  HistoryReport.writeGaps(json, list.gaps());
                }));
      } else if (selected.isEmpty()) {
        out.println(
            names.isEmpty() && since.equals(Instant.MIN) && until == null
                ? "No decision is recorded."
                : "No recorded decision matches.");
      } else if (showsAll) {
        selected.forEach(summary -> out.print(HistoryReport.toText(summary)));
      } else {
        printFolded(selected, out);
      }
      out.flush();
      recordings.warnAbout(list.gaps());
      suggestNames(list);
    }
    return ExitCode.OK.number();
  }

  private Instant readEnd(Instant since) {
    String typed = until;
    if (typed == null) {
      return Instant.MAX;
    }
    Instant end =
        TypedTime.parse(typed, Instant.now())
            .map(TypedTime::end)
            .orElseThrow(() ->
                new UsageException(
                    "found `%s` after `--until`, expected a time such as `1h` or `2026-01-31T04:00`"
                        .formatted(typed)));
    if (end.isBefore(since)) {
      throw new UsageException(
          "found `%s` after `--until`, expected a time after that of `--since`".formatted(typed));
    }
    return end;
  }

  private static void printFolded(List<RecordingSummary> decisions, PrintWriter out) {
    var counts = DecisionFolding.countRepetitions(decisions);
    DecisionFolding.foldRecurrences(counts);
    counts.forEach((summary, series) -> {
      out.print(HistoryReport.toText(summary));
      if (series.count() > 1) {
        out.println("  " + series.describe() + "; `--all` lists each");
      }
    });
  }

  private void suggestNames(RecordingList list) {
    List<String> known =
        list.recordings().stream().flatMap(each -> each.subjects().stream()).distinct().toList();
    for (String name : names) {
      String hint = SpellingSuggestion.hintLine(name, known);
      if (!known.contains(name) && !hint.isEmpty()) {
        Diagnostics.warning(spec.commandLine().getErr(), "no decision names `" + name + "`" + hint);
      }
    }
  }
}
