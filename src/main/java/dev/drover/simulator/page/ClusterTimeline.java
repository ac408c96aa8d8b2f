package dev.drover.simulator.page;

import dev.drover.format.Prose;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.ClusterActivity;
import dev.drover.simulator.page.DecisionLookup.ActionQuery;
import dev.drover.simulator.page.DecisionLookup.RecordedDecision;
import dev.drover.simulator.page.SimulationPage.PageSource;
import dev.drover.simulator.page.Timeline.NodeRow;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.Period;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The timeline of a real cluster. Its events say what happened and when, and its recorded decisions
 * say why. Times count from 1970.
 */
public final class ClusterTimeline {
  /** Matches the names in the text of an event, and its other words. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_]+(?:[.-]+[\\p{L}\\p{N}_]+)*");

  /** The clocks of two leaders may differ by so much without a note. */
  private static final long CLOCK_TOLERANCE_MS = 2000;

  private static final Duration START_TOLERANCE = Duration.ofSeconds(1);

  private final ObservedCluster cluster;
  private final TimelineSelection selection;
  private final long from;
  private final long to;
  private final ClusterRows rows;
  private final Timeline timeline;
  private int unexplainedCount;

  /** Creates the timeline. It asks for the decisions of the latest actions first. */
  public ClusterTimeline(
      ClusterActivity activity, TimelineSelection selection, DecisionLookup decisions) {
    this.selection = selection;
    cluster = new ObservedCluster(activity);
    to = TimelineSelection.clamp(selection.until(), 0, cluster.end);
    from = TimelineSelection.clamp(selection.since(), Math.min(to, cluster.start()), to);
    rows = new ClusterRows(cluster, activity.services(), selection, from, to);
    List<NodeRow> nodes = rows.create();
    List<Occurrence> occurrences = findOccurrences(nodes, decisions);
    String period = "from %s to %s".formatted(format(from), format(to));
    timeline =
        new Timeline(
            ("Cluster " + activity.cluster()).strip(),
            "",
            format(0),
            true,
            List.of(
                new Period(period, from, to, List.of(), List.of(), List.of(), findNotes(activity))),
            nodes,
            occurrences,
            isOutsideEvents() ? ClusterRows.UNKNOWN : rows.describeDowntime(),
            null);
  }

  private boolean isOutsideEvents() {
    return selection.since().isAfter(Instant.ofEpochMilli(cluster.end))
        || selection.until().isBefore(Instant.ofEpochMilli(cluster.start()));
  }

