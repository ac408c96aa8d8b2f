package dev.drover.cli.simulation;

import dev.drover.cli.common.DecisionFolding;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.HistoryReport;
import dev.drover.cli.common.OutputOption;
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
      "List the recorded decisions of a cluster, with their reasons.",
      "Each member records the decisions that it makes, if they have actions. `drover why --at` explains one of them, and `drover simulate --at` replays it."
    },
    footer = {"  drover history", "  drover history --since 12h web"})
public final class HistoryCommand implements Callable<Integer> {
  @Mixin private HistoryOptions history = new HistoryOptions();

  @Mixin private OutputOption output = new OutputOption();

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
    try (OpenHistory recordings = history.open()) {
      RecordingList list = recordings.listWithDeletions(since);
      List<RecordingSummary> selected =
          list.recordings().stream()
              .filter(summary ->
                  names.isEmpty() || names.stream().anyMatch(summary.subjects()::contains))
              .toList();
      PrintWriter out = spec.commandLine().getOut();
      if (output.isJson()) {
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
            names.isEmpty() && since.equals(Instant.MIN)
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
