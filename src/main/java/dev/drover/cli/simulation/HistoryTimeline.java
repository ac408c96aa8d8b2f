package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.ClusterActivity;
import dev.drover.recording.RecordingList;
import dev.drover.replay.ReplayedDecisions;
import dev.drover.simulator.page.ClusterTimeline;
import dev.drover.simulator.page.TimelineSelection;
import dev.drover.state.EventFact;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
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
      rejectUnknown(names, activity);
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
    }
  }

  /** A timeline without events would look as if all had been well. */
  private static void rejectUnknown(List<String> names, ClusterActivity activity) {
    Set<String> known = new TreeSet<>();
    activity.present().nodes().forEach(node -> known.add(node.name()));
    activity.services().forEach(each -> known.addAll(List.of(each.name(), each.group())));
    // Events also name what is no longer configured.
    for (ClusterActivity.Event event : activity.events()) {
      EventFact fact = Objects.requireNonNullElse(event.fact(), EventFact.NONE);
      Stream.ofNullable(fact.node()).forEach(known::add);
      Stream.ofNullable(fact.service()).map(InstanceName::primitiveOf).forEach(known::add);
    }
    for (String name : names) {
      if (!known.isEmpty() && !known.contains(name)) {
        throw new UsageException(
            "found `%s`, expected the name of a service, or of a node that can run one%s"
                .formatted(name, SpellingSuggestion.hintLine(name, known)));
      }
    }
  }

  private void warn(String text) {
    Diagnostics.warning(commandLine.getErr(), PrintableText.of(text));
  }
}