  private static String format(long time) {
    return Instant.ofEpochMilli(time).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private List<Occurrence> findOccurrences(List<NodeRow> nodes, DecisionLookup decisions) {
    Set<String> drawn = nodes.stream().map(NodeRow::name).collect(Collectors.toSet());
    List<Occurrence> found = new ArrayList<>();
    for (int i = cluster.entries.size() - 1; i >= 0; i--) {
      ObservedEntry entry = cluster.entries.get(i);
      if (isSelected(entry.occurrence(), drawn)) {
        Occurrence explained = explain(entry, decisions);
        found.add(explained.withBeginning(Math.max(from, explained.from())));
      }
    }
    Collections.reverse(found);
    found.addAll(UnknownPeriods.in(nodes, to));
    found.sort(Comparator.comparingLong(Occurrence::listedAt));
    return found;
  }

  private boolean isSelected(Occurrence occurrence, Set<String> drawnNodes) {
    if (occurrence.to() < from || occurrence.to() > to) {
      return false;
    }
    String resource = occurrence.resource();
    if (resource != null) {
      return rows.includes(occurrence.node(), resource);
    }
    if (occurrence.node() != null) {
      return drawnNodes.contains(occurrence.node());
    }
    return selection.names() == null
        || cluster.ofWholeCluster.contains(occurrence)
        || WORD.matcher(occurrence.text())
            .results()
            .anyMatch(word -> selection.includes(word.group()));
  }

  private Occurrence explain(ObservedEntry entry, DecisionLookup decisions) {
    Occurrence occurrence = entry.occurrence();
    TaskName task = entry.task();
    String node = occurrence.node();
    if (task == null || node == null) {
      return occurrence;
    }
    RecordedDecision decision =
        decisions
            .find(new ActionQuery(entry.mark(), node, occurrence.resource(), task, occurrence.to()))
            .orElse(null);
    if (decision == null || decision.reason() == null) {
      unexplainedCount++;
    }
    if (decision == null) {
      return occurrence;
    }
    // The survivor of a pair has no event for the beginning of its fencing.
    long began = entry.mark() == null ? decision.time() : occurrence.from();
    return occurrence
        .withBeginning(Math.min(began, occurrence.from()))
        .withReason(findReason(decision.reason(), occurrence))
        .withRecorded(decision);
  }

  /** The text of the event follows the decision's reason only if it tells how an action failed. */
  private static @Nullable String findReason(@Nullable String decided, Occurrence occurrence) {
    if (decided == null) {
      return occurrence.reason();
    }
    return occurrence.failed() ? decided + "; " + occurrence.reason() : decided;
  }

  private List<String> findNotes(ClusterActivity activity) {
    List<String> notes = new ArrayList<>(rows.describeOmission());
    if (isOutsideEvents()) {
      notes.add(
          "Nothing is known about this period: the events reach from %s to %s."
              .formatted(format(cluster.start()), format(cluster.end)));
    } else if (activity.events().isEmpty() && !activity.hasLeader()) {
      notes.add(
          "What ran where is unknown: a restarted member reads its events once there is a leader.");
    } else if (cluster.knownSince > cluster.end) {
      notes.add(
          "What ran where is unknown: the events that tell it are deleted, or are of release 0.7.0.");
    } else if (cluster.knownSince > from && !beginsWithCluster(activity)) {
      notes.add(
          "What ran where is known only from %s on, and so is the downtime: earlier events are deleted, or are of release 0.7.0."
              .formatted(format(cluster.knownSince)));
    } else if (beginsLaterThanAsked(activity)) {
      notes.add(
          "There are no events from before %s, so the downtime counts from then on."
              .formatted(format(from)));
    }
    if (!activity.hasLeader() && to == cluster.end) {
      notes.add("The cluster has no leader, so the latest actions of its nodes may be missing.");
    }
    if (cluster.findClockStep() > CLOCK_TOLERANCE_MS) {
      notes.add(
          "The leader's clock has gone back by %d s, so some times and downtimes are wrong."
              .formatted(cluster.findClockStep() / 1000));
    }
    if (unexplainedCount > 0) {
      notes.add(
          "The reason is missing for %s, whose decision is not recorded or was not replayed."
              .formatted(Prose.count(unexplainedCount, "action")));
    }
    return notes;
  }

  /** Returns whether earlier events of the period are deleted, or are left out of a report. */
  private boolean beginsLaterThanAsked(ClusterActivity activity) {
    boolean hasAllEvents =
        beginsWithCluster(activity)
            && activity.events().stream().noneMatch(event -> event.text().isEmpty());
    return !hasAllEvents
        && !selection.since().equals(Instant.MIN)
        && selection.since().isBefore(Instant.ofEpochMilli(from).minus(START_TOLERANCE));
  }

  /** Returns whether no node had joined before the first checkpoint. */
  private static boolean beginsWithCluster(ClusterActivity activity) {
    return activity.events().stream()
        .anyMatch(event -> event.checkpoint() != null && event.checkpoint().nodes().isEmpty());
  }

  /** Returns the timeline for a terminal. */
  public String toText() {
    return ClusterText.of(timeline);
  }

  /** Returns the timeline as one HTML file. */
  public String toPage(List<String> whyArguments) {
    return SimulationPage.create(timeline, new PageSource(whyArguments, StatePositionFinder.NONE));
  }

  /** Writes the data of that page as members of an object. */
  public void write(JsonObjectWriter json, List<String> whyArguments) throws IOException {
    new TimelineJson(json, new PageSource(whyArguments, StatePositionFinder.NONE)).write(timeline);
  }
}
