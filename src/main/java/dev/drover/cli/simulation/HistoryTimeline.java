package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.SpellingSuggestion;
import dev.drover.protocol.ClusterActivity;
import dev.drover.recording.RecordingList;
import dev.drover.replay.ReplayedDecisions;
import dev.drover.simulator.page.ClusterTimeline;
import dev.drover.simulator.page.TimelineSelection;
import dev.drover.state.Checkpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Prints the timeline of {@code drover history}, as text or as a page. */
final class HistoryTimeline {
  /** A replay takes up to a second in a large cluster. */
  private static final int MAX_REPLAYS = 100;

  private final HistoryOptions options;
  private final CommandLine commandLine;

  HistoryTimeline(HistoryOptions options, CommandLine commandLine) {
    this.options = options;
    this.commandLine = commandLine;
  }

  /**
   * Prints the timeline.
   *
   * @param names the nodes and resources to show; empty for all
   */
  void print(Instant until, List<String> names, boolean asPage) throws IOException, InputException {
    TimelineSelection selection =
        new TimelineSelection(options.since(), until, names.isEmpty() ? null : names::contains);
    try (OpenHistory history = asPage ? options.openMasked() : options.open()) {
      // The decision of an action may be older than the period.
      RecordingList list = history.list(Instant.MIN);
      ClusterActivity activity = history.readActivity(list);
      ReplayedDecisions decisions = new ReplayedDecisions(history.source(), MAX_REPLAYS, asPage);
      decisions.begin(list.recordings());
      ClusterTimeline timeline = new ClusterTimeline(activity, selection, decisions);
      PrintWriter out = commandLine.getOut();
      out.print(asPage ? timeline.toPage(options.whyArguments()) : timeline.toText());
      out.flush();
      history.warnAbout(list.gaps());
      decisions.failures().forEach(failure -> warn(history.withArchiveNames(failure)));
      if (decisions.hasReachedLimit()) {
        warn(
            "only the last %d decisions were replayed for their reasons%nhint: select earlier ones with `--until`"
                .formatted(MAX_REPLAYS));
      }
      warnAboutUnknown(names, activity);
    }
  }

  private void warnAboutUnknown(List<String> names, ClusterActivity activity) {
    List<String> known =
        Stream.concat(
                activity.present().nodes().stream().map(Checkpoint.Node::name),
                activity.services().stream().flatMap(each -> Stream.of(each.name(), each.group())))
            .toList();
    for (String name : names) {
      if (!known.isEmpty() && !known.contains(name)) {
        warn(
            "the cluster has no node or service `%s`%s"
                .formatted(name, SpellingSuggestion.hintLine(name, known)));
      }
    }
  }

  private void warn(String text) {
    Diagnostics.warning(commandLine.getErr(), PrintableText.of(text));
  }
}
