package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.HistoryReport;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.recording.RecordedPlan;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingList.Gap;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.RecordingReplay;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover policy diff}, which replays the recorded decisions with other rules. */
@Command(
    name = "diff",
    description = {
      "List the recorded decisions that other rules would have changed.",
      "Each decision is replayed from its own recorded state, so a change does not affect the decisions after it."
    },
    footer = {
      "  drover policy diff my-rules",
      "  drover policy diff --recorded --check --since 1h"
    })
public final class PolicyDiffCommand implements Callable<Integer> {
  private static final int MAX_LINES = 20;

  @Parameters(paramLabel = "DIR", arity = "0..1", description = "A policy, or a copy of the rules.")
  private @Nullable Path folder;

  @Option(names = "--built-in", description = "Use the built-in rules of this release.")
  private boolean usesBuiltInRules;

  @Option(
      names = "--recorded",
      description =
          "Use the policy that has decided, to test that the recordings replay correctly.")
  private boolean usesRecordedRules;

  @Option(
      names = "--check",
      description = "Exit with 1 if a decision would change, or if recordings are missing.")
  private boolean isCheck;

  @Mixin private HistoryOptions history = new HistoryOptions();
  @Mixin private OutputOption output = new OutputOption();
  @Spec private CommandSpec spec;

  /** A decision that would change; only in the order of its actions if both lists are empty. */
  private record Difference(RecordingSummary summary, List<String> removed, List<String> added) {}

  private final List<Difference> differences = new ArrayList<>();
  private final List<Gap> gaps = new ArrayList<>();
  private int replayedCount;

  @Override
  public Integer call() throws IOException, InputException {
    if (Stream.of(folder != null, usesBuiltInRules, usesRecordedRules)
            .filter(isGiven -> isGiven)
            .count()
        != 1) {
      throw new UsageException("expected exactly one of DIR, `--built-in` and `--recorded`");
    }
    Instant since = history.since();
    try (OpenHistory recordings = history.open()) {
      RecordingReplay replay =
          new RecordingReplay(recordings.source(), usesBuiltInRules ? BuiltInRules.path() : folder);
      if (folder != null) {
        RuleWarnings.printIfManifestIsMissing(folder, spec.commandLine().getErr());
      }
      RecordingList list = recordings.list(since);
      gaps.addAll(list.gaps());
      Set<String> silentMembers = new HashSet<>();
      for (RecordingSummary summary : list.recordings()) {
        try {
          if (!silentMembers.contains(summary.node())) {
            compare(recordings.source().read(summary), replay);
          }
        } catch (InputException invalid) {
          String text = recordings.withArchiveNames(String.valueOf(invalid.getMessage()));
          gaps.add(new Gap(Gap.Kind.UNREADABLE, summary.node(), text));
        } catch (IOException failed) {
          silentMembers.add(summary.node());
          gaps.add(
              new Gap(
                  Gap.Kind.NO_ANSWER,
                  summary.node(),
                  "`%s` and the later decisions of its member are not replayed: %s"
                      .formatted(summary.id(), failed.getMessage())));
        }
      }
      spec.commandLine().getOut().print(output.isJson() ? toJson() : toText());
      spec.commandLine().getOut().flush();
      recordings.warnAbout(gaps);
    }
    return ExitCode.ofCheck(!isCheck || (differences.isEmpty() && gaps.isEmpty()));
  }

  private void compare(Recording recording, RecordingReplay replay)
      throws IOException, InputException {
    RecordedPlan replayed;
    try {
      replayed = RecordedPlan.of(replay.decide(recording));
    } catch (InvalidRulesException failure) {
      // A decision that does not end keeps its thread, so no further one is tried.
      Diagnostics.error(
          spec.commandLine().getErr(),
          "the rules fail to decide `%s`".formatted(recording.summary().id()));
      throw failure;
    }
    replayedCount++;
    if (!replayed.matches(recording.plan())) {
      differences.add(
          new Difference(
              recording.summary(),
              recording.plan().actionsMissingIn(replayed),
              replayed.actionsMissingIn(recording.plan())));
    }
  }

  private String toText() {
    StringBuilder text = new StringBuilder();
    for (Difference difference : differences) {
      text.append(HistoryReport.heading(difference.summary)).append('\n');
      appendActions(text, "  - ", difference.removed);
      appendActions(text, "  + ", difference.added);
      text.append(
          difference.removed.isEmpty() && difference.added.isEmpty()
              ? "  the same actions in another order\n\n"
              : "\n");
    }
    if (replayedCount == 0) {
      text.append("No decision was replayed.\n");
    } else {
      String noun = replayedCount == 1 ? "decision" : "decisions";
      text.append(
          "%d of %d recorded %s would change.\n"
              .formatted(differences.size(), replayedCount, noun));
    }
    return PrintableText.of(text.toString());
  }

  private static void appendActions(StringBuilder text, String prefix, List<String> actions) {
    actions.stream()
        .limit(MAX_LINES)
        .forEach(action -> text.append(prefix).append(action).append('\n'));
    if (actions.size() > MAX_LINES) {
      text.append("%sand %d more\n".formatted(prefix, actions.size() - MAX_LINES));
    }
  }

  private String toJson() {
    return JsonObjectWriter.toDocument(
        HistoryReport.FORMAT,
        json -> {
          json.writeNumber("replayed", replayedCount);
          json.writeList(
              "decisions",
              differences,
              difference -> {
                HistoryReport.writeMembers(json, difference.summary);
                json.writeTextList("removed", difference.removed);
                json.writeTextList("added", difference.added);
              });
          HistoryReport.writeGaps(json, gaps);
        });
  }
}
